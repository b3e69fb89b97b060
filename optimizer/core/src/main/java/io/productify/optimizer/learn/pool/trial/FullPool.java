package io.productify.optimizer.learn.pool.trial;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.capacity.Allowance;
import io.productify.optimizer.learn.capacity.Cap;
import io.productify.optimizer.learn.capacity.Conditions;
import io.productify.optimizer.learn.capacity.ScaleUpTest;
import io.productify.optimizer.learn.capacity.Trial;
import io.productify.optimizer.learn.pool.PoolWindow;
import io.productify.optimizer.learn.pool.Served;

/**
 * Scales up replicas whose pool seems saturated. A {@link ScaleUpTest} runs until the counted load
 * stops growing. Immutable.
 *
 * @param sign what has begun its last round
 * @param before the work of a replica then
 * @param badShare of the requests then
 * @param steady a flat concurrency of all replicas that has turned out to be no saturation, as
 *     under a load test
 */
public record FullPool(ScaleUpTest test, Sign sign, Served before, double badShare, Cap steady) {
  public static final FullPool NONE =
      new FullPool(ScaleUpTest.NONE, Sign.NONE, Served.NONE, 0, Cap.NONE);

  private static final int FIRST_HOLD_SECONDS = 600;

  /** Errors vary by themselves, so they count as relieved only below this share. */
  private static final double RELIEVED = 0.25;

  private static final double SAME_LOAD = 0.25;

  /** Busy workers within this share of each other are the same. */
  private static final double SAME_WORKERS = 0.05;

  /** The evidence of saturation. */
  public enum Sign {
    NONE,
    /** Nearly all the workers that they are known to have are busy. */
    BUSY,
    /** Their concurrency is flat while the rate varies. */
    RESTING,
    /** They count more bad requests than usual. */
    FAILING;

    public boolean hidesRequests() {
      return this == BUSY || this == RESTING;
    }
  }

  /**
   * The state of the replicas at one plan.
   *
   * @param replicas those whose work the newest rates show
   * @param each the work of one of them
   * @param grows whether the counted load still grows
   * @param patienceSeconds time in which new replicas must help
   */
  public record Snapshot(
      long epochSecond,
      Sign sign,
      int replicas,
      Served each,
      double badShare,
      boolean grows,
      Allowance allowed,
      int patienceSeconds) {
    double load() {
      return each.rate() * replicas;
    }

    public Trial.Reading reading() {
      return new Trial.Reading(epochSecond, replicas, load(), 1);
    }
  }

  /** Evaluates the open round, or ends the backoff when the saturation ends or the load grows. */
  public FullPool judged(Snapshot now) {
    Trial trial = test.trial();
    if (!trial.isOpen()) {
      boolean over =
          now.sign == Sign.NONE || PoolWindow.exceeds(now.load(), (1 + SAME_WORKERS) * load());
      return over ? with(test.resumed()) : this;
    }
    if (sign == Sign.FAILING && now.sign == Sign.NONE && now.allowed.running() <= trial.from()) {
      return with(test.with(trial.ended(Trial.Result.PASSED, trial.to(), now.epochSecond)));
    }
    if (sign == Sign.BUSY
        && now.sign == Sign.BUSY
        && now.allowed.running() == trial.from()
        && !trial.isOverdue(now.epochSecond, now.patienceSeconds)) {
      // The first snapshot may have covered only a part of the overload.
      Trial waiting = trial.since(now.reading()).after(now.reading(), 0, now.patienceSeconds);
      return new FullPool(test.with(waiting), sign, now.each, badShare, steady);
    }
    Trial next = evaluated(trial, now);
    boolean useless = next.result() == Trial.Result.IN_VAIN && sign != Sign.FAILING;
    boolean hidNothing = next.hasHelped() && sign == Sign.RESTING && !hasGrown(now);
    return new FullPool(
        new ScaleUpTest(
            next,
            useless ? test.backoff().doubled(now.epochSecond, FIRST_HOLD_SECONDS) : test.backoff()),
        sign,
        before,
        badShare,
        hidNothing
            ? new Cap(0, steady.backoff()).lowered(before.workers() * trial.from(), now.epochSecond)
            : steady);
  }

  private Trial evaluated(Trial trial, Snapshot now) {
    double left =
        sign == Sign.FAILING
            ? (now.badShare < RELIEVED * badShare ? 0 : 1)
            : now.each.workers() / before.workers();
    boolean fallsShort = now.sign != Sign.NONE && now.load() < load();
    // A change of the load masks the effect, so only a steady load shows that there is none.
    boolean moved =
        sign.hidesRequests() && !fallsShort && Math.abs(now.load() - load()) > SAME_LOAD * load();
    boolean lacksMore = now.sign != Sign.NONE && hasGrown(now);
    int settling = lacksMore ? 0 : now.grows ? now.patienceSeconds : Conditions.SETTLING_SECONDS;
    // New replicas add to the load before they are known to serve.
    double load = now.replicas > trial.from() ? now.load() : 0;
    Trial next =
        trial.after(
            new Trial.Reading(now.epochSecond, now.replicas, load, moved ? 0 : left),
            settling,
            now.patienceSeconds);
    // Busy replicas may be cold, or have collapsed under retries.
    boolean conclusive =
        now.sign.hidesRequests()
            ? !next.isOpen() && !Trial.mostFail(now.badShare)
            : now.badShare > badShare && !Trial.mostFail(badShare);
    return fallsShort && conclusive ? next.unlessWorse(now.reading()) : next;
  }

  /**
   * Begins a round if the replicas look full. Those of an ineffective one stay while most requests
   * fail, and are not doubled again.
   */
  public FullPool begun(Snapshot now) {
    boolean kept =
        Trial.mostFail(now.badShare)
            && test.trial().result() == Trial.Result.IN_VAIN
            && now.replicas > test.trial().from();
    ScaleUpTest next =
        now.sign == Sign.NONE || kept ? test : test.begun(now.reading(), now.allowed);
    return next.equals(test) ? this : new FullPool(next, now.sign, now.each, now.badShare, steady);
  }

  public FullPool afterADeath(Allowance allowed) {
    return sign.hidesRequests() ? with(test.afterADeath(allowed)) : this;
  }

  private FullPool with(ScaleUpTest next) {
    return new FullPool(next, sign, before, badShare, steady);
  }

  private double load() {
    return before.rate() * test.trial().from();
  }

  /** Tells whether more requests are counted than before the last round. */
  public boolean hasGrown(Snapshot now) {
    return PoolWindow.exceeds(now.load(), load());
  }

  /** Tells whether a flat concurrency is known to be no saturation. */
  public boolean isSteadyAt(double workers, long epochSecond) {
    return Math.abs(workers / steady.at(epochSecond) - 1) < SAME_WORKERS;
  }

  FullPool exchange(Checkpoint state) {
    return new FullPool(
        test.exchange(state),
        state.choice("sign", sign),
        before.exchange(state.part("before")),
        state.number("bad_share", badShare),
        steady.exchange(state.part("steady")));
  }
}
