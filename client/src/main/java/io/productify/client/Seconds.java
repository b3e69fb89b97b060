package io.productify.client;

import io.productify.control.Durations;
import java.math.BigDecimal;
import java.time.temporal.ChronoUnit;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converts an option in whole seconds, which may be a duration such as {@code 1m30s}. */
public final class Seconds implements ITypeConverter<Integer> {

  @Override
  public Integer convert(String typed) {
    try {
      return Durations.parse(typed, ChronoUnit.SECONDS)
          .orElseGet(() -> new BigDecimal(typed.strip()))
          .intValueExact();
    } catch (NumberFormatException | ArithmeticException e) {
      throw new TypeConversionException(
          "must be whole seconds, or a duration such as 2m, was " + typed);
    }
  }
}
