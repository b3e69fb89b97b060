package io.productify.optimizer.simulation.service;

/**
 * The memory of a replica, as a share of its limit. It follows the rate within about two minutes.
 *
 * @param idleShare its use without a request
 * @param deadlyRate the requests per second at which it reaches the limit; infinite if it does not
 *     rise
 * @param lifeSeconds the mean age at which a leak kills it, whatever its load; infinite without one
 */
public record MemoryProfile(double idleShare, double deadlyRate, double lifeSeconds) {
  private static final double LAG_SECONDS = 120;

  /** Creates a memory without a leak. */
  public MemoryProfile(double idleShare, double deadlyRate) {
    this(idleShare, deadlyRate, Double.POSITIVE_INFINITY);
  }

  /** Returns a share after some seconds at a rate. */
  double after(double share, double rate, int seconds) {
    double from = Math.max(idleShare, share);
    return from + (idleShare + (1 - idleShare) * rate / deadlyRate - from) * seconds / LAG_SECONDS;
  }
}
