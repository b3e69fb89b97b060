package io.productify.optimizer.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.forecast.LocalCalendar.Event;
import io.productify.optimizer.pipeline.Decision.Mode;
import io.productify.optimizer.plan.engine.Engine;
import io.productify.optimizer.plan.engine.Hold;
import io.productify.optimizer.plan.engine.exact.ExactEngine;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.engine.policy.PolicyCatalog;
import io.productify.optimizer.plan.limits.LimitsResolver;
import io.productify.optimizer.plan.limits.PolicyResolver;
import io.productify.optimizer.plan.request.DecisionStamp;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.request.PlanningContext;
import io.productify.optimizer.plan.request.StageTimer;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Events that ask for at least 15 replicas, while five run and one is enough for the load. */
class CalendarLimitsTest {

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
    assertThat(floor(event(from, until), 0)).isEqualTo(floor);
  }

  /** The same table, 40 s earlier. */
  @ParameterizedTest(name = "in {0} s: {1}")
  @CsvSource({"144, 15", "145, 10", "175, 0"})
  void theyAreOrderedEarlierByTheTimeForWhichAnotherOrderMayBlockThem(long from, int floor) {
    assertThat(floor(event(from, 3600), 40)).isEqualTo(floor);
  }

  private static int floor(LocalCalendar calendar, int orderIntervalSeconds) {
    PlanRequest plain = Pipelines.request(5, UP_TO_20);
    PlanRequest.Reported facts =
        new PlanRequest.Reported(
            Optional.empty(), Optional.empty(), false, orderIntervalSeconds, false);
    PlanningContext context =
        Pipelines.pipeline(Pipelines.source(Pipelines.window(100)))
            .settings()
            .context(
                new PlanRequest(
                    plain.target(), plain.check(), plain.counts(), plain.options(), facts),
                new DecisionStamp("id", Pipelines.NOW),
                new StageTimer(() -> 0, 0, 1000));
    return scheduledLimits(calendar, context).min();
  }

  private static Limits scheduledLimits(LocalCalendar calendar, PlanningContext context) {
    PolicyResolver policies = new PolicyResolver(() -> PolicyCatalog.EMPTY, warning -> {});
    return new LimitsResolver(app -> calendar, policies).resolveLimits(context, 0).scheduled();
  }

  private static Decision during(LocalCalendar calendar, Engine engine, PlanRequest request) {
    MetricsCollector.Sources sources =
        Pipelines.sources(
            Pipelines.source(Pipelines.window(100)), Pipelines.NO_HISTORY, app -> calendar);
    Committer committer = Pipelines.committer(Mode.SERVE, new RecordingListener());
    return Pipelines.plan(
        Pipelines.pipeline(sources, Pipelines.deciders(List.of(engine), engine, committer)),
        request);
  }

  private static Decision during(LocalCalendar calendar, Limits limits) {
    Engine exact = new ExactEngine();
    return during(calendar, exact, Pipelines.request(5, limits));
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

  private static PlanRequest scheduled(String schedule, Limits limits) {
    return Pipelines.request(
        5,
        limits,
        new PlanRequest.Options(
            60, Optional.empty(), Map.of(Parameter.SCHEDULE, Parameter.SCHEDULE.accept(schedule))));
  }

  /**
   * 2 January 2026 is a Friday, and the day before is a holiday. Berlin is one hour ahead of UTC,
   * in summer two.
   */
  @ParameterizedTest(name = "{0} at {1}: {2} to {3}")
  @CsvSource({
    "Mon-Fri 08:00-20:00 min 4, 01-02T06:58:15, 0, 0",
    "Mon-Fri 08:00-20:00 min 4, 01-02T06:58:16, 4, 0",
    "Mon-Fri 08:00-20:00 min 4, 01-02T18:59:59, 4, 0",
    "Mon-Fri 08:00-20:00 min 4, 01-02T19:00:00, 0, 0",
    "Mon-Fri 08:00-20:00 min 4, 01-03T12:00:00, 0, 0",
    "Mon-Fri 08:00-20:00 min 4, 01-01T12:00:00, 0, 0",
    "Mon-Fri 08:00-20:00 min 4, 07-01T06:00:00, 4, 0",
    "Sat-Mon 00:00-24:00 min 2 max 3, 01-02T22:59:00, 2, 0",
    "Sat-Mon 00:00-24:00 min 2 max 3, 01-05T22:59:00, 2, 3",
    "Fri 22:00-06:00 max 3, 01-02T20:59:59, 0, 0",
    "Fri 22:00-06:00 max 3, 01-03T04:59:59, 0, 3",
    "Fri 22:00-06:00 max 3, 01-03T05:00:00, 0, 0",
    "08:00-09:00 min 4; Asia/Tokyo, 01-02T23:30:00, 4, 0",
    "00:00-24:00 max 3; 12:00-14:00 max 8, 01-02T12:00:00, 0, 8",
    "00:00-24:00 max 3; 12:00-14:00 min 5, 01-02T12:00:00, 5, 5"
  })
  void windowsFollowTheClockOfTheUsers(String schedule, String utc, int min, int max) {
    LocalCalendar calendar =
        new LocalCalendar(BERLIN, Map.of(LocalDate.of(2026, 1, 1), DayOfWeek.SUNDAY), List.of());
    PlanningContext context =
        Pipelines.context(
            Pipelines.pipeline(Pipelines.source(Pipelines.window(100))).settings(),
            scheduled(schedule, UP_TO_20),
            Instant.parse("2026-" + utc + "Z"));

    assertThat(scheduledLimits(calendar, context)).isEqualTo(new Limits(min, max));
  }

  @ParameterizedTest
  @CsvSource({
    "max 3, 3, at most 3 by the schedule",
    "min 7, 7, at least 7 by the schedule",
    "min 30, 10, max is 10",
    "max 1, 2, on hold"
  })
  void aWindowNarrowsTheLimitsOfThePolicyAndNeverWidensThem(
      String limit, int count, String reason) {
    Decision answer =
        during(LocalCalendar.UTC, new Hold(), scheduled("00:00-24:00 " + limit, new Limits(2, 10)));

    assertThat(answer.desired()).containsOnly(count);
    assertThat(answer.reason()).contains(reason);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "UTC",
        "08:00-20:00",
        "08:00-25:00 min 1",
        "08:00-20:00 max 0",
        "08:00-20:00 min 5 max 4",
        "Mox 08:00-20:00 min 1",
        "08:00-20:00 min 1; Mars/Olympus",
        "08:00-20:00 min 1; UTC; CET"
      })
  void aMistakenScheduleIsRefusedWithAnExample(String schedule) {
    assertThatThrownBy(() -> Parameter.SCHEDULE.accept(schedule))
        .hasMessageContaining("Mon-Fri 08:00-20:00 min 4");
  }
}
