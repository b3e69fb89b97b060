package io.productify.optimizer.adapters.prometheus.read;

import io.productify.optimizer.adapters.prometheus.discovery.Expiry;
import io.productify.optimizer.adapters.prometheus.queries.ScrapedLoad;
import io.productify.optimizer.load.BoundedMap;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps the last window of each application, so that usually only its end is read again, from a few
 * steps before the newest request rate that no reporter lacks. Bounded and thread-safe.
 */
final class WindowCache {

  /** Points in which a reporter that seems to have ended may only be late. */
  private static final int LATE_STEPS = 20;

  /** Overlap while there is no request rate: its first samples may reach the server late. */
  private static final int OVERLAP_STEPS_WITHOUT_RATE = 40;

  /** A gap may be filled later, as when remote write catches up. */
  private static final int GAP_REFRESH_SECONDS = 600;

  /** A smaller change of a past rate changes no plan. */
  private static final double REVISION = 0.01;

  /** Requests may overtake each other, and a clock is corrected by a few seconds now and then. */
  private static final int OUT_OF_ORDER_SECONDS = 10;

  private final int fullRefreshSeconds;
  private final Map<String, Remembered> windows;

  /** The applications whose older parts are being read, or wait for that. */
  private final Set<String> filling = new HashSet<>();

  private long newestEpochSecond = Long.MIN_VALUE;

  /**
   * @param revised whether a rate has changed at the oldest point that was read again, so that
   *     older ones may have too
   */
  private record Remembered(PackedWindow window, long wholeReadEpochSecond, boolean revised) {}

  WindowCache(int fullRefreshSeconds, int capacity) {
    this.windows = BoundedMap.leastRecentlyUsed(capacity);
    this.fullRefreshSeconds = fullRefreshSeconds;
  }

  /**
   * Tells whether earlier windows hold samples that are newer than the grid. The clock of this
   * machine was then set back, and the grid would show old load.
   */
  synchronized boolean isAheadOf(TimeGrid whole) {
    return newestEpochSecond > whole.endEpochSecond() + whole.stepSeconds() + OUT_OF_ORDER_SECONDS;
  }

  private void remember(String app, ScrapedLoad load, long wholeReadEpochSecond, boolean revised) {
    PackedWindow packed = new PackedWindow(load);
    windows.put(app, new Remembered(packed, wholeReadEpochSecond, revised));
    packed
        .newestRate()
        .ifPresent(newest -> newestEpochSecond = Math.max(newestEpochSecond, newest));
  }

  /**
   * Returns the part of the grid to read: all of it, or its end.
   *
   * @param overlapSteps steps in which a rate may still change when late samples come
   */
  synchronized TimeGrid toRead(String app, TimeGrid whole, int overlapSteps) {
    Remembered known = windows.get(app);
    if (known == null || !continues(app, known, whole)) {
      return whole;
    }
    PackedWindow window = known.window();
    int first =
        window
            .newestRate()
            .map(newest -> window.lastWithMoreReporters(newest, LATE_STEPS))
            .map(settled -> whole.nearestIndex(settled) - overlapSteps)
            .orElse(
                whole.nearestIndex(window.grid().endEpochSecond()) - OVERLAP_STEPS_WITHOUT_RATE);
    return first > 0 ? whole.part(first, whole.length()) : whole;
  }

  synchronized boolean knows(String app) {
    return windows.containsKey(app);
  }

  /** Returns the last known request rate before a grid. */
  synchronized ScrapedLoad.Point pointBefore(String app, TimeGrid grid) {
    Remembered known = windows.get(app);
    return known == null
        ? ScrapedLoad.Point.UNKNOWN
        : known.window().pointBefore(grid.startEpochSecond());
  }

  private boolean continues(String app, Remembered known, TimeGrid whole) {
    TimeGrid grid = known.window().grid();
    return grid.stepSeconds() == whole.stepSeconds()
        && grid.endEpochSecond() <= whole.endEpochSecond()
        && (filling.contains(app)
            || whole.endEpochSecond() - known.wholeReadEpochSecond() < refreshSeconds(app, known));
  }

  /** Returns the age at which a window is read whole again. */
  private int refreshSeconds(String app, Remembered known) {
    int max =
        known.revised() || known.window().hasGaps()
            ? Math.min(GAP_REFRESH_SECONDS, fullRefreshSeconds)
            : fullRefreshSeconds;
    return Expiry.jittered(app, max);
  }

  /** Remembers a window that was read as a whole. */
  synchronized void keep(String app, ScrapedLoad load) {
    remember(app, load, load.grid().endEpochSecond(), false);
  }

  /** Remembers the newest part of a window that is read in parts, and returns all that is known. */
  synchronized ScrapedLoad begin(String app, ScrapedLoad part, TimeGrid whole) {
    Remembered known = windows.get(app);
    PackedWindow older = known == null ? new PackedWindow(part) : known.window();
    ScrapedLoad joined = older.with(part, whole, part.window().quality());
    keep(app, joined);
    return joined;
  }

  /** Returns false if the window is being filled already. Until that ends, no refresh is due. */
  synchronized boolean startsFilling(String app) {
    return filling.add(app);
  }

  synchronized void endFilling(String app) {
    filling.remove(app);
  }

  /** Adds an older part, unless the store has answered it only in part. */
  synchronized void fill(String app, ScrapedLoad part) {
    Remembered known = windows.get(app);
    if (known != null
        && part.window().quality().isComplete()
        && part.grid().endEpochSecond() <= known.window().grid().endEpochSecond()) {
      PackedWindow window = known.window();
      remember(
          app,
          window.with(part, window.grid(), window.quality()),
          known.wholeReadEpochSecond(),
          known.revised());
    }
  }

  /**
   * Adds newly read samples to the known window, and remembers the result.
   *
   * @return empty if the whole window must be read: because the newest known request rate is not
   *     among the new samples, so that Prometheus has lost data, because a request rate has begun,
   *     or because the known window was in doubt and the new samples are not
   */
  synchronized Optional<ScrapedLoad> join(String app, ScrapedLoad tail, TimeGrid whole) {
    Remembered known = windows.get(app);
    MetricsWindow fresh = tail.window();
    if (known == null || !overlaps(known.window(), fresh) || recovers(known.window(), fresh)) {
      windows.remove(app);
      return Optional.empty();
    }
    ScrapedLoad joined = known.window().with(tail, whole, fresh.quality());
    remember(
        app,
        joined,
        known.wholeReadEpochSecond(),
        known.revised() || revises(known.window(), fresh));
    return Optional.of(joined);
  }

  private static boolean revises(PackedWindow known, MetricsWindow tail) {
    double before = known.pointBefore(tail.grid().epochSecondAt(1)).rate();
    return tail.column(Series.REQUEST_RATE)
        .filter(rates -> Math.abs(rates[0] - before) > REVISION * before)
        .isPresent();
  }

  private static boolean recovers(PackedWindow known, MetricsWindow tail) {
    return !known.quality().isComplete() && tail.quality().isComplete();
  }

  private static boolean overlaps(PackedWindow known, MetricsWindow tail) {
    Optional<Long> newest = known.newestRate();
    Optional<double[]> again = tail.column(Series.REQUEST_RATE);
    if (newest.isEmpty() || again.isEmpty()) {
      return newest.isEmpty() && again.isEmpty();
    }
    int at = tail.grid().nearestIndex(newest.get());
    return at >= 0 && at < again.get().length && !Double.isNaN(again.get()[at]);
  }
}
