package io.productify.optimizer.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.load.MetricsSource.MetricsQuery;
import io.productify.optimizer.load.MetricsSource.MetricsReading;
import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.load.Signal;
import io.productify.optimizer.load.SignalReading;
import io.productify.optimizer.pipeline.Decision.Mode;
import io.productify.optimizer.plan.engine.Engine;
import io.productify.optimizer.plan.engine.Hybrid;
import io.productify.optimizer.plan.engine.exact.ExactEngine;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.plan.request.PlanRequest;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Five idle replicas under {@code hybrid}, whose caller reports the signals, while the load cannot
 * be read.
 */
class LostLoadTest {

  private boolean readable;

  private CompletionStage<MetricsReading> read(MetricsQuery query) {
    return readable
        ? Pipelines.source(Pipelines.window(100)).read(query)
        : CompletableFuture.failedStage(
            new MetricsUnavailableException("down", List.of("requests")));
  }

  private static PlanRequest request(double serviceLevel, int min) {
    PlanRequest plain =
        Pipelines.request(
            5,
            new Limits(min, 20),
            new PlanRequest.Options(
                15,
                Optional.empty(),
                Map.of(Parameter.SERVICE_LEVEL, serviceLevel),
                Map.of("scale_down_duration", 0),
                false));
    Map<Signal, SignalReading.Sample> idle = new EnumMap<>(Signal.class);
    Map.of(
            Signal.AVERAGE_CPU,
            1,
            Signal.MAX_CPU,
            1,
            Signal.AVERAGE_LIMIT_MEMORY,
            1,
            Signal.MEASURED,
            5,
            Signal.FAILED,
            0)
        .forEach((signal, value) ->
            idle.put(signal, new SignalReading.Sample(value, Pipelines.NOW.getEpochSecond())));
    return new PlanRequest(
        plain.target(),
        plain.check(),
        plain.counts(),
        plain.options(),
        new PlanRequest.Reported(Optional.of(new SignalReading(idle)), Optional.empty(), false));
  }

  @ParameterizedTest(name = "promise {0}, load known before {1}: {2}")
  @CsvSource({"99.9, true, 5", "99.9, false, 3", "0, true, 3"})
  void theRulesDecideAloneButKeepTheHeadroomOfAPromise(
      double serviceLevel, boolean known, int count) {

    Engine hybrid = new Hybrid(new ExactEngine());
    PlanningPipeline pipeline =
        Pipelines.pipeline(
            Pipelines.sources(this::read, Pipelines.NO_HISTORY, app -> LocalCalendar.UTC),
            Pipelines.deciders(
                List.of(hybrid), hybrid, Pipelines.committer(Mode.SERVE, new RecordingListener())));
    readable = known;
    Pipelines.plan(pipeline, request(serviceLevel, 5));
    readable = false;

    Decision decision = Pipelines.plan(pipeline, request(serviceLevel, 1));

    assertThat(decision.desired()).containsOnly(count);
    assertThat(decision.floors().orElseThrow().withoutLoad()).as("floors bind it").isEqualTo(known);
  }
}
