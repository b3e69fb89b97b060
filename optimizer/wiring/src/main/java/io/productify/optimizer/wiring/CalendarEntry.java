package io.productify.optimizer.wiring;

import io.productify.optimizer.forecast.LocalCalendar.Event;
import io.productify.optimizer.plan.request.WeekTime;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads one entry of a calendar: a date with a weekday, or an event. */
final class CalendarEntry {

  private static final String DATE = "\\d{4}-\\d{1,2}-\\d{1,2}";

  private static final Pattern FLOOR =
      Pattern.compile("(?i)(.*?) (?:at least|min(?:imum)?) ?=? ?(.*?)(?: replicas?)?");

  private static final Pattern SPAN =
      Pattern.compile(
          ("(?i)(?<date>%1$s)(?:[T ](?<from>%2$s))?"
                  + "(?: ?(?:/|-|to|until) ?(?<endDate>%1$s)?[T ]?(?<to>%2$s)?)?")
              .formatted(DATE, WeekTime.TIME));

  private CalendarEntry() {}

  /**
   * Adds an entry to the weekdays or to the events.
   *
   * @throws IllegalArgumentException if the text is no entry; the message names the wrong part
   */
  static void add(String entry, Map<LocalDate, DayOfWeek> weekdays, List<Event> events) {
    String text = WeekTime.plain(entry);
    Matcher floor = FLOOR.matcher(text);
    boolean hasFloor = floor.matches();
    String[] sides = (hasFloor ? floor.group(1) : text).split(" ?= ?", -1);
    if (sides.length > 2 || (sides.length == 1 && !hasFloor)) {
      throw new IllegalArgumentException("it must have one =, or at least and a count");
    }
    String value = sides.length == 2 ? sides[1] : "1";
    if (!hasFloor && sides[0].matches(DATE) && !value.matches(".*\\d.*")) {
      DayOfWeek like =
          WeekTime.weekday(value)
              .orElseThrow(() -> wrong(value, "weekday from MONDAY to SUNDAY, and no multiplier"));
      if (weekdays.put(date(sides[0]), like) != null) {
        throw new IllegalArgumentException("the date is there twice");
      }
    } else {
      events.add(event(sides[0], multiplier(value), hasFloor ? count(floor.group(2)) : 0));
    }
  }

  /** Dates without times are whole days. An end without a date is the next such time of day. */
  private static Event event(String text, double multiplier, int leastReplicas) {
    Matcher span = SPAN.matcher(text);
    if (!span.matches() || (span.group("from") == null) != (span.group("to") == null)) {
      throw wrong(text, "date such as 2026-12-24, and no span such as 2026-12-24T18:00/21:00");
    }
    LocalDate first = date(span.group("date"));
    boolean endHasDate = span.group("endDate") != null;
    LocalDate last = endHasDate ? date(span.group("endDate")) : first;
    if (span.group("from") == null) {
      return new Event(
          first.atStartOfDay(), last.plusDays(1).atStartOfDay(), multiplier, leastReplicas);
    }
    LocalDateTime start = moment(first, span.group("from"));
    LocalDateTime end = moment(last, span.group("to"));
    if (!endHasDate) {
      WeekTime.requireClear(span.group("from"), span.group("to"));
    }
    boolean nextDay = !endHasDate && end.isBefore(start);
    return new Event(start, nextDay ? end.plusDays(1) : end, multiplier, leastReplicas);
  }

  private static LocalDateTime moment(LocalDate date, String text) {
    LocalTime time = WeekTime.time(text);
    return date.plusDays(text.startsWith("24") && time.getHour() == 0 ? 1 : 0).atTime(time);
  }

  private static LocalDate date(String text) {
    String[] parts = text.split("-", -1);
    try {
      return LocalDate.of(
          Integer.parseInt(parts[0]), Integer.parseInt(parts[1]), Integer.parseInt(parts[2]));
    } catch (DateTimeException e) {
      throw wrong(text, "date of the form year-month-day");
    }
  }

  private static double multiplier(String text) {
    try {
      return Double.parseDouble(text.replaceAll("^[x\u00d7]|[x\u00d7]$", ""));
    } catch (NumberFormatException e) {
      throw wrong(text, "multiplier such as 2.5");
    }
  }

  private static int count(String text) {
    if (!text.matches("-?\\d{1,9}")) {
      throw wrong(text, "count of replicas");
    }
    return Integer.parseInt(text);
  }

  private static IllegalArgumentException wrong(String part, String wanted) {
    return new IllegalArgumentException("\"%s\" is no %s".formatted(part, wanted));
  }
}
