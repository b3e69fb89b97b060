package io.productify.optimizer.learn.headroom;

import io.productify.optimizer.forecast.LoadWindow;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.StatUtils;
import org.apache.commons.math3.stat.descriptive.rank.Median;

/**
 * Measures how far a load goes back and forth within minutes. A trend, a step or one burst is no
 * swing.
 */
final class Swing {
  private static final int MEAN_SECONDS = 300;
  private static final int RECENT_SECONDS = 7200;

  private Swing() {}

  /**
   * Returns the median second difference of its means of five minutes, as a share; 0 before half an
   * hour is known.
   */
  static double of(LoadWindow window) {
    double[] rates = window.requestsPerSecond();
    int points = Math.max(1, MEAN_SECONDS / window.grid().stepSeconds());
    int first = Math.max(0, rates.length - RECENT_SECONDS / window.grid().stepSeconds());
    double[] logs =
        IntStream.rangeClosed(first, rates.length - points)
            .mapToDouble(from -> Math.log(StatUtils.sum(rates, from, points)))
            .toArray();
    double[] bends =
        IntStream.range(2 * points, logs.length)
            .mapToDouble(i -> Math.abs(logs[i] - 2 * logs[i - points] + logs[i - 2 * points]))
            .filter(Double::isFinite)
            .toArray();
    return bends.length < 3 * points ? 0 : new Median().evaluate(bends);
  }
}
