package io.productify.optimizer.simulation;

import io.productify.control.Follower;
import io.productify.control.Moment;
import io.productify.control.Platform;
import io.productify.control.Result;
import io.productify.control.Stabilizer.Stabilization;
import io.productify.control.State;
import io.productify.control.Surplus;
import io.productify.control.Workload;
import io.productify.optimizer.load.PluginSamples;
import io.productify.optimizer.pipeline.Decision;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.Assist;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.view.baseline.Autoscaler;
import io.productify.optimizer.view.baseline.NamedSettings;
import io.productify.optimizer.view.baseline.PodAutoscaler;
import io.productify.optimizer.view.baseline.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;

/**
 * An HPA, and the controller in assist mode: the real {@link Follower} sets the minimum, which the
 * HPA applies at its next evaluation.
 */
public final class AssistedHpa implements Autoscaler {

  private static final double FULL_PERCENT = 100;

  private final Installation installation;
  private final PlanRequest.Options options;
  private final Limits limits;
  private final double target;
  private final Autoscaler hpa;
  private final Follower follower;
  private State state = State.NONE;
  private Surplus surplus = Surplus.NONE;
  private int minimum;

  /**
   * @param target the HPA's, as a share of a replica's throughput
   */
  AssistedHpa(
      Installation installation, PlanRequest.Options options, Limits limits, double target) {
    this.installation = installation;
    this.options = options;
    this.limits = limits;
    this.target = target;
    this.hpa = alone(target);
    this.follower =
        new Follower(
            Platform.ASSIST,
            io.productify.control.Limits.of(limits.min(), limits.max()),
            Stabilization.OFF,
            options);
    this.minimum = limits.min();
  }

  /** Returns an HPA that nothing assists. */
  public static Autoscaler alone(double target) {
    return new PodAutoscaler(NamedSettings.parse("hpa:target=" + target));
  }

  @Override
  public OptionalInt decide(Snapshot snapshot) {
    int count = limits.clamp(Math.max(minimum, hpa.decide(snapshot).orElse(snapshot.asked())));
    Moment now = Moment.of(Instant.ofEpochSecond(snapshot.epochSecond()));
    if (state.needsPlan(now)) {
      installation
          .answer(request(snapshot, count))
          .ifPresent(decision -> {
            state = state.keeping(SimulatedPlugin.planOf(decision), now);
            account(decision, snapshot, count, now.time());
          });
    }
    Result result =
        follower.follow(
            state, Workload.setTo(minimum, Math.min(minimum, snapshot.running())), "no plan", now);
    state = follower.applied(result.next(), result.count(), now);
    minimum = result.count();
    return OptionalInt.of(count);
  }

  private PlanRequest request(Snapshot snapshot, int count) {
    int running = Math.min(count, snapshot.running());
    return new PlanRequest(
        installation.target(),
        new PlanRequest.Check(
            "controller", installation.orchestrator().label(), new PluginSamples("", List.of())),
        new PlanRequest.Counts(running, count - running, limits),
        options,
        new PlanRequest.Reported(
            Optional.empty(),
            Optional.empty(),
            false,
            0,
            false,
            installation.events().has(Fault.ROLLOUT, snapshot.epochSecond()),
            Optional.empty(),
            false,
            Optional.empty(),
            Optional.of(new Assist(minimum, "", List.of())),
            Optional.empty()));
  }

  private void account(Decision decision, Snapshot snapshot, int count, Instant now) {
    Surplus.Metric cpu =
        new Surplus.Metric(
            "cpu",
            Math.rint(FULL_PERCENT * target),
            FULL_PERCENT * snapshot.utilization(),
            OptionalDouble.of(FULL_PERCENT));
    decision
        .need()
        .filter(any -> snapshot.hasLoad() && snapshot.running() == count)
        .map(replicas -> new Surplus.Need(Math.max(1, replicas), decision.utilization()))
        .map(need -> new Surplus.Look(limits.min(), minimum, count, need, List.of(cpu)))
        .ifPresent(
            look -> surplus = surplus.after(look, Duration.ofSeconds(options.cacheSeconds()), now));
  }

  public int minimum() {
    return minimum;
  }

  /** Returns the target that the controller would advise, as a share; else the present one. */
  public double advisedTarget() {
    return surplus.accounts().stream()
        .filter(account -> account.setting().endsWith("cpu"))
        .flatMapToDouble(account -> account.advised().stream())
        .map(percent -> percent / FULL_PERCENT)
        .findAny()
        .orElse(target);
  }
}
