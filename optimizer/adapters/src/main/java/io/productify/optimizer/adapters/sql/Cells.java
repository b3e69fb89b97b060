package io.productify.optimizer.adapters.sql;

import io.productify.optimizer.plan.request.Stage;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/** Converts values to the cells of a table and back. */
final class Cells {

  private Cells() {}

  static String counts(List<Integer> counts) {
    return counts.stream().map(String::valueOf).collect(Collectors.joining(","));
  }

  static List<Integer> counts(String text) {
    return words(text).stream().map(Integer::valueOf).toList();
  }

  static String words(List<String> words) {
    return String.join(",", words);
  }

  static List<String> words(String text) {
    return text.isEmpty() ? List.of() : List.of(text.split(",", -1));
  }

  static String millis(Map<Stage, Double> stageMillis) {
    return Arrays.stream(Stage.values())
        .filter(stageMillis::containsKey)
        .map(stage ->
            stage.label()
                + "="
                + BigDecimal.valueOf(Math.round(1000 * stageMillis.getOrDefault(stage, 0.0)), 3))
        .collect(Collectors.joining(","));
  }

  /** Leaves out stages that this version does not have. */
  static Map<Stage, Double> millis(String text) {
    Map<Stage, Double> millis = new EnumMap<>(Stage.class);
    for (String pair : words(text)) {
      String[] sides = pair.split("=", 2);
      Arrays.stream(Stage.values())
          .filter(stage -> stage.label().equals(sides[0]))
          .forEach(stage -> millis.put(stage, Double.valueOf(sides[1])));
    }
    return millis;
  }

  static OptionalInt optionalInt(ResultSet row, String column) throws SQLException {
    int value = row.getInt(column);
    return row.wasNull() ? OptionalInt.empty() : OptionalInt.of(value);
  }

  static OptionalDouble optionalDouble(ResultSet row, String column) throws SQLException {
    double value = row.getDouble(column);
    return row.wasNull() ? OptionalDouble.empty() : OptionalDouble.of(value);
  }

  static Optional<String> optionalText(ResultSet row, String column) throws SQLException {
    return Optional.ofNullable(row.getString(column));
  }

  /** Returns {@code NaN} for a missing value. */
  static double number(ResultSet row, String column) throws SQLException {
    return optionalDouble(row, column).orElse(Double.NaN);
  }

  static <E extends Enum<E>> E constant(Class<E> type, String label) {
    return Enum.valueOf(type, label.toUpperCase(Locale.ROOT));
  }
}
