package io.productify.swarm.metrics;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * One line of Prometheus' text format.
 *
 * @param value {@code NaN} if it is no number
 * @param millis time of the sample by the clock of its source
 */
record Sample(Map<String, String> labels, double value, double millis) {

  /**
   * Reads a line from the brace before its labels; empty if they do not end.
   *
   * @param now the time of a sample that has none
   */
  static Optional<Sample> parse(String line, int brace, long now) {
    Map<String, String> labels = new HashMap<>();
    int at = next(line, brace + 1);
    while (at < line.length() && line.charAt(at) != '}') {
      int equals = line.indexOf('=', at);
      int quote = equals < 0 ? -1 : line.indexOf('"', equals);
      if (quote < 0) {
        return Optional.empty();
      }
      StringBuilder value = new StringBuilder();
      int end = readQuoted(line, quote + 1, value);
      labels.put(line.substring(at, equals).strip(), value.toString());
      at = next(line, end + 1);
    }
    return at < line.length()
        ? Optional.of(of(labels, line.substring(at + 1).strip().split(" ", -1), now))
        : Optional.empty();
  }

  private static int next(String line, int from) {
    int at = from;
    while (at < line.length() && (line.charAt(at) == ',' || line.charAt(at) == ' ')) {
      at++;
    }
    return at;
  }

  /** Returns the place of the closing quote. */
  private static int readQuoted(String line, int from, StringBuilder value) {
    int at = from;
    for (; at < line.length() && line.charAt(at) != '"'; at++) {
      char sign = line.charAt(at);
      if (sign == '\\' && at + 1 < line.length()) {
        at++;
        sign = line.charAt(at) == 'n' ? '\n' : line.charAt(at);
      }
      value.append(sign);
    }
    return at;
  }

  private static Sample of(Map<String, String> labels, String[] numbers, long now) {
    try {
      double millis = numbers.length > 1 ? Double.parseDouble(numbers[1]) : (double) now;
      return new Sample(labels, Double.parseDouble(numbers[0]), millis);
    } catch (NumberFormatException e) {
      return new Sample(labels, Double.NaN, (double) now);
    }
  }

  /** Returns the value of a label; empty if there is none. */
  String label(String name) {
    return labels.getOrDefault(name, "");
  }
}
