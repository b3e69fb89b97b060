package io.productify.optimizer.tools.traces;

import io.productify.optimizer.tools.traces.CellRows.Row;
import io.productify.optimizer.tools.traces.TimeCells.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds in the first rows of a table where its header, times, values and labels are. */
final class TableLayout {

  private static final Pattern TIME_NAME =
      Pattern.compile(
          "(?i)[_@]?(time ?stamp|date ?time|time|date|epoch|unix\\w*|ts|ds|t|second|minute|hour|zeit\\w*|datum)s?([ _(\\[].*)?");

  /** Beside a column with such a name, other numbers are no load. */
  private static final Pattern VALUE_NAME = Pattern.compile("(?i)_?value|total");

  private static final Pattern INDEX_NAME = Pattern.compile("(?i)|#|id|index|row|no\\.?|result");

  private static final Pattern DATE_PART_NAME =
      Pattern.compile(
          "(?i)year|quarter|month|week|day|weekday|day.?of.?(week|month|year)|dow|hour|minute|second");

  /** Such a column tells series apart, although it holds numbers. */
  private static final Pattern LABEL_NAME =
      Pattern.compile("(?i)((http|response).?)?(status|code|status.?code)|port|shard|partition");

  private static final Pattern MEAN_NAME = word("average|avg|mean");
  private static final Pattern SUM_NAME = word("sum|count|samplecount");
  private static final Pattern SPREAD_NAME =
      word("min|minimum|max|maximum|median|stddev|p\\d{2}|lower|upper");
  private static final Pattern LOAD_NAME = word("requests?|reqs?|rps|qps|load|hits");
  private static final Pattern OTHER_METRIC_NAME =
      word("cpu|memory|latency|duration|ms|bytes|percent|replicas|pods");

  private final List<Row> rows;
  private final List<Row> typical;
  private final int time;
  private final boolean clockApart;
  private final Optional<Row> header;
  private final int width;

  private TableLayout(List<Row> rows, List<Row> typical, int time) {
    this.rows = rows;
    this.typical = typical;
    this.time = time;
    this.clockApart = kind(time) == Kind.DATE && kind(time + 1) == Kind.CLOCK;
    int usual = commonest(typical, row -> row.cells().size());
    this.header = namedHeader().or(() -> rowBeforeTheTimes(usual));
    this.width = header.map(row -> row.cells().size()).orElse(usual);
  }

  private static Pattern word(String alternatives) {
    return Pattern.compile("(?i)(.*[^a-z0-9])?(" + alternatives + ")([^a-z0-9].*)?");
  }

  /** Returns the layout; empty if the rows have no column of times with another beside it. */
  static Optional<TableLayout> of(List<Row> rows) {
    List<Row> wide = rows.stream().filter(row -> row.cells().size() >= 2).toList();
    List<Row> typical = wide.subList(wide.size() / 2, wide.size());
    if (typical.isEmpty()) {
      return Optional.empty();
    }
    return IntStream.range(0, commonest(typical, row -> row.cells().size()))
        .filter(column -> kind(typical, column).compareTo(Kind.NUMBER) >= 0)
        .mapToObj(column -> new TableLayout(wide, typical, column))
        .filter(TableLayout::isPlausible)
        .max(Comparator.comparingInt(TableLayout::rank));
  }

  /** Small numbers are times only under such a name, or first in a table without names. */
  private boolean isPlausible() {
    return kind(time) != Kind.NUMBER
        || namedHeader().isPresent()
        || (header.isEmpty() && time == 0);
  }

  /** Of equal ones, the first column wins. */
  private int rank() {
    boolean varies = typical.stream().map(this::time).distinct().count() > 1;
    boolean named = namedHeader().isPresent();
    int form =
        switch (kind(time)) {
          case DATE -> 4;
          case EPOCH -> 2;
          default -> 0;
        };
    return (varies ? 100 : 0) + (named ? 3 : 0) + form;
  }

  private static <T extends Comparable<T>> T commonest(List<Row> rows, Function<Row, T> trait) {
    return rows.stream()
        .collect(Collectors.groupingBy(trait, TreeMap::new, Collectors.counting()))
        .descendingMap()
        .entrySet()
        .stream()
        .max(Map.Entry.comparingByValue())
        .orElseThrow()
        .getKey();
  }

  private static Kind kind(List<Row> typical, int column) {
    return commonest(typical, row -> TimeCells.kind(row.cell(column)));
  }

  private Kind kind(int column) {
    return kind(typical, column);
  }

  boolean hasTime(Row row) {
    return TimeCells.kind(row.cell(time)).compareTo(Kind.NUMBER) >= 0;
  }

  /** Returns the last row that names the times, before two rows that have one. */
  private Optional<Row> namedHeader() {
    Optional<Row> found = Optional.empty();
    for (int i = 0; i < rows.size(); i++) {
      if (i > 0 && hasTime(rows.get(i - 1)) && hasTime(rows.get(i))) {
        break;
      }
      if (TIME_NAME.matcher(rows.get(i).cell(time)).matches()) {
        found = Optional.of(rows.get(i));
      }
    }
    return found;
  }

  private Optional<Row> rowBeforeTheTimes(int usualWidth) {
    return rows.stream()
        .takeWhile(row -> !hasTime(row))
        .filter(row -> row.cells().size() == usualWidth && !row.cell(time).matches("[-:=]+"))
        .reduce((earlier, later) -> later);
  }

