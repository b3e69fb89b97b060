package io.productify.optimizer.plan.request;

import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.engine.policy.SettingType;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Lowest and highest counts by time of day: {@code Mon-Fri 08:00-20:00 min 4; 22:00-06:00 max 3;
 * Europe/Berlin}.
 *
 * @param windows at least one
 * @param zone time zone of the windows; empty for that of the application
 */
public record Schedule(List<Window> windows, Optional<ZoneId> zone) {

  /** The type of the planning parameter. */
  static final SettingType TYPE =
      SettingType.text(
          "windows and an optional time zone, such as Mon-Fri 08:00-20:00 min 4; 22:00-06:00 max 3; Europe/Berlin",
          Schedule::wrongPart);

  /**
   * A time of day with its limits.
   *
   * @param days weekdays on which it begins
   * @param from its beginning
   * @param to its end; on the next day unless it is after the beginning
   * @param limits lowest and highest count; 0 for none
   */
  public record Window(Set<DayOfWeek> days, LocalTime from, LocalTime to, Limits limits) {

    /**
     * Returns the window from yesterday until tomorrow. A holiday counts as its weekday in the
     * calendar.
     */
    public Stream<LocalCalendar.Event> around(LocalDate today, LocalCalendar calendar) {
      return today
          .minusDays(1)
          .datesUntil(today.plusDays(2))
          .filter(
              date -> days.contains(calendar.likeWeekday().getOrDefault(date, date.getDayOfWeek())))
          .map(date ->
              new LocalCalendar.Event(
                  date.atTime(from),
                  date.plusDays(to.isAfter(from) ? 0 : 1).atTime(to),
                  1,
                  limits.min()));
    }
  }

  /** Reads a schedule; empty if the text is none. */
  public static Optional<Schedule> parse(String text) {
    try {
      return Optional.of(ScheduleParser.parse(text));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static Optional<String> wrongPart(String text) {
    try {
      ScheduleParser.parse(text);
      return Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }
}
