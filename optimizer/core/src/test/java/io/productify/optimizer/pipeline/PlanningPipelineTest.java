package io.productify.optimizer.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.forecast.ForecastTask;
import io.productify.optimizer.forecast.Persistence;
import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.load.MetricsSource.MetricsReading;
import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.plan.demand.InvalidCapacityException;
import io.productify.optimizer.plan.engine.FakeEngine;
import io.productify.optimizer.plan.engine.PlanProblem;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.DecisionStamp;
import io.productify.optimizer.plan.request.LateException;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.request.PlanningContext;
import io.productify.optimizer.plan.request.PlanningParameters;
import io.productify.optimizer.plan.request.StageTimer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PlanningPipelineTest {

  private static final Limits ONE_TO_TWENTY = new Limits(1, 20);

  /**
   * One replica serves 0.5 and costs 1.125 a step, soft shortfall 20 a unit: a further replica pays
   * from a shortfall of 0.056 on, which is 11 requests a second.
   */
  @ParameterizedTest(name = "{0} requests a second need {1} replicas")
  @CsvSource({"50, 1", "100, 1", "110, 1", "113, 2", "250, 3", "900, 9"})
  void plansAsManyReplicasAsASteadyLoadNeeds(double requestsPerSecond, int replicas) {
    Decision answer = plan(replicas, requestsPerSecond);
    assertThat(answer.desired()).containsOnly(replicas).hasSize(4);
    assertThat(answer.stepSeconds()).isEqualTo(15);
    assertThat(answer.fallback()).isFalse();
  }

  @Test
  void risesWithTheRampAndFallsWithIt() {
    assertThat(plan(1, 1200).desired()).containsExactly(6, 11, 12, 12);
    assertThat(plan(12, 100).desired()).containsExactly(10, 8, 6, 4);
  }

  @Test
  void theReasonNamesLoadReplicasAndTheirCapacity() {
    assertThat(plan(3, 250).reason())
        .isEqualTo(
            "no forecast, planned for 250 requests/s (upper 250): 3 replicas, 100 requests/s each");
  }

  @ParameterizedTest
  @ValueSource(doubles = {0, -0.1, 1.1, Double.NaN})
  void aRefitThresholdOutOfRangeIsRefused(double threshold) {
    assertThatThrownBy(() -> new TrackingForecaster(new Persistence(), threshold, true))
        .hasMessage(
            "optimizer.drift-refit-threshold must be above 0 and at most 1, was " + threshold);
  }

  @Test
  void aRequestThatIsLateAlreadyIsNotPlanned() {
    PlanningPipeline pipeline = Pipelines.pipeline(Pipelines.source(Pipelines.window(250)));
    StageTimer late = new StageTimer(() -> 0, 0, 0);
    PlanningContext context =
        pipeline
            .settings()
            .context(
                Pipelines.request(3, ONE_TO_TWENTY), new DecisionStamp("id", Pipelines.NOW), late);
    assertThatThrownBy(() -> Recorder.NONE.plan(pipeline, context))
        .isInstanceOf(LateException.class);
  }

  @Test
  void theExplanationCarriesTheNumbersBehindTheAnswer() {
    Decision decision = plan(3, 250);
    PlanProblem problem = decision.problem().orElseThrow();
    assertThat(problem.replica().requestsPerSecond()).isEqualTo(100, within(1e-9));
    assertThat(problem.workload().demand()).hasSize(41);
    assertThat(problem.workload().demand()[40]).isEqualTo(1.25, within(1e-9));
    assertThat(decision.plan().plan().orElseThrow().solution().status()).isEqualTo("optimal");
    assertThat(decision.parameters().inForce().get(Parameter.SLA_SOFT))
        .isEqualTo(new PlanningParameters.InForce(20.0, PlanningParameters.Origin.DEFAULT));
  }

  /** The demand is 0.1 s a request at 0.05 a second of work: 1.5 and 0.05 more each step. */
  @ParameterizedTest(name = "startup_delay {0}: the count of now is for step {1} from now")
  @CsvSource({"0, 0, 1.50", "1, 1, 1.55", "3, 3, 1.65"})
  void aCountIsPlannedForTheStepInWhichItServes(int delay, int stepFromNow, double demand) {
    Decision decision = planRising(Map.of(Parameter.STARTUP_DELAY, delay));
    PlanProblem problem = decision.problem().orElseThrow();
    int first = decision.served().first();
    assertThat(problem.workload().demand()[first]).isEqualTo(demand, within(1e-9));
    assertThat(problem.forecastStep(first)).isEqualTo(stepFromNow);
  }

  @Test
  void withAQueueOfItsOwnACountIsPlannedOneStepAheadAtLeast() {
    PlanProblem problem =
        planRising(Map.of(Parameter.STARTUP_DELAY, 0, Parameter.TWO_STREAM, true))
            .problem()
            .orElseThrow();
    assertThat(problem.workload().demand()[1]).isEqualTo(1.55, within(1e-9));
    assertThat(problem.forecastStep(1)).isOne();
  }

  /** 300 requests a second in the step that begins now, and 10 more in each step after it. */
  private static Forecast rising(ForecastTask task) {
    double[] rates = new double[task.wanted().horizonSteps()];
    Arrays.setAll(rates, step -> 300 + 10 * step);
    double[][] scenarios =
        Arrays.stream(rates).mapToObj(r -> new double[] {r}).toArray(double[][]::new);
    return new Forecast(rates, rates, scenarios, new Forecast.Model("rising", "by hand"));
  }

  private static Decision planRising(Map<Parameter, Object> overrides) {
    PlanRequest.Options options = new PlanRequest.Options(60, Optional.empty(), overrides);
    return Pipelines.plan(
        Pipelines.forecasting(PlanningPipelineTest::rising),
        Pipelines.request(3, ONE_TO_TWENTY, options));
  }

  @Test
  void namesTheLimitsThatBind() {
    assertThat(limits(plan(10, new Limits(1, 10), 5000))).containsExactly("max");
    assertThat(limits(plan(4, new Limits(4, 10), 100))).containsExactly("min");
    assertThat(limits(plan(1, 1200))).contains("ramp_up");
    assertThat(limits(plan(20, 100))).contains("ramp_down");
    assertThat(limits(plan(3, 250))).isEmpty();
  }

  /** One replica serves 100 requests a second; for five more another one does not pay. */
  @Test
  void theReasonNamesTheHighestCountOnlyWhereTheLoadNeedsMore() {
    Limits upToTen = new Limits(1, 10);
    assertThat(plan(10, upToTen, 1400).reason()).contains("capped at max 10, the load needs 14");
    assertThat(plan(10, upToTen, 1005).reason()).doesNotContain("capped");
    assertThat(plan(1, upToTen, 1400).reason()).as("the ramp allows six").doesNotContain("capped");
  }

  @Test
  void anOverrideReplacesTheDefaultAndSaysSo() {
    Decision answer =
        plan(Pipelines.request(1, ONE_TO_TWENTY, overriding(Parameter.MAX_SCALE_UP, 2)), 1200);
    assertThat(answer.desired()).containsExactly(3, 5, 7, 9);
    assertThat(answer.parameters().inForce())
        .containsEntry(
            Parameter.MAX_SCALE_UP,
            new PlanningParameters.InForce(2, PlanningParameters.Origin.REQUEST));
  }

  @Test
  void aBudgetOfTwoReplicasAnHourPlansTwo() {
    // A replica costs 500 * 0.002 + 0.25 * 0.5 = 1.125 an hour; 2.3 an hour is two of them.
    Decision answer =
        plan(
            Pipelines.request(2, ONE_TO_TWENTY, overriding(Parameter.COST_BUDGET_PER_HOUR, 2.3)),
            190);
    assertThat(answer.desired()).containsOnly(2);
    assertThat(answer.reason()).doesNotContain("budget");
  }

  @Test
  void aBudgetBelowTheMinimumIsRelaxedAndTheReasonSaysSo() {
    Decision answer =
        plan(
            Pipelines.request(
                2, new Limits(2, 20), overriding(Parameter.COST_BUDGET_PER_HOUR, 0.1)),
            190);
    assertThat(answer.reason()).contains("budget relaxed to the smallest feasible");
    assertThat(answer.fallback()).isFalse();
  }

  @Test
  void theAnswerHasOneCountForEveryStepThatBegins() {
    for (int cacheSeconds : new int[] {1, 15, 16, 60, 3600}) {
      PlanRequest.Options options =
          new PlanRequest.Options(cacheSeconds, Optional.empty(), Map.of());
      Decision answer =
          Pipelines.plan(
              Pipelines.pipeline(Pipelines.source(Pipelines.window(190))),
              Pipelines.request(2, ONE_TO_TWENTY, options));
      assertThat(answer.desired()).hasSize((cacheSeconds + 14) / 15);
    }
  }

  @Test
  void aSurgeAboveTheBandIsPlannedForAtOnce() {
    double[] tail = {100, 100, 100, 100, 100, 100, 600};
    Decision answer =
        Pipelines.plan(
            Pipelines.pipeline(Pipelines.source(Pipelines.window(tail))),
            Pipelines.request(1, ONE_TO_TWENTY));
    assertThat(answer.desired()[0]).isEqualTo(6);
  }

  /** 900 requests a second need nine replicas. */
  @Test
  void oneOrTwoZerosLowerNothingAndZerosThatLastDo() {
    for (double[] tail : new double[][] {{900, 0}, {900, 0, 0}, {900, 0, 0, 900}}) {
      assertThat(plan(9, tail).desired()).containsOnly(9);
    }
    assertThat(plan(9, 900, 0, 0, 0).desired()).startsWith(7);
  }

  /** 100 requests a second need one replica. */
  @Test
  void aQueueThatIsNegativeLowersNothingAndTheForecastGoesOn() {
    Decision held = planQueued(-3);
    assertThat(held.desired()).containsOnly(5);
    assertThat(held.reason()).contains("no fewer than 5", "queue-waiting is negative");
    assertThat(held.load().orElseThrow().collected().load().quality().allowsFit()).isTrue();
    assertThat(planQueued(0).desired()).startsWith(3);
  }

  /** Plans for an empty queue whose newest sample is another, while five replicas run. */
  private static Decision planQueued(double newest) {
    double[] waiting = new double[240];
    waiting[239] = newest;
    MetricsWindow window = Pipelines.window(100).with(Series.QUEUE_WAITING, waiting);
    return Pipelines.plan(
        Pipelines.pipeline(Pipelines.source(window)), Pipelines.request(5, ONE_TO_TWENTY));
  }

  @Test
  void fromZeroAPendingRequestIsEnoughForOneReplica() {
    double[] pending = new double[240];
    pending[239] = 3;
    MetricsWindow window =
        new MetricsWindow(
            TimeGrid.endingAt(Pipelines.NOW, 15, 240),
            Map.of(Series.ACTIVATOR_PENDING_REQUESTS, pending));
    MetricsSource source =
        query -> CompletableFuture.completedFuture(new MetricsReading(window, Optional.empty()));
    Decision answer =
        Pipelines.plan(Pipelines.pipeline(source), Pipelines.request(0, new Limits(0, 20)));
    assertThat(answer.desired()[0]).isEqualTo(1);
    assertThat(answer.fallback()).isFalse();
  }

  @Test
  void anEmptyRequiredSeriesIsUnavailableAndNeverZeroDemand() {
    MetricsWindow empty = new MetricsWindow(TimeGrid.endingAt(Pipelines.NOW, 15, 240), Map.of());
    assertThatThrownBy(() ->
            Pipelines.plan(
                Pipelines.pipeline(Pipelines.source(empty)), Pipelines.request(3, ONE_TO_TWENTY)))
        .isInstanceOf(CompletionException.class)
        .hasCauseInstanceOf(MetricsUnavailableException.class)
        .hasMessageContaining("pfy_total_requests");
  }

  @Test
  void anAllocationOfNothingIsAnInvalidCapacityBeforeAnyEngineRuns() {
    PlanRequest.Options options = new PlanRequest.Options(60, Optional.empty(), Map.of());
    MetricsSource source =
        query ->
            CompletableFuture.completedFuture(
                new MetricsReading(
                    Pipelines.window(100),
                    Optional.of(new io.productify.optimizer.load.Allocation(0, 0))));
    assertThatThrownBy(() ->
            Pipelines.plan(
                Pipelines.pipeline(source), Pipelines.request(3, ONE_TO_TWENTY, options)))
        .hasCauseInstanceOf(InvalidCapacityException.class);
  }

  @Test
  void theHoldEngineAnswersWithoutMetrics() {
    MetricsSource broken =
        query ->
            CompletableFuture.failedFuture(
                new MetricsUnavailableException("down", List.of("pfy_total_requests")));
    PlanRequest.Options options = new PlanRequest.Options(60, Optional.of("hold"), Map.of());
    Decision answer =
        Pipelines.plan(Pipelines.pipeline(broken), Pipelines.request(7, ONE_TO_TWENTY, options));
    assertThat(answer.desired()).containsExactly(7, 7, 7, 7);
    assertThat(answer.reason()).isEqualTo("scaling is on hold at 7");
    assertThat(answer.price()).isEmpty();
  }

  @Test
  void aSolverThatFindsNothingIsAHoldThatSaysSo() {
    Decision answer =
        Pipelines.plan(
            Pipelines.pipeline(
                Pipelines.source(Pipelines.window(500)),
                List.of(FakeEngine.failing("milp")),
                Runnable::run),
            Pipelines.request(3, ONE_TO_TWENTY));
    assertThat(answer.desired()).containsExactly(3, 3, 3, 3);
    assertThat(answer.fallback()).isTrue();
    assertThat(answer.reason()).contains("out of time").endsWith("holding 3");
  }

  private static List<String> limits(Decision answer) {
    return answer.bindingLimits().orElse(List.of());
  }

  private static PlanRequest.Options overriding(Parameter parameter, Object value) {
    return new PlanRequest.Options(60, Optional.empty(), Map.of(parameter, value));
  }

  private static Decision plan(PlanRequest request, double requestsPerSecond) {
    return Pipelines.plan(
        Pipelines.pipeline(Pipelines.source(Pipelines.window(requestsPerSecond))), request);
  }

  /** Plans for a load that ends with some rates, and was at the first of them before. */
  private static Decision plan(int current, double... requestsPerSecond) {
    return Pipelines.plan(
        Pipelines.pipeline(Pipelines.source(Pipelines.window(requestsPerSecond))),
        Pipelines.request(current, ONE_TO_TWENTY));
  }

  private static Decision plan(int current, Limits limits, double requestsPerSecond) {
    return plan(Pipelines.request(current, limits), requestsPerSecond);
  }
}
