package io.productify.optimizer.tools.options;

import io.productify.control.Durations;
import java.math.BigDecimal;
import java.time.temporal.ChronoUnit;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converts an option that is a length of time: a number of its unit, or a duration. */
public final class TypedDuration {

  private TypedDuration() {}

  /** For an option in whole seconds. */
  public static final class Seconds implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String text) {
      try {
        return number(text, ChronoUnit.SECONDS).intValueExact();
      } catch (ArithmeticException e) {
        throw new TypeConversionException("must be whole seconds, was " + text);
      }
    }
  }

  /** For an option in milliseconds. */
  public static final class Millis implements ITypeConverter<Double> {
    @Override
    public Double convert(String text) {
      return number(text, ChronoUnit.MILLIS).doubleValue();
    }
  }

  private static BigDecimal number(String text, ChronoUnit unit) {
    try {
      return Durations.parse(text, unit).orElseGet(() -> new BigDecimal(text.strip()));
    } catch (NumberFormatException e) {
      throw new TypeConversionException(
          "must be %s, or a duration such as %s, was %s"
              .formatted(Durations.name(unit), Durations.example(unit), text));
    }
  }
}
