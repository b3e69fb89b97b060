package io.productify.control;

import io.productify.control.Platform.OrderTiming;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The fate of the orders on a platform that does not answer them. Refusals and resets are inferred
 * from the count that the workload is set to, or where that is hidden, from the running replicas.
 *
 * @param seen the count at the last evaluation, and its time
 * @param changedNanos when that count was last seen to change; absent if never
 * @param pending a scale-up, since the first order of at least its count. It ends when that many
 *     run, with an answer that runs already, or after the startup grace
 * @param lowered the lowest scale-down that may still take effect, and when it was last answered
 * @param reset the count from before a fall that no answer ordered, until it runs again
 * @param refused whether the platform starts no replica for the last scale-up
 */
public record Orders(
    Count seen,
    OptionalLong changedNanos,
    Optional<Count> pending,
    Optional<Count> lowered,
    Optional<Count> reset,
    boolean refused) {

  /** Nomad's default progress_deadline, after which a deployment that hangs fails. */
  private static final Duration MAX_DEPLOYMENT = Duration.ofMinutes(10);

  /** No replica is expected to run sooner after its order. */
  private static final Duration MIN_START = Duration.ofSeconds(4);

  /** A count at a time of the monotonic clock. */
  public record Count(int replicas, long nanos) {

    private boolean isYoungerThan(Duration age, Moment now) {
      return now.since(nanos).compareTo(age) < 0;
    }

    private boolean isRecent(Moment now) {
      return isYoungerThan(MAX_DEPLOYMENT, now);
    }
  }

  /** Returns the state at the first evaluation of a workload. */
  static Orders first(int running, Moment now) {
    return new Orders(
        new Count(running, now.nanos()),
        OptionalLong.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        false);
  }

  /**
   * Returns the state at the next evaluation. A count that was reset is a pending order from then
   * on, so that it is restored without a plan too.
   */
  Orders observe(int running, OrderTiming timing, boolean restores, Moment now) {
    Count current = new Count(running, now.nanos());
    Optional<Count> order =
        pending.filter(
            to -> to.replicas() > running && to.isYoungerThan(timing.startupGrace(), now));
    if (!seen.isRecent(now)) {
      return new Orders(
          current, OptionalLong.empty(), order, Optional.empty(), Optional.empty(), false);
    }
    Optional<Count> fall =
        reset
            .filter(from -> from.replicas() > running && from.isRecent(now))
            .or(() -> largeFall(running, now))
            .filter(any -> restores);
    boolean unchanged = running == seen.replicas();
    return new Orders(
        current,
        unchanged ? changedNanos : OptionalLong.of(now.nanos()),
        fall.filter(from -> from.replicas() > order.map(Count::replicas).orElse(0))
            .map(from -> new Count(from.replicas(), now.nanos()))
            .or(() -> order),
        lowered.filter(to -> to.replicas() < running && to.isRecent(now)),
        fall,
        unchanged
            && (refused ? pending : order).filter(to -> hasNoEffect(to, timing, now)).isPresent());
  }

  private Optional<Count> largeFall(int running, Moment now) {
    int expected = Math.min(seen.replicas(), lowered.map(Count::replicas).orElse(Limits.NO_MAX));
    boolean large = expected - running >= 2 || (expected == 2 && running == 1);
    return large ? Optional.of(new Count(expected, now.nanos())) : Optional.empty();
  }

  /** Every change of the count starts a deployment, so an order soon after one is refused early. */
  private boolean hasNoEffect(Count order, OrderTiming timing, Moment now) {
    Duration waited = now.since(order.nanos());
    Duration unchanged = changedNanos.isPresent() ? now.since(changedNanos.getAsLong()) : waited;
    boolean inDeployment =
        changedNanos.isPresent()
            && unchanged.compareTo(waited) >= 0
            && unchanged.minus(waited).compareTo(timing.interval()) < 0;
    Duration patience = inDeployment ? MIN_START : timing.refusedAfter();
    return refused || (waited.compareTo(patience) >= 0 && unchanged.compareTo(patience) >= 0);
  }

  /** Returns the state after an answer. */
  Orders answered(int count, Moment now) {
    if (count <= seen.replicas()) {
      int lowest = Math.min(count, lowered.map(Count::replicas).orElse(count));
      Optional<Count> down =
          count < seen.replicas() ? Optional.of(new Count(lowest, now.nanos())) : lowered;
      return new Orders(seen, changedNanos, Optional.empty(), down, Optional.empty(), false);
    }
    // A lower count was part of the higher one, and started with it.
    long since =
        pending.filter(before -> count <= before.replicas()).map(Count::nanos).orElse(now.nanos());
    return new Orders(
        seen,
        changedNanos,
        Optional.of(new Count(count, since)),
        lowered,
        reset.map(from -> new Count(Math.min(count, from.replicas()), from.nanos())),
        refused);
  }

  /** Returns the state in which a refused scale-up gets its time again. */
  Orders unblocked(Moment now) {
    return new Orders(
        seen,
        OptionalLong.empty(),
        pending.map(to -> new Count(to.replicas(), now.nanos())),
        lowered,
        reset,
        false);
  }

  /** Returns the state after "no change", which lets a scale-up go on, but restores nothing. */
  Orders unanswered() {
    Optional<Count> order = pending.filter(any -> reset.isEmpty());
    return new Orders(seen, changedNanos, order, lowered, Optional.empty(), false);
  }
}
