package io.productify.optimizer.tools.traces;

import com.univocity.parsers.common.TextParsingException;
import com.univocity.parsers.csv.CsvParser;
import com.univocity.parsers.csv.CsvParserSettings;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Splits the lines of a text into cells, without empty lines and comments. Tablesaw's parser gets
 * each line alone, because a table would take no title rows, and name no line that is too short.
 */
final class CellRows {

  /** Stands for the last blanks of a line, in a table of two columns without a separator. */
  static final char BLANKS = ' ';

  private static final int MAX_CHARACTERS = 1 << 20;
  private static final int MAX_COLUMNS = 5000;

  /** A cell behind each line. It does not come back as one if a quote is still open. */
  private static final String END = "end";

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
  private final char mark;
  private final Pattern content;
  private final CsvParser parser;
  private int line;

  CellRows(BufferedReader text, char separator) {
    this.text = text;
    this.separator = separator;
    this.mark = separator == BLANKS ? '\t' : separator;
    this.content = Pattern.compile("[^\\s\\u00a0\"" + mark + "]");
    CsvParserSettings settings = new CsvParserSettings();
    settings.getFormat().setDelimiter(mark);
    settings.setCommentProcessingEnabled(false);
    settings.setNullValue("");
    settings.setEmptyValue("");
    settings.setMaxCharsPerColumn(-1);
    settings.setMaxColumns(MAX_COLUMNS + 1);
    this.parser = new CsvParser(settings);
  }

  /** Returns the next rows, fewer if they are long; none at the end. */
  List<Row> next(int most) throws IOException {
    List<Row> rows = new ArrayList<>();
    for (int length = 0; rows.size() < most && length < MAX_CHARACTERS; ) {
      String read = text.readLine();
      if (read == null) {
        break;
      }
      line++;
      if (content.matcher(read).find() && !COMMENT.matcher(read).lookingAt()) {
        String marked =
            separator == BLANKS ? LAST_BLANKS.matcher(read.strip()).replaceFirst("\t") : read;
        rows.add(new Row(line, cells(marked).stream().map(NumberCells::plain).toList()));
        length += read.length();
      }
    }
    return rows;
  }

  /** A line with an open quote is one cell. */
  private List<String> cells(String marked) {
    try {
      List<String> cells = Arrays.asList(parser.parseLine(marked + mark + END));
      return cells.getLast().equals(END) ? cells.subList(0, cells.size() - 1) : List.of(marked);
    } catch (TextParsingException e) {
      throw new Mistake("has more than %d columns: export the sum of the series", MAX_COLUMNS);
    }
  }
}
