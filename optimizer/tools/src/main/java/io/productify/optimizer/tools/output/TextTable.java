package io.productify.optimizer.tools.output;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** A table in plain text, and the numbers in it. A number that is unknown is a dash. */
public final class TextTable {

  private final int leftAligned;
  private final List<List<String>> rows = new ArrayList<>();

  /** A table whose first column is aligned to the left, and the others to the right. */
  public TextTable() {
    this(1);
  }

  /**
   * @param leftAligned number of first columns that are aligned to the left
   */
  public TextTable(int leftAligned) {
    this.leftAligned = leftAligned;
  }

  /** Adds a row. A stream stands for its cells. A single cell may be longer than its column. */
  public void row(Object... cells) {
    rows.add(
        Arrays.stream(cells)
            .<Object>flatMap(cell -> cell instanceof Stream<?> several ? several : Stream.of(cell))
            .map(String::valueOf)
            .toList());
  }

  /** Returns the rows, each ended by a line feed. */
  @Override
  public String toString() {
    int columns = rows.stream().mapToInt(List::size).max().orElse(0);
    int[] widths = new int[columns];
    Arrays.setAll(widths, this::width);
    StringBuilder text = new StringBuilder();
    for (List<String> row : rows) {
      StringBuilder line = new StringBuilder();
      for (int column = 0; column < row.size(); column++) {
        String cell = row.get(column);
        String spaces = " ".repeat(Math.max(0, widths[column] - cell.length()));
        line.append(column == 0 ? "" : "  ")
            .append(column < leftAligned ? cell + spaces : spaces + cell);
      }
      text.append(line.toString().stripTrailing()).append('\n');
    }
    return text.toString();
  }

  private int width(int column) {
    return rows.stream()
        .filter(row -> row.size() > Math.max(1, column))
        .mapToInt(row -> row.get(column).length())
        .max()
        .orElse(0);
  }

  /** Returns a number with four significant digits and without an exponent. */
  public static String four(double value) {
    if (!Double.isFinite(value)) {
      return "-";
    }
    BigDecimal rounded = new BigDecimal(value).round(new MathContext(4));
    return rounded.signum() == 0 ? "0" : rounded.stripTrailingZeros().toPlainString();
  }

  /** Returns a number with a fixed number of decimals. */
  public static String decimal(double value, int digits) {
    return Double.isFinite(value) ? String.format(Locale.ROOT, "%." + digits + "f", value) : "-";
  }

  /** Returns a share as a percentage with a fixed number of decimals. */
  public static String percent(double share, int digits) {
    return decimal(100 * share, digits) + " %";
  }
}
