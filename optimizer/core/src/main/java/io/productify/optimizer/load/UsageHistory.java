package io.productify.optimizer.load;

import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * The load and the replicas of an application over hours or weeks: a regular time axis, and a
 * column for each series. Immutable.
 *
 * <p>A missing sample is {@code NaN}, never zero. A series without any sample is absent.
 */
public final class UsageHistory {

  private final TimeGrid grid;
  private final EnumMap<Usage, double[]> columns = new EnumMap<>(Usage.class);
  private final List<SortedMap<Double, Double>> buckets;

  /**
   * Copies the columns, except those without a finite value. Values that are not finite become
   * {@code NaN}.
   *
   * @throws IllegalArgumentException if a column's length differs from the grid's
   */
  public UsageHistory(TimeGrid grid, Map<Usage, double[]> columns) {
    this(grid, columns, Collections.nCopies(grid.length(), Collections.emptySortedMap()));
  }

  /** Does the same with a histogram for each point, as {@link #bucketsAt} returns it. */
  public UsageHistory(
      TimeGrid grid, Map<Usage, double[]> columns, List<SortedMap<Double, Double>> buckets) {
    if (buckets.size() != grid.length()) {
      throw new IllegalArgumentException(
          "buckets must have %d samples, had %d".formatted(grid.length(), buckets.size()));
    }
    this.buckets =
        buckets.stream()
            .map(each -> Collections.unmodifiableSortedMap(new TreeMap<>(each)))
            .toList();
    this.grid = grid;
    columns.forEach((usage, values) -> {
      if (values.length != grid.length()) {
        throw new IllegalArgumentException(
            "%s must have %d samples, had %d".formatted(usage, grid.length(), values.length));
      }
      if (Arrays.stream(values).anyMatch(Double::isFinite)) {
        this.columns.put(usage, finiteOrNaN(values));
      }
    });
  }

  /** Joins the histories of the consecutive parts of a grid. */
  public static UsageHistory joined(TimeGrid grid, List<UsageHistory> parts) {
    Map<Usage, double[]> columns = new EnumMap<>(Usage.class);
    for (Usage usage : Usage.values()) {
      columns.put(
          usage,
          parts.stream().flatMapToDouble(part -> Arrays.stream(part.points(usage))).toArray());
    }
    return new UsageHistory(
        grid, columns, parts.stream().flatMap(part -> part.buckets.stream()).toList());
  }

  /** Returns the points from one index up to, but without, another. */
  public UsageHistory part(int from, int until) {
    Map<Usage, double[]> cut = new EnumMap<>(Usage.class);
    columns.forEach((usage, values) -> cut.put(usage, Arrays.copyOfRange(values, from, until)));
    return new UsageHistory(grid.part(from, until), cut, buckets.subList(from, until));
  }

  /** Returns this history with a column that has a value for each index. */
  public UsageHistory with(Usage usage, IntToDoubleFunction value) {
    Map<Usage, double[]> changed = new EnumMap<>(columns);
    changed.put(usage, IntStream.range(0, grid.length()).mapToDouble(value).toArray());
    return new UsageHistory(grid, changed, buckets);
  }

  /** Returns one sample; {@code NaN} if it is missing, or outside the grid. */
  public double at(Usage usage, int point) {
    double[] column = columns.get(usage);
    return column == null || point < 0 || point >= column.length ? Double.NaN : column[point];
  }

  /** Returns a copy of a column, which is all {@code NaN} if it is absent. */
  public double[] points(Usage usage) {
    return IntStream.range(0, grid.length()).mapToDouble(point -> at(usage, point)).toArray();
  }

  private static double[] finiteOrNaN(double[] values) {
    return Arrays.stream(values).map(v -> Double.isFinite(v) ? v : Double.NaN).toArray();
  }

  public TimeGrid grid() {
    return grid;
  }

  /** Returns a copy of the column, {@code NaN} where a sample is missing; empty if absent. */
  public Optional<double[]> column(Usage usage) {
    return Optional.ofNullable(columns.get(usage)).map(double[]::clone);
  }

  /**
   * Returns the answers per second up to each bound in seconds; none without a classic histogram.
   */
  public SortedMap<Double, Double> bucketsAt(int point) {
    return buckets.get(point);
  }

  /** Tells whether a series has any sample. */
  public boolean has(Usage usage) {
    return columns.containsKey(usage);
  }

  /** A column of a {@link UsageHistory}: load, processor use or number of replicas. */
  public enum Usage {
    /** Requests per second, of all replicas together. */
    REQUEST_RATE,
    /** Mean response time, seconds. */
    RESPONSE_SECONDS,
    /** Running replicas. */
    RUNNING,
    /** Allocations that run, start or wait for a node: the requested count. */
    ASKED,
    /** Instances of the application that have answered a request. */
    SERVING,
    /** Requests per second of one replica, mean over the step. */
    REPLICA_RATE,
    /** Time within which most requests of the step were answered, seconds. */
    LATENCY_SECONDS,
    /** The lower bound of the bucket with that time, seconds. */
    LATENCY_FLOOR,
    /** The histogram of all replicas together. It is read by {@link UsageHistory#bucketsAt}. */
    LATENCY_BUCKETS,
    /** Share of the requests of the step that were refused or abandoned. */
    UNANSWERED_SHARE,
    /** Share of the requests of the step that failed. */
    FAILED_SHARE,
    /** The CPU that all replicas use together. */
    CORES,
    /** The bytes that the largest container of a replica uses, in the mean of the replicas. */
    MEMORY_BYTES,
    /** The workers of a replica, as its server exports them. */
    POOL_SIZE,
    /** The items of a queue that are not done. */
    BACKLOG,
    /** Items of a queue per second that all workers have finished. */
    FINISHED;

    /** Returns the name for messages. */
    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }
}
