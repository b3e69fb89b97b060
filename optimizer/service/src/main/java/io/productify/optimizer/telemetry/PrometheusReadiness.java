package io.productify.optimizer.telemetry;

import io.productify.optimizer.adapters.prometheus.PrometheusMetricsSource;
import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import io.quarkus.runtime.StartupEvent;
import io.vertx.core.Vertx;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Readiness;

/**
 * Readiness check that fails when Prometheus has not answered for longer than the grace period.
 * With recorded load it never fails.
 */
@Readiness
@Singleton
public final class PrometheusReadiness implements HealthCheck {

  private static final long POLL_MILLIS = 10_000;

  private final OptimizerConfig config;
  private final Clock clock;
  private volatile Instant lastAnswer;

  PrometheusReadiness(OptimizerConfig config, Clock clock) {
    this.config = config;
    this.clock = clock;
    this.lastAnswer = clock.instant();
  }

  /** Notes that Prometheus has just answered. */
  public void answered() {
    lastAnswer = clock.instant();
  }

  /** Asks Prometheus regularly, because there may be no requests. */
  void poll(@Observes StartupEvent started, MetricsSource source, Vertx vertx) {
    if (source instanceof PrometheusMetricsSource prometheus) {
      vertx.setPeriodic(0, POLL_MILLIS, timer -> prometheus.ping(clock.instant()));
    }
  }

  @Override
  public HealthCheckResponse call() {
    long silentSeconds =
        config.onlyTestData() ? 0 : Duration.between(lastAnswer, clock.instant()).toSeconds();
    return HealthCheckResponse.named("prometheus")
        .status(silentSeconds <= config.readyGraceSeconds())
        .withData("silent_seconds", silentSeconds)
        .build();
  }
}
