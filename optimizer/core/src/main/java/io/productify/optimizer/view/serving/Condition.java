package io.productify.optimizer.view.serving;

import io.productify.optimizer.learn.headroom.SloStatus;
import io.productify.optimizer.pipeline.Decision;
import io.productify.optimizer.plan.engine.reactive.Block;
import io.productify.optimizer.plan.engine.reactive.ReactiveRules;
import io.productify.optimizer.plan.engine.reactive.Recommendation;
import io.productify.optimizer.plan.engine.reactive.RuleInput;
import java.util.Locale;
import java.util.Optional;

/** The reason why an application needs an operator, the worst first. */
public enum Condition {
  /** The next request is overdue, so nothing scales the application. */
  NOT_ASKED(Status.HOLDING),
  /** The policy has a mistake, so nothing scales the application. */
  REFUSED(Status.HOLDING),
  /** The load needs more replicas than the highest count. */
  AT_MAX(Status.SHORT),
  /** The cluster has no room for the replicas. */
  NO_ROOM(Status.SHORT),
  /**
   * The load exceeds the capacity of the running replicas, they look full, or items of a queue are
   * late.
   */
  OVERLOADED(Status.SHORT),
  /** Replicas fail as soon as they start. */
  CRASH_LOOP(Status.SHORT),
  /** The load cannot be read. */
  METRICS_MISSING(Status.HOLDING),
  /** The load may be higher than measured, so no replica is removed. */
  IN_DOUBT(Status.HOLDING),
  /** The newest request got no plan, or none in time. */
  NO_PLAN(Status.HOLDING);

  /** Load up to this many times the capacity is noise. */
  private static final double TOLERATED = 1.05;

  private final Status status;

  Condition(Status status) {
    this.status = status;
  }

  Status status() {
    return status;
  }

  /** Returns the trouble that an answer shows. */
  static Optional<Condition> of(Decision decision, PlanProjection projection) {
    Optional<Recommendation> recommendation = decision.ruleInput().map(RuleInput::recommendation);
    Block block = recommendation.flatMap(Recommendation::blockedBy).orElse(null);
    double each =
        decision.loadProblem().map(posed -> posed.replica().requestsPerSecond()).orElse(Double.NaN);
    double rate = decision.load().map(load -> load.collected().load().latest()).orElse(0.0);
    if (decision.plan().plan().isEmpty() || block == Block.INCOHERENT_POLICY) {
      return Optional.of(NO_PLAN);
    } else if (block == Block.CRASH_LOOP) {
      return Optional.of(CRASH_LOOP);
    } else if (block == Block.AT_MAX || projection.exceedsMax(each)) {
      return Optional.of(AT_MAX);
    } else if (block == Block.CLUSTER_FULL
        || decision.ruleInput().flatMap(ReactiveRules::stuck).isPresent()) {
      return Optional.of(NO_ROOM);
    } else if (decision
        .queue()
        .map(queue -> queue.waitSeconds() > queue.maxWaitSeconds())
        .orElse(
            decision
                .slo()
                .filter(SloStatus::isCountedInside)
                .map(SloStatus::looksFull)
                .orElse(
                    rate > TOLERATED * each * decision.request().counts().current()
                        && !probes(decision)))) {
      return Optional.of(OVERLOADED);
    }
    boolean doubt = decision.served().doubt().isPresent() || block == Block.MISSING_SIGNAL;
    return doubt ? Optional.of(IN_DOUBT) : Optional.empty();
  }

  /** A probe exceeds the known capacity on purpose, and ends at the first sign of harm. */
  private static boolean probes(Decision decision) {
    return decision.load().filter(load -> load.lesson().need().probes()).isPresent();
  }

  /** Returns the name in lower case. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
