package io.productify.optimizer.learn.headroom;

import java.util.Arrays;

/**
 * The margin on the load that lost requests ask for. Headroom rules are judged by the load alone,
 * so they know nothing of rollouts, crashes or a slow dependency. The margin is a leaky bucket:
 * losses fill it, in units of a day's error budget, and the budget of each slot drains it.
 *
 * @param requests of each slot, the oldest first
 * @param avoidable those that a margin could have served
 * @param lost all requests of these slots that were bad for lack of replicas
 */
record LossMargin(double[] requests, double[] avoidable, double lost, int slotsPerDay) {

  /** The share of the budget that losses may spend without a margin. */
  private static final double SPENDING = 0.75;

  /** One incident, however large, raises the margin to at most this. */
  private static final double FIRST_STEP = 0.25;

  /** Each further slot with losses adds at most this. */
  private static final double STEP = 0.1;

  private static final double MAX_MARGIN = 1;

  /**
   * The least margin while avoidable losses have spent the error budget; half of it if it took the
   * others too.
   */
  private static final double WHILE_SPENT = 0.1;

  /**
   * Returns the margin as a share of the load.
   *
   * @param serviceLevel percent
   * @param ofADay the requests of a day at the present load, for the time until a day is known
   */
  double at(double serviceLevel, double ofADay) {
    double allowed = 1 - serviceLevel / 100;
    long known = Arrays.stream(requests).filter(slot -> slot > 0).count();
    double all = Arrays.stream(requests).sum();
    double day = Math.max(all * slotsPerDay / Math.max(1, known), known > slotsPerDay ? 0 : ofADay);
    double margin = 0;
    for (int slot = 0; slot < requests.length && day > 0; slot++) {
      double overspent = (avoidable[slot] / allowed - SPENDING * requests[slot]) / day;
      double most = Math.min(MAX_MARGIN, Math.max(FIRST_STEP, margin + STEP));
      margin = Math.max(0, Math.min(most, margin + overspent));
    }
    double least = Arrays.stream(avoidable).sum() > allowed * all ? WHILE_SPENT : WHILE_SPENT / 2;
    return lost > allowed * all ? Math.max(least, margin) : margin;
  }
}
