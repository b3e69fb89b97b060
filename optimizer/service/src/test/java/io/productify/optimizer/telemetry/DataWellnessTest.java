package io.productify.optimizer.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.load.PluginSamples;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.pipeline.MadeDecisions;
import io.productify.optimizer.plan.demand.InvalidCapacityException;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.request.PlanRequest.Check;
import io.productify.optimizer.state.ApplicationRegistry;
import io.productify.optimizer.state.StateStore;
import io.productify.optimizer.view.serving.ServingStates;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponse.Status;
import org.junit.jupiter.api.Test;

class DataWellnessTest {

  private final ServingStates book =
      new ServingStates(100, new ApplicationRegistry(100, StateStore.NONE));

  private void failed(String app, RuntimeException cause) {
    PlanRequest request =
        new PlanRequest(
            ScalingTarget.of("web", app, "server"),
            new Check("check", "prometheus", new PluginSamples("", List.of())),
            new PlanRequest.Counts(1, 0, new Limits(1, 10)),
            new PlanRequest.Options(60, Optional.empty(), Map.of()));
    book.failed(MadeDecisions.failed(request, Instant.EPOCH, cause));
  }

  private Map<String, Object> data() {
    HealthCheckResponse response = new DataWellness(book).call();
    assertThat(response.getStatus()).isEqualTo(Status.UP);
    return response.getData().orElseThrow();
  }

  @Test
  void applicationsAreCountedAndNotNamed() {
    for (int i = 10; i < 40; i++) {
      failed("app" + i, new MetricsUnavailableException("gone", List.of("pfy_total_requests")));
    }
    assertThat(data()).isEqualTo(Map.of("metrics_unavailable", 30L));
  }

  @Test
  void anotherFaultIsNoneOfTheData() {
    failed("shop", new InvalidCapacityException("zero"));
    assertThat(data()).containsEntry("metrics_unavailable", 0L);
  }
}
