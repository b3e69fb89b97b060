package io.productify.optimizer.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.plan.engine.exact.ExactEngine;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.plan.request.PlanRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class UnreadErrorsTest {

  @Test
  void errorsThatCannotBeReadAreNotTakenForNoneAndLowerNoCount() {
    MetricsSource onlyLoad =
        new MetricsSource() {
          @Override
          public boolean countsErrors(ScalingTarget target) {
            return true;
          }

          @Override
          public CompletionStage<MetricsReading> read(MetricsQuery query) {
            return CompletableFuture.completedStage(
                new MetricsReading(Pipelines.window(8), Optional.empty()));
          }
        };

    Decision decision =
        Pipelines.plan(
            Pipelines.pipeline(onlyLoad, List.of(new ExactEngine()), Runnable::run),
            Pipelines.request(
                10,
                new Limits(1, 40),
                new PlanRequest.Options(
                    15, Optional.empty(), Map.of(Parameter.SERVICE_LEVEL, 99.9))));

    assertThat(decision.desired()[0]).isEqualTo(10);
    assertThat(decision.reason()).contains("the errors could not be read");
    assertThat(decision.slo().orElseThrow().loadRequests()).isZero();
  }
}
