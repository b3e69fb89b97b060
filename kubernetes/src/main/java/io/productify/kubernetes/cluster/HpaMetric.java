package io.productify.kubernetes.cluster;

import io.fabric8.kubernetes.api.model.Quantity;
import io.productify.client.Json;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.DoubleStream;

/**
 * A metric of an HPA.
 *
 * @param current empty while the HPA cannot read it
 */
public record HpaMetric(String name, Unit unit, double target, OptionalDouble current) {

  /** The kind of its values. */
  public enum Unit {
    PERCENT_OF_THE_CPU_REQUEST,
    CORES,
    /** Another amount that the pods share, such as requests. */
    PER_POD,
    /** More pods need not lower it, as with memory. */
    UNSHARED
  }

  static List<HpaMetric> of(Json hpa) {
    return hpa.list("spec/metrics").stream()
        .map(HpaMetric::source)
        .flatMap(wanted ->
            of(
                wanted,
                hpa.list("status/currentMetrics").stream()
                    .map(HpaMetric::source)
                    .filter(read -> name(read).equals(name(wanted)))
                    .findFirst())
                .stream())
        .toList();
  }

  private static Optional<HpaMetric> of(Json wanted, Optional<Json> read) {
    String field =
        switch (wanted.text("target/type")) {
          case "Utilization" -> "averageUtilization";
          case "AverageValue" -> "averageValue";
          default -> "value";
        };
    OptionalDouble current =
        read.stream().flatMapToDouble(one -> amount(one.text("current/" + field))).findAny();
    return amount(wanted.text("target/" + field))
        .filter(target -> target > 0)
        .mapToObj(target -> new HpaMetric(name(wanted), unit(wanted, field), target, current))
        .findAny();
  }

  /** The type {@code ContainerResource} has its fields below {@code containerResource}. */
  private static Json source(Json metric) {
    String type = metric.text("type");
    return type.isEmpty()
        ? metric
        : metric.at(Character.toLowerCase(type.charAt(0)) + type.substring(1));
  }

  private static String name(Json source) {
    return source.text("name")
        + source.text("metric/name")
        + (source.has("container") ? " in " + source.text("container") : "");
  }

  private static Unit unit(Json source, String field) {
    if (source.text("name").equals("cpu")) {
      return field.equals("averageValue") ? Unit.CORES : Unit.PERCENT_OF_THE_CPU_REQUEST;
    }
    return source.has("metric") && field.equals("averageValue") ? Unit.PER_POD : Unit.UNSHARED;
  }

  private static DoubleStream amount(String quantity) {
    return quantity.isEmpty()
        ? DoubleStream.empty()
        : DoubleStream.of(new Quantity(quantity).getNumericalAmount().doubleValue());
  }

  HpaMetric unread() {
    return new HpaMetric(name, unit, target, OptionalDouble.empty());
  }
}
