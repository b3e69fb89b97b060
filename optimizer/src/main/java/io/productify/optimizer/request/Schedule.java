package io.productify.optimizer.request;

import io.productify.optimizer.engine.policy.Limits;
import io.productify.optimizer.engine.policy.SettingType;
import io.productify.optimizer.forecast.LocalCalendar;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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
          text -> parse(text).isPresent());

  private static final int LONGEST = 256;
  private static final List<String> DAYS = List.of("Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun");
  private static final Pattern WINDOW =
      Pattern.compile(
          "(?:(?<first>DAY)(?:-(?<last>DAY))? +)?".replace("DAY", String.join("|", DAYS))
              + "(?<from>\\d\\d:\\d\\d)-(?<to>\\d\\d:\\d\\d)(?= )"
              + "(?: +min +(?<min>\\d{1,5}))?(?: +max +(?<max>[1-9]\\d{0,4}))?");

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
          .map(
              date ->
                  new LocalCalendar.Event(
                      date.atTime(from),
                      date.plusDays(to.isAfter(from) ? 0 : 1).atTime(to),
                      1,
                      limits.min()));
    }
  }

  /** Reads a schedule; empty if the text is none. */
  public static Optional<Schedule> parse(String text) {
    if (text.length() > LONGEST) {
      return Optional.empty();
    }
    List<Window> windows = new ArrayList<>();
    List<ZoneId> zones = new ArrayList<>();
    try {
      for (String part : text.split(";", -1)) {
        Matcher window = WINDOW.matcher(part.strip());
        if (window.matches()) {
          windows.add(window(window));
        } else if (!part.isBlank()) {
          zones.add(ZoneId.of(part.strip()));
        }
      }
    } catch (DateTimeException | IllegalArgumentException e) {
      return Optional.empty();
    }
    return windows.isEmpty() || zones.size() > 1
        ? Optional.empty()
        : Optional.of(new Schedule(windows, zones.stream().findAny()));
  }

  private static Window window(Matcher text) {
    Set<DayOfWeek> days = EnumSet.allOf(DayOfWeek.class);
    if (text.group("first") != null) {
      int first = DAYS.indexOf(text.group("first"));
      int last = text.group("last") == null ? first : DAYS.indexOf(text.group("last"));
      days.removeIf(
          day -> Math.floorMod(day.getValue() - 1 - first, 7) > Math.floorMod(last - first, 7));
    }
    return new Window(
        days,
        LocalTime.parse(text.group("from")),
        LocalTime.parse(text.group("to").replace("24:00", "00:00")),
        new Limits(count(text.group("min")), count(text.group("max"))));
  }

  private static int count(@Nullable String digits) {
    return digits == null ? 0 : Integer.parseInt(digits);
  }
}
