package io.productify.optimizer.metrics.prometheus;

import io.productify.optimizer.metrics.BoundedMap;
import io.productify.optimizer.metrics.MetricsWindow;
import io.productify.optimizer.metrics.Series;
import io.productify.optimizer.metrics.TimeGrid;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps the last window of each application, so that usually only its end is read again, from two
 * steps before the newest request rate. Bounded and thread-safe.
 */
final class WindowCache {

  private static final int CAPACITY = 1000;
  private static final int OVERLAP_STEPS = 2;

  /** Overlap while there is no request rate: its first samples may reach the server late. */
  private static final int OVERLAP_STEPS_WITHOUT_RATE = 40;

  /** A prime that scatters the hash codes of similar names. */
  private static final long SCATTER = 7919;

  /** Requests may overtake each other, and a clock is corrected by a few seconds now and then. */
  private static final int OUT_OF_ORDER_SECONDS = 10;

  private final int fullRefreshSeconds;
  private final Map<String, Remembered> windows = BoundedMap.leastRecentlyUsed(CAPACITY);
  private long newestEpochSecond = Long.MIN_VALUE;

  private record Remembered(MetricsWindow window, long wholeReadEpochSecond) {}

  WindowCache(int fullRefreshSeconds) {
    this.fullRefreshSeconds = fullRefreshSeconds;
  }

  /**
   * Tells whether earlier windows hold samples that are newer than the grid. The clock of this
   * machine was then set back, and the grid would show old load.
   */
  synchronized boolean isAheadOf(TimeGrid whole) {
    return newestEpochSecond > whole.endEpochSecond() + whole.stepSeconds() + OUT_OF_ORDER_SECONDS;
  }

  private void remember(String app, Remembered known) {
    windows.put(app, known);
    known
        .window()
        .newestSampleEpochSecond(Series.REQUEST_RATE)
        .ifPresent(newest -> newestEpochSecond = Math.max(newestEpochSecond, newest));
  }

  /** Returns the part of the grid to read: all of it, or its end. */
  synchronized TimeGrid toRead(String app, TimeGrid whole) {
    Remembered known = windows.get(app);
    if (known == null || !continues(app, known, whole)) {
      return whole;
    }
    MetricsWindow window = known.window();
    int first =
        window
            .newestSampleEpochSecond(Series.REQUEST_RATE)
            .map(newest -> whole.nearestIndex(newest) - OVERLAP_STEPS)
            .orElse(
                whole.nearestIndex(window.grid().endEpochSecond()) - OVERLAP_STEPS_WITHOUT_RATE);
    return first > 0 ? tail(whole, first) : whole;
  }

  private boolean continues(String app, Remembered known, TimeGrid whole) {
    TimeGrid grid = known.window().grid();
    return grid.stepSeconds() == whole.stepSeconds()
        && grid.endEpochSecond() <= whole.endEpochSecond()
        && whole.endEpochSecond() - known.wholeReadEpochSecond() < refreshSeconds(app);
  }

  /**
   * Returns the age at which a window is read whole again: half to all of the configured one.
   * Applications that began together would otherwise be read together, again and again.
   */
  private int refreshSeconds(String app) {
    return fullRefreshSeconds - Math.floorMod(app.hashCode() * SCATTER, fullRefreshSeconds / 2 + 1);
  }

  private static TimeGrid tail(TimeGrid whole, int first) {
    return new TimeGrid(whole.epochSecondAt(first), whole.stepSeconds(), whole.length() - first);
  }

  /** Remembers a window that was read as a whole. */
  synchronized void keep(String app, MetricsWindow window) {
    remember(app, new Remembered(window, window.grid().endEpochSecond()));
  }

  /**
   * Adds newly read samples to the known window, and remembers the result.
   *
   * @return empty if the whole window must be read: because the newest known request rate is not
   *     among the new samples, so that Prometheus has lost data, because a request rate has begun,
   *     or because the known window was in doubt and the new samples are not
   */
  synchronized Optional<MetricsWindow> join(String app, MetricsWindow tail, TimeGrid whole) {
    Remembered known = windows.get(app);
    if (known == null || !overlaps(known.window(), tail) || recovers(known.window(), tail)) {
      windows.remove(app);
      return Optional.empty();
    }
    MetricsWindow joined = joined(known.window(), tail, whole);
    remember(app, new Remembered(joined, known.wholeReadEpochSecond()));
    return Optional.of(joined);
  }

  private static boolean recovers(MetricsWindow known, MetricsWindow tail) {
    return known.doubt().isPresent() && tail.doubt().isEmpty();
  }

  private static boolean overlaps(MetricsWindow known, MetricsWindow tail) {
    Optional<Long> newest = known.newestSampleEpochSecond(Series.REQUEST_RATE);
    Optional<double[]> again = tail.column(Series.REQUEST_RATE);
    if (newest.isEmpty() || again.isEmpty()) {
      return newest.isEmpty() && again.isEmpty();
    }
    int at = tail.grid().nearestIndex(newest.get());
    return at >= 0 && at < again.get().length && !Double.isNaN(again.get()[at]);
  }

  private static MetricsWindow joined(MetricsWindow known, MetricsWindow tail, TimeGrid whole) {
    Set<Series> present = EnumSet.noneOf(Series.class);
    present.addAll(known.present());
    present.addAll(tail.present());
    int tailAt = whole.nearestIndex(tail.grid().startEpochSecond());
    int knownAt = known.grid().nearestIndex(whole.startEpochSecond());
    Map<Series, double[]> columns = new EnumMap<>(Series.class);
    for (Series series : present) {
      double[] column = new double[whole.length()];
      Arrays.fill(column, Double.NaN);
      known.column(series).ifPresent(old -> copy(old, knownAt, column, tailAt));
      tail.column(series)
          .ifPresent(fresh -> System.arraycopy(fresh, 0, column, tailAt, fresh.length));
      columns.put(series, column);
    }
    return new MetricsWindow(whole, columns, tail.doubt());
  }

  /** Copies {@code old} from {@code from} on to the first {@code length} places of {@code into}. */
  private static void copy(double[] old, int from, double[] into, int length) {
    System.arraycopy(old, from, into, 0, Math.min(length, old.length - from));
  }
}
