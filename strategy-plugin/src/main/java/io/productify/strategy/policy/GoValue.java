package io.productify.strategy.policy;

import io.productify.control.Durations;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Parses numbers and durations in Go's notation: "1e+06", "4.5s", "500ms", "1m30s", "0"; also "5
 * min" and "1d".
 */
final class GoValue {

  // The length and the exponent are bounded so that no short text becomes a huge number.
  private static final Pattern NUMBER =
      Pattern.compile("[+-]?(\\d{1,40}(\\.\\d{0,40})?|\\.\\d{1,40})([eE][+-]?\\d{1,3})?");

  private GoValue() {}

  /** Returns the number, or nothing if {@code text} is not one. */
  static Optional<BigDecimal> number(String text) {
    return NUMBER.matcher(text).matches() ? Optional.of(new BigDecimal(text)) : Optional.empty();
  }

  /** Returns the whole number, or nothing if {@code text} is none or does not fit. */
  static Optional<Integer> wholeNumber(String text) {
    try {
      return number(text).map(BigDecimal::intValueExact);
    } catch (ArithmeticException e) {
      return Optional.empty();
    }
  }

  /** Returns the duration, or nothing if {@code text} is not one. Zero needs no unit. */
  static Optional<Duration> duration(String text) {
    return text.equals("0") ? Optional.of(Duration.ZERO) : Durations.parse(text);
  }
}
