package io.productify.optimizer.wiring;

import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.forecast.LocalCalendar.Event;
import io.productify.optimizer.plan.request.WeekTime;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The configured calendar of each application.
 *
 * @param common calendar of an application without keys of its own
 * @param own calendars of the other applications, by name
 */
public record Calendars(LocalCalendar common, Map<String, LocalCalendar> own) {

  private static final String LEGAL =
      " must hold entries such as 2026-12-25=SUNDAY (date=weekday) and"
          + " 2026-11-27T00:00/2026-11-28T00:00=2.5 (start/end=multiplier) or"
          + " 2026-12-24T18:00/21:00 at least 15 (start/end at least replicas), had ";

  public Calendars {
    own = Map.copyOf(own);
  }

  /**
   * Reads the configuration.
   *
   * @throws IllegalArgumentException if a value is invalid; the message names the key
   */
  static Calendars of(OptimizerConfig config) {
    String usual = config.timezone().orElse("UTC");
    LocalCalendar common =
        with(
            new LocalCalendar(
                zone("optimizer.timezone", usual), Map.of(), List.of(), config.daySeconds()),
            "optimizer.calendar",
            config.calendar().orElse(List.of()));
    Set<String> apps = new LinkedHashSet<>(config.appTimezone().keySet());
    apps.addAll(config.appCalendar().keySet());
    Map<String, LocalCalendar> own = new HashMap<>();
    for (String app : apps) {
      ZoneId zone =
          zone("optimizer.app-timezone." + app, config.appTimezone().getOrDefault(app, usual));
      own.put(
          app,
          with(
              new LocalCalendar(zone, common.likeWeekday(), common.events(), common.daySeconds()),
              "optimizer.app-calendar." + app,
              config.appCalendar().getOrDefault(app, List.of())));
    }
    return new Calendars(common, own);
  }

  private static ZoneId zone(String key, String name) {
    return WeekTime.zone(name)
        .orElseThrow(() ->
            new IllegalArgumentException(
                key + " must be a time zone such as UTC or Europe/Berlin, was " + name));
  }

  /** Returns a calendar with the entries of a key added. They replace weekdays of the same date. */
  private static LocalCalendar with(LocalCalendar calendar, String key, List<String> entries) {
    Map<LocalDate, DayOfWeek> weekdays = new HashMap<>();
    List<Event> events = new ArrayList<>(calendar.events());
    for (String entry : entries) {
      try {
        CalendarEntry.add(entry, weekdays, events);
      } catch (DateTimeException | IllegalArgumentException e) {
        throw new IllegalArgumentException(key + LEGAL + entry + ": " + e.getMessage());
      }
    }
    Map<LocalDate, DayOfWeek> all = new HashMap<>(calendar.likeWeekday());
    all.putAll(weekdays);
    return new LocalCalendar(calendar.zone(), all, events, calendar.daySeconds());
  }

  /** Returns the calendar of an application, given the value of its application label. */
  LocalCalendar forApp(String app) {
    return own.getOrDefault(app, common);
  }
}
