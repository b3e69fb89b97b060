package io.productify.optimizer.adapters.prometheus.read;

import io.productify.optimizer.adapters.prometheus.client.SampleSeries;
import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.productify.optimizer.adapters.prometheus.queries.QueueExpressions;
import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.load.QueueReading;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.source.QueueSeries;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns the samples of a queue into its backlog, its finished items and its arrivals. */
final class QueueColumns {

  /** The rate of the arrivals is that of so many steps. */
  static final int RATE_STEPS = 2;

  private final QueueExpressions queries;
  private final QueueSeries queue;
  private final QueueSamples samples;
  private final TimeGrid grid;
  private final QueueOwnership ownership;
  private final List<SampleSeries> gauges;
  private final List<SampleSeries> counters;

  /** The points that have all gauges of the minutes before. */
  private final BitSet whole;

  QueueColumns(QueueExpressions queries, QueueSamples samples) {
    this.queries = queries;
    this.queue = queries.queue();
    this.samples = samples;
    this.grid = samples.grid();
    this.ownership = new QueueOwnership(queries, samples);
    this.gauges = samples.of(QueueExpressions.BACKLOG);
    this.counters = ownership.done();
    this.whole = wholePoints();
  }

  private BitSet wholePoints() {
    int[] present = new int[grid.length()];
    for (SampleSeries gauge : gauges) {
      Arrays.setAll(
          present, point -> present[point] + (Double.isNaN(gauge.values()[point]) ? 0 : 1));
    }
    BitSet points = new BitSet();
    for (int point = 0; point < present.length; point++) {
      int known = points.length() - 1;
      if (present[point] > 0 && (!continues(known, point) || present[point] >= present[known])) {
        points.set(point);
      }
    }
    return points;
  }

  private boolean continues(int known, int point) {
    return known >= 0 && (point - known - 1) * grid.stepSeconds() < QueueCounters.MEMORY_SECONDS;
  }

  /** Returns the arrivals per second at the points of a window. */
  double[] arrivalsPerSecond(TimeGrid window) {
    List<QueueReading.Partition> partitions = partitions(whole);
    double[] rates = window.missing();
    for (int i = 0; i < rates.length; i++) {
      int point =
          (int)
              Math.floorDiv(window.epochSecondAt(i) - grid.startEpochSecond(), grid.stepSeconds());
      if (point >= RATE_STEPS && whole.get(point) && whole.get(point - RATE_STEPS)) {
        double items = 0;
        for (QueueReading.Partition partition : partitions) {
          items += arrivals(partition, point);
        }
        rates[i] = Math.max(0, items) / (RATE_STEPS * grid.stepSeconds());
      }
    }
    return rates;
  }

  /** The broker's counter also has the dropped items, and may lack those of other protocols. */
  private static double arrivals(QueueReading.Partition partition, int point) {
    double seen = partition.backlog()[point] - partition.backlog()[point - RATE_STEPS];
    double counted = 0;
    for (int step = point - RATE_STEPS + 1; step <= point; step++) {
      seen += orZero(partition.done()[step]);
      counted += partition.arrived()[step];
    }
    return counted > seen ? counted : seen;
  }

  /**
   * Returns the steps since the last gap over which no counter is continued. An item in a partition
   * without a commit shows in no series, and so would start no worker.
   *
   * @throws MetricsUnavailableException if the queue is a stream
   */
  QueueReading reading(long unreadEpochSecond) {
    if (samples.of(QueueExpressions.STREAM).stream().anyMatch(this::isPresent)) {
      throw new MetricsUnavailableException(
          "the queue is a stream, whose length is all that it retains and no backlog: name a classic or quorum queue",
          List.of(queue.backlog().metric()));
    }
    BitSet points = (BitSet) whole.clone();
    whole.stream()
        .filter(point -> !continues(whole.previousSetBit(point - 1), point))
        .forEach(point -> points.clear(0, point));
    List<QueueReading.Partition> partitions = partitions(points);
    boolean uncommitted = gauges.stream().anyMatch(gauge -> newest(gauge) < 0);
    QueueReading.Broker broker =
        new QueueReading.Broker(
            isDivided() ? ofLargestTopic(partitions) : 0,
            queue.partitioning().rebalanceSeconds(),
            queue.outlivesWorkers() && !uncommitted,
            queue.drops(),
            queue.inProgress().active().isPresent(),
            queue.arrivals().isPresent(),
            queue.setup());
    return new QueueReading(
        grid, partitions, broker, consumers(), doubt(partitions), remarks(), unreadEpochSecond);
  }

