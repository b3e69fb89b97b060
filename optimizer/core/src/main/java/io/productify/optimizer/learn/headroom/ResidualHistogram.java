package io.productify.optimizer.learn.headroom;

import io.productify.optimizer.learn.Checkpoint;
import java.util.Arrays;

/**
 * The errors of the forecasts of one application, remembered for weeks: the 99.9 % quantile needs
 * thousands of them. Not thread-safe.
 *
 * <p>All values are square roots of rates, on which the errors of night and peak are alike. Each
 * error is divided by the usual error of its time and horizon, and only counted in a histogram of
 * the ratios.
 */
final class ResidualHistogram {

  /** Horizons at which forecasts are compared with the load, steps. */
  private static final int[] HORIZONS = {1, 2, 4, 8, 16, 32};

  private static final int BINS = 96;
  private static final double SMALLEST = 0.03;
  private static final double WIDTH = Math.log(1.1);

  /** When so many errors are counted, each counts half from then on. */
  private static final double MOST = 20_000;

  private final Horizon[] horizons =
      Arrays.stream(HORIZONS).mapToObj(Horizon::new).toArray(Horizon[]::new);

  /** The first bin is for loads that did not exceed the forecast. */
  private final float[] counts = new float[BINS + 1];

  private double total;

  /** The usual error at one horizon, and the forecasts that wait for their step. */
  private static final class Horizon {
    private static final double NOW_WEIGHT = 0.05;
    private static final double USUAL_WEIGHT = 0.001;

    /**
     * The newest error counts as at least this share of the long mean. An idle night has no errors,
     * so its first request would otherwise look like a huge one, and raise the headroom of the day.
     */
    private static final double CALMEST = 0.35;

    /** The first errors say little, so that the mean begins with the one that is given. */
    private static final int FIRST_JUDGED = 20;

    private final int steps;

    /**
     * A ring with two numbers for each waiting step: the forecast, or {@code NaN}, and the usual
     * error at the time when it was made.
     */
    private final float[] waiting;

    private long lastDue;
    private double now;
    private double usual;
    private int judged;

    Horizon(int steps) {
      this.steps = steps;
      this.waiting = new float[2 * steps];
      Arrays.fill(waiting, Float.NaN);
    }

    void start(double error) {
      now = error;
      usual = error;
      judged = FIRST_JUDGED;
      Arrays.fill(waiting, Float.NaN);
    }

    /** Returns the usual error of this time: half of the way from the long mean to the newest. */
    double scale() {
      return Math.sqrt(Math.max(now, CALMEST * usual) * usual);
    }

    void remember(long step, double root) {
      for (long skipped = Math.max(lastDue + 1, step - steps + 1); skipped < step; skipped++) {
        waiting[slot(skipped)] = Float.NaN;
      }
      lastDue = step;
      waiting[slot(step)] = (float) root;
      waiting[slot(step) + 1] = (float) scale();
    }

    /** Returns the error of a step's forecast, {@code NaN} if there was none. */
    double error(long step, double root) {
      return step <= lastDue && step > lastDue - steps ? root - waiting[slot(step)] : Double.NaN;
    }

    /** Returns the usual error at the time when a step was forecast. */
    double scaleFor(long step) {
      return waiting[slot(step) + 1];
    }

    private int slot(long step) {
      return 2 * Math.floorMod(step, steps);
    }

    void learn(double error) {
      judged++;
      now += NOW_WEIGHT * (Math.abs(error) - now);
      usual += Math.max(USUAL_WEIGHT, 1.0 / judged) * (Math.abs(error) - usual);
    }
  }

  /**
   * Starts with the forecasts of another series; the histogram stays.
   *
   * @param rates requests per second, {@code NaN} where missing
   */
  void start(double[] rates) {
    for (Horizon horizon : horizons) {
      double sum = 0;
      int count = 0;
      for (int i = horizon.steps; i < rates.length; i++) {
        double change = Math.abs(Math.sqrt(rates[i]) - Math.sqrt(rates[i - horizon.steps]));
        if (Double.isFinite(change)) {
          sum += change;
          count++;
        }
      }
      horizon.start(count == 0 ? 0 : sum / count);
    }
  }

  /** Remembers a forecast whose first step has this number. */
  void remember(long firstStep, double[] medians) {
    for (Horizon horizon : horizons) {
      if (horizon.steps <= medians.length) {
        horizon.remember(
            firstStep + horizon.steps - 1, Math.sqrt(Math.max(0, medians[horizon.steps - 1])));
      }
    }
  }

  /** Compares the load of a step with its forecasts. */
  void observe(long step, double requestsPerSecond) {
    double root = Math.sqrt(Math.max(0, requestsPerSecond));
    for (Horizon horizon : horizons) {
      double error = horizon.error(step, root);
      if (Double.isFinite(error)) {
        double scale = horizon.scaleFor(step);
        count(scale > 0 ? error / scale : Math.signum(error));
        horizon.learn(error);
      }
    }
  }

  private void count(double ratio) {
    int bin = ratio <= SMALLEST ? 0 : 1 + (int) (Math.log(ratio / SMALLEST) / WIDTH);
    counts[Math.min(BINS, bin)]++;
    total++;
    if (total >= MOST) {
      for (int i = 0; i < counts.length; i++) {
        counts[i] /= 2;
      }
      total /= 2;
    }
  }

  /** Saves the histogram, or takes over the saved one. */
  void exchange(Checkpoint state) {
    state.all("counts", counts);
    total = state.number("total", total);
  }

  /** Returns the errors at several probabilities, as multiples of the usual error, at least 0. */
  double[] quantiles(double[] probabilities) {
    double[] quantiles = new double[probabilities.length];
    double below = 0;
    int bin = 0;
    for (int i = 0; i < quantiles.length; i++) {
      double wanted = probabilities[i] * total;
      while (bin < BINS && (counts[bin] == 0 || below + counts[bin] < wanted * (1 - 1e-9))) {
        below += counts[bin++];
      }
      double share = counts[bin] > 0 ? Math.min(1, Math.max(0, (wanted - below) / counts[bin])) : 0;
      quantiles[i] = bin == 0 || total == 0 ? 0 : SMALLEST * Math.exp(WIDTH * (bin - 1 + share));
    }
    return quantiles;
  }

  /** Returns the usual error of each of the next steps. */
  double[] scales(int steps) {
    double[] scales = new double[steps];
    for (int step = 0; step < steps; step++) {
      int ahead = step + 1;
      int at = 0;
      while (at < horizons.length - 1 && HORIZONS[at + 1] <= ahead) {
        at++;
      }
      double scale = horizons[at].scale();
      if (ahead > HORIZONS[at] && at < horizons.length - 1) {
        double share = (double) (ahead - HORIZONS[at]) / (HORIZONS[at + 1] - HORIZONS[at]);
        scale += share * (horizons[at + 1].scale() - scale);
      }
      scales[step] = scale;
    }
    return scales;
  }
}
