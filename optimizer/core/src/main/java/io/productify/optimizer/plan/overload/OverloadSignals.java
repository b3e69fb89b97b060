package io.productify.optimizer.plan.overload;

import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Series;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * The measurements that show an overload.
 *
 * @param seconds response time now
 * @param baselineSeconds usual response time
 * @param requestsPerSecond answered requests
 * @param capacity requests per second that one replica serves; infinite if the user does not say it
 * @param cpuPercent mean processor use of the replicas; empty if it was not read
 * @param counted empty if the outcomes of requests are not counted
 * @param items empty unless the load is a queue
 */
public record OverloadSignals(
    double seconds,
    double baselineSeconds,
    double requestsPerSecond,
    double capacity,
    OptionalDouble cpuPercent,
    Optional<CountedRequests> counted,
    Optional<CountedItems> items) {

  /** Returns the signals of a window, without the processor use. */
  public static OverloadSignals of(MetricsWindow window, double baselineSeconds, double capacity) {
    return new OverloadSignals(
        CurrentResponseTime.of(window, baselineSeconds),
        baselineSeconds,
        window.level(Series.REQUEST_RATE).orElse(0.0),
        capacity,
        OptionalDouble.empty(),
        Optional.empty(),
        Optional.empty());
  }

  public OverloadSignals withCpu(OptionalDouble percent) {
    return new OverloadSignals(
        seconds, baselineSeconds, requestsPerSecond, capacity, percent, counted, items);
  }

  public OverloadSignals with(CountedRequests requests) {
    return new OverloadSignals(
        seconds,
        baselineSeconds,
        requestsPerSecond,
        capacity,
        cpuPercent,
        Optional.of(requests),
        items);
  }

  public OverloadSignals with(CountedItems queue) {
    return new OverloadSignals(
        seconds,
        baselineSeconds,
        requestsPerSecond,
        capacity,
        cpuPercent,
        counted,
        Optional.of(queue));
  }

  /**
   * Says which requests or items the source counts otherwise than their clients saw them; empty if
   * it counts no outcomes.
   */
  public Optional<List<String>> blindSpots() {
    return counted.map(CountedRequests::blindSpots).or(() -> items.map(CountedItems::blindSpots));
  }

  public boolean hasOutcomes() {
    return counted.isPresent() || items.isPresent();
  }

  /** Compares the response time with its baseline, for an operator. */
  String comparison() {
    return "answers take %s instead of %s".formatted(millis(seconds), millis(baselineSeconds));
  }

  static String millis(double seconds) {
    return twoDigits(1000 * seconds) + " ms";
  }

  static String twoDigits(double value) {
    return BigDecimal.valueOf(value).round(new MathContext(2)).stripTrailingZeros().toPlainString();
  }
}
