package io.productify.optimizer.telemetry;

import io.productify.optimizer.learn.headroom.SloStatus;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/**
 * The gauges of the promised service level: {@code pfy_<name>{app,group}}. Without a promise they
 * are {@code NaN}.
 */
enum PromiseGauge {
  SERVICE_LEVEL_RATIO(
      "share of the requests that must be served, which is the SLO",
      slo -> slo.serviceLevel() / 100),
  SERVED_RATIO(
      "share of the requests that was served in the window of the SLO; estimated while pfy_lost_ratio is NaN",
      slo -> slo.served() / 100),
  LOST_RATIO(
      "share of the requests that was bad for lack of replicas; NaN unless requests are counted",
      slo -> slo.measured().map(figures -> figures.lost() / 100).orElse(Double.NaN)),
  REPLICAS_LOOK_FULL(
      "1 while replicas that count their own requests look full; NaN for other loads",
      slo -> slo.isCountedInside() ? (slo.looksFull() ? 1 : 0) : Double.NaN),
  ERROR_BUDGET_REMAINING_RATIO(
      "share of the error budget that is left, below 0 if it was overspent", SloStatus::budgetLeft);

  private final String metricName = "pfy_" + name().toLowerCase(Locale.ROOT);
  private final String help;
  private final ToDoubleFunction<SloStatus> value;

  PromiseGauge(String help, ToDoubleFunction<SloStatus> value) {
    this.help = help;
    this.value = value;
  }

  String metricName() {
    return metricName;
  }

  String help() {
    return help;
  }

  double of(Optional<SloStatus> slo) {
    return slo.map(value::applyAsDouble).orElse(Double.NaN);
  }
}
