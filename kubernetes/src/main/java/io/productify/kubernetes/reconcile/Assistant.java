package io.productify.kubernetes.reconcile;

import io.productify.client.Decision;
import io.productify.client.Failure;
import io.productify.client.Json;
import io.productify.client.PlainText;
import io.productify.control.Follower;
import io.productify.control.Surplus;
import io.productify.kubernetes.cluster.ApiFailure;
import io.productify.kubernetes.cluster.Autoscaler;
import io.productify.kubernetes.cluster.HpaMetric;
import io.productify.kubernetes.cluster.Minimum;
import io.productify.kubernetes.cluster.PodAutoscaler;
import io.productify.kubernetes.cluster.Workload;
import io.productify.kubernetes.reconcile.NotReady.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;

/**
 * The part of a reconciler for assist mode: it finds the HPA or the ScaledObject, writes its
 * minimum, and keeps the account of the replicas beyond the plan. One thread uses it at a time.
 */
final class Assistant {

  static final String CONTESTED = "MinimumContested";

  /** Deploys reset a minimum too, so it takes this many resets in a row to show a fight. */
  private static final int RESETS_OF_A_FIGHT = 3;

  /**
   * Resets within this time are in a row, and a fight rests for as long. Flux usually applies every
   * ten minutes.
   */
  private static final Duration TRUCE = Duration.ofMinutes(30);

  /** The status tells so long of another tool's write. */
  private static final Duration REMARKED_FOR = Duration.ofDays(1);

  /** The account of a metric in a {@link Surplus} has this before the metric's name. */
  private static final String TARGET_OF = "target of ";

  private final Controller.Setup setup;
  private boolean mayPatch;
  private String overwrittenVersion = "";
  private Instant writtenAt = Instant.EPOCH;

  /** The minimum that the controller stands for; empty if that is the user's own. */
  private OptionalInt raised = OptionalInt.empty();

  private boolean resetCounted;
  private Optional<String> remark = Optional.empty();
  private Instant remarkedAt = Instant.EPOCH;
  private int resets;
  private Instant newestReset = Instant.EPOCH;
  private Surplus surplus;
  private Optional<Surplus.Look> look = Optional.empty();
  private Instant lookedAt = Instant.EPOCH;

  Assistant(Controller.Setup setup, Surplus saved) {
    this.setup = setup;
    this.surplus = saved;
  }

  /** Returns the autoscaler to assist. Fails with a conflict until the last write has been seen. */
  PodAutoscaler find(Autoscaler resource, Instant now) {
    if (setup.cluster().isCanary(resource.target())) {
      throw new NotReady(
          Reason.TARGET_IS_CANARY,
          "Flagger would copy a raised minimum of %s at a promotion: assist %s, which serves"
              .formatted(resource.target(), resource.target().primary()));
    }
    PodAutoscaler scaler =
        setup.cluster().podAutoscalers(resource.target()).stream()
            .findFirst()
            .filter(one -> one.owner().isEmpty())
            .orElseThrow(() ->
                new NotReady(
                    Reason.NO_AUTOSCALER,
                    "no HPA and no ScaledObject is known for %s: create one, or set the mode to serve"
                        .formatted(resource.target())));
    // A write that an admission webhook has undone makes no new version.
    if (scaler.version().equals(overwrittenVersion)
        && Duration.between(writtenAt, now).abs().compareTo(Conflicts.QUIET_LIMIT) < 0) {
      throw new ApiFailure(409, "the watch has not shown the last write yet");
    }
    requireUsableMinimum(scaler);
    if (!mayPatch) {
      patching(scaler, () -> setup.cluster().requireRightToPatch(scaler));
      mayPatch = true;
      raised = scaler.minimum().written();
    }
    return scaler;
  }

  static void requireUsableMinimum(PodAutoscaler scaler) {
    if (!scaler.minimum().declared().isEmpty() && !scaler.minimum().isDeclared()) {
      throw new NotReady(
          Reason.INVALID_ANNOTATION,
          "%s=%s of %s cannot be used, so the minimum stays: set it to a count from %d to its maximum of %d"
              .formatted(
                  Minimum.DECLARED,
                  PlainText.shortened(scaler.minimum().declared(), 40),
                  scaler.traits().primary() ? scaler + " or its original" : scaler,
                  scaler.minimum().lowest(),
                  scaler.max()));
    }
  }

