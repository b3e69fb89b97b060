package io.productify.optimizer.learn.latency;

import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.Slowness;
import java.util.Arrays;

/**
 * The response time of the last steps. Streams add their whole lifetime to it at the moment when
 * they close, so slow samples count only if waiting requests can explain them:
 *
 * <ul>
 *   <li>No request can have waited for longer than the answers have been slow.
 *   <li>Without a change of the request rate, all newest samples must be slow.
 * </ul>
 */
public final class CurrentResponseTime {

  /** The response time is the median of the samples at so many points. */
  public static final int NEWEST_POINTS = 4;

  /** A request rate within this share of the one before has not changed. */
  private static final double STEADY = 0.1;

  private CurrentResponseTime() {}

  /** Returns seconds per request; the usual ones if the window does not show others. */
  public static double of(MetricsWindow window, double usualSeconds) {
    double seconds = window.median(Series.RESPONSE_TIME, NEWEST_POINTS).orElse(usualSeconds);
    double slow = Slowness.FACTOR * usualSeconds;
    if (!(seconds > slow)) {
      return seconds;
    }
    double[] times = window.column(Series.RESPONSE_TIME).orElseThrow();
    int last = times.length - 1;
    while (!(times[last] > slow)) {
      last--;
    }
    int before = last;
    while (before >= 0 && !(times[before] <= slow)) {
      before--;
    }
    if (before < 0) {
      return seconds;
    }
    int slowPoints = last - before;
    double longest =
        Arrays.stream(times, before, last + 1).filter(Double::isFinite).max().orElse(0);
    boolean possible = longest <= slow + (slowPoints + 1.0) * window.grid().stepSeconds();
    boolean shown = slowPoints >= NEWEST_POINTS || hasRateChanged(window, before, last);
    return possible && shown ? seconds : usualSeconds;
  }

  private static boolean hasRateChanged(MetricsWindow window, int before, int last) {
    double[] rates = MetricsWindow.filled(window.column(Series.REQUEST_RATE).orElseThrow());
    double earlier = rates[Math.max(0, before - NEWEST_POINTS)];
    return Math.abs(rates[last] - earlier) > STEADY * earlier;
  }
}
