package io.productify.bench.sizes;

import io.productify.bench.sizes.TrueService.Part;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.simulation.Scenario;
import io.productify.optimizer.simulation.Step;
import io.productify.optimizer.simulation.Timeline;
import io.productify.optimizer.simulation.service.ReplicaKind;
import io.productify.optimizer.simulation.service.ServiceProfile;
import io.productify.optimizer.simulation.service.Trace;
import io.productify.optimizer.tools.report.size.Size;
import io.productify.optimizer.tools.report.survey.ServiceReplay;
import java.time.ZoneOffset;
import java.util.OptionalInt;
import java.util.function.LongToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Plays the week after a history on full nodes: a container gets no more CPU than it requests, and
 * runs out of memory at its request.
 */
record NextWeek(TrueService service, PlayedHistory history) {

  static final int MAX_REPLICAS = 2000;

  private static final double SLO = 99.9;
  private static final int STEP_SECONDS = 300;

  /**
   * What clients and the bill have seen.
   *
   * @param knownPeak whether memory has run out at a use that the history had shown
   * @param newPeak whether it has at a higher one
   */
  record Result(double cost, double good, boolean knownPeak, boolean newPeak) {
    boolean keepsTheSlo() {
      return good >= SLO;
    }
  }

  /**
   * @param cpuMultiple the multiple of its request that a container gets
   */
  static Scenario scenario(TrueService service, Deployment deployment, double cpuMultiple) {
    double throughput = service.throughput(deployment, cpuMultiple);
    Scenario scenario =
        new Scenario()
            .coarse(ReplicaKind.POOL)
            .onKubernetes()
            .service(new ServiceProfile().workers(1, 1 / throughput))
            .load(service.load())
            .limits(TrueService.MIN_REPLICAS, MAX_REPLICAS)
            .startup(service.startupSeconds());
    return deployment.hpaTarget() > 0
        ? scenario.earlierUtilization(deployment.rateOfTheHpa(service.parts()) / throughput)
        : scenario.earlierCount(deployment.count());
  }

  /**
   * Lets the optimizer plan the counts for a stated rate, every five minutes as in a report. A plan
   * sees the mean of the step before, which is about as old as a start takes, so its replicas serve
   * from the beginning of its step.
   */
  Result planned(Deployment deployment, double rate) {
    int past = PlayedHistory.STEPS.length();
    TimeGrid steps =
        new TimeGrid(PlayedHistory.STEPS.epochSecondAt(-1), STEP_SECONDS, past * 3 / 2);
    double[] load =
        IntStream.range(0, steps.length())
            .mapToLong(step -> steps.epochSecondAt(step) - Scenario.ORIGIN)
            .mapToDouble(begin ->
                LongStream.range(0, 5)
                        .mapToDouble(minute -> service.load().applyAsDouble(begin + 60 * minute))
                        .sum()
                    / 5)
            .toArray();
    int[] counts =
        new ServiceReplay(
                rate,
                SLO,
                new Limits(TrueService.MIN_REPLICAS, MAX_REPLICAS),
                service.startupSeconds(),
                ZoneOffset.UTC)
            .play(new Trace(steps, load), past);
    LongToIntFunction serving =
        second ->
            counts[Math.clamp((second - Scenario.ORIGIN) / STEP_SECONDS, 0, counts.length - 1)];
    return result(
        deployment,
        scenario(service, deployment, 1)
            .earlierCount(counts[0])
            .under(now ->
                OptionalInt.of(
                    Math.max(
                        serving.applyAsInt(now.epochSecond()),
                        serving.applyAsInt(now.epochSecond() + service.startupSeconds())))));
  }

  /** Leaves the counts to its own HPA, or fixed. */
  Result asDeployed(Deployment deployment) {
    return result(deployment, scenario(service, deployment, 1).withoutOptimizer());
  }

  private Result result(Deployment deployment, Stream<Step> steps) {
    Timeline week = new Timeline();
    steps
        .takeWhile(step -> step.epochSecond() < Scenario.ORIGIN + TrueService.WEEK)
        .filter(step -> step.epochSecond() >= Scenario.ORIGIN)
        .forEach(week::add);
    return result(deployment, week);
  }

  /** Returns the HPA with the highest target that keeps the SLO in this very week. */
  Result underATunedHpa(Deployment deployment) {
    for (int percent = 95; ; percent -= 5) {
      double target = percent / 100.0;
      Result result =
          result(
              deployment,
              scenario(service, deployment, 1).earlierUtilization(target).underAnHpa(target, "7d"));
      if (result.keepsTheSlo() || percent == 10) {
        return result;
      }
    }
  }

  private Result result(Deployment deployment, Timeline week) {
    return new Result(
        deployment.hourlyPrice() * week.replicaHours(),
        week.good(),
        runsOutOfMemory(deployment, week, true),
        runsOutOfMemory(deployment, week, false));
  }

  private boolean runsOutOfMemory(Deployment deployment, Timeline week, boolean known) {
    double throughput = service.throughput(deployment, 1);
    return IntStream.range(0, service.parts().size())
        .anyMatch(i -> {
          Part part = service.parts().get(i);
          double shown =
              history.all(step -> history.bytes(part, step)).max().orElseThrow() / Size.GIBIBYTE;
          return week.total(step -> {
            double rate = Math.min(throughput, step.traffic().sent() / step.ready());
            double used = part.gibibytes(step.epochSecond() - Scenario.ORIGIN, rate);
            return used > deployment.sizes().get(i).gibibytes() && used <= shown == known ? 1 : 0;
          })
              > 0;
        });
  }
}
