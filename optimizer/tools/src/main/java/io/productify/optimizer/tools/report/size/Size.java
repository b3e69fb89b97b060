package io.productify.optimizer.tools.report.size;

import io.productify.optimizer.load.fleet.Container;
import io.productify.optimizer.load.fleet.Container.Measure;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** What a container or a replica requests; {@code NaN} where it requests nothing. */
public record Size(double cores, double gibibytes) {

  public static final double GIBIBYTE = 1 << 30;

  public static Size of(Container container) {
    return new Size(
        container.now(Measure.CPU_REQUEST), container.now(Measure.MEMORY_REQUEST) / GIBIBYTE);
  }

  public static Size of(Container container, int hour) {
    return new Size(
        container.at(Measure.CPU_REQUEST, hour),
        container.at(Measure.MEMORY_REQUEST, hour) / GIBIBYTE);
  }

  public static Size sum(List<Size> parts) {
    return new Size(sum(parts, Size::cores), sum(parts, Size::gibibytes));
  }

  private static double sum(List<Size> parts, ToDoubleFunction<Size> amount) {
    return parts.stream()
        .mapToDouble(amount)
        .filter(Double::isFinite)
        .reduce(Double::sum)
        .orElse(Double.NaN);
  }

  /** Rounds up to two significant digits. */
  public static double roundedUp(double amount) {
    return Double.isFinite(amount)
        ? new BigDecimal(amount, MathContext.DECIMAL32)
            .round(new MathContext(2, RoundingMode.UP))
            .doubleValue()
        : amount;
  }
}
