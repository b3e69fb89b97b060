package io.productify.optimizer.planning;

import io.productify.optimizer.engine.Limits;
import io.productify.optimizer.engine.Plan;
import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.planning.Evaluation.Horizon;
import io.productify.optimizer.safety.SafePlan;
import java.time.ZoneId;

/**
 * The lowest count that events of the calendar ask for. It acts like a higher {@code min} of the
 * scaling policy, but never exceeds {@code max}.
 *
 * <p>All replicas of an event run when it begins: they are ordered before, and no faster than the
 * ramp allows.
 *
 * <pre>
 *   ordered = start - (startup delay + answered steps + 1) * step
 *   floor   = least replicas - ramp * (whole steps from now until ordered)
 * </pre>
 */
final class CalendarFloor {

  private CalendarFloor() {}

  /** Returns the lowest count for the answer to a request; 0 without an event. */
  static int of(LocalCalendar calendar, Evaluation evaluation) {
    return calendar.events().stream()
        .filter(event -> event.leastReplicas() > 0)
        .mapToInt(event -> of(event, calendar.zone(), evaluation))
        .max()
        .orElse(0);
  }

  private static int of(LocalCalendar.Event event, ZoneId zone, Evaluation evaluation) {
    long now = evaluation.stamp().now().getEpochSecond();
    if (now >= event.end().atZone(zone).withLaterOffsetAtOverlap().toEpochSecond()) {
      return 0;
    }
    Horizon horizon = evaluation.horizon();
    int stepsAhead = evaluation.parameters().startupDelaySteps() + horizon.answerSteps() + 1;
    long start = event.start().atZone(zone).toEpochSecond();
    long ordered = start - (long) stepsAhead * horizon.stepSeconds();
    long stepsLeft = Math.max(0, Math.floorDiv(ordered - now, horizon.stepSeconds()));
    int ramp = Math.max(1, evaluation.parameters().ramp().maxUp());
    return (int) Math.max(0, event.leastReplicas() - stepsLeft * ramp);
  }

  /** Returns a plan with a note if its count for now is the one that the calendar asks for. */
  static SafePlan noted(SafePlan plan, Evaluation evaluation) {
    Limits limits = evaluation.request().counts().limits();
    int lowest = evaluation.fleet().limits().min();
    if (lowest == limits.min() || plan.desired()[0] != lowest) {
      return plan;
    }
    int floor = evaluation.calendarFloor();
    return plan.with(
        Plan.Note.grounds(
            floor > lowest
                ? "the calendar asks for at least %d, max is %d".formatted(floor, lowest)
                : "at least %d by the calendar".formatted(floor)));
  }
}
