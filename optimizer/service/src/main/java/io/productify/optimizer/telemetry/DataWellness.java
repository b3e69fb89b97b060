package io.productify.optimizer.telemetry;

import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.view.serving.ServingStates;
import io.smallrye.health.api.Wellness;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.stream.Collectors;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;

/**
 * Health check that lists the applications whose load cannot be read. It is always UP and not part
 * of the readiness, because a restart does not help.
 */
@Wellness
@ApplicationScoped
class DataWellness implements HealthCheck {

  private static final int MOST_NAMED = 20;

  private final ServingStates book;

  DataWellness(ServingStates book) {
    this.book = book;
  }

  @Override
  public HealthCheckResponse call() {
    List<ScalingTarget> unavailable = book.withoutMetrics();
    String named =
        unavailable.stream()
            .limit(MOST_NAMED)
            .map(target -> target.group() + "/" + target.app())
            .collect(Collectors.joining(", "));
    return HealthCheckResponse.named("data")
        .up()
        .withData("metrics_unavailable", unavailable.size())
        .withData("applications", named)
        .build();
  }
}
