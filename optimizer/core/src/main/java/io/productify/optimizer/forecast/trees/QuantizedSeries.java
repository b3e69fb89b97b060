package io.productify.optimizer.forecast.trees;

import io.productify.optimizer.load.TimeGrid;
import java.util.Arrays;

/**
 * Values over time, in about one byte each. Each block of {@value #BLOCK} values has its own range,
 * so that an outlier blurs only its neighbours.
 */
final class QuantizedSeries {

  private static final int BLOCK = 64;
  private static final int MISSING = 255;

  private final TimeGrid grid;
  private final byte[] levels;
  private final float[] lowest;
  private final float[] units;

  /**
   * @param values one for the step that ends at each point, {@code NaN} where missing
   */
  QuantizedSeries(TimeGrid grid, double[] values) {
    this.grid = grid;
    this.levels = new byte[values.length];
    this.lowest = new float[(values.length + BLOCK - 1) / BLOCK];
    this.units = new float[lowest.length];
    for (int block = 0; block < lowest.length; block++) {
      int from = block * BLOCK;
      int until = Math.min(values.length, from + BLOCK);
      var range = Arrays.stream(values, from, until).filter(Double::isFinite).summaryStatistics();
      double unit = (range.getMax() - range.getMin()) / (MISSING - 1);
      lowest[block] = (float) range.getMin();
      units[block] = (float) unit;
      for (int i = from; i < until; i++) {
        long level = unit > 0 ? Math.round((values[i] - range.getMin()) / unit) : 0;
        levels[i] = (byte) (Double.isFinite(values[i]) ? level : MISSING);
      }
    }
  }

  /** Returns the part from a time on. */
  QuantizedSeries from(long epochSecond) {
    int first = Math.max(0, grid.nearestIndex(epochSecond) - 1);
    TimeGrid rest = grid.part(first, grid.length());
    return new QuantizedSeries(rest, on(rest));
  }

  /** Returns the values at the points of a grid, {@code NaN} where missing or outside the curve. */
  double[] on(TimeGrid points) {
    double[] values = new double[points.length()];
    int at = grid.nearestIndex(points.startEpochSecond()) - 1;
    for (int i = 0; i < values.length; at++) {
      double value = value(at);
      long end = grid.epochSecondAt(at);
      while (i < values.length && points.epochSecondAt(i) <= end) {
        values[i++] = value;
      }
    }
    return values;
  }

  /** Returns the value of the step that contains a time. */
  double at(long epochSecond) {
    return value((int) -Math.floorDiv(grid.startEpochSecond() - epochSecond, grid.stepSeconds()));
  }

  private double value(int index) {
    int level = index >= 0 && index < levels.length ? Byte.toUnsignedInt(levels[index]) : MISSING;
    return level == MISSING ? Double.NaN : lowest[index / BLOCK] + level * units[index / BLOCK];
  }
}
