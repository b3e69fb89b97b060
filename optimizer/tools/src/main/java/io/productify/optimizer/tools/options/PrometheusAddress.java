package io.productify.optimizer.tools.options;

import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.wiring.PrometheusWiring;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import io.productify.timeout.FixedTimeout;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Option {@code --prometheus}: the address of Prometheus; default is the configured one. */
public final class PrometheusAddress {

  /** Queries over weeks, or over all applications, take longer than those of the service. */
  private static final int TIMEOUT_MS = (int) FixedTimeout.ofSeconds(60).toMillis();

  @Option(
      names = "--prometheus",
      paramLabel = "URL",
      description = "Address of Prometheus; default: the configured one.")
  private @Nullable String url;

  public boolean isGiven() {
    return url != null;
  }

  /**
   * Returns the configured connection and series, with this address.
   *
   * @throws IllegalArgumentException if the address is invalid
   */
  public PrometheusSettings settings(OptimizerConfig config) {
    PrometheusSettings configured = PrometheusWiring.prometheus(config);
    String address = url == null ? configured.endpoint().url() : url;
    try {
      return new PrometheusSettings(
          configured.endpoint().at(address, TIMEOUT_MS),
          configured.window(),
          configured.series(),
          configured.limits());
    } catch (IllegalArgumentException e) {
      String reason = String.valueOf(e.getMessage());
      throw new IllegalArgumentException(
          url == null ? reason : reason.replace("optimizer.prometheus-url", "--prometheus"), e);
    }
  }
}
