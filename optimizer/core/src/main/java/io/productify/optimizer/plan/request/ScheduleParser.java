package io.productify.optimizer.plan.request;

import io.productify.optimizer.plan.engine.policy.Limits;
import java.time.DayOfWeek;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the text of a {@link Schedule}. Semicolons separate its parts. A part has weekdays, a range
 * of times, limits and a time zone in any order.
 */
final class ScheduleParser {

  private static final int LONGEST = 256;

  private static final Pattern LIMIT =
      Pattern.compile(
          "(?i)\\b(?:(min(?:imum)?|at least)|max(?:imum)?|at most)(?![a-z]) ?[=:]? ?([^ ,]*)(?: replicas?)?");

  private static final Pattern TIMES =
      Pattern.compile(
          "(?i)(?<![\\w+:.-])(?:from )?(%1$s) ?(?:-|/|to|until) ?(%1$s)".formatted(WeekTime.TIME));

  private final List<Schedule.Window> windows = new ArrayList<>();
  private final Set<ZoneId> zones = new LinkedHashSet<>();

  private ScheduleParser() {}

  /**
   * @throws IllegalArgumentException if the text is no schedule; the message names the wrong part
   */
  static Schedule parse(String text) {
    require(text.length() <= LONGEST, "it is longer than %d characters".formatted(LONGEST));
    ScheduleParser parser = new ScheduleParser();
    for (String part : WeekTime.plain(text).split(" ?; ?", -1)) {
      try {
        parser.add(part);
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException("in \"%s\", %s".formatted(part, e.getMessage()), e);
      }
    }
    require(!parser.windows.isEmpty(), "it has no window");
    require(parser.zones.size() <= 1, "it has several time zones: " + parser.zones);
    return new Schedule(parser.windows, parser.zones.stream().findAny());
  }

  private void add(String part) {
    String withoutLimits = LIMIT.matcher(part).replaceAll(" ");
    List<MatchResult> times = TIMES.matcher(withoutLimits).results().toList();
    require(times.size() <= 1, "there are several ranges of time: put ; between windows");
    Set<DayOfWeek> days = daysAndZone(TIMES.matcher(withoutLimits).replaceAll(" "));
    Optional<Limits> limits = limits(part);
    if (limits.isEmpty() && times.isEmpty() && days.isEmpty()) {
      return;
    }
    require(limits.isPresent(), "min or max is missing");
    require(!times.isEmpty() || !days.isEmpty(), "days or times such as 08:00-20:00 are missing");
    LocalTime from = LocalTime.MIDNIGHT;
    LocalTime to = LocalTime.MIDNIGHT;
    for (MatchResult range : times) {
      from = WeekTime.time(range.group(1));
      to = WeekTime.time(range.group(2));
      WeekTime.requireClear(range.group(1), range.group(2));
    }
    windows.add(
        new Schedule.Window(
            days.isEmpty() ? EnumSet.allOf(DayOfWeek.class) : days,
            from,
            to,
            limits.orElseThrow()));
  }

  private static Optional<Limits> limits(String part) {
    Map<String, Integer> counts = new HashMap<>();
    Matcher limit = LIMIT.matcher(part);
    while (limit.find()) {
      String name = limit.group(1) == null ? "max" : "min";
      String count = limit.group(2);
      require(count.matches("\\d{1,5}"), "%s needs a count, had \"%s\"".formatted(name, count));
      require(counts.put(name, Integer.valueOf(count)) == null, name + " is there twice");
    }
    int min = counts.getOrDefault("min", 0);
    int max = counts.getOrDefault("max", 0);
    if (counts.containsKey("max")) {
      require(max > 0, "max must be at least 1");
      require(min <= max, "min %d is above max %d".formatted(min, max));
    }
    return counts.isEmpty() ? Optional.empty() : Optional.of(new Limits(min, max));
  }

  private Set<DayOfWeek> daysAndZone(String words) {
    Set<DayOfWeek> days = EnumSet.noneOf(DayOfWeek.class);
    String joined = words.replaceAll("(?i)(?<=[a-z.])( ?- ?| to | through )(?=[a-z])", "-");
    for (String word : joined.split("[ ,&()]+", -1)) {
      switch (word.toLowerCase(Locale.ROOT).replaceFirst(":$", "")) {
        case "", "and", "on", "every" -> {}
        case "daily", "day", "everyday" -> days.addAll(EnumSet.allOf(DayOfWeek.class));
        case "weekday", "weekdays" ->
            days.addAll(EnumSet.range(DayOfWeek.MONDAY, DayOfWeek.FRIDAY));
        case "weekend", "weekends" -> days.addAll(EnumSet.of(DayOfWeek.SATURDAY, DayOfWeek.SUNDAY));
        default -> addDaysOrZone(word.replaceFirst(":$", ""), days);
      }
    }
    return days;
  }

  private void addDaysOrZone(String word, Set<DayOfWeek> days) {
    String[] ends = word.split("-", 2);
    Optional<DayOfWeek> first = WeekTime.weekday(ends[0]);
    if (first.isEmpty()) {
      zones.add(WeekTime.zone(word).orElseThrow(() -> unknown(word)));
      return;
    }
    String end = ends[ends.length - 1];
    DayOfWeek last = WeekTime.weekday(end).orElseThrow(() -> unknown(end));
    for (DayOfWeek day = first.get(); day != last; day = day.plus(1)) {
      days.add(day);
    }
    days.add(last);
  }

  private static IllegalArgumentException unknown(String word) {
    String wanted =
        word.matches(".*\\d.*")
            ? "range of times such as 08:00-20:00, and no count after min or max"
            : word.contains("/")
                ? "time zone such as Europe/Berlin"
                : "weekday (Mon to Sun), min, max or time zone";
    return new IllegalArgumentException("\"%s\" is no %s".formatted(word, wanted));
  }

  private static void require(boolean condition, String mistake) {
    if (!condition) {
      throw new IllegalArgumentException(mistake);
    }
  }
}
