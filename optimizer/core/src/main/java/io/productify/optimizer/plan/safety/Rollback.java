package io.productify.optimizer.plan.safety;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.plan.safety.KnownGoodCounts.Count;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The rule that holds if the capacity is wrong. It knows only counts, loads and outcomes.
 * Immutable.
 *
 * <pre>
 * a lasting failure begins after a scale-down   the last count that served well comes back
 * many requests fail                            no fewer than last served such a load well
 * </pre>
 */
public final class Rollback {

  /** Before the first request. */
  public static final Rollback NONE =
      new Rollback(
          FailureDetector.NONE, KnownGoodCounts.NONE, new Onset(0, false), RestoredCount.NONE);

  /** An older count is not the one before a scale-down, and an older failure may be over. */
  private static final int RECENT_SECONDS = 900;

  /**
   * The count at which the present failure began.
   *
   * @param heldUp whether it was a restored one
   */
  private record Onset(int replicas, boolean heldUp) {}

  private final FailureDetector failures;
  private final KnownGoodCounts good;
  private final Onset onset;
  private final RestoredCount restored;

  private Rollback(
      FailureDetector failures, KnownGoodCounts good, Onset onset, RestoredCount restored) {
    this.failures = failures;
    this.good = good;
    this.onset = onset;
    this.restored = restored;
  }

  public Rollback after(Observation seen) {
    long now = seen.epochSecond();
    FailureDetector next = failures.after(seen);
    boolean well = next.servedWell(seen);
    boolean heldUp =
        !seen.learns() && seen.ordered() > 0 && seen.ordered() <= restored.at(seen.load(), now);
    Rollback observed =
        new Rollback(
            next,
            good.after(seen, well),
            failures.isFailing() ? onset : new Onset(seen.ordered(), heldUp),
            well ? restored.afterServingWell(now) : restored);
    return next.lasts() ? observed.restoring(seen) : observed;
  }

  /**
   * Retries inflate the load of a failure, and free requests may have inflated the one before it:
   * the lower counts.
   */
  private Rollback restoring(Observation seen) {
    long now = seen.epochSecond();
    Stream<Count> before =
        good.newest().stream()
            .filter(count -> now - count.epochSecond() <= RECENT_SECONDS + 2L * seen.seconds())
            .map(count -> new Count(count.replicas(), Math.min(count.load(), seen.load()), now));
    return Stream.concat(
            before,
            good
                .at(seen.load(), failures.idleRate(), now)
                .filter(any -> failures.manyFail())
                .stream())
        .filter(
            count -> count.replicas() > Math.max(onset.replicas(), restored.at(seen.load(), now)))
        .findFirst()
        .map(count -> new Rollback(failures, good, onset, new RestoredCount(count, onset.heldUp())))
        .orElse(this);
  }

  /** Returns the fewest replicas at a load; 0 if the plan decides. */
  public int floor(double load, long epochSecond) {
    return Math.max(
        whileManyFail(load, epochSecond),
        failures.lasts()
            ? restored.at(load, epochSecond)
            : restored.holding(failures.ordered(), load, epochSecond));
  }

  private int whileManyFail(double load, long epochSecond) {
    return failures.manyFail() && Math.abs(epochSecond - failures.epochSecond()) <= RECENT_SECONDS
        ? good.at(load, failures.idleRate(), epochSecond).map(Count::replicas).orElse(0)
        : 0;
  }

  /** Returns this state without a restored count, because the capacity has been corrected. */
  public Rollback released() {
    return new Rollback(failures, good, onset, RestoredCount.NONE);
  }

  /** Returns this state with the restored count of another, if that is the later one. */
  public Rollback keeping(Rollback other) {
    return other.restored.count().epochSecond() > restored.count().epochSecond()
        ? new Rollback(failures, good, onset, other.restored)
        : this;
  }

  /** Returns a number that changes whenever the state is worth saving again. */
  public int revision() {
    return Objects.hash(
        good.newest().map(Count::replicas), restored.count().replicas(), failures.lasts());
  }

  /** Saves the state, or returns the saved one. */
  public Rollback exchange(Checkpoint state) {
    return new Rollback(
        failures.exchange(state),
        good.exchange(state),
        new Onset(
            (int) state.whole("onset.replicas", onset.replicas()),
            state.flag("onset.held_up", onset.heldUp())),
        restored.exchange(state.part("restored")));
  }
}
