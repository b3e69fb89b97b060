package io.productify.optimizer.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.plan.request.PlanRequest;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plans with a promise of 99.9 % for a new application, whose replicas serve 100 requests/s. */
class ServiceLevelTest {

  private static Decision plan(MetricsWindow window, int running) {
    return Pipelines.plan(
        Pipelines.pipeline(Pipelines.source(window)),
        Pipelines.request(
            running,
            new Limits(0, 20),
            new PlanRequest.Options(60, Optional.empty(), Map.of(Parameter.SERVICE_LEVEL, 99.9))));
  }

  /** 270 / 0.6 = 450 requests/s. */
  @Test
  void theReasonHasThePromiseTheNeededLoadAndTheCount() {
    Decision decision = plan(Pipelines.window(405), 3);
    assertThat(decision.desired()).containsOnly(5);
    assertThat(decision.reason())
        .contains("99.9 %", "450 requests/s", "5 replicas", "learning")
        .doesNotContain("demand");
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "0.5, 1"})
  void anEmptyQueueThatWorksOffItemsKeepsAReplica(double itemsPerSecond, int replicas) {
    MetricsWindow idle = Pipelines.window(0);
    double[] processed = new double[idle.grid().length()];
    Arrays.fill(processed, itemsPerSecond);
    assertThat(plan(idle.with(Series.QUEUE_PROCESSED_RATE, processed), 1).desired())
        .containsOnly(replicas);
  }
}
