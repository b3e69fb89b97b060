package io.productify.optimizer.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.load.Allocation;
import io.productify.optimizer.load.MetricsSource.MetricsQuery;
import io.productify.optimizer.load.MetricsSource.MetricsReading;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Reporters;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.Signal;
import io.productify.optimizer.load.SignalReading;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.pipeline.Decision.Mode;
import io.productify.optimizer.plan.engine.Engine;
import io.productify.optimizer.plan.engine.Hybrid;
import io.productify.optimizer.plan.engine.exact.ExactEngine;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.state.ApplicationRegistry;
import io.productify.optimizer.state.StateRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/**
 * An application with a service level under {@code hybrid}. Its two replicas serve 200 of 300
 * requests a second, and are slow from the first request on.
 */
class StateTest {

  private static final Map<Parameter, Object> PROMISE = Map.of(Parameter.SERVICE_LEVEL, 99.9);

  /** One optimizer, and the records that it has saved. */
  private static final class Instance {
    final List<StateRecord> saved = new ArrayList<>();
    final ApplicationRegistry states =
        new ApplicationRegistry(10, (record, since) -> saved.add(record));
    private final PlanningPipeline pipeline;

    Instance() {
      Engine hybrid = new Hybrid(new ExactEngine());
      SignalCollector signals =
          Pipelines.signals((target, now) -> CompletableFuture.completedStage(cpu(95, now)));
      pipeline =
          Pipelines.pipeline(
              Pipelines.sources(
                  StateTest::read, Pipelines.NO_HISTORY, app -> LocalCalendar.UTC, signals),
              Pipelines.deciders(
                  List.of(hybrid),
                  hybrid,
                  new Committer(Mode.SERVE, new RecordingListener(), states)));
    }

    List<String> documents() {
      return saved.stream()
          .filter(StateRecord.Document.class::isInstance)
          .map(record -> ((StateRecord.Document) record).text())
          .toList();
    }

    Decision ask(PlanRequest request, int second) {
      return Pipelines.plan(pipeline, request, Pipelines.NOW.plusSeconds(second));
    }
  }

  private static SignalReading cpu(double percent, Instant now) {
    SignalReading.Sample sample = new SignalReading.Sample(percent, now.getEpochSecond());
    return new SignalReading(Map.of(Signal.AVERAGE_CPU, sample, Signal.MAX_CPU, sample));
  }

  private static CompletionStage<MetricsReading> read(MetricsQuery query) {
    TimeGrid grid = TimeGrid.endingAt(query.now(), Pipelines.STEP_SECONDS, 240);
    double[] rates = new double[240];
    Arrays.fill(rates, 300);
    double[] times = new double[240];
    Arrays.setAll(times, i -> grid.epochSecondAt(i) > Pipelines.NOW.getEpochSecond() ? 1 : 0.1);
    int[] reporters = new int[240];
    Arrays.fill(reporters, 2);
    return CompletableFuture.completedStage(
        new MetricsReading(
            new MetricsWindow(
                grid, Map.of(Series.REQUEST_RATE, rates, Series.RESPONSE_TIME, times)),
            Optional.of(new Allocation(500, 256)),
            Optional.empty(),
            Optional.empty(),
            Optional.of(new Reporters(reporters, false, 4)),
            Optional.empty(),
            Optional.empty(),
            List.of()));
  }

  private static PlanRequest request() {
    return Pipelines.request(
        2, new Limits(1, 20), new PlanRequest.Options(15, Optional.empty(), PROMISE));
  }

  /** Differs from the real request in all that a state could keep. */
  private static PlanRequest dryRun(String app, int second) {
    Map<Parameter, Object> other =
        Map.of(Parameter.SERVICE_LEVEL, 99.0, Parameter.FORECAST_QUANTILE, 0.6);
    return new PlanRequest(
        ScalingTarget.of("web", app, "server"),
        request().check(),
        new PlanRequest.Counts(1, 0, new Limits(1, 50)),
        new PlanRequest.Options(60, Optional.empty(), other, Map.of(), true),
        new PlanRequest.Reported(
            Optional.of(cpu(99, Pipelines.NOW.plusSeconds(second))),
            Optional.of(new Allocation(7, 7)),
            false));
  }

  @Test
  void dryRunsLeaveTheWholeStateEqual() {
    Instance plain = new Instance();
    Instance tried = new Instance();
    for (int second = 0; second <= 120; second += 15) {
      tried.ask(dryRun("shop", second), second);
      plain.ask(request(), second);
      tried.ask(request(), second);
      tried.ask(dryRun("unknown", second), second);
      tried.ask(dryRun("shop", second + 3600), second + 3600);
    }
    assertSame(tried.states, plain.states, true);
    assertThat(tried.saved).isNotEmpty().isEqualTo(plain.saved);

    tried.ask(request(), 135);
    assertSame(tried.states, plain.states, false);
  }

  private static void assertSame(ApplicationRegistry one, ApplicationRegistry other, boolean same) {
    var comparison =
        assertThat(one)
            .usingRecursiveComparison()
            .ignoringFieldsMatchingRegexes(".*store")
            .withEqualsForType(Double::equals, Double.class)
            .withEqualsForType(Float::equals, Float.class);
    if (same) {
      comparison.isEqualTo(other);
    } else {
      comparison.isNotEqualTo(other);
    }
  }

  @Test
  void aCleanShutdownSavesTheErrorBudgetOfTheLastMinutes() {
    Instance before = new Instance();
    before.ask(request(), 0);
    double served = before.ask(request(), 15).slo().orElseThrow().served();
    assertThat(served).isLessThan(70);

    before.states.saveAll();
    Instance after = new Instance();
    after.states.restore(
        new StateRecord.Document(
            request().target(), 1, 0, before.documents().get(before.documents().size() - 1)));
    assertThat(after.ask(request(), 30).slo().orElseThrow().served())
        .isCloseTo(served, within(1e-3));
  }
}
