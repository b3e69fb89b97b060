package io.productify.optimizer.learn.trial;

import io.productify.optimizer.learn.Checkpoint;

/**
 * The highest count after a scale-up has lowered the throughput, as when replicas contend for locks
 * or connections. It searches for the best count by bisection. Immutable.
 *
 * <pre>
 * event                                    highest count
 * a scale-up makes it worse                the count before it, at once
 * that count gets its throughput back      one in between
 * it does not                              none, because the fall had another cause
 * the count in between helps               twice that count
 * </pre>
 *
 * @param trial the scale-up that is being undone, or else the next one that is allowed
 * @param hold the time for which the highest count applies
 */
public record Contention(Trial trial, Backoff hold) {
  public static final Contention NONE = new Contention(Trial.NONE, Backoff.NONE);

  private static final int FIRST_HOLD_SECONDS = 600;

  /**
   * Returns the state after a plan.
   *
   * @param newest the last round of the load's own test
   */
  public Contention after(Trial newest, Trial.Reading now) {
    long since = hold.sinceEpochSecond();
    long ended = newest.newestEpochSecond();
    boolean known = newest.before().epochSecond() < since && since <= ended;
    if (newest.madeItWorse() && !known) {
      boolean again = Math.abs(ended - since) < 2 * hold.seconds();
      return new Contention(
          newest, new Backoff(0, again ? hold.seconds() : 0).doubled(ended, FIRST_HOLD_SECONDS));
    }
    if (!hold.holds(now.epochSecond()) || now.replicas() == 0) {
      return this;
    }
    if (trial.madeItWorse()) {
      return whileUndoing(now);
    }
    Trial judged = trial.after(now, Trial.SETTLING_SECONDS / 2, (int) hold.seconds());
    return new Contention(judged.hasHelped() ? new Trial(now, 2 * trial.to()) : judged, hold);
  }

  private Contention whileUndoing(Trial.Reading now) {
    if (now.replicas() > trial.from()) {
      return new Contention(trial.ended(Trial.Result.WORSE, trial.to(), now.epochSecond()), hold);
    }
    if (now.epochSecond() - trial.newestEpochSecond() < Trial.SETTLING_SECONDS) {
      return this;
    }
    return trial.hasLostThroughput(now)
        ? new Contention(Trial.NONE, new Backoff(hold.sinceEpochSecond(), 0))
        : new Contention(new Trial(now, between()), hold);
  }

  /** Returns the geometric mean, at most a doubling. A step that would not show is not taken. */
  private int between() {
    int from = trial.from();
    int mean = (int) Math.min(2L * from, Math.round(Math.sqrt((double) from * trial.to())));
    return mean < trial.to() && Trial.isClearlyMore(mean, from) ? mean : from;
  }

  /** Returns the highest count; {@code Integer.MAX_VALUE} if there is none. */
  public int most(long epochSecond) {
    if (!hold.holds(epochSecond)) {
      return Integer.MAX_VALUE;
    }
    return trial.madeItWorse() ? trial.from() : trial.to();
  }

  public Contention exchange(Checkpoint state) {
    return new Contention(trial.exchange(state), hold.exchange(state.part("hold")));
  }
}
