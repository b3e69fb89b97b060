package io.productify.optimizer.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.control.Floors;
import io.productify.optimizer.forecast.HistoryMemory;
import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.pipeline.Decision.Mode;
import io.productify.optimizer.plan.engine.Proportional;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.plan.request.PlanRequest;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * At noon, with a history of 704 requests/s from 08:00 to 10:00, and else 100. A replica serves
 * 100, of which a floor uses 80. An event asks for 15 replicas from 20:10 to 21:00.
 */
class FloorPlannerTest {

  private static PlanningPipeline pipeline(Mode mode) {
    HistoryMemory histories =
        new HistoryMemory(
            (target, grid) -> {
              double[] rates =
                  IntStream.range(0, grid.length())
                      .mapToLong(i -> (grid.epochSecondAt(i) - 1) / 3600 % 24)
                      .mapToDouble(hour -> hour == 8 || hour == 9 ? 704 : 100)
                      .toArray();
              return CompletableFuture.completedStage(
                  new MetricsWindow(grid, Map.of(Series.REQUEST_RATE, rates)));
            },
            HistoryMemory.HistorySettings.defaults(),
            1);
    LocalDateTime event = LocalDateTime.parse("2026-01-01T20:10");
    LocalCalendar calendar =
        new LocalCalendar(
            ZoneOffset.UTC,
            Map.of(),
            List.of(new LocalCalendar.Event(event, event.plusMinutes(50), 1, 15)));
    Proportional engine = new Proportional();
    return Pipelines.pipeline(
        Pipelines.sources(Pipelines.source(Pipelines.window(100)), histories, app -> calendar),
        Pipelines.deciders(
            List.of(engine), engine, Pipelines.committer(mode, new RecordingListener())));
  }

  private static Optional<Floors> floors(
      PlanningPipeline pipeline,
      Limits limits,
      Map<Parameter, Object> overrides,
      Map<String, Object> policy) {
    PlanRequest.Options options =
        new PlanRequest.Options(60, Optional.empty(), overrides, policy, false);
    return Pipelines.plan(pipeline, Pipelines.request(2, limits, options)).floors();
  }

  private static Floors floors(PlanningPipeline pipeline, Limits limits) {
    return floors(pipeline, limits, Map.of(), Map.of()).orElseThrow();
  }

  private static Instant at(String dayAndTime) {
    return Instant.parse("2026-01-0" + dayAndTime + ":00Z");
  }

  @ParameterizedTest
  @CsvSource({
    "1T12:00, 2",
    "1T19:59, 2",
    "1T20:00, 15",
    "1T21:00, 2",
    "2T07:29, 2",
    "2T07:30, 9",
    "2T09:59, 9",
    "2T10:00, 2",
    "2T12:29, 2"
  })
  void theyCoverTheUsualDayAndTheCalendarWithTimeToStart(String time, int floor) {
    assertThat(floors(pipeline(Mode.SERVE), new Limits(1, 20)).at(at(time))).isEqualTo(floor);
  }

  @ParameterizedTest
  @CsvSource({
    "schedule, 03:00-04:00 min 6, 2T02:30, 6",
    "schedule, 03:00-04:00 min 6, 2T04:00, 2",
    "schedule, 04:00-05:00 min 6; Europe/Berlin, 2T03:00, 6",
    "schedule, 06:00-11:00 max 4, 2T08:00, 4",
    "spare_replicas, 2, 2T08:00, 11",
    "requests_per_second_per_replica, 50, 2T08:00, 18"
  })
  void theyFollowTheSettings(String key, String value, String time, int floor) {
    Parameter parameter = Parameter.of(key).orElseThrow();
    Object typed =
        parameter.accept(value.matches("\\d+") ? (Object) Integer.valueOf(value) : value);

    assertThat(floors(pipeline(Mode.SERVE), new Limits(1, 20), Map.of(parameter, typed), Map.of()))
        .map(floors -> floors.at(at(time)))
        .hasValue(floor);
  }

  @Test
  void theyAreComputedOnceUntilASettingChanges() {
    PlanningPipeline pipeline = pipeline(Mode.SERVE);

    assertThat(floors(pipeline, new Limits(1, 20))).isSameAs(floors(pipeline, new Limits(1, 20)));
    assertThat(floors(pipeline, new Limits(3, 7)).counts()).containsOnly(3, 7);
  }

  @Test
  void thereAreNoneInObserveModeOrForAPolicyThatIsSwitchedOff() {
    assertThat(floors(pipeline(Mode.OBSERVE), Limits.NONE, Map.of(), Map.of())).isEmpty();
    assertThat(floors(pipeline(Mode.SERVE), Limits.NONE, Map.of(), Map.of("enabled", false)))
        .isEmpty();
  }
}
