package io.productify.optimizer.simulation;

import io.productify.control.Follower;
import io.productify.control.Moment;
import io.productify.control.Plan;
import io.productify.control.Platform;
import io.productify.control.Platform.OrderTiming;
import io.productify.control.Result;
import io.productify.control.Stabilizer.Stabilization;
import io.productify.control.State;
import io.productify.control.Workload;
import io.productify.control.Workload.Condition;
import io.productify.optimizer.load.PluginSamples;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.pipeline.Decision;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.request.PlanRequest.Check;
import io.productify.optimizer.plan.request.PlanningParameters;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.view.baseline.Autoscaler;
import io.productify.optimizer.view.baseline.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The strategy plugin, simulated: the real {@link Follower} as it is set on Nomad, with calls to
 * the optimizer in place of HTTP.
 */
public final class SimulatedPlugin implements Autoscaler {

  private final Installation installation;
  private final ScalingTarget target;
  private final PlanRequest.Options options;
  private final Limits limits;
  private final Follower follower;
  private final double serviceLevel;

  private final Duration orderInterval;
  private State state = State.NONE;
  private int plans;
  private int fallbacks;

  /**
   * @param options engine, time that a plan is used for, and planning parameters
   * @param startupSeconds the delay for which {@code startup_grace} must last
   */
  public SimulatedPlugin(
      Installation installation, PlanRequest.Options options, Limits limits, int startupSeconds) {
    this(installation, options, limits, timing(startupSeconds, Duration.ZERO));
  }

  SimulatedPlugin(
      Installation installation, PlanRequest.Options options, Limits limits, OrderTiming timing) {
    this.orderInterval = timing.interval();
    this.installation = installation;
    this.target = installation.target();
    this.options = options;
    this.limits = limits;
    this.follower =
        new Follower(
            Platform.nomad(timing, true),
            io.productify.control.Limits.of(limits.min(), limits.max()),
            Stabilization.OFF,
            options);
    this.serviceLevel =
        new PlanningParameters(installation.planning().configured(), options.overrides())
            .serviceLevel();
  }

  /** A simulated replica counts as running only when it serves. */
  static OrderTiming timing(int startupSeconds, Duration orderInterval) {
    Duration startup = Duration.ofSeconds(startupSeconds);
    OrderTiming usual = OrderTiming.NOMAD;
    return new OrderTiming(
        Collections.max(List.of(usual.startupGrace(), startup)),
        orderInterval,
        usual.refusedAfter().plus(startup));
  }

  @Override
  public OptionalInt decide(Snapshot snapshot) {
    Moment now = Moment.of(Instant.ofEpochSecond(snapshot.epochSecond()));
    Workload workload =
        Workload.running(snapshot.running())
            .with(Condition.HAS_DEMAND, snapshot.hasLoad() && snapshot.utilization() > 0);
    state = follower.observe(state, workload, now);
    if (state.needsPlan(now)) {
      ask(workload, checkAt(snapshot), rollsOut(snapshot.epochSecond()))
          .ifPresent(decision -> state = state.keeping(planOf(decision), now));
    }
    Optional<Plan.Step> step = state.step(now);
    fallbacks += step.isEmpty() ? 1 : 0;
    Result result = follower.follow(state, workload, "no plan", now);
    state = result.next();
    boolean noChange = step.filter(inForce -> inForce.plan().noChange()).isPresent();
    return noChange && result.count() == workload.running()
        ? OptionalInt.empty()
        : OptionalInt.of(result.count());
  }

  /** Only a policy that scales to zero has a query for the requests in flight. */
  private Check checkAt(Snapshot snapshot) {
    List<PluginSamples.Sample> samples =
        options.overrides().containsKey(Parameter.IDLE_TIME)
            ? List.of(new PluginSamples.Sample(snapshot.epochSecond(), snapshot.utilization()))
            : List.of();
    return new Check("load", installation.orchestrator().label(), new PluginSamples("", samples));
  }

  /** Without the series of Nomad it stands for the controller, which tells of a rollout. */
  private boolean rollsOut(long epochSecond) {
    return !installation.scrapes().setup().nomad()
        && installation.events().has(Fault.ROLLOUT, epochSecond);
  }

  private Optional<Decision> ask(Workload workload, Check check, boolean rollingOut) {
    int running = workload.running();
    boolean reset = follower.resetFrom(state, workload).isPresent();
    Optional<Decision> answer =
        installation.answer(
            new PlanRequest(
                target,
                check,
                new PlanRequest.Counts(running, state.pending(running), limits),
                options,
                new PlanRequest.Reported(
                    Optional.empty(),
                    Optional.empty(),
                    reset,
                    (int) orderInterval.toSeconds(),
                    state.orderRefused(),
                    rollingOut,
                    Optional.empty(),
                    false,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty())));
    plans += answer.isPresent() ? 1 : 0;
    fallbacks += answer.filter(Decision::fallback).isPresent() ? 1 : 0;
    return answer;
  }

  static Plan planOf(Decision decision) {
    return new Plan(
        Arrays.stream(decision.desired()).boxed().toList(),
        Math.min(decision.stepSeconds(), Plan.MAX_STEP_SECONDS),
        decision.noChange(),
        decision.fallback(),
        decision.floors(),
        new Plan.Origin(decision.route().engine(), decision.reason()));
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
