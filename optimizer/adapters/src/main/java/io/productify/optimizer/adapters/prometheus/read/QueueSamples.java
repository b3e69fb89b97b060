package io.productify.optimizer.adapters.prometheus.read;

import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.client.SampleSeries;
import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.productify.optimizer.load.TimeGrid;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The series of a queue as they were read, on one grid. Immutable.
 *
 * @param series a missing sample is {@code NaN}
 * @param read the points that were asked for, whatever the answer was
 * @param doubt that of the answer with the newest point
 */
record QueueSamples(
    TimeGrid grid, Map<Map<String, String>, double[]> series, BitSet read, Optional<String> doubt) {

  static QueueSamples of(TimeGrid grid, PrometheusAnswer answer) {
    Map<Map<String, String>, double[]> series = new LinkedHashMap<>();
    answer.series().forEach(one -> series.put(one.labels(), one.onto(grid)));
    BitSet all = new BitSet();
    all.set(0, grid.length());
    return new QueueSamples(grid, series, all, answer.quality().doubt());
  }

  static QueueSamples unknown(TimeGrid grid) {
    return new QueueSamples(grid, Map.of(), new BitSet(), Optional.empty());
  }

  /**
   * Returns the series that answer one of the joined queries, with a value for each point and no
   * times.
   */
  List<SampleSeries> of(String query) {
    List<SampleSeries> found = new ArrayList<>();
    series.forEach((labels, values) -> {
      if (query.equals(labels.get(PromQl.SERIES))) {
        found.add(new SampleSeries(labels, new double[0], values));
      }
    });
    return found;
  }

  /** Returns the samples on another grid of the same step, without the series that have none. */
  QueueSamples on(TimeGrid other) {
    return with(unknown(other), other);
  }

  /** Returns the samples on a grid, with those of a later answer wherever that was read. */
  QueueSamples with(QueueSamples later, TimeGrid whole) {
    Map<Map<String, String>, double[]> all = new LinkedHashMap<>();
    BitSet known = new BitSet();
    if (grid.stepSeconds() == whole.stepSeconds()) {
      copyInto(all, known, whole);
    }
    later.copyInto(all, known, whole);
    all.values().removeIf(values -> !hasSample(values));
    boolean isNewest =
        !later.read.isEmpty() && later.grid.endEpochSecond() >= grid.endEpochSecond();
    return new QueueSamples(whole, all, known, isNewest ? later.doubt : doubt);
  }

  private static boolean hasSample(double[] values) {
    for (int point = values.length - 1; point >= 0; point--) {
      if (!Double.isNaN(values[point])) {
        return true;
      }
    }
    return false;
  }

  private void copyInto(Map<Map<String, String>, double[]> all, BitSet known, TimeGrid whole) {
    int shift = whole.nearestIndex(grid.startEpochSecond());
    int from = Math.max(0, shift);
    int until = (int) Math.min(whole.length(), (long) shift + grid.length());
    if (from < until && !read.isEmpty()) {
      all.values().forEach(values -> Arrays.fill(values, from, until, Double.NaN));
      series.forEach((labels, values) ->
          System.arraycopy(
              values,
              from - shift,
              all.computeIfAbsent(labels, any -> whole.missing()),
              from,
              until - from));
      IntStream.range(from, until).filter(point -> read.get(point - shift)).forEach(known::set);
    }
  }

  /** Returns the points of another grid from the first to the last one that is not read. */
  Optional<TimeGrid> unread(TimeGrid other) {
    IntSummaryStatistics points =
        IntStream.range(0, other.length())
            .filter(point ->
                other.stepSeconds() != grid.stepSeconds() || !isRead(other.epochSecondAt(point)))
            .summaryStatistics();
    return points.getCount() == 0
        ? Optional.empty()
        : Optional.of(other.part(points.getMin(), points.getMax() + 1));
  }

  private boolean isRead(long epochSecond) {
    int point = grid.nearestIndex(epochSecond);
    return point >= 0 && read.get(point);
  }
}
