package io.productify.optimizer.tools.traces;

import com.univocity.parsers.common.TextParsingException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import tech.tablesaw.api.ColumnType;
import tech.tablesaw.api.Table;
import tech.tablesaw.io.ColumnIndexOutOfBoundsException;
import tech.tablesaw.io.csv.CsvReadOptions;

/**
 * Splits the lines of a text into cells, without empty lines and comments. Tablesaw gets a few
 * thousand lines at a time, so that memory does not grow with the file. They are filled up to one
 * width first, because it takes no title rows, and names no line that is too short.
 */
final class CellRows {

  /** Stands for the last blanks of a line, in a table of two columns without a separator. */
  static final char BLANKS = ' ';

  private static final int BATCH_LINES = 4096;
  private static final int BATCH_CHARACTERS = 1 << 20;
  private static final int MAX_COLUMNS = 5000;

  /** Not the column {@code #}, and not an error of a spreadsheet such as {@code #N/A}. */
  private static final Pattern COMMENT = Pattern.compile("```|#(?![,;\\t]|N/A|[A-Z/0]+[!?])");

  private static final Pattern LAST_BLANKS = Pattern.compile("(?<=\\S) ++(?=\\S++$)");

  /** The cells of a line, whose number counts from 1. */
  record Row(int line, List<String> cells) {
    String cell(int column) {
      return column < cells.size() ? cells.get(column) : "";
    }
  }

  private final BufferedReader text;
  private final char separator;
  private int line;

  CellRows(BufferedReader text, char separator) {
    this.text = text;
    this.separator = separator;
  }

  /** Returns the next rows; none at the end. */
  List<Row> next() throws IOException {
    return next(BATCH_LINES);
  }

  List<Row> next(int most) throws IOException {
    char mark = separator == BLANKS ? '\t' : separator;
    String empty = "\\s\\u00a0\"" + (mark == '\t' ? "" : mark);
    Pattern content = Pattern.compile("[^" + empty + "]");
    List<String> lines = new ArrayList<>();
    List<Integer> numbers = new ArrayList<>();
    for (int length = 0; lines.size() < most && length < BATCH_CHARACTERS; ) {
      String read = text.readLine();
      if (read == null) {
        break;
      }
      line++;
      if (content.matcher(read).find() && !COMMENT.matcher(read).lookingAt()) {
        lines.add(
            separator == BLANKS ? LAST_BLANKS.matcher(read.strip()).replaceFirst("\t") : read);
        numbers.add(line);
        length += read.length();
      }
    }
    return lines.isEmpty() ? List.of() : split(lines, numbers, mark);
  }

  private static List<Row> split(List<String> lines, List<Integer> numbers, char mark) {
    int[] widths = lines.stream().mapToInt(each -> width(each, mark)).toArray();
    int widest = Arrays.stream(widths).max().orElseThrow();
    if (widest > MAX_COLUMNS) {
      throw new Mistake("has more than %d columns: export the sum of the series", MAX_COLUMNS);
    }
    StringBuilder filled = new StringBuilder();
    String separator = String.valueOf(mark);
    for (int i = 0; i < widths.length; i++) {
      String cells = widths[i] > 0 ? lines.get(i) : '"' + lines.get(i).replace("\"", "\"\"") + '"';
      // With a cell in front, the parser takes no line for a comment or for empty.
      filled.append('0').append(mark).append(cells);
      filled.append(separator.repeat(Math.max(1, widest) - Math.max(1, widths[i]))).append('\n');
    }
    Table table = table(filled.toString(), mark, Math.max(1, widest) + 1, numbers);
    List<Row> rows = new ArrayList<>();
    for (int i = 0; i < widths.length; i++) {
      String[] cells = new String[Math.max(1, widths[i])];
      for (int column = 0; column < cells.length; column++) {
        cells[column] = NumberCells.plain(table.stringColumn(column + 1).get(i));
      }
      rows.add(new Row(numbers.get(i), List.of(cells)));
    }
    return rows;
  }

  /** Returns the number of cells; 0 if a quote is not closed, so that the line is one cell. */
  private static int width(String line, char mark) {
    int cells = 1;
    boolean quoted = false;
    boolean atStart = true;
    boolean beganQuoted = false;
    for (int i = 0; i < line.length(); i++) {
      char character = line.charAt(i);
      if (character == mark && !quoted) {
        cells++;
        atStart = true;
      } else if (character != ' ') {
        beganQuoted = atStart ? character == '"' : beganQuoted;
        quoted ^= beganQuoted && character == '"';
        atStart = false;
      }
    }
    return quoted ? 0 : cells;
  }

  private static Table table(String lines, char mark, int columns, List<Integer> numbers) {
    ColumnType[] types = new ColumnType[columns];
    Arrays.fill(types, ColumnType.STRING);
    try {
      Table table =
          Table.read()
              .usingOptions(
                  CsvReadOptions.builder(new StringReader(lines))
                      .header(false)
                      .separator(mark)
                      .lineEnding("\n")
                      .maxCharsPerColumn(-1)
                      .columnTypes(types)
                      .build());
      if (table.rowCount() == numbers.size()) {
        return table;
      }
    } catch (TextParsingException | ColumnIndexOutOfBoundsException | IllegalStateException e) {
      // The parser's messages have many lines, and quote the file.
    }
    throw new Mistake(
        "between line %d and line %d a quote stands within a cell: quote the whole cell, and double the quotes in it",
        numbers.get(0), numbers.getLast());
  }
}
