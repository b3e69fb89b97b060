package io.productify.optimizer.learn.pool.trial;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.capacity.Backoff;
import io.productify.optimizer.learn.capacity.Cap;
import io.productify.optimizer.learn.capacity.Conditions;
import io.productify.optimizer.learn.capacity.Trial;
import io.productify.optimizer.learn.pool.PoolWindow;
import io.productify.optimizer.learn.pool.Served;

/**
 * Answers replicas that look full. They hide how much they lack, so a {@link Trial} doubles the
 * count, round after round, until the counted load stops growing. Immutable.
 *
 * @param trial the last round
 * @param sign what has begun it
 * @param before the work of a replica then
 * @param badShare of the requests then
 * @param inVain the time for which full replicas get no further trial
 * @param steady the busy workers of all replicas that have rested and hidden nothing, as under a
 *     load test
 */
public record FullPool(
    Trial trial, Sign sign, Served before, double badShare, Backoff inVain, Cap steady) {
  public static final FullPool NONE =
      new FullPool(Trial.NONE, Sign.NONE, Served.NONE, 0, Backoff.NONE, Cap.NONE);

  private static final int GROWTH = 2;
  private static final int FIRST_HOLD_SECONDS = 600;

  /** Errors vary by themselves, so they count as relieved only below this share. */
  private static final double RELIEVED = 0.25;

  private static final double SAME_LOAD = 0.25;

  /** Busy workers within this share of each other are the same. */
  private static final double SAME_WORKERS = 0.05;

  /** The way in which replicas look full. */
  public enum Sign {
    NONE,
    /** Nearly all the workers that they are known to have are busy. */
    BUSY,
    /** Their busy workers rest. */
    RESTING,
    /** They count more bad requests than usual. */
    FAILING;

    public boolean hidesRequests() {
      return this == BUSY || this == RESTING;
    }
  }

  /**
   * A look at the replicas.
   *
   * @param replicas those whose work the newest rates show
   * @param each the work of one of them
   * @param grows whether the counted load still grows
   * @param most the highest count that the limits allow
   * @param patienceSeconds time in which new replicas must help
   */
  public record Look(
      long epochSecond,
      Sign sign,
      int replicas,
      int running,
      Served each,
      double badShare,
      boolean grows,
      int most,
      int patienceSeconds) {
    double load() {
      return each.rate() * replicas;
    }
  }

  /** Judges the open round, or ends a verdict whose state is over. */
  public FullPool judged(Look now) {
    if (!trial.isOpen()) {
      boolean over =
          now.sign == Sign.NONE || PoolWindow.exceeds(now.load(), (1 + SAME_WORKERS) * load());
      return over ? new FullPool(trial, sign, before, badShare, Backoff.NONE, steady) : this;
    }
    if (sign == Sign.FAILING && now.sign == Sign.NONE && now.running <= trial.from()) {
      return with(trial.ended(Trial.Result.PASSED, trial.to(), now.epochSecond));
    }
    if (sign == Sign.BUSY
        && now.sign == Sign.BUSY
        && now.running == trial.from()
        && !trial.isOverdue(now.epochSecond, now.patienceSeconds)) {
      // The first look may have covered only a part of the harm.
      Trial.Reading reading = new Trial.Reading(now.epochSecond, now.replicas, now.load(), 1);
      return new FullPool(
          trial.since(reading).after(reading, 0, now.patienceSeconds),
          sign,
          now.each,
          badShare,
          inVain,
          steady);
    }
    double left =
        sign == Sign.FAILING
            ? (now.badShare < RELIEVED * badShare ? 0 : 1)
            : now.each.workers() / before.workers();
    // A harm that has grown meanwhile hides the help, so only an unchanged load shows that there is
    // none.
    boolean moved = sign.hidesRequests() && Math.abs(now.load() - load()) > SAME_LOAD * load();
    boolean lacksMore = now.sign != Sign.NONE && hasGrown(now);
    int settling = lacksMore ? 0 : now.grows ? now.patienceSeconds : Conditions.SETTLING_SECONDS;
    // New replicas add to the load before they are known to serve.
    double load = now.replicas > trial.from() ? now.load() : 0;
    Trial next =
        trial.after(
            new Trial.Reading(now.epochSecond, now.replicas, load, moved ? 0 : left),
            settling,
            now.patienceSeconds);
    boolean useless = next.result() == Trial.Result.IN_VAIN && sign != Sign.FAILING;
    boolean hidNothing = next.hasHelped() && sign == Sign.RESTING && !hasGrown(now);
    return new FullPool(
        next,
        sign,
        before,
        badShare,
        useless ? inVain.doubled(now.epochSecond, FIRST_HOLD_SECONDS) : inVain,
        hidNothing
            ? new Cap(0, steady.backoff()).lowered(before.workers() * trial.from(), now.epochSecond)
            : steady);
  }

  /** Begins a round if the replicas look full, and none is open. */
  public FullPool begun(Look now) {
    int to = Math.min(now.most, GROWTH * now.replicas);
    return now.sign == Sign.NONE
            || trial.isOpen()
            || inVain.holds(now.epochSecond)
            || to <= now.running
        ? this
        : new FullPool(
            new Trial(new Trial.Reading(now.epochSecond, now.replicas, now.load(), 1), to),
            now.sign,
            now.each,
            now.badShare,
            inVain,
            steady);
  }

  /** Full replicas that die leave the others fuller, so their round doubles once more at once. */
  public FullPool afterADeath(int most) {
    return trial.isOpen() && sign.hidesRequests()
        ? with(trial.raisedTo(Math.min(most, GROWTH * GROWTH * trial.from())))
        : this;
  }

  private FullPool with(Trial next) {
    return new FullPool(next, sign, before, badShare, inVain, steady);
  }

  private double load() {
    return before.rate() * trial.from();
  }

  /** Tells whether more requests are counted than before the last round. */
  public boolean hasGrown(Look now) {
    return PoolWindow.exceeds(now.load(), load());
  }

  /** Tells whether some resting workers are known to hide nothing. */
  public boolean isSteadyAt(double workers, long epochSecond) {
    return Math.abs(workers / steady.at(epochSecond) - 1) < SAME_WORKERS;
  }

  /** Returns the count that is tried; 0 without a trial. */
  public int replicas() {
    return trial.isOpen() ? trial.to() : 0;
  }

  FullPool exchange(Checkpoint state) {
    return new FullPool(
        trial.exchange(state.part("trial")),
        state.choice("sign", sign),
        before.exchange(state.part("before")),
        state.number("bad_share", badShare),
        inVain.exchange(state.part("in_vain")),
        steady.exchange(state.part("steady")));
  }
}
