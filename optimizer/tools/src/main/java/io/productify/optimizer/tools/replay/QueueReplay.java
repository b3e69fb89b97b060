package io.productify.optimizer.tools.replay;

import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.plan.request.PlanningParameters;
import io.productify.optimizer.simulation.Run;
import io.productify.optimizer.simulation.Scenario;
import io.productify.optimizer.simulation.Step;
import io.productify.optimizer.simulation.service.PlayedTrace;
import io.productify.optimizer.simulation.service.ServiceProfile;
import io.productify.optimizer.view.baseline.QueueLength;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Plays a trace as the arrivals of a queue, in steps of 15 seconds: to the optimizer, which learns
 * the capacity and the startup time, and to KEDA's rules with their best thresholds in hindsight.
 * In a gap the last rate goes on.
 *
 * @param policy has {@code max_wait} and the service level
 */
public record QueueReplay(
    PlayedTrace played, Map<Parameter, Object> policy, Limits limits, int startupSeconds) {

  private static final int STEP_SECONDS = 15;

  /**
   * The thresholds on the length begin at a second of a worker's work, and grow by this factor to
   * twice the promise.
   */
  private static final double LENGTH_FACTOR = 1.3;

  private static final double[] UTILIZATIONS = {
    0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9, 1, 1.2, 1.5
  };

  /**
   * One way to scale.
   *
   * @param replicaHours with the workers that start
   * @param peakBacklog items
   */
  public record Row(
      String name,
      String thresholds,
      double inTimePercent,
      boolean kept,
      double replicaHours,
      long peakBacklog) {}

  /**
   * The result of one trace.
   *
   * @param capacity items per second of a worker
   * @param rules the best of each kind: the cheapest that keeps the promise, or else that with the
   *     fewest late items
   */
  public record Result(
      String trace,
      int maxWaitSeconds,
      double serviceLevel,
      double capacity,
      Row optimizer,
      List<Row> rules) {}

  public Result run() {
    Run run = scenario(Duration.ofDays(14)).start();
    return new Result(
        played.name(),
        maxWaitSeconds(),
        serviceLevel(),
        played.requestsPerSecondPerReplica(),
        row("optimizer", "none", Stream.generate(run::step)),
        List.of(best("length", Double.POSITIVE_INFINITY), best("length and rate", UTILIZATIONS)));
  }

  private int maxWaitSeconds() {
    return new PlanningParameters(policy, Map.of()).maxWaitSeconds().orElseThrow();
  }

  private double serviceLevel() {
    return new PlanningParameters(policy, Map.of()).serviceLevel();
  }

  private Scenario scenario(Duration history) {
    double[] rates =
        MetricsWindow.filled(IntStream.range(0, played.end()).mapToDouble(played::rate).toArray());
    Scenario scenario =
        new Scenario()
            .onKubernetes()
            .limits(limits.min(), limits.max())
            .startup(startupSeconds)
            .service(new ServiceProfile().workers(1, 1 / played.requestsPerSecondPerReplica()))
            .history(
                Math.min(history.toSeconds(), (long) played.first() * played.stepSeconds()) + "s")
            .load(second ->
                rates[
                    (int)
                        Math.min(
                            rates.length - 1,
                            played.first() + Math.floorDiv(second, played.stepSeconds()))]);
    policy.forEach(scenario::policy);
    return scenario;
  }

  private Row best(String name, double... utilizations) {
    Scenario scenario = scenario(Duration.ZERO);
    double capacity = played.requestsPerSecondPerReplica();
    List<Row> all = new ArrayList<>();
    for (double seconds = 1; seconds <= 2 * maxWaitSeconds(); seconds *= LENGTH_FACTOR) {
      for (double utilization : utilizations) {
        String thresholds =
            String.format(Locale.ROOT, "%.1f items", seconds * capacity)
                + (Double.isFinite(utilization)
                    ? String.format(Locale.ROOT, ", %.2f items/s", utilization * capacity)
                    : "");
        all.add(
            row(
                name,
                thresholds,
                scenario.under(new QueueLength(seconds / STEP_SECONDS, utilization))));
      }
    }
    return all.stream()
        .filter(Row::kept)
        .min(Comparator.comparingDouble(Row::replicaHours))
        .orElseGet(() -> Collections.max(all, Comparator.comparingDouble(Row::inTimePercent)));
  }

  private Row row(String name, String thresholds, Stream<Step> endless) {
    double items = 0;
    double late = 0;
    double replicaSeconds = 0;
    double backlog = 0;
    double peak = 0;
    for (Iterator<Step> steps =
            endless.limit((long) played.steps() * played.stepSeconds() / STEP_SECONDS).iterator();
        steps.hasNext(); ) {
      Step step = steps.next();
      items += step.traffic().sent();
      late += step.traffic().lost();
      replicaSeconds += (double) step.desired() * step.seconds();
      backlog =
          Math.max(
              0,
              backlog
                  + step.seconds()
                      * (step.traffic().sent() - step.traffic().counted().within()[0]));
      peak = Math.max(peak, backlog);
    }
    double inTime = items > 0 ? 100 * (1 - late / items) : 100;
    return new Row(
        name,
        thresholds,
        inTime,
        inTime >= serviceLevel(),
        replicaSeconds / 3600,
        Math.round(peak));
  }
}
