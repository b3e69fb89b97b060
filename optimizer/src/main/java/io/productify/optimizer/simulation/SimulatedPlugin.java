package io.productify.optimizer.simulation;

import io.productify.optimizer.baseline.Autoscaler;
import io.productify.optimizer.baseline.Snapshot;
import io.productify.optimizer.engine.policy.Limits;
import io.productify.optimizer.metrics.PluginSamples;
import io.productify.optimizer.metrics.ScalingTarget;
import io.productify.optimizer.planning.Decision;
import io.productify.optimizer.request.PlanRequest;
import io.productify.optimizer.request.PlanRequest.Check;
import io.productify.optimizer.request.PlanningParameters;
import io.productify.optimizer.safety.FallbackPolicy;
import io.productify.optimizer.simulation.fault.Fault;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The strategy plugin, simulated. It answers from its plan while the plan covers the current time,
 * then asks the optimizer for a new one. Without a plan it keeps the running and starting replicas.
 */
public final class SimulatedPlugin implements Autoscaler {

  /** Default of the plugin's {@code startup_grace}. */
  private static final int STARTUP_GRACE_SECONDS = 120;

  private final Installation installation;
  private final ScalingTarget target;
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

  /**
   * @param options engine, time that a plan is used for, and planning parameters
   * @param startupSeconds the delay for which {@code startup_grace} must last
   */
  public SimulatedPlugin(
      Installation installation, PlanRequest.Options options, Limits limits, int startupSeconds) {
    this.installation = installation;
    this.target = installation.target();
    this.options = options;
    this.limits = limits;
    this.startupGraceSeconds = Math.max(STARTUP_GRACE_SECONDS, startupSeconds);
    this.serviceLevel =
        new PlanningParameters(installation.planning().configured(), options.overrides())
            .serviceLevel();
    this.check = new Check("load", "prometheus", new PluginSamples("", List.of()));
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
    boolean refused =
        starting > snapshot.asked()
            && installation.events().has(Fault.REFUSED_ORDERS, snapshot.epochSecond());
    Optional<Decision> answer =
        installation.answer(
            new PlanRequest(
                target,
                check,
                new PlanRequest.Counts(running, Math.max(0, starting - running), limits),
                options,
                new PlanRequest.Reported(Optional.empty(), Optional.empty(), false, 0, refused)));
    plans += answer.isPresent() ? 1 : 0;
    fallbacks += answer.filter(Decision::fallback).isPresent() ? 1 : 0;
    return answer;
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

  public Installation installation() {
    return installation;
  }

  public int plans() {
    return plans;
  }

  /** Returns how often the safety shell or the fallback policy has answered. */
  public int fallbacks() {
    return fallbacks;
  }

  /** Returns the promised share of the load, percent; 0 if prices decide. */
  public double serviceLevel() {
    return serviceLevel;
  }
}
