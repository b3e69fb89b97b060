package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.load.Slowness;

/**
 * The load that a replica may be given. All rates are requests per second of one replica, at the
 * present work of a request, or its cores where CPU is the load.
 *
 * <pre>
 * the policy          the allowed load
 * states a limit      that limit
 * states none         the highest of the served rate and the assumed one
 * either              no more than the measured resources have room for
 * </pre>
 *
 * @param served the rate that replicas have served well
 * @param byATest whether only a scale-down test has shown that rate
 * @param stated the lowest limit of the policy; infinite if it has none
 * @param assumed the rate at the target of the HPA, or that of a nearly idle replica; else 0
 * @param ceiling the rate at which a CPU limit or an exported pool is nearly full; else infinite
 */
public record AllowedLoad(
    double served, boolean byATest, double stated, double assumed, double ceiling) {

  /** Every server has one worker, and with so many requests in progress even that one has room. */
  public static final double NEARLY_IDLE = 0.3;

  /** One scale-down test raises the rate of a replica by this factor. */
  static final double STEP = 1.1;

  /** A test has no headroom, so it stays this far below the allowed load. */
  private static final double TESTED_SHARE = 0.95;

  /** A stated limit is taken to be at most this multiple of the true one. */
  private static final double WORST_ERROR = 3;

  /** What the policy and the measured resources say, beside the {@link TrackRecord}. */
  public record Given(double stated, double assumed, double ceiling) {}

  public double rate() {
    return Math.min(ceiling, unbounded());
  }

  /** Tells whether the ceiling decides, by more than a rounding error. */
  public boolean isLowered() {
    return (float) unbounded() > (float) ceiling;
  }

  private double unbounded() {
    return isStated() ? stated : Math.max(served, assumed);
  }

  boolean isStated() {
    return Double.isFinite(stated);
  }

  /** Returns it after a higher rate than the served one has failed. */
  AllowedLoad afterAFailure() {
    return new AllowedLoad(served, false, stated, assumed, Math.min(ceiling, served));
  }

  /**
   * Returns the rate to stay at after a step has made requests wait. Some waiting is expected just
   * below a stated limit; far below it, the step may have filled the replicas.
   */
  double safeAfterWaitingAt(double rate) {
    return STEP * STEP * rate >= stated ? rate / STEP : Slowness.SAFE_UTILIZATION * rate;
  }

  /** Returns the highest rate of a scale-down test. */
  double testedRate() {
    return TESTED_SHARE * rate();
  }

  /** Tells whether the served rate is within one step of it, which the headroom of plans covers. */
  boolean isReached() {
    return STEP * served >= testedRate();
  }

  /**
   * Returns the rate up to which replicas may be removed without a test. Two minutes can go well
   * even at a full replica, so plans stay one step behind the tests.
   */
  double checkedRate() {
    return isReached() ? rate() : byATest ? served / STEP : served;
  }

  /**
   * Returns the rate up to which a rising load adds no replica. It may exceed the served rate,
   * because a service that has always been idle would otherwise grow in proportion to its load.
   */
  double likelyRate() {
    return Math.max(checkedRate(), isStated() ? Math.min(rate(), stated / WORST_ERROR) : rate());
  }
}