  /** Runs a request, and names the remedy of a refusal. */
  static void patching(PodAutoscaler scaler, Runnable request) {
    try {
      request.run();
    } catch (ApiFailure refusal) {
      String message = Failure.explain(refusal);
      if (refusal.isRejected() && message.contains("spec.minReplicas: Invalid value: 0")) {
        throw new NotReady(
            Reason.WRITE_REFUSED,
            "%s: an HPA can have 0 only from Kubernetes 1.37 on, so set %s to 1"
                .formatted(message, Minimum.DECLARED));
      }
      throw refusal.isForbidden()
          ? new NotReady(
              Reason.FORBIDDEN,
              "the controller may not change the minimum of %s: set the chart's value assist.enabled=true"
                  .formatted(scaler))
          : refusal;
    }
  }

  /** Notes another tool's write of the minimum, and returns a warning unless it has been given. */
  Optional<String> notice(PodAutoscaler scaler, Instant now) {
    Minimum minimum = scaler.minimum();
    Optional<String> before =
        remark.filter(any -> Duration.between(remarkedAt, now).abs().compareTo(REMARKED_FOR) < 0);
    remark = before;
    if (minimum.isRaisedByAnother()
        || (raised.isPresent() && resetFrom(scaler).isPresent() && !isOnlyBelowItsOwn(minimum))) {
      remarkedAt = now;
      remark =
          Optional.of(
              "%s has set %s to %d, %s: %s"
                  .formatted(
                      minimum.manager(),
                      minimum.field(),
                      minimum.current(),
                      minimum.isRaised()
                          ? "and your own minimum stays " + minimum.own()
                          : "which may stop pods that the plan needs",
                      minimum.remedy()));
    }
    return remark.filter(text -> !before.equals(Optional.of(text)));
  }

  /** The user has raised their annotation beyond the written minimum. */
  private static boolean isOnlyBelowItsOwn(Minimum minimum) {
    return minimum.written().equals(minimum.set());
  }

  /** Returns the pause of a ScaledObject, or that of a fight. */
  Optional<Pause> pause(PodAutoscaler scaler, Workload workload, Instant now) {
    // Flagger resets the minimum in each step of a promotion, which ends by itself.
    if (!scaler.traits().primary() || !workload.rollingOut()) {
      countReset(scaler, now);
    }
    return scaler.isScaledObject() && scaler.traits().paused()
        ? Optional.of(
            new Pause(
                OptionalInt.empty(), "Paused", scaler + " is paused, so KEDA ignores its minimum"))
        : truce(scaler, now);
  }

  private void countReset(PodAutoscaler scaler, Instant now) {
    Minimum minimum = scaler.minimum();
    boolean higher = minimum.isRaisedByAnother() && minimum.current() > minimum.written().orElse(0);
    if ((higher || resetFrom(scaler).isPresent()) && !resetCounted) {
      resetCounted = true;
      // After a truce, the next reset goes on with the same fight.
      Duration inARow = resets < RESETS_OF_A_FIGHT ? TRUCE : TRUCE.multipliedBy(2);
      resets = isWithin(inARow, now) ? resets + 1 : 1;
      newestReset = now;
    }
  }

  /** Returns the pause in which the minimum is left to a tool that keeps resetting it. */
  private Optional<Pause> truce(PodAutoscaler scaler, Instant now) {
    if (resets < RESETS_OF_A_FIGHT || !isWithin(TRUCE, now)) {
      return Optional.empty();
    }
    raised = OptionalInt.empty();
    Minimum minimum = scaler.minimum();
    return Optional.of(
        new Pause(
            OptionalInt.empty(),
            CONTESTED,
            "%s keeps resetting %s of %s, so it stays until %s: %s"
                .formatted(
                    minimum.manager(),
                    minimum.field(),
                    scaler,
                    Follower.roundedUp(newestReset.plus(TRUCE)),
                    minimum.remedy())));
  }

