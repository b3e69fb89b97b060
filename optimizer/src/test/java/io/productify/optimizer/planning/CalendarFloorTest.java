package io.productify.optimizer.planning;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.engine.Engine;
import io.productify.optimizer.engine.Hold;
import io.productify.optimizer.engine.Limits;
import io.productify.optimizer.engine.milp.MilpEngine;
import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.forecast.LocalCalendar.Event;
import io.productify.optimizer.planning.Decision.DecisionStamp;
import io.productify.optimizer.planning.Decision.Mode;
import io.productify.optimizer.planning.Evaluation.Stage.StageTimer;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Events that ask for at least 15 replicas, while five run and one is enough for the load. */
class CalendarFloorTest {

  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
  private static final Limits UP_TO_20 = new Limits(1, 20);

  private static LocalCalendar event(long fromSeconds, long untilSeconds) {
    LocalDateTime now = LocalDateTime.ofInstant(Pipelines.NOW, BERLIN);
    Event event = new Event(now.plusSeconds(fromSeconds), now.plusSeconds(untilSeconds), 1, 15);
    return new LocalCalendar(BERLIN, Map.of(), List.of(event));
  }

  /**
   * An answer is for four steps of 15 s, a replica takes one step to start, and one step is spare:
   * the replicas are ordered 90 s before the event. In each step before, five fewer are enough.
   */
  @ParameterizedTest(name = "from {0} s until {1} s from now: {2}")
  @CsvSource({
    "-3600, 1, 15",
    "-3600, 0, 0",
    "0, 3600, 15",
    "90, 3600, 15",
    "104, 3600, 15",
    "105, 3600, 10",
    "120, 3600, 5",
    "135, 3600, 0",
    "86400, 90000, 0"
  })
  void allReplicasRunFromTheStartToTheEnd(long from, long until, int floor) {
    Evaluation evaluation =
        Pipelines.pipeline(Pipelines.source(Pipelines.window(100)))
            .settings()
            .evaluation(
                Pipelines.request(5, UP_TO_20),
                new DecisionStamp("id", Pipelines.NOW),
                new StageTimer(() -> 0, 0, 1000));
    assertThat(CalendarFloor.of(event(from, until), evaluation)).isEqualTo(floor);
  }

  private static Decision during(LocalCalendar calendar, Engine engine, PlanRequest request) {
    Observation.Sources sources =
        new Observation.Sources(
            Pipelines.source(Pipelines.window(100)), Pipelines.NO_HISTORY, app -> calendar);
    Delivery delivery = new Delivery(Mode.SERVE, new RecordingListener());
    return Pipelines.plan(
        Pipelines.pipeline(sources, Pipelines.deciders(List.of(engine), engine, delivery)),
        request);
  }

  private static Decision during(LocalCalendar calendar, Limits limits) {
    MilpEngine milp = MilpEngine.unaided(System::nanoTime);
    return during(calendar, milp, Pipelines.request(5, limits));
  }

  @Test
  void theReasonNamesTheCalendar() {
    Decision answer = during(event(0, 60), UP_TO_20);
    assertThat(answer.desired()).containsOnly(15);
    assertThat(answer.reason()).contains("at least 15 by the calendar");
  }

  @Test
  void withoutAnEventTheCalendarIsNotNamed() {
    Decision answer = during(event(-60, 0), UP_TO_20);
    assertThat(answer.desired()[0]).isLessThan(5);
    assertThat(answer.reason()).doesNotContain("calendar");
  }

  @Test
  void theHighestCountStaysInForceAndTheReasonSaysSo() {
    Decision answer = during(event(0, 60), new Limits(1, 10));
    assertThat(answer.desired()).containsOnly(10);
    assertThat(answer.reason()).contains("the calendar asks for at least 15, max is 10");
  }

  @Test
  void aHigherMinimumIsNotTheCalendars() {
    Decision answer = during(event(0, 60), new Limits(16, 20));
    assertThat(answer.desired()).containsOnly(16);
    assertThat(answer.reason()).doesNotContain("calendar");
  }

  @Test
  void anEngineThatReadsNoLoadKeepsTheFloorToo() {
    Decision answer = during(event(0, 60), new Hold(), Pipelines.request(5, UP_TO_20));
    assertThat(answer.desired()).containsOnly(15);
    assertThat(answer.reason()).contains("at least 15 by the calendar");
  }
}
