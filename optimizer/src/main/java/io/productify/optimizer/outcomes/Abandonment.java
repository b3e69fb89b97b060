package io.productify.optimizer.outcomes;

import io.productify.optimizer.headroom.Checkpoint;
import io.productify.optimizer.metrics.Outcomes;

/**
 * The share of the requests whose clients leave at any load, as browsers do. Clients that time out
 * have waited, so it is learned only while answers are no slower than usual. Immutable.
 */
public final class Abandonment {

  public static final Abandonment UNKNOWN = new Abandonment(UsualLevel.NONE);

  private static final double MEMORY_SECONDS = 3600;

  /**
   * A hundredth of the requests that waits ten times as long raises the mean response time by this
   * factor.
   */
  private static final double HEALTHY = 1.1;

  /** A higher share at the first plan is rather an overload that has begun before it. */
  private static final double MAX_FIRST_SHARE = 0.1;

  /**
   * Some proxies do not time such requests, so the usual share rises by at most this within its
   * memory.
   */
  private static final double MAX_RISE = 0.01;

  private final UsualLevel usual;

  private Abandonment(UsualLevel usual) {
    this.usual = usual;
  }

  /** Returns the abandoned requests per second beyond the usual ones; 0 if chance explains them. */
  public double excess(Outcomes.Rates rates, int seconds) {
    double excess = rates.abandoned() / rates.accepted() - usual.mean();
    return excess > usual.tolerance(rates.accepted() * seconds) ? excess * rates.accepted() : 0;
  }

  /**
   * Learns from the requests of some seconds.
   *
   * @param slowdown their mean response time, as a multiple of the usual one
   */
  public Abandonment after(Outcomes.Rates rates, int seconds, double slowdown) {
    double requests = rates.accepted() * seconds;
    if (requests == 0) {
      return this;
    }
    double share = rates.abandoned() / rates.accepted();
    if (usual.seconds() == 0) {
      return new Abandonment(
          usual.after(share <= MAX_FIRST_SHARE ? share : 0, seconds, MEMORY_SECONDS));
    }
    // One request of a small load is a large share.
    double highest = usual.mean() + Math.max(MAX_RISE, 1 / requests);
    return slowdown > HEALTHY
        ? this
        : new Abandonment(
            usual.after(
                excess(rates, seconds) > 0 ? Math.min(share, highest) : share,
                seconds,
                MEMORY_SECONDS));
  }

  public boolean isKnown() {
    return usual.seconds() > 0;
  }

  public Abandonment exchange(Checkpoint state) {
    return new Abandonment(usual.exchange(state));
  }
}