  private boolean isWithin(Duration span, Instant now) {
    return Duration.between(newestReset, now).abs().compareTo(span) < 0;
  }

  /** Returns the minimum to write again, after something else has lowered it. */
  OptionalInt resetFrom(PodAutoscaler scaler) {
    Minimum minimum = scaler.minimum();
    int count = Math.min(scaler.max(), Math.max(minimum.own(), raised.orElse(0)));
    return count > minimum.current() && (!minimum.isRaised() || minimum.isRaisedByAnother())
        ? OptionalInt.of(count)
        : OptionalInt.empty();
  }

  void write(Pass pass, int count) {
    PodAutoscaler scaler = pass.assisted().orElseThrow();
    int minimum = pass.valueFor(count);
    patching(scaler, () -> setup.cluster().setMinimum(scaler, minimum));
    overwrittenVersion = scaler.version();
    writtenAt = pass.now().time();
    raised = minimum > scaler.minimum().own() ? OptionalInt.of(minimum) : OptionalInt.empty();
    resetCounted = false;
  }

  /** Counts the time since the last look, as far as a plan has covered it, and takes the next. */
  void account(Pass pass, Optional<Decision> decision) {
    Instant now = pass.now().time();
    Duration time = Duration.between(lookedAt, now);
    boolean covered =
        !time.isNegative() && time.compareTo(setup.planner().interval().multipliedBy(2)) <= 0;
    look.filter(any -> covered).ifPresent(last -> surplus = surplus.after(last, time, now));
    look = decision.flatMap(Assistant::need).map(need -> look(pass, need));
    look.ifPresent(next -> surplus = surplus.after(next, Duration.ZERO, now));
    lookedAt = now;
    forgetRemovedMetrics(pass.assisted().orElseThrow());
  }

  /** A ScaledObject has no metrics while it is paused, and keeps its accounts. */
  private void forgetRemovedMetrics(PodAutoscaler scaler) {
    List<String> targets = scaler.metrics().stream().map(one -> TARGET_OF + one.name()).toList();
    if (!targets.isEmpty()) {
      surplus =
          new Surplus(
              surplus.accounts().stream()
                  .filter(one ->
                      !one.setting().startsWith(TARGET_OF) || targets.contains(one.setting()))
                  .toList());
    }
  }

  private static Optional<Surplus.Need> need(Decision decision) {
    Json need = decision.answer().at("need");
    return Optional.of(new Surplus.Need((int) need.number("replicas"), need.decimal("utilization")))
        .filter(any -> need.has("replicas"));
  }

  private static Surplus.Look look(Pass pass, Surplus.Need need) {
    PodAutoscaler scaler = pass.assisted().orElseThrow();
    Workload workload = pass.workload();
    return new Surplus.Look(
        scaler.minimum().own(),
        scaler.minimum().current(),
        workload.replicas(),
        new Surplus.Need(Math.max(1, need.replicas()), need.utilization()),
        scaler.metrics().stream()
            // While pods start or are replaced, a mean over them tells nothing of a target.
            .filter(any -> workload.running() == workload.replicas() && !workload.rollingOut())
            .filter(metric -> metric.current().isPresent())
            .map(metric ->
                new Surplus.Metric(
                    metric.name(),
                    metric.target(),
                    metric.current().getAsDouble(),
                    full(metric, workload.size())))
            .toList());
  }

  private static OptionalDouble full(HpaMetric metric, Workload.Size size) {
    return switch (metric.unit()) {
      case PERCENT_OF_THE_CPU_REQUEST ->
          OptionalDouble.of(size.cpus() > 0 ? 100 * size.fullCpus() / size.cpus() : 100);
      case CORES ->
          OptionalDouble.of(size.fullCpus() > 0 ? size.fullCpus() : Double.POSITIVE_INFINITY);
      case PER_POD -> OptionalDouble.of(Double.POSITIVE_INFINITY);
      case UNSHARED -> OptionalDouble.empty();
    };
  }

  Assistance assistance(PodAutoscaler scaler) {
    return new Assistance(scaler, look, surplus, remark);
  }
}
