package io.productify.strategy.policy;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses numbers and durations in Go's notation: "1e+06", "4.5s", "500ms", "1m30s", "0"; also "5
 * min" and "1d".
 */
final class GoValue {

  // The length and the exponent are bounded so that no short text becomes a huge number.
  private static final Pattern NUMBER =
      Pattern.compile("[+-]?(\\d{1,40}(\\.\\d{0,40})?|\\.\\d{1,40})([eE][+-]?\\d{1,3})?");

  private static final Pattern PART =
      Pattern.compile("(\\d{1,12}(?:\\.\\d{1,9})?) ?(ns|us|ms|sec|s|min|m|h|d) ?");
  private static final Map<String, Long> NANOS =
      Map.of(
          "ns",
          1L,
          "us",
          1_000L,
          "ms",
          1_000_000L,
          "s",
          1_000_000_000L,
          "m",
          60_000_000_000L,
          "h",
          3_600_000_000_000L,
          "sec",
          1_000_000_000L,
          "min",
          60_000_000_000L,
          "d",
          86_400_000_000_000L);

  private GoValue() {}

  /** Returns the number, or nothing if {@code text} is not one. */
  static Optional<BigDecimal> number(String text) {
    return NUMBER.matcher(text).matches() ? Optional.of(new BigDecimal(text)) : Optional.empty();
  }

  /** Returns the whole number, or nothing if {@code text} is none or does not fit. */
  static OptionalInt wholeNumber(String text) {
    Optional<BigDecimal> number = number(text);
    if (number.isEmpty()
        || number.get().abs().compareTo(BigDecimal.valueOf(Integer.MAX_VALUE)) > 0) {
      return OptionalInt.empty();
    }
    BigDecimal value = number.get().stripTrailingZeros();
    return value.scale() <= 0 ? OptionalInt.of(value.intValueExact()) : OptionalInt.empty();
  }

  /** Returns the duration, or nothing if {@code text} is not one. */
  static Optional<Duration> duration(String text) {
    if (text.equals("0")) {
      return Optional.of(Duration.ZERO);
    }
    Matcher part = PART.matcher(text);
    BigDecimal nanos = BigDecimal.ZERO;
    int end = 0;
    while (part.find() && part.start() == end) {
      BigDecimal unit = BigDecimal.valueOf(NANOS.getOrDefault(part.group(2), 0L));
      nanos = nanos.add(new BigDecimal(part.group(1)).multiply(unit));
      end = part.end();
    }
    boolean whole = end > 0 && end == text.length();
    if (!whole || nanos.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0) {
      return Optional.empty();
    }
    return Optional.of(Duration.ofNanos(nanos.setScale(0, RoundingMode.DOWN).longValueExact()));
  }
}
