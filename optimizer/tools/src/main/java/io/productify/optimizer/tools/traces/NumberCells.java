package io.productify.optimizer.tools.traces;

import java.text.Normalizer;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the numbers of one file. {@code 1.005} alone can be a fraction or a thousand, so it notes
 * what the other numbers say about the decimal mark.
 */
final class NumberCells {

  private static final Set<String> MISSING =
      Set.of("", "-", "*", "nan", "na", "n/a", "#n/a", "null", "none", "undefined", "no data");

  private static final Pattern PLAIN =
      Pattern.compile("[+-]?(?=[.,]?\\d)\\d*+(?:(?<mark>[.,])\\d*+)?(?:[eE][+-]?\\d++)?");

  private static final Pattern GROUPED =
      Pattern.compile(
          "[+-]?[1-9]\\d{0,2}(?<group>[., '\u2019])\\d{3}(?:\\k<group>\\d{3}){0,9}(?:(?!\\k<group>)(?<mark>[.,])\\d++)?");

  private static final Pattern AMBIGUOUS = Pattern.compile("[1-9]\\d{0,2}[.,]\\d{3}");

  private final char decimalMark;
  private final Seen point = new Seen();
  private final Seen comma = new Seen();
  private final Seen ambiguous = new Seen();
  private final Seen whole = new Seen();
  private double largestWhole;

  /** The first cell of a kind. */
  private static final class Seen {
    private String text = "";
    private int line;

    void at(int cellLine, String cell) {
      if (!exists()) {
        line = cellLine;
        text = cell;
      }
    }

    boolean exists() {
      return !text.isEmpty();
    }

    @Override
    public String toString() {
      return "%s in line %d".formatted(text, line);
    }
  }

  /** Reads an ambiguous number with this decimal mark. */
  NumberCells(char decimalMark) {
    this.decimalMark = decimalMark;
  }

  static boolean isMissing(String cell) {
    return MISSING.contains(cell.toLowerCase(Locale.ROOT));
  }

  static boolean isNumber(String cell) {
    return PLAIN.matcher(cell).matches() || GROUPED.matcher(cell).matches();
  }

  /** Returns a cell with plain blanks and digits, and without blanks at its ends. */
  static String plain(String cell) {
    return Normalizer.normalize(cell, Normalizer.Form.NFKC).replace("\uFEFF", "").strip();
  }

  /** Returns a value of at least 0, or {@code NaN} if it is missing. */
  double read(String cell, int line) {
    if (isMissing(cell)) {
      return Double.NaN;
    }
    double value = Double.parseDouble(digits(cell, line));
    if (value < 0 || Double.isInfinite(value)) {
      throw new Mistake("the value must be finite and at least 0, was %s", Mistake.quoted(cell));
    }
    return Math.abs(value);
  }

  private String digits(String cell, int line) {
    if (AMBIGUOUS.matcher(cell).matches()) {
      ambiguous.at(line, cell);
      return cell.replaceAll("[.,]", cell.indexOf(decimalMark) > 0 ? "." : "");
    }
    Matcher plain = PLAIN.matcher(cell);
    if (plain.matches()) {
      if (plain.group("mark") != null) {
        (plain.group("mark").equals(".") ? point : comma).at(line, cell);
      } else if (Double.parseDouble(cell) > 0) {
        whole.at(line, cell);
        largestWhole = Math.max(largestWhole, Double.parseDouble(cell));
      }
      return cell.replace(',', '.');
    }
    Matcher grouped = GROUPED.matcher(cell);
    if (!grouped.matches()) {
      throw cell.matches("[\\d., ]+\\p{L}.*")
          ? new Mistake(
              "%s has a unit, and is probably rounded: export without formatting (in Grafana, turn off Formatted data)",
              Mistake.quoted(cell))
          : new Mistake("the value must be a number or empty, was %s", Mistake.quoted(cell));
    }
    String group = grouped.group("group");
    if (group.equals(",") || ".".equals(grouped.group("mark"))) {
      point.at(line, cell);
    } else if (group.equals(".") || grouped.group("mark") != null) {
      comma.at(line, cell);
    }
    return cell.replace(group, "").replace(',', '.');
  }

  /** Returns the decimal mark that all the numbers speak for. */
  char decimalMark(char separator) {
    if (!ambiguous.exists()) {
      return decimalMark;
    }
    if (point.exists() && comma.exists()) {
      throw new Mistake(
          "%s is ambiguous, because the file has %s and %s: give --decimal-mark",
          ambiguous, point, comma);
    }
    if (point.exists() || comma.exists()) {
      return point.exists() ? '.' : ',';
    }
    boolean hasPoint = ambiguous.text.contains(".");
    if (largestWhole >= 100 && largestWhole < 1000) {
      return hasPoint ? ',' : '.';
    }
    return !hasPoint && (separator == ';' || largestWhole >= 1000) ? ',' : '.';
  }

  /** Returns a warning if no number has shown the decimal mark. */
  Optional<String> doubt(char separator) {
    boolean usual = ambiguous.text.contains(".") && separator != ';' && !whole.exists();
    if (!ambiguous.exists() || point.exists() || comma.exists() || usual) {
      return Optional.empty();
    }
    return Optional.of(
        "%s%s is ambiguous, and is read as %s; --decimal-mark %s reads it the other way"
            .formatted(
                ambiguous,
                whole.exists() ? ", beside %s,".formatted(whole) : "",
                digits(ambiguous.text, 0),
                decimalMark == '.' ? "comma" : "point"));
  }
}
