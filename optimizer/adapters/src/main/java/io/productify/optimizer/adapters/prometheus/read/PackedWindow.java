package io.productify.optimizer.adapters.prometheus.read;

import io.productify.optimizer.adapters.prometheus.queries.ScrapedLoad;
import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A window in about 7 kB, because the service may hold ten thousand. Only the load is forecast, so
 * of the other series the newest samples are enough. Immutable.
 */
final class PackedWindow {

  private static final int NEWEST_SAMPLES = 80;

  /** The series that make up the load. */
  private static final Set<Series> WHOLE =
      EnumSet.of(
          Series.REQUEST_RATE,
          Series.BUSY_WORKERS,
          Series.WARM_CPU,
          Series.MEASURED_REPLICAS,
          Series.READY_REPLICAS,
          Series.COMPUTED_TOKENS,
          Series.GENERATED_TOKENS,
          Series.FIRST_TOKENS,
          Series.TOKEN_TIME,
          Series.WAITING_REQUESTS,
          Series.QUEUE_GROWTH,
          Series.REJECTED_REQUESTS,
          Series.MOST_RUNNING);

  /** The samples of a series up to its newest one. */
  private record Column(long startEpochSecond, float[] values) {}

  private final TimeGrid grid;
  private final DataQuality quality;
  private final Map<Series, Column> columns = new EnumMap<>(Series.class);
  private final char[] reporters;
  private final boolean hasGaps;

  PackedWindow(ScrapedLoad load) {
    MetricsWindow window = load.window();
    this.grid = window.grid();
    this.quality = window.quality();
    for (Series series : window.present()) {
      double[] all = window.column(series).orElseThrow();
      int end = 1 + grid.nearestIndex(window.newestSampleEpochSecond(series).orElseThrow());
      // The console plots the first tokens of model servers.
      boolean plotted =
          series == Series.RESPONSE_TIME && window.present().contains(Series.COMPUTED_TOKENS);
      int start = WHOLE.contains(series) || plotted ? 0 : Math.max(0, end - NEWEST_SAMPLES);
      float[] values = new float[end - start];
      for (int i = start; i < end; i++) {
        values[i - start] = (float) all[i];
      }
      columns.put(series, new Column(grid.epochSecondAt(start), values));
    }
    this.reporters = new char[grid.length()];
    int fewest = 1;
    for (int i = 0; i < reporters.length; i++) {
      reporters[i] = (char) Math.min(Character.MAX_VALUE, load.reporters()[i]);
      fewest = Math.min(fewest, reporters[i]);
    }
    this.hasGaps = fewest == 0;
  }

  TimeGrid grid() {
    return grid;
  }

  /** Tells whether some point has no reporter. */
  boolean hasGaps() {
    return hasGaps;
  }

  DataQuality quality() {
    return quality;
  }

  /** Returns the time of the newest request rate. */
  Optional<Long> newestRate() {
    return Optional.ofNullable(columns.get(Series.REQUEST_RATE))
        .map(rates -> grid.epochSecondAt(rates.values().length - 1));
  }

  /** Returns the last request rate before a time. */
  ScrapedLoad.Point pointBefore(long epochSecond) {
    Column rates = columns.get(Series.REQUEST_RATE);
    float[] values = rates == null ? new float[0] : rates.values();
    int i = Math.min(values.length, grid.nearestIndex(epochSecond)) - 1;
    while (i >= 0 && Float.isNaN(values[i])) {
      i--;
    }
    return i < 0 ? ScrapedLoad.Point.UNKNOWN : new ScrapedLoad.Point(values[i], reporters[i]);
  }

  /** Returns the last time, within some points before another, that had more reporters than it. */
  long lastWithMoreReporters(long epochSecond, int points) {
    int at = grid.nearestIndex(epochSecond);
    int most = at;
    for (int i = at - 1; i >= Math.max(0, at - points); i--) {
      most = reporters[i] > reporters[most] ? i : most;
    }
    return grid.epochSecondAt(most);
  }

  /** Returns this window on a grid of the same step, with a part that was read later. */
  ScrapedLoad with(ScrapedLoad part, TimeGrid whole, DataQuality newQuality) {
    int partAt = whole.nearestIndex(part.grid().startEpochSecond());
    Map<Series, double[]> joined = new EnumMap<>(Series.class);
    for (Series series : Series.values()) {
      Column known = columns.get(series);
      Optional<double[]> fresh = part.window().column(series);
      if (known != null || fresh.isPresent()) {
        double[] column = unpacked(known, whole);
        for (int i = Math.max(0, -partAt); i < part.grid().length(); i++) {
          column[partAt + i] = fresh.isPresent() ? fresh.get()[i] : Double.NaN;
        }
        joined.put(series, column);
      }
    }
    int[] counts = new int[whole.length()];
    int shift = grid.nearestIndex(whole.startEpochSecond());
    for (int i = 0; i < counts.length; i++) {
      if (i >= partAt && i < partAt + part.grid().length()) {
        counts[i] = part.reporters()[i - partAt];
      } else if (i + shift >= 0 && i + shift < reporters.length) {
        counts[i] = reporters[i + shift];
      }
    }
    return new ScrapedLoad(new MetricsWindow(whole, joined, newQuality), counts);
  }

  private static double[] unpacked(@Nullable Column known, TimeGrid whole) {
    double[] column = new double[whole.length()];
    Arrays.fill(column, Double.NaN);
    if (known != null) {
      int at = whole.nearestIndex(known.startEpochSecond());
      for (int i = Math.max(0, -at); i < known.values().length && at + i < column.length; i++) {
        column[at + i] = known.values()[i];
      }
    }
    return column;
  }
}
