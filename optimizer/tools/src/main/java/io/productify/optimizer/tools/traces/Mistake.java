package io.productify.optimizer.tools.traces;

import com.google.errorprone.annotations.FormatMethod;

/** Why a text holds no trace. {@link TraceFile} adds the name of the file. */
final class Mistake extends RuntimeException {

  private static final int LONGEST_QUOTE = 60;

  @FormatMethod
  Mistake(String format, Object... arguments) {
    super(format.formatted(arguments));
  }

  /** Returns the beginning of a text from the file, in quotes. */
  static String quoted(String text) {
    return '"'
        + (text.length() > LONGEST_QUOTE ? text.substring(0, LONGEST_QUOTE) + "..." : text)
        + '"';
  }
}
