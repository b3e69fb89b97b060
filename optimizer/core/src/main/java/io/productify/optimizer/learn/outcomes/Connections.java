package io.productify.optimizer.learn.outcomes;

import io.productify.optimizer.load.MetricsSource.MetricsReading;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Series;
import java.util.Arrays;
import org.apache.commons.math3.stat.descriptive.rank.Median;

/**
 * The load of requests that stay open for minutes, such as WebSockets. They are counted when they
 * end, and all those of a replica end when it stops. That burst is no change of the load.
 */
public final class Connections {

  /** A rate shows a stop for about a minute, so the median of this time hides it. */
  private static final int MEDIAN_SECONDS = 240;

  /** From this usual response time on, requests are connections. */
  private static final int LEAST_SECONDS = 60;

  private Connections() {}

  /** Returns the reading with the moving median of its load; as it is for ordinary requests. */
  public static MetricsReading withoutClosingBursts(MetricsReading reading) {
    MetricsWindow window = reading.window();
    double[] times = window.column(Series.RESPONSE_TIME).orElse(new double[0]);
    long longOnes = Arrays.stream(times).filter(seconds -> seconds >= LEAST_SECONDS).count();
    if (longOnes <= Arrays.stream(times).filter(seconds -> seconds < LEAST_SECONDS).count()) {
      return reading;
    }
    double[] rates = window.column(Series.REQUEST_RATE).orElseThrow();
    int points = Math.max(1, MEDIAN_SECONDS / window.grid().stepSeconds());
    double[] medians = new double[rates.length];
    Arrays.setAll(
        medians,
        i ->
            rates[i] >= 0
                ? new Median()
                    .evaluate(Arrays.copyOfRange(rates, Math.max(0, i + 1 - points), i + 1))
                : rates[i]);
    return new MetricsReading(
        window.with(Series.REQUEST_RATE, medians),
        reading.allocation(),
        reading.sizeDoubt(),
        reading.search(),
        reading.reporters(),
        reading.signals(),
        reading.outcomes(),
        reading.blindSpots());
  }
}
