package io.productify.control;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a length of time with its unit: {@code 90s}, {@code 1m30s}, {@code 5 min}, {@code PT5M}.
 */
public final class Durations {

  private static final Pattern PART =
      Pattern.compile("(\\d{1,9}(?:\\.\\d{1,9})?|\\.\\d{1,9}) *([a-z]+) *");

  private static final int LONGEST_TEXT = 64;

  private Durations() {}

  /** Returns the duration, to the millisecond; empty for a bare number and for any other text. */
  public static Optional<Duration> parse(String typed) {
    String text = typed.strip().toLowerCase(Locale.ROOT);
    if (text.isEmpty() || text.length() > LONGEST_TEXT) {
      return Optional.empty();
    }
    if (text.startsWith("p")) {
      return iso(text);
    }
    Matcher part = PART.matcher(text);
    BigDecimal millis = BigDecimal.ZERO;
    for (int from = 0; from < text.length(); from = part.end()) {
      Optional<ChronoUnit> unit =
          part.region(from, text.length()).lookingAt() ? unit(part.group(2)) : Optional.empty();
      if (unit.isEmpty()) {
        return Optional.empty();
      }
      BigDecimal each = BigDecimal.valueOf(unit.get().getDuration().toNanos(), 6);
      millis = millis.add(new BigDecimal(part.group(1)).multiply(each));
    }
    return Optional.of(Duration.ofMillis(millis.longValue()));
  }

  /** Returns a duration as a number of units: {@code 90s} is 1.5 minutes. */
  public static Optional<BigDecimal> parse(String typed, ChronoUnit unit) {
    return parse(typed)
        .map(length ->
            BigDecimal.valueOf(length.toMillis()).divide(millisOf(unit), MathContext.DECIMAL64));
  }

  /** Returns the name of a unit for a message: {@code seconds}. */
  public static String name(ChronoUnit unit) {
    return unit == ChronoUnit.MILLIS ? "milliseconds" : unit.name().toLowerCase(Locale.ROOT);
  }

  /** Returns a duration that suits a unit, for a message. */
  public static String example(ChronoUnit unit) {
    return switch (unit) {
      case MILLIS -> "500ms";
      case SECONDS -> "2m";
      case MINUTES -> "4h";
      default -> "2w";
    };
  }

  private static BigDecimal millisOf(ChronoUnit unit) {
    return BigDecimal.valueOf(unit.getDuration().toMillis());
  }

  private static Optional<Duration> iso(String text) {
    try {
      return Optional.of(Duration.ofMillis(Duration.parse(text).toMillis()))
          .filter(length -> !length.isNegative());
    } catch (DateTimeParseException | ArithmeticException e) {
      return Optional.empty();
    }
  }

  private static Optional<ChronoUnit> unit(String name) {
    return switch (name) {
      case "ns" -> Optional.of(ChronoUnit.NANOS);
      case "us" -> Optional.of(ChronoUnit.MICROS);
      case "ms", "msec", "millis", "millisecond", "milliseconds" -> Optional.of(ChronoUnit.MILLIS);
      case "s", "sec", "secs", "second", "seconds" -> Optional.of(ChronoUnit.SECONDS);
      case "m", "min", "mins", "minute", "minutes" -> Optional.of(ChronoUnit.MINUTES);
      case "h", "hr", "hrs", "hour", "hours" -> Optional.of(ChronoUnit.HOURS);
      case "d", "day", "days" -> Optional.of(ChronoUnit.DAYS);
      case "w", "week", "weeks" -> Optional.of(ChronoUnit.WEEKS);
      default -> Optional.empty();
    };
  }
}
