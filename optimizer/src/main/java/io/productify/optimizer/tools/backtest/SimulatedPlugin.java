package io.productify.optimizer.tools.backtest;

import io.productify.optimizer.baseline.Autoscaler;
import io.productify.optimizer.baseline.Snapshot;
import io.productify.optimizer.engine.policy.Limits;
import io.productify.optimizer.metrics.MetricsUnavailableException;
import io.productify.optimizer.metrics.PluginSamples;
import io.productify.optimizer.planning.Decision;
import io.productify.optimizer.request.PlanRequest;
import io.productify.optimizer.request.PlanRequest.Check;
import io.productify.optimizer.request.PlanningParameters;
import io.productify.optimizer.request.Stage;
import io.productify.optimizer.safety.FallbackPolicy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletionException;

/**
 * The strategy plugin, simulated. It answers from its plan while the plan covers the current time,
 * then asks the optimizer for a new one. Without a plan it keeps the running and starting replicas.
 */
final class SimulatedPlugin implements Autoscaler {

  /** Default of the plugin's {@code startup_grace}. */
  private static final int STARTUP_GRACE_SECONDS = 120;

  private final SimulatedOptimizer service;
  private final PlanRequest.Options options;
  private final Limits limits;
  private final int startupGraceSeconds;
  private final double serviceLevel;
  private final Check check;

  private Optional<Decision> plan = Optional.empty();
  private long planEpochSecond;

  /** Desired count whose replicas are still starting; 0 if there is none. */
  private int starting;

  private long startingEpochSecond;
  private int plans;
  private int fallbacks;
  private double millis;

  /**
   * @param options engine, time that a plan is used for, and planning parameters
   * @param setup has the limits, and the delay for which {@code startup_grace} must last
   */
  SimulatedPlugin(SimulatedOptimizer service, PlanRequest.Options options, Replay.Setup setup) {
    this.service = service;
    this.options = options;
    this.limits = setup.limits();
    this.startupGraceSeconds = Math.max(STARTUP_GRACE_SECONDS, setup.startupSeconds());
    this.serviceLevel =
        new PlanningParameters(setup.parameters(), options.overrides()).serviceLevel();
    this.check = new Check("backtest", "recording", new PluginSamples("", List.of()));
  }

  @Override
  public OptionalInt decide(Snapshot snapshot) {
    long now = snapshot.epochSecond();
    if (starting <= snapshot.running() || now - startingEpochSecond >= startupGraceSeconds) {
      starting = 0;
    }
    OptionalInt planned = countAt(now);
    if (planned.isEmpty()) {
      plan = ask(snapshot);
      planEpochSecond = now;
      planned = countAt(now);
    }
    if (planned.isPresent() && plan.filter(Decision::noChange).isPresent()) {
      return OptionalInt.empty();
    }
    int count = limits.clamp(planned.isPresent() ? planned.getAsInt() : fallback(snapshot));
    remember(count, snapshot);
    return OptionalInt.of(count);
  }

  private OptionalInt countAt(long epochSecond) {
    if (plan.isEmpty()) {
      return OptionalInt.empty();
    }
    int[] desired = plan.get().desired();
    long step = (epochSecond - planEpochSecond) / plan.get().stepSeconds();
    return step < desired.length ? OptionalInt.of(desired[(int) step]) : OptionalInt.empty();
  }

  private Optional<Decision> ask(Snapshot snapshot) {
    int running = snapshot.running();
    PlanRequest request =
        new PlanRequest(
            SimulatedOptimizer.TARGET,
            check,
            new PlanRequest.Counts(running, Math.max(0, starting - running), limits),
            options);
    try {
      Decision answer = service.answer(request, snapshot);
      plans++;
      fallbacks += answer.fallback() ? 1 : 0;
      Map<Stage, Double> stages = answer.stageMillis();
      stages.forEach((stage, took) -> millis += stage == Stage.FORECAST ? 0 : took);
      return Optional.of(answer);
    } catch (CompletionException e) {
      if (e.getCause() instanceof MetricsUnavailableException) {
        return Optional.empty();
      }
      throw e;
    }
  }

  private int fallback(Snapshot snapshot) {
    fallbacks++;
    boolean demandPresent = snapshot.hasLoad() && snapshot.utilization() > 0;
    return Math.max(starting, FallbackPolicy.count(snapshot.running(), demandPresent, limits));
  }

  private void remember(int answered, Snapshot snapshot) {
    if (answered > starting) {
      startingEpochSecond = snapshot.epochSecond();
    }
    starting = answered > snapshot.running() ? answered : 0;
  }

  void served(int step, int replicas) {
    service.served(step, replicas);
  }

  ReplayReport.Planning planning() {
    return new ReplayReport.Planning(
        plans, plans == 0 ? 0 : millis / plans, fallbacks, serviceLevel);
  }
}
