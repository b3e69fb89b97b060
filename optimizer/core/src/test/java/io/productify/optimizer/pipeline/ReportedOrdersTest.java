package io.productify.optimizer.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.pipeline.Decision.Mode;
import io.productify.optimizer.plan.engine.Engine;
import io.productify.optimizer.plan.engine.exact.ExactEngine;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.plan.request.PlanRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An engine that plans from the load alone, for a load of 12 replicas, with a ramp of 2 a step. */
class ReportedOrdersTest {

  private final Engine exact = new ExactEngine();
  private final PlanningPipeline pipeline =
      Pipelines.pipeline(
          Pipelines.sources(
              Pipelines.source(Pipelines.window(1150)),
              Pipelines.NO_HISTORY,
              app -> LocalCalendar.UTC),
          Pipelines.deciders(
              List.of(exact), exact, Pipelines.committer(Mode.SERVE, new RecordingListener())));

  private int count(int running, boolean reset, int orderIntervalSeconds) {
    PlanRequest plain =
        Pipelines.request(
            running,
            new Limits(1, 12),
            new PlanRequest.Options(15, Optional.empty(), Map.of(Parameter.MAX_SCALE_UP, 2)));
    PlanRequest.Reported facts =
        new PlanRequest.Reported(
            Optional.empty(), Optional.empty(), reset, orderIntervalSeconds, false);
    PlanRequest request =
        new PlanRequest(plain.target(), plain.check(), plain.counts(), plain.options(), facts);
    return Pipelines.plan(pipeline, request).desired()[0];
  }

  @ParameterizedTest
  @CsvSource({"true, 12", "false, 4"})
  void aResetCountComesBackInOneStep(boolean reset, int count) {
    assertThat(count(12, false, 0)).isEqualTo(12);
    assertThat(count(2, reset, 0)).isEqualTo(count);
  }

  @ParameterizedTest(name = "{0} s are {1} replicas")
  @CsvSource({"0, 4", "15, 4", "16, 6", "40, 8"})
  void anOrderCoversTheStepsOf15SecondsThatItBlocks(int seconds, int count) {
    assertThat(count(2, false, seconds)).isEqualTo(count);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 | true  | deployment 1a2b3c4d, until it is promoted or failed | Scaling 2 → 4: blocked by deployment 1a2b3c4d, until it is promoted or failed
          0 | false | deployment 1a2b3c4d, until its replicas are healthy | blocked by deployment 1a2b3c4d, until its replicas are healthy
          9 | true  |                                                     | no replica starts for this scale-up, as in a cooldown, a deployment or a full cluster
          """)
  void anOrderWithoutEffectIsSaidAndNoReplicaIsCalledStarting(
      int pending, boolean refused, @Nullable String blocker, String said) {
    PlanRequest plain =
        Pipelines.request(
            2,
            new Limits(1, 12),
            new PlanRequest.Options(15, Optional.empty(), Map.of(Parameter.MAX_SCALE_UP, 2)));
    PlanRequest.Reported facts =
        new PlanRequest.Reported(
            Optional.empty(),
            Optional.empty(),
            false,
            0,
            refused,
            true,
            Optional.empty(),
            false,
            Optional.empty(),
            Optional.empty(),
            Optional.ofNullable(blocker));

    Decision decision =
        Pipelines.plan(
            pipeline,
            new PlanRequest(
                plain.target(),
                plain.check(),
                new PlanRequest.Counts(2, pending, plain.counts().limits()),
                plain.options(),
                facts));

    assertThat(ShortReason.of(decision)).endsWith(said + ". Check the orchestrator");
    assertThat(decision.reason()).doesNotContain("starting");
    assertThat(decision.refusedReplicas()).isEqualTo(refused ? decision.desired()[0] - 2 : 0);
  }
}
