package io.productify.optimizer.plan.safety;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.load.Slowness;

/**
 * Tells whether requests fail more than usual, and whether that lasts. Not every source sees
 * clients that give up in a long queue, so far slower answers count as if all requests failed.
 * Immutable.
 *
 * @param usualFailedShare mean of about the last hour
 * @param usualSeconds geometric mean of the response times of that hour; 0 if there is none
 * @param badShare of the newest requests, beyond the usual one; 0 if it is small
 * @param outageSeconds the bad shares since the failure began, each times its seconds
 * @param steadySeconds for how long it has outlasted the span of one rate, and the last stop of a
 *     replica
 * @param ordered the count at the newest observation
 * @param epochSecond time of the newest observation; 0 before the first
 */
record FailureDetector(
    double usualFailedShare,
    double usualSeconds,
    double badShare,
    double outageSeconds,
    int steadySeconds,
    int ordered,
    long epochSecond) {

  static final FailureDetector NONE = new FailureDetector(0, 0, 0, 0, 0, 0, 0);

  /** A smaller share is left to the learner of the capacity, whose probes cause such shares. */
  private static final double NOTABLE = 0.01;

  /** So large a share is usual only if it was there from the beginning. */
  private static final double MANY = 0.05;

  /**
   * A stop or a crash fails a part of the requests for a few seconds, which is less than all for
   * this time.
   */
  private static final double LASTING_SECONDS = 10;

  /** A smaller failure lasts if it goes on for longer than a proxy needs to notice a stop. */
  private static final int STOP_SECONDS = 30;

  private static final double HALF_LIFE_SECONDS = 3600;

  FailureDetector after(Observation seen) {
    double share = seen.failedShare();
    double usual = epochSecond == 0 ? share : Math.min(usualFailedShare, share + MANY);
    double failed = Math.min(Math.max(MANY, usual), share);
    double excess =
        isSlow(seen, Math.min(seen.responseSeconds(), seen.waitingSeconds()))
            ? 1
            : seen.surelyFailedShare() - usual;
    double bad = excess > Math.max(NOTABLE, 1 - seen.serviceLevel() / 100) ? excess : 0;
    double weight = 1 - Math.pow(0.5, seen.seconds() / HALF_LIFE_SECONDS);
    int steady = isFailing() && seen.ordered() >= ordered ? steadySeconds : -seen.spanSeconds();
    return new FailureDetector(
        usual + weight * (failed - usual),
        usualSeconds(seen, weight),
        bad,
        bad > 0 ? outageSeconds + bad * seen.seconds() : 0,
        bad > 0 ? steady + seen.seconds() : 0,
        seen.ordered(),
        seen.epochSecond());
  }

  /** Errors are often fast, so their times would make good answers look slow afterwards. */
  private double usualSeconds(Observation seen, double weight) {
    if (seen.responseSeconds() == 0 || seen.failedShare() > usualFailedShare + MANY) {
      return usualSeconds;
    }
    return usualSeconds == 0
        ? seen.responseSeconds()
        : usualSeconds * Math.pow(seen.responseSeconds() / usualSeconds, weight);
  }

  /** The usual time may be an unloaded one, so answers must be slow even beside the knee. */
  private boolean isSlow(Observation seen, double seconds) {
    return usualSeconds > 0
        && seconds > Slowness.FACTOR * Slowness.KNEE * usualSeconds
        && seen.load() * seconds >= Slowness.MIN_IN_PROGRESS * seen.ordered();
  }

  /** Tells whether the newest observation has requests, and nothing casts doubt on its count. */
  boolean servedWell(Observation newest) {
    return !isFailing()
        && newest.load() > 0
        && newest.ordered() > 0
        && newest.failedShare() <= usualFailedShare + MANY
        && !isSlow(newest, newest.responseSeconds());
  }

  boolean isFailing() {
    return badShare > 0;
  }

  boolean lasts() {
    return outageSeconds >= LASTING_SECONDS || steadySeconds > STOP_SECONDS;
  }

  boolean manyFail() {
    return lasts() && usualFailedShare + badShare >= MANY;
  }

  /** Returns the requests per second that any replica serves; 0 without response times. */
  double idleRate() {
    return usualSeconds > 0 ? Slowness.MIN_IN_PROGRESS / usualSeconds : 0;
  }

  FailureDetector exchange(Checkpoint state) {
    return new FailureDetector(
        state.number("usual_failed_share", usualFailedShare),
        state.number("usual_seconds", usualSeconds),
        state.number("bad_share", badShare),
        state.number("outage_seconds", outageSeconds),
        (int) state.whole("steady_seconds", steadySeconds),
        (int) state.whole("ordered", ordered),
        state.whole("observed", epochSecond));
  }
}
