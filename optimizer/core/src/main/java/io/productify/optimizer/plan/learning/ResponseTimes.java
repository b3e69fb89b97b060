package io.productify.optimizer.plan.learning;

import io.productify.optimizer.learn.latency.CurrentResponseTime;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.Slowness;
import java.math.BigDecimal;
import java.math.MathContext;

/**
 * The response time of the newest requests, beside the usual one.
 *
 * @param seconds response time now
 * @param baselineSeconds usual response time
 * @param requestsPerSecond answered requests
 * @param capacity requests per second that one replica serves; infinite if the user does not say it
 */
public record ResponseTimes(
    double seconds, double baselineSeconds, double requestsPerSecond, double capacity) {

  public static ResponseTimes of(MetricsWindow window, double baselineSeconds, double capacity) {
    return new ResponseTimes(
        CurrentResponseTime.of(window, baselineSeconds),
        baselineSeconds,
        window.level(Series.REQUEST_RATE).orElse(0.0),
        capacity);
  }

  boolean areSlow() {
    return seconds > Slowness.FACTOR * baselineSeconds;
  }

  /** Compares the response time with its baseline, for an operator. */
  String comparison() {
    return "responses take %s instead of %s".formatted(millis(seconds), millis(baselineSeconds));
  }

  static String millis(double seconds) {
    return twoDigits(1000 * seconds) + " ms";
  }

  static String twoDigits(double value) {
    return BigDecimal.valueOf(value).round(new MathContext(2)).stripTrailingZeros().toPlainString();
  }
}
