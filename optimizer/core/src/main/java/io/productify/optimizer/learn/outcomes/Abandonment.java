package io.productify.optimizer.learn.outcomes;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.load.Outcomes;

/**
 * The share of the requests whose clients leave at any load, as browsers do. Clients that time out
 * have waited, so it is learned only while answers are no slower than usual. Immutable.
 */
public final class Abandonment {

  public static final Abandonment UNKNOWN = new Abandonment(UsualLevel.NONE, 0, 0);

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

  /** The first minutes count up to this factor, because the usual time may be that of the night. */
  private static final double FIRST_HEALTHY = 2;

  private static final double FIRST_SECONDS = 600;

  private final UsualLevel usual;

  /**
   * A CUSUM of the standard deviations above the usual share, so that a small excess counts once it
   * lasts.
   */
  private final double evidence;

  /** The requests of that excess since it began, or since it was last called bad. */
  private final double excess;

  private Abandonment(UsualLevel usual, double evidence, double excess) {
    this.usual = usual;
    this.evidence = evidence;
    this.excess = excess;
  }

  /** Returns the abandoned requests that the newest ones have shown to be bad. */
  public double bad() {
    return evidence >= UsualLevel.SIGNIFICANT ? excess : 0;
  }

  /**
   * Judges the requests of some seconds, and learns from them.
   *
   * @param slowdown their mean response time, as a multiple of the usual one
   */
  public Abandonment after(Outcomes.Rates rates, int seconds, double slowdown) {
    double requests = rates.accepted() * seconds;
    if (requests == 0) {
      return new Abandonment(usual, 0, 0);
    }
    double share = rates.abandoned() / rates.accepted();
    boolean healthy = slowdown <= (usual.seconds() < FIRST_SECONDS ? FIRST_HEALTHY : HEALTHY);
    if (usual.seconds() == 0 && healthy && share <= MAX_FIRST_SHARE) {
      return new Abandonment(usual.after(share, seconds, MEMORY_SECONDS), 0, 0);
    }
    double above = share - usual.mean();
    double sum = above > 0 ? Math.max(0, evidence + above / usual.noise(requests) - 1) : 0;
    // One request of a small load is a large share.
    double learned =
        sum < UsualLevel.SIGNIFICANT
            ? share
            : Math.min(share, usual.mean() + Math.max(MAX_RISE, 1 / requests));
    return new Abandonment(
        healthy ? usual.after(learned, seconds, MEMORY_SECONDS) : usual,
        Math.min(UsualLevel.SIGNIFICANT, sum),
        sum > 0 ? excess - bad() + above * requests : 0);
  }

  /** Returns the bad requests of a span that is judged alone. */
  public double badOf(Outcomes.Rates rates, int seconds) {
    return new Abandonment(usual, 0, 0).after(rates, seconds, 1).bad();
  }

  /** Saves the usual share, or returns the saved one. */
  public Abandonment exchange(Checkpoint state) {
    return new Abandonment(usual.exchange(state), 0, 0);
  }
}
