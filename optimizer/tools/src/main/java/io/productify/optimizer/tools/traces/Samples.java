package io.productify.optimizer.tools.traces;

import it.unimi.dsi.fastutil.doubles.DoubleArrayList;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import it.unimi.dsi.fastutil.ints.IntArrays;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.DoubleBinaryOperator;
import java.util.function.Function;
import java.util.stream.Stream;

/** The values of a file in its order, each with its time, its series and its place in the file. */
final class Samples {

  /** More distinct labels are remarks or ids, and name no series. */
  private static final int MAX_SERIES = 20_000;

  /**
   * The name of a series.
   *
   * @param column header of its column, or its name in JSON
   * @param labels the cells beside its values, in a table that has one row for each value
   */
  record Name(String column, List<String> labels) {
    String text() {
      return labels.isEmpty() ? column : (String.join(" ", labels) + " " + column).strip();
    }
  }

  private final String placeName;
  private final int most;
  private final Map<Name, Integer> ids = new HashMap<>();
  private final List<Name> names = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private final DoubleArrayList seconds;
  private final DoubleArrayList values;
  private final IntArrayList series;
  private final IntArrayList places;
  private String times = "";
  private List<String> wanted = List.of();
  private boolean fromCloudWatch;

  /**
   * @param placeName what a place is called: line or point
   * @param expected number of values, as far as it is known
   */
  Samples(String placeName, int expected, int most) {
    this.placeName = placeName;
    this.most = most;
    seconds = new DoubleArrayList(expected);
    values = new DoubleArrayList(expected);
    series = new IntArrayList(expected);
    places = new IntArrayList(expected);
  }

  /** Removes everything, so that the file can be read again in the same memory. */
  Samples emptied() {
    ids.clear();
    Stream.of(names, warnings, seconds, values, series, places).forEach(List::clear);
    return this;
  }

  static Mistake tooMany(int most) {
    return new Mistake(
        "has more than %d values, the limit %s: export a shorter time, a longer step, or the sum of the series",
        most,
        most < TraceFile.MAX_POINTS
            ? "with this heap (-Xmx600m in OPTIMIZER_JAVA_OPTS allows %d)"
                .formatted(TraceFile.MAX_POINTS)
            : "of a trace");
  }

  /** Adds a value, {@code NaN} if it is missing. */
  void add(Name name, double second, double value, int place) {
    if (size() == most) {
      throw tooMany(most);
    }

    boolean named = ids.size() < MAX_SERIES || ids.containsKey(name);
    series.add(
        (int) ids.computeIfAbsent(named ? name : new Name(name.column(), List.of()), this::id));
    seconds.add(second);
    values.add(value);
    places.add(place);
  }

  private int id(Name name) {
    names.add(name);
    return names.size() - 1;
  }

  /**
   * Says how the file was read.
   *
   * @param ofTimes the column and the zone of its times
   * @param series names of {@code --column} that are left to choose among the series
   */
  void describe(String ofTimes, List<String> series, boolean cloudWatch) {
    this.times = ofTimes;
    this.wanted = series;
    this.fromCloudWatch = cloudWatch;
  }

  /**
   * Changes all times.
   *
   * @param change gets a time, and the changed one before it in its series
   * @param ofTimes describes the new times
   */
  void retime(DoubleBinaryOperator change, String ofTimes) {
    double[] last = new double[names.size()];
    Arrays.fill(last, Double.NaN);
    for (int i = 0; i < size(); i++) {
      int id = series.getInt(i);
      last[id] = change.applyAsDouble(second(i), last[id]);
      seconds.set(i, last[id]);
    }
    times = ofTimes;
  }

  /** Returns the chosen series: those with a wanted name or label, else those that contain it. */
  List<Name> chosen() {
    if (wanted.isEmpty()) {
      return names;
    }
    List<Name> chosen = new ArrayList<>();
    for (String text : wanted) {
      List<Name> same =
          names.stream()
              .filter(name -> name.column().equals(text) || name.labels().contains(text))
              .toList();
      List<Name> found =
          same.isEmpty() ? names.stream().filter(n -> n.text().contains(text)).toList() : same;
      if (found.isEmpty()) {
        throw new Mistake(
            "--column %s is not there; there are %s",
            text, listed(names.stream().map(Name::text).toList()));
      }
      chosen.addAll(found);
    }
    return chosen;
  }

  static String listed(List<String> names) {
    int shown = Math.min(6, names.size());
    return String.join(", ", names.subList(0, shown).stream().map(Mistake::quoted).toList())
        + (shown < names.size() ? " and %d more".formatted(names.size() - shown) : "");
  }

  /** Returns the indexes of the chosen values by a part of their name, in the order of time. */
  Map<String, int[]> groupedBy(Function<Name, String> key) {
    Map<String, IntArrayList> groups = new LinkedHashMap<>();
    IntArrayList[] groupOf = new IntArrayList[names.size()];
    for (Name name : chosen()) {
      groupOf[Objects.requireNonNull(ids.get(name))] =
          groups.computeIfAbsent(key.apply(name), any -> new IntArrayList());
    }
    for (int i = 0; i < size(); i++) {
      if (groupOf[series.getInt(i)] != null) {
        groupOf[series.getInt(i)].add(i);
      }
    }
    Map<String, int[]> sorted = new LinkedHashMap<>();
    groups.forEach((name, group) -> sorted.put(name, group.toIntArray()));
    for (int[] indexes : sorted.values()) {
      IntArrays.mergeSort(indexes, (one, other) -> Double.compare(second(one), second(other)));
    }
    return sorted;
  }

  int size() {
    return seconds.size();
  }

  int most() {
    return most;
  }

  double second(int index) {
    return seconds.getDouble(index);
  }

  double value(int index) {
    return values.getDouble(index);
  }

  /** Returns where a value stands: {@code line 7}. */
  String place(int index) {
    return placeName + " " + places.getInt(index);
  }

  String times() {
    return times;
  }

  boolean isFromCloudWatch() {
    return fromCloudWatch;
  }

  /** Returns the warnings so far, to which more can be added. */
  List<String> warnings() {
    return warnings;
  }
}
