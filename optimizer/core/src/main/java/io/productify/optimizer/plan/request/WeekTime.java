package io.productify.optimizer.plan.request;

import java.text.Normalizer;
import java.time.DayOfWeek;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads weekdays, times of day and time zones as people write them in schedules and calendars. */
public final class WeekTime {

  /** A pattern that finds a time of day: {@code 8}, {@code 8:00}, {@code 08.30}, {@code 8 pm}. */
  public static final String TIME = "\\d{1,4}(?:[:.]\\d{1,2}){0,2}(?: ?(?i:[ap]m|h)\\b)?";

  private static final Pattern PARTS =
      Pattern.compile("(?i)(\\d{1,2})(?:[:.]?([0-5]\\d)(?::([0-5]\\d))?)? ?(?:([ap])m|h)?");

  private static final Map<String, String> ZONES =
      ZoneId.getAvailableZoneIds().stream()
          .collect(Collectors.toMap(name -> name.toLowerCase(Locale.ROOT), name -> name));

  private WeekTime() {}

  /** Returns a text with the plain dashes and single blanks that a word processor has replaced. */
  public static String plain(String text) {
    return Normalizer.normalize(text, Normalizer.Form.NFKC)
        .replaceAll("[\\p{Pd}\\u2212]", "-")
        .replaceAll("\\s+", " ")
        .strip();
  }

  /** Returns the weekday with an English name, or with its first two letters or more. */
  public static Optional<DayOfWeek> weekday(String text) {
    String name = text.strip().toUpperCase(Locale.ROOT).replaceFirst("\\.$", "");
    return Arrays.stream(DayOfWeek.values())
        .filter(day -> name.length() >= 2 && (day.name() + "S").startsWith(name))
        .findFirst();
  }

  /**
   * Returns a time of day; {@code 24:00} is midnight.
   *
   * @throws IllegalArgumentException if the text is none
   */
  public static LocalTime time(String text) {
    Matcher parts = PARTS.matcher(text.strip());
    if (parts.matches()) {
      int hour = Integer.parseInt(parts.group(1));
      int minute = parts.group(2) == null ? 0 : Integer.parseInt(parts.group(2));
      int second = parts.group(3) == null ? 0 : Integer.parseInt(parts.group(3));
      String half = parts.group(4);
      if (half == null && (hour < 24 || (hour == 24 && minute + second == 0))) {
        return LocalTime.of(hour % 24, minute, second);
      }
      if (half != null && hour >= 1 && hour <= 12) {
        return LocalTime.of(hour % 12 + (half.equalsIgnoreCase("p") ? 12 : 0), minute, second);
      }
    }
    throw new IllegalArgumentException(text.strip() + " is no time of day from 00:00 to 24:00");
  }

  /**
   * Refuses a range such as {@code 9-5}, which would be read as twenty hours.
   *
   * @throws IllegalArgumentException if morning and afternoon cannot be told apart
   */
  public static void requireClear(String from, String to) {
    boolean morning = from.matches("(0?[1-9]|1[0-2])([:.]\\d\\d)?");
    boolean mayBeAfternoon = to.matches("[1-9]([:.]\\d\\d)?") && !time(to).isAfter(time(from));
    if (morning && (mayBeAfternoon || to.matches("(?i).*pm"))) {
      throw new IllegalArgumentException(
          "%s-%s is ambiguous: write 24-hour times such as 09:00-17:00, or am and pm with both"
              .formatted(from, to));
    }
  }

  /** Returns the time zone with a name in any case, or with an offset. */
  public static Optional<ZoneId> zone(String text) {
    String name = text.strip();
    return Optional.ofNullable(ZONES.get(name.toLowerCase(Locale.ROOT)))
        .or(() ->
            Optional.of(name.toUpperCase(Locale.ROOT))
                .filter(offset ->
                    offset.matches(
                        "Z|UT|(UTC?|GMT)?[+-](\\d|(0\\d|1[0-7])(:?[0-5]\\d)?|18(:?00)?)")))
        .map(ZoneId::of);
  }
}
