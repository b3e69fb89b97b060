package io.productify.optimizer.learn.pool.trial;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.capacity.Cap;
import io.productify.optimizer.learn.capacity.Objective;
import io.productify.optimizer.learn.outcomes.Interval;

/**
 * The errors, refusals and late answers that replicas count themselves. Immutable.
 *
 * @param usual the bad share that more replicas have not lessened
 * @param limited whether most of that share were refusals, and so a rate limiter's
 * @param share that of the newest requests, in the unit of the error budget
 * @param seconds for how long it has been unusual
 * @param lost the bad requests of that time, whose cause is not known yet
 * @param refused the refusals among them, which are not booked yet
 */
public record BadRequests(
    Cap usual, boolean limited, double share, int seconds, double lost, double refused) {
  public static final BadRequests NONE = new BadRequests(Cap.NONE, false, 0, 0, 0, 0);

  /**
   * Fewer errors than this share are those of bugs. Refusals and late answers have no such excuse.
   */
  private static final double FEW_ERRORS = 0.01;

  /** A shorter harm is a hiccup. */
  private static final int LASTING_SECONDS = 45;

  /**
   * Judges the newest requests.
   *
   * @param cold whether new replicas may explain late answers
   */
  public BadRequests after(Interval seen, Objective objective, boolean cold) {
    if (seen.counted() == 0) {
      return new BadRequests(usual, limited, 0, 0, lost, refused);
    }
    double bad = seen.badShare() + (cold ? 0 : objective.slowWeight() * seen.slowShare());
    double known = hasUsual(seen.endEpochSecond()) ? usual.rate() : 0;
    double tolerated =
        Math.max(objective.allowed(), 2 * seen.bad() > bad * seen.requests() ? FEW_ERRORS : 0);
    // Errors that come at any load vary, so only twice their odds are unusual.
    boolean unusual = bad - noise(bad, seen) > Math.max(tolerated, 2 * known / (1 + known));
    Cap kept = bad + noise(known, seen) < known / 2 ? Cap.NONE : usual;
    return unusual
        ? new BadRequests(
            kept,
            limited,
            bad,
            seconds + seen.seconds(),
            lost + (bad - known) * seen.counted(),
            refused + seen.refused() * seen.seconds())
        : new BadRequests(kept, limited, bad, 0, lost, refused);
  }

  private static double noise(double share, Interval seen) {
    return 2 * Math.sqrt(share / seen.counted());
  }

  public boolean areARateLimiters(long epochSecond) {
    return limited && hasUsual(epochSecond);
  }

  private boolean hasUsual(long epochSecond) {
    return Double.isFinite(usual.at(epochSecond));
  }

  public boolean last() {
    return seconds >= LASTING_SECONDS;
  }

  /** Returns them after a trial that has not lessened them. */
  public BadRequests asUsual(long epochSecond) {
    return new BadRequests(
        new Cap(0, usual.backoff()).lowered(share, epochSecond),
        2 * refused > lost,
        share,
        0,
        0,
        0);
  }

  /** Returns them once their requests are booked. */
  public BadRequests booked() {
    return new BadRequests(usual, limited, share, seconds, 0, 0);
  }

  BadRequests exchange(Checkpoint state) {
    return new BadRequests(
        usual.exchange(state.part("usual")),
        state.flag("limited", limited),
        state.number("share", share),
        (int) state.whole("seconds", seconds),
        state.number("lost", lost),
        state.number("refused", refused));
  }
}
