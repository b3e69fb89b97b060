package io.productify.optimizer.metrics.prometheus;

import io.productify.optimizer.metrics.BoundedMap;
import io.productify.optimizer.metrics.MetricsSource.MetricsQuery;
import io.productify.optimizer.metrics.MetricsWindow;
import io.productify.optimizer.metrics.Series;
import io.productify.optimizer.metrics.TimeGrid;
import java.util.Map;
import java.util.Optional;

/**
 * Notices a load that is the sum over only some of its reporters: the replicas or proxies that have
 * a rate. As many are expected as there were before, but no more replicas than run, so a replica
 * that was removed is not missing. Thread-safe.
 *
 * <p>One lost scrape, or samples that come late, leave up to two partial points. These count as
 * missing unless they are higher. A longer loss puts the load in doubt.
 */
final class Reporters {

  /** The joined query that counts them. */
  static final String QUERY = "reporters";

  private static final int MOST_APPLICATIONS = 10_000;
  private static final int BRIDGED_POINTS = 2;

  /** Time after which fewer are usual. A proxy may have been removed, which no request tells. */
  private static final int REPLICAS_SECONDS = 4 * 3600;

  private static final int PROXIES_SECONDS = 600;

  private final Map<String, Expected> expected = BoundedMap.leastRecentlyUsed(MOST_APPLICATIONS);

  /**
   * @param count reporters that are expected
   * @param wholeEpochSecond the newest point at which they all had a rate
   * @param newest reporters at the newest point that has any
   * @param most the running replicas; unlimited for proxies
   */
  private record Expected(int count, long wholeEpochSecond, int newest, int most) {

    static final Expected NONE = new Expected(0, 0, 0, 0);

    Expected after(int reporters, long epochSecond, int lifetimeSeconds) {
      return reporters >= count || epochSecond - wholeEpochSecond > lifetimeSeconds
          ? new Expected(Math.min(reporters, most), epochSecond, reporters, most)
          : new Expected(count, wholeEpochSecond, reporters, most);
    }

    /** Replicas that are added during a loss do not make up for those that are missing. */
    Expected atMost(int now) {
      int added = newest < count && count == most ? Math.max(0, now - most) : 0;
      return new Expected(Math.min(count + added, now), wholeEpochSecond, newest, now);
    }
  }

  /**
   * Takes in the reporters at each point of a read.
   *
   * @param counts {@code NaN} where there is none
   * @param proxies whether they are proxies, whose number does not follow that of the replicas
   */
  synchronized void count(MetricsQuery query, TimeGrid grid, double[] counts, boolean proxies) {
    int most = proxies ? Integer.MAX_VALUE : query.currentReplicas();
    Expected known = expected.getOrDefault(query.target().app(), Expected.NONE).atMost(most);
    for (int i = 0; i < counts.length; i++) {
      long at = grid.epochSecondAt(i);
      if (counts[i] > 0 && at >= known.wholeEpochSecond()) {
        known = known.after((int) counts[i], at, proxies ? PROXIES_SECONDS : REPLICAS_SECONDS);
      }
    }
    expected.put(query.target().app(), known);
  }

  /** Returns the window without partial points at its end, or in doubt if there are too many. */
  synchronized MetricsWindow judged(String app, MetricsWindow window, boolean proxies) {
    Expected known = expected.getOrDefault(app, Expected.NONE);
    Optional<Long> newest = window.newestSampleEpochSecond(Series.REQUEST_RATE);
    if (known.newest() >= known.count() || newest.isEmpty()) {
      return window;
    }
    double[] rates = window.column(Series.REQUEST_RATE).orElseThrow();
    int last = window.grid().nearestIndex(newest.get());
    int whole = window.grid().nearestIndex(known.wholeEpochSecond());
    if (whole >= 0 && last - whole <= BRIDGED_POINTS) {
      for (int i = whole + 1; i <= last; i++) {
        rates[i] = rates[i] < rates[whole] ? Double.NaN : rates[i];
      }
      return window.with(Series.REQUEST_RATE, rates);
    }
    // Many programs export their counter only after a request, so an idle service has few.
    return rates[last] == 0
        ? window
        : window.doubted(
            Optional.of(
                "%d of %d %s are measured"
                    .formatted(known.newest(), known.count(), proxies ? "proxies" : "replicas")));
  }
}
