package io.productify.optimizer.app.telemetry;

import io.productify.optimizer.headroom.SloStatus;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/**
 * The gauges of the promised service level: {@code pfy_<name>{app,group}}. Without a promise they
 * are {@code NaN}.
 */
enum PromiseGauge {
  SERVICE_LEVEL_RATIO(
      "share of the load that replicas must have the capacity to serve, as promised",
      slo -> slo.serviceLevel() / 100),
  SERVED_RATIO(
      "share of the load that replicas had the capacity to serve, in the days of the promise",
      slo -> slo.served() / 100),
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
