package io.productify.optimizer.learn.resource;

import io.productify.optimizer.learn.Checkpoint;

/**
 * Estimates the use that does not follow the load. It is the slope of the line
 *
 * <pre>
 *   use / load = demand of a request + fixed use * (1 / load)
 * </pre>
 *
 * <p>The line is fitted by least squares to the first differences of five-minute means. A release
 * changes the demand at the same load, so it does not bend the line. Immutable.
 *
 * @param open the five minutes that are not complete
 * @param last the complete ones before them
 * @param count the differences in the three sums, in which those of two days ago weigh a third
 */
record FixedUse(Usage open, Usage last, double count, double xx, double xy, double yy) {
  static final FixedUse NONE = new FixedUse(Usage.NONE, Usage.NONE, 0, 0, 0, 0);

  private static final int MEAN_SECONDS = 300;
  private static final double KEPT = 1 - MEAN_SECONDS / (2 * 86_400.0);

  /** The estimate is lower by so many standard errors, because too high a one removes replicas. */
  private static final double ERRORS = 2;

  FixedUse after(Usage newest) {
    Usage mean = open.plus(newest, 1);
    if (mean.seconds() < MEAN_SECONDS) {
      return new FixedUse(mean, last, count, xx, xy, yy);
    }
    if (last.requests() == 0) {
      return new FixedUse(Usage.NONE, mean, count, xx, xy, yy);
    }
    double x = mean.seconds() / mean.requests() - last.seconds() / last.requests();
    double y = mean.use() / mean.requests() - last.use() / last.requests();
    return new FixedUse(
        Usage.NONE,
        mean,
        KEPT * count + 1,
        KEPT * xx + x * x,
        KEPT * xy + x * y,
        KEPT * yy + y * y);
  }

  /**
   * Returns the cores or slots; 0 until the load has varied enough to show them. At a constant load
   * the slope is mere noise, and often far above the whole use, which no fixed use can exceed.
   */
  double value() {
    double freedom = count - 2;
    if (freedom <= 1 || xx == 0) {
      return 0;
    }
    double slope = xy / xx;
    double error = Math.sqrt(Math.max(0, yy - slope * xy) / freedom / xx);
    // This approximates the quantile of Student's t, because few differences tell the error badly.
    double errors = ERRORS * count / freedom;
    return Math.max(0, Math.min(slope, last.use() / last.seconds()) - errors * error);
  }

  FixedUse exchange(Checkpoint state) {
    double[] sums = {count, xx, xy, yy};
    state.all("sums", sums);
    return new FixedUse(
        open.exchange(state, "open"),
        last.exchange(state, "last"),
        sums[0],
        sums[1],
        sums[2],
        sums[3]);
  }
}
