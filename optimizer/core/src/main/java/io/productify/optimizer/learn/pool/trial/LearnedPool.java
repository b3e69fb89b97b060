package io.productify.optimizer.learn.pool.trial;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.capacity.Cap;
import io.productify.optimizer.learn.capacity.Trial;
import io.productify.optimizer.learn.pool.PoolWindow;
import io.productify.optimizer.learn.pool.Served;
import io.productify.optimizer.learn.pool.ShownCapacity;
import io.productify.optimizer.load.Slowness;
import java.util.Objects;

/**
 * All that is known of replicas that count their own requests.
 *
 * @param begun whether the work before the first plan was judged
 * @param recalled whether the history was read
 * @param cap that of a harm which the replicas have counted themselves, and so would see again
 */
public record LearnedPool(
    ShownCapacity shown, boolean begun, boolean recalled, FullPool full, BadRequests bad, Cap cap) {
  public static final LearnedPool NONE =
      new LearnedPool(ShownCapacity.NONE, false, false, FullPool.NONE, BadRequests.NONE, Cap.NONE);

  /**
   * Judges the open trial, learns from its end, and begins the next.
   *
   * <pre>
   * more replicas                                consequence
   * count more than resting workers did          the pool has only those workers
   * count more than busy workers did             the usual work gets room too
   * end bad requests, or far slower answers      a cap, and the second time a lower capacity
   * do not lessen bad requests                   these are the usual ones
   * </pre>
   */
  public LearnedPool after(FullPool.Snapshot now) {
    FullPool judged = full.judged(now);
    boolean helped = full.test().isOpen() && judged.test().trial().hasHelped();
    boolean failed = full.test().isOpen() && full.sign() == FullPool.Sign.FAILING;
    if (failed && judged.test().trial().result() == Trial.Result.IN_VAIN) {
      return new LearnedPool(shown, begun, recalled, judged, bad.asUsual(now.epochSecond()), cap);
    }
    Served before = full.before();
    boolean waited =
        before.workers() * now.each().rate()
            > Slowness.FACTOR * now.each().workers() * before.rate();
    boolean hid = helped && full.sign().hidesRequests() && full.hasGrown(now);
    ShownCapacity left =
        full.sign() == FullPool.Sign.RESTING ? shown.fullAt(before) : shown.withRoom();
    // Replicas that answered no more than each does now were not short.
    boolean lacked =
        helped
            && (failed || waited)
            && now.sign() == FullPool.Sign.NONE
            && PoolWindow.exceeds(before.rate() * now.replicas(), now.load());
    Cap next =
        lacked
            ? cap.after(
                safeRate(now.each()),
                waited,
                full.test().trial().before().epochSecond(),
                now.epochSecond())
            : cap;
    ShownCapacity known = hid ? left : shown;
    boolean again = lacked && next.isConfirmed();
    return new LearnedPool(
        again ? known.atMost(next.rate()) : known,
        begun,
        recalled,
        judged.begun(now),
        bad,
        again ? Cap.NONE : next);
  }

  /** A dependency may have recovered by chance, so a cap takes at most half of the capacity. */
  private double safeRate(Served relief) {
    double seconds =
        relief.rate() > 0
            ? Math.min(shown.seconds(), relief.workers() / relief.rate())
            : shown.seconds();
    double half = shown.rate(seconds, 1) / 2;
    return Math.max(
        half,
        Math.max(relief.rate(), ShownCapacity.shareOf(shown.workers()) * full.before().rate()));
  }

  public LearnedPool with(FullPool other) {
    return new LearnedPool(shown, begun, recalled, other, bad, cap);
  }

  public LearnedPool with(BadRequests other) {
    return new LearnedPool(shown, begun, recalled, full, other, cap);
  }

  /** Returns a number that changes whenever the state is worth saving again. */
  public int revision() {
    return Objects.hash(
        shown.peaks(),
        shown.usual(),
        begun,
        recalled,
        full.test().replicas(),
        full.test().backoff(),
        bad.usual(),
        cap);
  }

  public LearnedPool exchange(Checkpoint state) {
    return new LearnedPool(
        shown.exchange(state),
        state.flag("begun", begun),
        state.flag("recalled", recalled),
        full.exchange(state.part("full")),
        bad.exchange(state.part("bad")),
        cap.exchange(state.part("cap")));
  }
}
