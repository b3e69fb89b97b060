package io.productify.client;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converts an option in whole seconds, which may be a duration such as {@code 1m30s}. */
public final class Seconds implements ITypeConverter<Integer> {

  @Override
  public Integer convert(String typed) {
    String text =
        typed.replace(" ", "").replaceFirst("min", "m").replaceFirst("(?<=^-?\\d{1,9})$", "s");
    try {
      Duration length = Duration.parse("PT" + text);
      if (length.toMillis() % 1000 == 0) {
        return Math.toIntExact(length.toSeconds());
      }
    } catch (DateTimeParseException | ArithmeticException e) {
      // Reported below.
    }
    throw new TypeConversionException(
        "must be whole seconds, or a duration such as 2m, was " + typed);
  }
}
