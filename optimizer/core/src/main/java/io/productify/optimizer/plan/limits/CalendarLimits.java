package io.productify.optimizer.plan.limits;

import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.Horizon;
import io.productify.optimizer.plan.request.PlanningContext;
import io.productify.optimizer.plan.request.PlanningParameters;
import io.productify.optimizer.plan.request.Schedule;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntBiFunction;

/**
 * The limits that events of the calendar and windows of the schedule ask for. They narrow {@code
 * min} and {@code max} of the scaling policy, and never widen them. A lowest count wins over a
 * highest one.
 *
 * <p>All replicas of an event run when it begins: they are ordered before, and no faster than the
 * ramp allows. An order just before theirs may delay them by the order interval.
 *
 * <pre>
 *   ordered = start - (startup delay + answered steps + 1) * step - order interval
 *   floor   = least replicas - ramp * (whole steps from now until ordered)
 * </pre>
 */
public final class CalendarLimits {

  private CalendarLimits() {}

  /** The limits of later times. */
  public record Ahead(LocalCalendar calendar, Optional<Schedule> schedule) {

    public Ahead(LocalCalendar calendar, PlanningParameters parameters) {
      this(calendar, parameters.schedule().flatMap(Schedule::parse));
    }

    /** Returns the highest minimum within a span, and a maximum that holds for all of it. */
    public Limits during(Instant from, Instant until) {
      return limits(
          from,
          until,
          (event, zone) ->
              event.start().atZone(zone).toInstant().isBefore(until)
                      && event
                          .end()
                          .atZone(zone)
                          .withLaterOffsetAtOverlap()
                          .toInstant()
                          .isAfter(from)
                  ? event.leastReplicas()
                  : 0);
    }

    /**
     * @param floor the lowest count that an event in a time zone asks for
     */
    private Limits limits(
        Instant from, Instant until, ToIntBiFunction<LocalCalendar.Event, ZoneId> floor) {
      int min = lowest(calendar.events(), calendar.zone(), floor);
      int max = 0;
      ZoneId zone = schedule.flatMap(Schedule::zone).orElse(calendar.zone());
      LocalDateTime begin = LocalDateTime.ofInstant(from, zone);
      LocalDateTime end = LocalDateTime.ofInstant(until, zone);
      for (Schedule.Window window : schedule.map(Schedule::windows).orElse(List.of())) {
        List<LocalCalendar.Event> times = window.around(begin.toLocalDate(), calendar).toList();
        min = Math.max(min, lowest(times, zone, floor));
        if (times.stream()
            .anyMatch(time -> !begin.isBefore(time.start()) && !end.isAfter(time.end()))) {
          max = Math.max(max, window.limits().max());
        }
      }
      return new Limits(min, max == 0 ? 0 : Math.max(min, max));
    }

    private static int lowest(
        List<LocalCalendar.Event> events,
        ZoneId zone,
        ToIntBiFunction<LocalCalendar.Event, ZoneId> floor) {
      return events.stream()
          .filter(event -> event.leastReplicas() > 0)
          .mapToInt(event -> floor.applyAsInt(event, zone))
          .max()
          .orElse(0);
    }
  }

  /** Returns the limits for the answer to a request. */
  static Limits of(LocalCalendar calendar, PlanningContext context) {
    // The span is not empty, so that a window no longer holds at its end.
    return new Ahead(calendar, context.parameters())
        .limits(
            context.now(),
            context.now().plusNanos(1),
            (event, zone) -> floor(event, zone, context));
  }

  private static int floor(LocalCalendar.Event event, ZoneId zone, PlanningContext context) {
    long now = context.now().getEpochSecond();
    if (now >= event.end().atZone(zone).withLaterOffsetAtOverlap().toEpochSecond()) {
      return 0;
    }
    Horizon horizon = context.horizon();
    int stepsAhead = context.parameters().startupDelaySteps() + horizon.answerSteps() + 1;
    long start = event.start().atZone(zone).toEpochSecond();
    int blockedSeconds = context.request().reported().orderIntervalSeconds();
    long ordered = start - (long) stepsAhead * horizon.stepSeconds() - blockedSeconds;
    long stepsLeft = Math.max(0, Math.floorDiv(ordered - now, horizon.stepSeconds()));
    int ramp = Math.max(1, context.parameters().leastScaleUp());
    return (int) Math.max(0, event.leastReplicas() - stepsLeft * ramp);
  }
}
