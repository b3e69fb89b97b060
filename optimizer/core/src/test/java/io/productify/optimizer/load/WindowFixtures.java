package io.productify.optimizer.load;

import io.productify.optimizer.load.MetricsSource.MetricsQuery;
import io.productify.optimizer.load.MetricsSource.MetricsReading;
import java.time.Instant;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/** Windows of ten points, 15 seconds apart, that end at {@link #END}. */
public final class WindowFixtures {

  public static final long END = 1_700_000_040;
  public static final int POINTS = 10;
  public static final TimeGrid GRID = new TimeGrid(END - 9 * 15, 15, POINTS);
  public static final ScalingTarget TARGET = new ScalingTarget("web", "shop", "server");
  public static final Allocation SIZE = new Allocation(500, 1024);

  private final Map<Series, double[]> columns = new EnumMap<>(Series.class);

  private WindowFixtures() {}

  public static WindowFixtures window() {
    return new WindowFixtures();
  }

  /** A series whose last samples are these, all earlier ones missing. */
  public WindowFixtures endingWith(Series series, double... samples) {
    double[] column = new double[POINTS];
    Arrays.fill(column, Double.NaN);
    System.arraycopy(samples, 0, column, POINTS - samples.length, samples.length);
    columns.put(series, column);
    return this;
  }

  public MetricsWindow build() {
    return new MetricsWindow(GRID, columns);
  }

  public MetricsReading with(Allocation allocation) {
    return new MetricsReading(build(), Optional.of(allocation));
  }

  public MetricsReading withoutAllocation() {
    return new MetricsReading(build(), Optional.empty());
  }

  public static MetricsQuery query(int replicas, long now) {
    return new MetricsQuery(TARGET, replicas, Instant.ofEpochSecond(now));
  }
}
