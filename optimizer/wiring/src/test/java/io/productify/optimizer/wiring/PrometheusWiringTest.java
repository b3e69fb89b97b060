package io.productify.optimizer.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.productify.optimizer.load.Series;
import io.productify.optimizer.plan.demand.DemandModel;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The keys for names of metrics and for weights. */
class PrometheusWiringTest {

  private static OptimizerConfig config(
      Map<String, String> properties, Map<String, String> environment) {
    return new SmallRyeConfigBuilder()
        .addDefaultInterceptors()
        .withSources(
            new PropertiesConfigSource(properties, "test", 100),
            new EnvConfigSource(environment, 300))
        .withMapping(OptimizerConfig.class)
        .build()
        .getConfigMapping(OptimizerConfig.class);
  }

  @Test
  void renamesAMetricByPropertyAndByEnvironment() {
    OptimizerConfig config =
        config(
            Map.of("optimizer.series.total-requests", "http_requests_total"),
            Map.of(
                "OPTIMIZER_SERIES_QUEUE_ALL", "jobs_total",
                "OPTIMIZER_SIGNALS_ERRORS", "http_errors_total"));
    assertThat(PrometheusWiring.series(config).names())
        .isEqualTo(Map.of("total-requests", "http_requests_total", "queue-all", "jobs_total"));
    assertThat(PrometheusWiring.series(config).requestCounter()).isEqualTo("http_requests_total");
    assertThat(PrometheusWiring.signals(config).names())
        .isEqualTo(Map.of("errors", "http_errors_total"));
  }

  @Test
  void changesAWeightAndKeepsTheOthers() {
    DemandModel model =
        PrometheusWiring.demandModel(
            config(
                Map.of("optimizer.weight.request", "0.3"),
                Map.of("OPTIMIZER_WEIGHT_ACTIVATOR", "2")));
    assertThat(model.weightOf(Series.REQUEST_RATE)).isEqualTo(0.3);
    assertThat(model.weightOf(Series.ACTIVATOR_PENDING_REQUESTS)).isEqualTo(2);
    assertThat(model.weightOf(Series.QUEUE_WAITING)).isEqualTo(0.1);
    assertThat(model.weightOf(Series.QUEUE_ARRIVAL_RATE)).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"series.total-request", "weight.requests", "signals.error"})
  void refusesAKeyThatDoesNotExist(String key) {
    assertThatThrownBy(() -> config(Map.of("optimizer." + key, "1"), Map.of()))
        .hasMessageContaining("optimizer." + key);
  }

  @Test
  void refusesTwoWaysToAuthenticateAndAPasswordWithoutAUser() {
    String token = "optimizer.prometheus-bearer-token";
    String user = "optimizer.prometheus-user";
    String password = "optimizer.prometheus-password";
    assertThatThrownBy(
            () -> PrometheusWiring.prometheus(config(Map.of(token, "t", user, "u"), Map.of())))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage(token + " and " + user + " must not both be set");
    assertThatThrownBy(() -> PrometheusWiring.prometheus(config(Map.of(password, "p"), Map.of())))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll(password, user);
  }
}
