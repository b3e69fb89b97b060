package io.productify.optimizer.telemetry;

import io.productify.optimizer.view.serving.ServingStates;
import io.smallrye.health.api.Wellness;
import jakarta.inject.Singleton;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;

/**
 * Health check that counts the applications whose load cannot be read. It needs no token, so it
 * names none. It is always UP and not part of the readiness, because a restart does not help.
 */
@Wellness
@Singleton
record DataWellness(ServingStates book) implements HealthCheck {

  @Override
  public HealthCheckResponse call() {
    return HealthCheckResponse.named("data")
        .up()
        .withData("metrics_unavailable", book.withoutMetrics().size())
        .build();
  }
}
