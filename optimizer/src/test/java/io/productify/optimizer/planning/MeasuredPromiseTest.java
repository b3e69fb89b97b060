package io.productify.optimizer.planning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.engine.exact.ExactEngine;
import io.productify.optimizer.engine.policy.Limits;
import io.productify.optimizer.metrics.MetricsSource;
import io.productify.optimizer.metrics.MetricsSource.MetricsQuery;
import io.productify.optimizer.metrics.MetricsSource.MetricsReading;
import io.productify.optimizer.metrics.MetricsWindow;
import io.productify.optimizer.metrics.Objectives;
import io.productify.optimizer.metrics.Outcomes;
import io.productify.optimizer.metrics.ScalingTarget;
import io.productify.optimizer.metrics.Series;
import io.productify.optimizer.metrics.TimeGrid;
import io.productify.optimizer.request.Parameter;
import io.productify.optimizer.request.PlanRequest;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A policy of two lines, for 800 requests/s whose outcomes are counted. Orders take a step. */
class MeasuredPromiseTest {

  private static final double LOAD = 800;

  private final Map<Parameter, Object> policy =
      new EnumMap<>(Map.of(Parameter.SERVICE_LEVEL, 99.9));
  private Instant now = Pipelines.NOW;
  private int running = 10;
  private int serving = 10;
  private double throughput = 1000;
  private double dependencyFails;
  private boolean readable = true;
  private boolean replaced;

  private final PlanningPipeline pipeline =
      Pipelines.pipeline(
          new MetricsSource() {
            @Override
            public boolean countsErrors(ScalingTarget target) {
              return true;
            }

            @Override
            public CompletionStage<MetricsReading> read(MetricsQuery query) {
              MetricsWindow steady = Pipelines.window(LOAD);
              MetricsWindow window =
                  new MetricsWindow(
                      TimeGrid.endingAt(now, Pipelines.STEP_SECONDS, steady.grid().length()),
                      Map.of(
                          Series.REQUEST_RATE,
                          steady.column(Series.REQUEST_RATE).orElseThrow(),
                          Series.RESPONSE_TIME,
                          steady.column(Series.RESPONSE_TIME).orElseThrow()));
              return CompletableFuture.completedStage(
                  new MetricsReading(window, Optional.empty())
                      .with(
                          query
                              .outcomes()
                              .filter(asked -> readable)
                              .map(asked -> outcomes(asked))));
            }
          },
          List.of(new ExactEngine()),
          Runnable::run);

  private Outcomes outcomes(Outcomes.Query asked) {
    return new Outcomes(
        asked.seconds(),
        LOAD,
        Math.max(dependencyFails, 1 - serving * throughput / LOAD),
        OptionalDouble.empty(),
        OptionalDouble.of(0.1),
        new Outcomes.Replicas(
            OptionalInt.empty(), OptionalInt.empty(), OptionalDouble.of(replaced ? 1 : 0)));
  }

  private Decision play(int steps) {
    now = now.plusSeconds(Pipelines.STEP_SECONDS);
    Decision decision =
        Pipelines.plan(
            pipeline,
            Pipelines.request(
                running, new Limits(1, 40), new PlanRequest.Options(15, Optional.empty(), policy)),
            now);
    serving = Math.min(running, decision.desired()[0]);
    running = decision.desired()[0];
    return steps == 1 ? decision : play(steps - 1);
  }

  @Test
  void beginsWithTheRunningReplicasAndNeedsNoSeriesOfNomad() {
    Decision first = play(1);

    assertThat(first.desired()[0]).isEqualTo(10);
    assertThat(first.reason()).contains("requests/s each (learned, and may be more)");
  }

  @Test
  void aDeadDatabaseSpendsTheBudgetAndBuysNoReplica() {
    policy.put(Parameter.REQUESTS_PER_SECOND_PER_REPLICA, 100.0);
    int before = play(20).desired()[0];

    dependencyFails = 0.5;
    assertThat(play(1).reason()).contains("50 % of the requests fail: trying whether");
    Decision later = play(40);

    assertThat(later.desired()[0]).isEqualTo(before);
    assertThat(later.reason())
        .contains("0 % lost for lack of replicas", "the promise is out of our hands")
        .doesNotContain("estimated");
    assertThat(later.slo().orElseThrow().served()).isCloseTo(100 - 50.0 * 41 / 60, within(0.1));
  }

  @ParameterizedTest
  @CsvSource({"true, until the release at 12:0", "false, until 12:0"})
  void aLowerCapacityNamesAReleaseOnlyIfReplicasWereReplaced(boolean wereReplaced, String words) {
    play(20);

    throughput = 60;
    replaced = wereReplaced;
    Decision later = play(20);

    assertThat(running * throughput).isGreaterThanOrEqualTo(LOAD);
    assertThat(later.reason()).contains("(learned; ", words);
    assertThat(later.slo().orElseThrow().measured().orElseThrow().lost())
        .isCloseTo(100 - later.slo().orElseThrow().served(), within(0.01));
  }

  @Test
  void theStartupTimeIsLearnedUnlessItIsTyped() {
    throughput = 60;
    assertThat(play(10).parameters().isStartupLearned()).isTrue();

    policy.put(Parameter.STARTUP_DELAY, 4);
    assertThat(play(1).parameters().startupDelaySteps()).isEqualTo(4);
  }

  @Test
  void aKeyKeepsTheTypedCapacityAndStillCountsTheErrors() {
    policy.put(Parameter.REQUESTS_PER_SECOND_PER_REPLICA, 100.0);
    policy.put(Parameter.LEARN_CAPACITY, false);
    throughput = 40;

    Decision later = play(20);

    assertThat(later.loadProblem().orElseThrow().replica().requestsPerSecond())
        .isCloseTo(100, within(1e-9));
    assertThat(later.slo().orElseThrow().served()).isLessThan(90);
  }

  @Test
  void errorsThatCannotBeReadAreNotTakenForNoneAndLowerNoCount() {
    policy.put(Parameter.REQUESTS_PER_SECOND_PER_REPLICA, 1000.0);
    readable = false;

    Decision later = play(5);

    assertThat(later.desired()[0]).isEqualTo(10);
    assertThat(later.reason()).contains("the errors could not be read");
    assertThat(later.slo().orElseThrow().loadRequests()).isZero();
  }

  @Test
  void aLatencyWithoutAHistogramIsRefused() {
    policy.put(Parameter.LATENCY_MS, 200.0);

    assertThatThrownBy(() -> play(1))
        .hasCauseInstanceOf(Objectives.MissingHistogramException.class);
  }
}