  private boolean isPresent(SampleSeries series) {
    return QueueOwnership.hasSampleWithin(series, 2);
  }

  private double newest(SampleSeries gauge) {
    return whole.isEmpty() ? Double.NaN : gauge.values()[whole.length() - 1];
  }

  private boolean isDivided() {
    return !queue.partitioning().labels().isEmpty();
  }

  private static int ofLargestTopic(List<QueueReading.Partition> partitions) {
    Map<String, Integer> sizes = new HashMap<>();
    partitions.forEach(partition -> sizes.merge(partition.topic(), 1, Integer::sum));
    return Collections.max(sizes.values());
  }

  private List<QueueReading.Partition> partitions(BitSet points) {
    if (!queue.isOffset()) {
      return List.of(ofCounters(points));
    }
    Map<Map<String, String>, double[]> offsets = byPart(counters);
    Map<Map<String, String>, double[]> held = byPart(samples.of(QueueExpressions.HELD));
    List<QueueReading.Partition> parts =
        gauges.stream()
            .filter(gauge -> !isDivided() || !Double.isNaN(newest(gauge)))
            .map(gauge -> ofOffset(gauge, offsets, held, points))
            .toList();
    if (isDivided() && !parts.isEmpty()) {
      return parts;
    }
    Function<Function<QueueReading.Partition, double[]>, double[]> sum =
        column -> sum(parts.stream().map(column).toList());
    return List.of(
        new QueueReading.Partition(
            "",
            sum.apply(QueueReading.Partition::done),
            sum.apply(QueueReading.Partition::backlog),
            sum.apply(QueueReading.Partition::held),
            grid.missing()));
  }

  private static Map<Map<String, String>, double[]> byPart(List<SampleSeries> series) {
    return series.stream().collect(Collectors.toMap(QueueColumns::part, SampleSeries::values));
  }

  private static Map<String, String> part(SampleSeries series) {
    Map<String, String> labels = new HashMap<>(series.labels());
    labels.remove(PromQl.SERIES);
    return labels;
  }

  /** An offset has passed the unacknowledged items, which are not done. */
  private QueueReading.Partition ofOffset(
      SampleSeries gauge,
      Map<Map<String, String>, double[]> offsets,
      Map<Map<String, String>, double[]> allHeld,
      BitSet points) {
    double[] none = grid.missing();
    Map<String, String> part = part(gauge);
    double[] held = allHeld.getOrDefault(part, none);
    double[] offset = offsets.getOrDefault(part, none);
    IntToDoubleFunction passed =
        point -> queue.inProgress().unacknowledged().isPresent() ? held[point] : 0;
    List<String> labels = queue.partitioning().labels();
    return new QueueReading.Partition(
        String.join("/", gauge.labels(labels.subList(0, Math.max(0, labels.size() - 1)))),
        QueueCounters.movesOf(each(point -> offset[point] - passed.applyAsDouble(point)), grid),
        each(point ->
            points.get(point)
                ? orZero(gauge.values()[point]) + passed.applyAsDouble(point)
                : Double.NaN),
        held,
        none);
  }

