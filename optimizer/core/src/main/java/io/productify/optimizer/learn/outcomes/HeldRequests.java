package io.productify.optimizer.learn.outcomes;

import io.productify.optimizer.load.MetricsSource.MetricsReading;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Series;
import java.util.Optional;

/**
 * The requests that a proxy has held for the first replica. Their response time is that of its
 * start, and tells neither of their work nor of an overload.
 */
public final class HeldRequests {

  /** A rate shows them for about a minute. */
  private static final int SHOWN_SECONDS = 60;

  private HeldRequests() {}

  /** Returns the reading without the response times of the first minute after each idle time. */
  public static MetricsReading withoutTheirWait(MetricsReading reading, int idleSeconds) {
    MetricsWindow window = reading.window();
    Optional<double[]> rates = window.column(Series.REQUEST_RATE);
    Optional<double[]> measured = window.column(Series.RESPONSE_TIME);
    if (rates.isEmpty() || measured.isEmpty()) {
      return reading;
    }
    double[] times = measured.get().clone();
    int step = window.grid().stepSeconds();
    int lastRequest = -1;
    int heldUntil = 0;
    for (int i = 0; i < times.length; i++) {
      if (rates.get()[i] > 0) {
        boolean first = lastRequest < 0 ? i > 0 : (i - lastRequest) * step > idleSeconds;
        heldUntil = first ? i + Math.ceilDiv(SHOWN_SECONDS, step) : heldUntil;
        lastRequest = i;
      }
      times[i] = i < heldUntil ? Double.NaN : times[i];
    }
    return reading.with(window.with(Series.RESPONSE_TIME, times), reading.allocation());
  }
}