  Optional<Row> header() {
    return header;
  }

  int width() {
    return width;
  }

  String time(Row row) {
    return clockApart ? row.cell(time) + " " + row.cell(time + 1) : row.cell(time);
  }

  String timeName() {
    return clockApart ? name(time) + " " + name(time + 1) : name(time);
  }

  /** Returns the index of the last cell that the time needs. */
  int lastTimeColumn() {
    return clockApart ? time + 1 : time;
  }

  String name(int column) {
    return header.map(row -> row.cell(column)).orElse("column " + (column + 1));
  }

  private List<Integer> besideTheTime() {
    return IntStream.range(0, width)
        .filter(column -> column < time || column > lastTimeColumn())
        .boxed()
        .toList();
  }

  /** Returns the columns that a name of {@code --column} means: by header, else by number. */
  List<Integer> named(String wanted) {
    List<Integer> byName =
        besideTheTime().stream().filter(column -> name(column).equalsIgnoreCase(wanted)).toList();
    return byName.isEmpty()
        ? besideTheTime().stream().filter(column -> wanted.equals("" + (column + 1))).toList()
        : byName;
  }

  /** Returns the columns of values, if the user names none. */
  List<Integer> values() {
    List<Integer> others = describing();
    List<Integer> named =
        others.stream().filter(column -> VALUE_NAME.matcher(name(column)).matches()).toList();
    List<Integer> numeric =
        others.stream().filter(column -> isNumeric(column) && !has(column, LABEL_NAME)).toList();
    if (header.isEmpty() && numeric.size() > 1) {
      throw new Mistake(
          "has no header, and several columns of numbers: choose one with --column 2");
    }
    if (!named.isEmpty() || !numeric.isEmpty()) {
      return named.isEmpty() ? ofOneMetric(numeric) : named;
    }
    // The only column that can be meant; reading it says what is wrong with its cells.
    return others.isEmpty() ? besideTheTime() : others.subList(others.size() - 1, others.size());
  }

  /** Returns the series of one metric, which add up. Of other columns, one must be the obvious. */
  private List<Integer> ofOneMetric(List<Integer> numeric) {
    List<Integer> candidates = numeric;
    if (differ(candidates, OTHER_METRIC_NAME)) {
      candidates = those(candidates, LOAD_NAME);
    }
    if (differ(candidates, SPREAD_NAME)
        || differ(candidates, MEAN_NAME)
        || hasSeveralSpreads(candidates)) {
      candidates = those(candidates, SUM_NAME).isEmpty() ? those(candidates, MEAN_NAME) : List.of();
    }
    if (candidates.isEmpty()) {
      throw new Mistake(
          "its columns %s are not series of one metric: choose the load with --column",
          numeric.stream()
              .limit(5)
              .map(column -> Mistake.quoted(name(column)))
              .collect(Collectors.joining(", ")));
    }
    return candidates;
  }

  /** Tells whether only some of the columns have such a name. */
  private boolean differ(List<Integer> columns, Pattern name) {
    int count = those(columns, name).size();
    return count > 0 && count < columns.size();
  }

  /** Tells whether they are different statistics, such as a minimum and a maximum. */
  private boolean hasSeveralSpreads(List<Integer> columns) {
    return columns.stream()
            .map(column -> SPREAD_NAME.matcher(name(column)))
            .filter(Matcher::matches)
            .map(match -> match.group(2))
            .distinct()
            .count()
        > 1;
  }

  private List<Integer> those(List<Integer> columns, Pattern name) {
    return columns.stream().filter(column -> has(column, name)).toList();
  }

  private boolean has(int column, Pattern name) {
    return name.matcher(name(column)).matches();
  }

  /** Returns the columns that may tell series apart. */
  List<Integer> labels(List<Integer> values) {
    boolean oneValueARow = values.stream().allMatch(c -> VALUE_NAME.matcher(name(c)).matches());
    List<Integer> labels = new ArrayList<>(describing());
    labels.removeIf(column ->
        values.contains(column)
            || (!oneValueARow && isNumeric(column) && !has(column, LABEL_NAME)));
    return labels;
  }

  /** Leaves out row numbers, further times and their parts, and an empty column without a name. */
  private List<Integer> describing() {
    return besideTheTime().stream()
        .filter(column -> !has(column, INDEX_NAME) && !has(column, DATE_PART_NAME))
        .filter(column -> kind(column) != Kind.DATE && kind(column) != Kind.CLOCK)
        .filter(column -> kind(column) != Kind.EPOCH || !TIME_NAME.matcher(name(column)).matches())
        .filter(
            column -> header.isPresent() || rows.stream().anyMatch(r -> !r.cell(column).isEmpty()))
        .toList();
  }

  /** A column that is empty so far is a series that begins later. */
  private boolean isNumeric(int column) {
    List<String> cells =
        typical.stream()
            .map(row -> row.cell(column))
            .filter(c -> !NumberCells.isMissing(c))
            .toList();
    long numbers =
        cells.stream()
            .filter(cell -> NumberCells.isNumber(cell) || cell.matches("[\\d.,]+( .+|[kKM])"))
            .count();
    return 2 * numbers >= cells.size();
  }
}