  private QueueReading.Partition ofCounters(BitSet points) {
    List<String> copies = queries.series().targets().copyLabels();
    double[] arrived = QueueCounters.of(ownership.arrivals(), copies, grid).whileRising();
    double[] waiting = sum(values(gauges));
    double[] inProgress = inProgress(copies);
    double[] backlog =
        each(point -> points.get(point) ? orZero(waiting[point]) + inProgress[point] : Double.NaN);
    double[] done = QueueCounters.of(counters, copies, grid).withFirstValues(backlog, arrived);
    if (queue.inProgress().active().isEmpty()) {
      return new QueueReading.Partition(
          "", done, backlog, sum(values(samples.of(QueueExpressions.HELD))), arrived);
    }
    double[] hidden = hidden(backlog, done, arrived);
    return new QueueReading.Partition(
        "", done, each(point -> backlog[point] + hidden[point]), hidden, arrived);
  }

  /**
   * Returns the items that have come since the first point, and are neither in the backlog nor
   * done.
   */
  private double[] hidden(double[] backlog, double[] done, double[] arrived) {
    double[] hidden = new double[grid.length()];
    double unfinished = Double.NaN;
    for (int point = 0; point < hidden.length; point++) {
      unfinished += arrived[point] - done[point];
      unfinished = Double.isNaN(unfinished) ? backlog[point] : unfinished;
      hidden[point] = orZero(unfinished - backlog[point]);
    }
    return hidden;
  }

  /** A worker has neither counter before its first item, and only one during it. */
  private double[] inProgress(List<String> copies) {
    double[] active = sum(values(ownership.active(counters)));
    double[] started =
        sum(QueueCounters.withoutCopies(samples.of(QueueExpressions.STARTED), copies));
    double[] ended =
        sum(
            queue.inProgress().started().isPresent()
                ? QueueCounters.withoutCopies(counters, copies)
                : List.of());
    return each(point -> orZero(active[point]) + orZero(started[point] - orZero(ended[point])));
  }

  private int consumers() {
    double[] members = sum(values(samples.of(QueueExpressions.CONSUMERS)));
    int points = Math.min(members.length, 1 + QueueReading.STEADY_SECONDS / grid.stepSeconds());
    double newest = members[members.length - 1];
    return Arrays.stream(members, members.length - points, members.length)
            .allMatch(count -> count == newest)
        ? (int) newest
        : 0;
  }

  private Optional<String> doubt(List<QueueReading.Partition> partitions) {
    if (samples.doubt().isPresent()) {
      return samples.doubt();
    }
    if (ownership.isUnscraped(counters)) {
      return Optional.of("a target that counts finished items cannot be scraped");
    }
    int from = Math.max(0, grid.length() - 2);
    return Optional.of("no finished item is counted in " + queue.done().get(0).metric())
        .filter(why ->
            partitions.stream()
                .flatMapToDouble(one -> Arrays.stream(one.done(), from, grid.length()))
                .noneMatch(Double::isFinite));
  }

  private List<String> remarks() {
    return Stream.concat(
            queries.series().convention().naming().scopeLabels().stream(), Stream.of("cluster"))
        .distinct()
        .flatMap(label -> {
          List<String> values =
              gauges.stream()
                  .filter(this::isPresent)
                  .map(one -> one.label(label))
                  .distinct()
                  .sorted()
                  .toList();
          return Stream.of(values)
              .filter(all -> all.size() > 1)
              .map(all ->
                  "queues of this name add up whose %s is %s: choose one with load_matchers"
                      .formatted(label, String.join(" or ", all)));
        })
        .toList();
  }

  private static List<double[]> values(List<SampleSeries> series) {
    return series.stream().map(SampleSeries::values).toList();
  }

  /** Adds up those that have a sample. */
  private double[] sum(Collection<double[]> columns) {
    double[] sum = grid.missing();
    for (double[] values : columns) {
      Arrays.setAll(
          sum, i -> Double.isNaN(values[i]) ? sum[i] : orZero(values[i]) + orZero(sum[i]));
    }
    return sum;
  }

  private double[] each(IntToDoubleFunction value) {
    double[] column = new double[grid.length()];
    Arrays.setAll(column, value);
    return column;
  }

  private static double orZero(double items) {
    return items > 0 ? items : 0;
  }
}
