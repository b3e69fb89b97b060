package io.productify.optimizer.tools.traces;

import io.productify.optimizer.adapters.file.TextFile;
import io.productify.optimizer.tools.traces.CellRows.Row;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads a table with a time in each row: the CSV of a dashboard, a store or a spreadsheet. */
final class TableExport {

  /** A comma is tried late, because it is also a decimal mark. */
  private static final List<Character> SEPARATORS = List.of('\t', ';', '|', ',', CellRows.BLANKS);

  /** The first ones show the layout. */
  private static final int ROWS_AT_ONCE = 400;

  private static final int MAX_REMEMBERED_SERIES = 20_000;

  private static final Pattern TOTAL =
      Pattern.compile("(?i)(grand )?(totals?|sum|summe|average|mean|min|max|count):?");

  private final TableLayout layout;
  private final char separator;
  private final Samples samples;
  private final TimeCells times;
  private final NumberCells numbers;
  private final List<Integer> values;
  private final List<String> names = new ArrayList<>();
  private final List<Integer> labels;
  private final int cellsNeeded;
  private final Map<List<String>, Double> lastSeconds = new HashMap<>();
  private double lastSecond = Double.NaN;

  private TableExport(TableLayout layout, char separator, Samples samples, TraceOptions options) {
    this.layout = layout;
    this.separator = separator;
    this.samples = samples;
    this.times = new TimeCells(options, layout.timeName());
    this.numbers = new NumberCells(options.decimalMark().orElse('.'));
    List<Integer> chosen =
        options.columns().stream().flatMap(name -> layout.named(name).stream()).distinct().toList();
    this.values = chosen.isEmpty() ? layout.values() : chosen;
    if (values.isEmpty()) {
      throw new Mistake("the header names no column beside the times");
    }
    for (int column : values) {
      String name = layout.name(column);
      names.add(names.contains(name) ? "%s (column %d)".formatted(name, column + 1) : name);
    }
    this.labels = layout.labels(values);
    this.cellsNeeded = Math.max(layout.lastTimeColumn(), Collections.max(values)) + 1;
  }

  /** Reads the file; a second time if its end shows that decimal mark or date order are others. */
  static Samples read(Path file, Samples samples, TraceOptions options) throws IOException {
    for (char separator : SEPARATORS) {
      Optional<TableLayout> layout = TableLayout.of(firstRows(file, separator));
      if (layout.isPresent()) {
        TableExport export = new TableExport(layout.get(), separator, samples, options);
        TraceOptions found = export.readAll(file, options);
        if (found.decimalMark().orElseThrow() != options.decimalMark().orElse('.').charValue()
            || !found.dayFirst().orElse(true).equals(options.dayFirst().orElse(true))) {
          export = new TableExport(layout.get(), separator, samples.emptied(), found);
          export.readAll(file, found);
        }
        if (options.decimalMark().isEmpty()) {
          export.numbers.doubt(separator).ifPresent(samples.warnings()::add);
        }
        return samples;
      }
    }
    throw noTable(firstRows(file, '\t'));
  }

  private static Mistake noTable(List<Row> rows) {
    if (rows.isEmpty()) {
      return new Mistake("the file is empty");
    }
    Row shown = rows.get(Math.min(rows.size() - 1, rows.size() / 2 + 1));
    return new Mistake(
        "has no rows with a time and a value, such as 2026-01-01 00:00:00,120; line %d is %s",
        shown.line(), Mistake.quoted(String.join(" ", shown.cells())));
  }

  private static List<Row> firstRows(Path file, char separator) throws IOException {
    try (BufferedReader text = TextFile.open(file)) {
      return new CellRows(text, separator).next(ROWS_AT_ONCE);
    } catch (Mistake e) {
      // With another separator, a file may seem to have too many columns.
      if (separator == ',') {
        throw e;
      }
      return List.of();
    }
  }

  /** Returns the options with the decimal mark and the date order that the file speaks for. */
  private TraceOptions readAll(Path file, TraceOptions options) throws IOException {
    try (BufferedReader text = TextFile.open(file)) {
      CellRows rows = new CellRows(text, separator);
      for (List<Row> batch = rows.next(ROWS_AT_ONCE);
          !batch.isEmpty();
          batch = rows.next(ROWS_AT_ONCE)) {
        for (Row row : batch) {
          try {
            add(row);
          } catch (Mistake e) {
            throw new Mistake("line %d: %s", row.line(), String.valueOf(e.getMessage()));
          }
        }
      }
    }
    times.requireEpoch();
    samples.describe(
        "%s (%s)".formatted(Mistake.quoted(layout.timeName()), times.zones()),
        options.columns().stream().filter(name -> layout.named(name).isEmpty()).toList(),
        layout.timeName().equals("Label"));
    return options.with(
        options.decimalMark().or(() -> Optional.of(numbers.decimalMark(separator))),
        options.dayFirst().or(times.dates()::isDayFirst));
  }

  private void add(Row row) {
    if (holdsNoLoad(row)) {
      return;
    }
    requireWidth(row);
    List<String> series = labels.stream().map(row::cell).filter(cell -> !cell.isEmpty()).toList();
    lastSecond =
        times.read(layout.time(row), row.line(), lastSeconds.getOrDefault(series, lastSecond));
    if (lastSeconds.size() < MAX_REMEMBERED_SERIES) {
      lastSeconds.put(series, lastSecond);
    }
    for (int i = 0; i < values.size(); i++) {
      double value = numbers.read(row.cell(values.get(i)), row.line());
      // One empty cell is enough to keep the time of the row.
      if (i == 0 || !Double.isNaN(value)) {
        samples.add(new Samples.Name(names.get(i), series), lastSecond, value, row.line());
      }
    }
  }

  /** Tells whether a row is a title, a header, a row of units or a total. */
  private boolean holdsNoLoad(Row row) {
    Optional<Row> header = layout.header();
    if (header.filter(h -> row.line() <= h.line() || row.cells().equals(h.cells())).isPresent()) {
      return true;
    }
    if (samples.size() == 0) {
      return !layout.hasTime(row)
          && (header.isEmpty() || values.stream().map(row::cell).noneMatch(NumberCells::isNumber));
    }
    boolean total =
        (TOTAL.matcher(layout.time(row).strip()).matches() || TOTAL.matcher(row.cell(0)).matches())
            && !layout.hasTime(row);
    if (total) {
      samples.warnings().add("line %d is a total, and is left out".formatted(row.line()));
    }
    return total;
  }

  private void requireWidth(Row row) {
    int cells = row.cells().size();
    if (cells < cellsNeeded) {
      throw new Mistake(
          "the row has %d of %d cells: the file may be cut off there", cells, layout.width());
    }
    if (cells > layout.width()
        && !row.cells().subList(layout.width(), cells).stream().allMatch(String::isEmpty)) {
      throw new Mistake(
          "the row has %d cells, and the table %d columns: put quotes around a cell that has the separator in it",
          cells, layout.width());
    }
  }
}
