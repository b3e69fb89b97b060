package io.productify.optimizer.load;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The recent load of one application: a regular time axis, and a column for each series. Immutable.
 *
 * <p>A missing or infinite sample is {@code NaN}, never zero. A series without any sample is absent
 * from the window.
 */
public final class MetricsWindow {

  private final TimeGrid grid;
  private final EnumMap<Series, double[]> columns = new EnumMap<>(Series.class);
  private final DataQuality quality;

  /**
   * Copies the columns, except those without a finite sample.
   *
   * @throws IllegalArgumentException if a column's length differs from the grid's
   */
  public MetricsWindow(TimeGrid grid, Map<Series, double[]> columns) {
    this(grid, columns, DataQuality.COMPLETE);
  }

  /** Copies the columns as the other constructor does. */
  public MetricsWindow(TimeGrid grid, Map<Series, double[]> columns, DataQuality quality) {
    this.grid = grid;
    this.quality = quality;
    columns.forEach((series, values) -> {
      if (values.length != grid.length()) {
        throw new IllegalArgumentException(
            series + " must have " + grid.length() + " samples, had " + values.length);
      }
      double[] finite = finiteOrNaN(values);
      if (lastFiniteIndex(finite) >= 0) {
        this.columns.put(series, finite);
      }
    });
  }

  private static double[] finiteOrNaN(double[] values) {
    double[] finite = values.clone();
    for (int i = 0; i < finite.length; i++) {
      if (Double.isInfinite(finite[i])) {
        finite[i] = Double.NaN;
      }
    }
    return finite;
  }

  private static int lastFiniteIndex(double[] values) {
    int i = values.length - 1;
    while (i >= 0 && Double.isNaN(values[i])) {
      i--;
    }
    return i;
  }

  /**
   * Returns a copy of a column without gaps: a missing sample becomes the last one before it, else
   * the first one after it, else 0.
   */
  public static double[] filled(double[] column) {
    double[] values = column.clone();
    double last = Arrays.stream(values).filter(Double::isFinite).findFirst().orElse(0);
    for (int i = 0; i < values.length; i++) {
      last = Double.isFinite(values[i]) ? values[i] : last;
      values[i] = last;
    }
    return values;
  }

  public TimeGrid grid() {
    return grid;
  }

  public DataQuality quality() {
    return quality;
  }

  /** Returns this window with further defects. */
  public MetricsWindow with(DataQuality further) {
    return further.isComplete() ? this : new MetricsWindow(grid, columns, quality.and(further));
  }

  /** Returns the series that have at least one sample. */
  public Set<Series> present() {
    return columns.isEmpty() ? EnumSet.noneOf(Series.class) : EnumSet.copyOf(columns.keySet());
  }

  /** Returns a copy of the column, {@code NaN} where a sample is missing; empty if absent. */
  public Optional<double[]> column(Series series) {
    return Optional.ofNullable(columns.get(series)).map(double[]::clone);
  }

  /** Returns the epoch second of the newest sample of the series; empty if absent. */
  public Optional<Long> newestSampleEpochSecond(Series series) {
    return Optional.ofNullable(columns.get(series))
        .map(values -> grid.epochSecondAt(lastFiniteIndex(values)));
  }

  /**
   * Returns the series whose newest sample is negative, which no load can be. A series that has
   * only negative samples is not in use.
   */
  public Set<Series> negative() {
    Set<Series> negative = EnumSet.noneOf(Series.class);
    columns.forEach((series, values) -> {
      if (series != Series.QUEUE_GROWTH
          && values[lastFiniteIndex(values)] < 0
          && Arrays.stream(values).anyMatch(value -> value >= 0)) {
        negative.add(series);
      }
    });
    return negative;
  }

  /**
   * Returns the level of a series: the mean of its last three samples that are neither missing nor
   * negative, or of as many as there are; empty if there is none.
   */
  public Optional<Double> level(Series series) {
    return Optional.ofNullable(columns.get(series))
        .map(MetricsWindow::meanOfLastThree)
        .filter(Double::isFinite);
  }

  private static double meanOfLastThree(double[] values) {
    double sum = 0;
    int count = 0;
    for (int i = values.length - 1; i >= 0 && count < 3; i--) {
      if (values[i] >= 0) {
        sum += values[i];
        count++;
      }
    }
    return sum / count;
  }

  /**
   * Returns the median of the samples at the last points of the grid, of two in the middle the
   * higher one; empty if at least half of them are missing.
   */
  public Optional<Double> median(Series series, int points) {
    double[] values = columns.getOrDefault(series, new double[0]);
    double[] newest =
        Arrays.stream(values, Math.max(0, values.length - points), values.length)
            .filter(Double::isFinite)
            .sorted()
            .toArray();
    return 2 * newest.length > points ? Optional.of(newest[newest.length / 2]) : Optional.empty();
  }

  /** Returns this window with one column replaced or added. */
  public MetricsWindow with(Series series, double[] values) {
    Map<Series, double[]> changed = new EnumMap<>(Series.class);
    changed.putAll(columns);
    changed.put(series, values);
    return new MetricsWindow(grid, changed, quality);
  }

  /** Returns this window without some columns. */
  public MetricsWindow without(Set<Series> absent) {
    Map<Series, double[]> kept = new EnumMap<>(Series.class);
    kept.putAll(columns);
    kept.keySet().removeAll(absent);
    return new MetricsWindow(grid, kept, quality);
  }

  @Override
  public String toString() {
    return "MetricsWindow[" + grid + ", " + columns.keySet() + "]";
  }
}
