package io.productify.kubernetes.reconcile;

import io.productify.client.Decision;
import io.productify.control.Follower;
import io.productify.control.Moment;
import io.productify.control.Plan;
import io.productify.control.Result;
import io.productify.control.State;
import io.productify.control.Workload;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Keeps the {@link Observation} of one resource. It lets a follower scale an imagined workload, so
 * that the resource's {@code behavior} applies. One thread uses it at a time.
 */
final class Observer {

  private Observation account;
  private State state = State.NONE;
  private Instant countedUntil;
  private int replicas;

  Observer(Observation account, Instant now) {
    this.account = account;
    this.countedUntil = now;
  }

  Observation account() {
    return account;
  }

  /** Counts the time since the last look, as far as a plan has covered it. */
  void advanceTo(Instant now, Duration interval) {
    Duration time = Duration.between(countedUntil, now);
    boolean covered = !time.isNegative() && time.compareTo(interval.multipliedBy(2)) <= 0;
    account =
        account.after(covered ? time : Duration.ZERO, replicas).recommending(OptionalInt.empty());
    countedUntil = now;
  }

  /** Takes the optimizer's answer for a workload that is set to a count. */
  void follow(Follower follower, Decision decision, int current, Moment now) {
    replicas = current;
    Plan given = decision.plan();
    decision
        .recommended()
        .ifPresent(wanted -> {
          Plan plan =
              new Plan(
                  List.of(wanted),
                  given.stepSeconds(),
                  false,
                  false,
                  Optional.empty(),
                  given.origin());
          int before = state.desired().orElse(Math.max(1, current));
          Result result =
              follower.follow(state.keeping(plan, now), Workload.setTo(before, before), "", now);
          state =
              result.count() == before
                  ? result.next()
                  : follower.applied(result.next(), result.count(), now);
          account = account.recommending(OptionalInt.of(result.count()));
        });
  }
}
