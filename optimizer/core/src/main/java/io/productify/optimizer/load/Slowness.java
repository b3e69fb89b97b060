package io.productify.optimizer.load;

/** The one meaning of "slow" where the user has set no latency. */
public final class Slowness {

  /**
   * A mean response time is slow from this multiple of the usual one: requests then wait longer
   * than they work.
   */
  public static final double FACTOR = 2;

  /** The knee is at this multiple of the unloaded time. A pool of workers is then 90 % busy. */
  public static final double KNEE = 1.5;

  /** With fewer requests in progress even a single worker has room, so none of them waits. */
  public static final double MIN_IN_PROGRESS = 0.5;

  /** Up to this share of the rate at the knee no request waits. */
  public static final double LIGHT_LOAD = 0.65;

  /** A replica serves well at this share of a peak, even if that peak has filled it. */
  public static final double SAFE_UTILIZATION = 0.8;

  private Slowness() {}
}
