package io.productify.optimizer.adapters.prometheus;

import io.productify.optimizer.load.BoundedMap;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.QueueReading;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import java.time.Instant;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps the last steps of each queue. The answers for its window bring them, so a plan has no
 * further query for its backlog. Steps from before these are read in the background. Bounded and
 * thread-safe.
 */
final class QueueReader {

  /** Until a plan asks for another time, steps are kept for this one. */
  private static final int FIRST_SECONDS = 3600;

  /** No plan asks for more: the longest promise, and the longest time that is booked at once. */
  private static final int LONGEST_SECONDS = 4 * 3600;

  /** An answer in the background has about so many samples, which take 2 MB. */
  private static final int PART_SAMPLES = 100_000;

  private final PrometheusSettings settings;
  private final Map<String, Kept> queues;

  /**
   * @param fromEpochSecond the oldest point that the last plan has needed
   */
  private record Kept(QueueSamples samples, long fromEpochSecond) {}

  QueueReader(PrometheusSettings settings) {
    this.settings = settings;
    this.queues =
        Collections.synchronizedMap(BoundedMap.leastRecentlyUsed(settings.limits().applications()));
  }

  private Optional<QueueSamples> samples(Load load) {
    return Optional.ofNullable(queues.get(load.key())).map(Kept::samples);
  }

  private static QueueExpressions expressions(Load load) {
    return ((QueueQueries) load.queries(Dialect.NEWEST)).expressions();
  }

  /** Returns the points that a plan needs. */
  TimeGrid grid(QueueQueries queries, int seconds, Instant now) {
    TimeGrid newest = queries.sampled(settings.windowAt(now));
    return TimeGrid.endingAt(
        Instant.ofEpochSecond(newest.endEpochSecond()),
        newest.stepSeconds(),
        seconds / newest.stepSeconds() + 2);
  }

  /** Has the points of a grid kept, and returns those of them that are not read. */
  Optional<TimeGrid> keep(Load load, TimeGrid grid) {
    QueueSamples none = QueueSamples.of(grid, PrometheusAnswer.NONE);
    return queues
        .compute(
            load.key(),
            (key, old) ->
                new Kept(
                    old == null
                        ? new QueueSamples(grid, none.series(), new BitSet(), none.doubt())
                        : old.samples(),
                    grid.startEpochSecond()))
        .samples()
        .unread(grid);
  }

  /** Returns the most points that one query in the background should have. */
  int partPoints(Load load) {
    return PART_SAMPLES / samples(load).map(known -> Math.max(1, known.series().size())).orElse(1);
  }

  /**
   * Returns the points of a query for a part of a window, with the unread ones that its rates need.
   */
  TimeGrid toAsk(Load load, QueueQueries queries, TimeGrid part) {
    TimeGrid grid = queries.sampled(part);
    TimeGrid before = grid.part(-QueueColumns.RATE_STEPS, 0);
    return samples(load).filter(known -> known.unread(before).isEmpty()).isPresent()
        ? grid
        : grid.part(-QueueColumns.RATE_STEPS, grid.length());
  }

  /** Keeps an answer, and returns the arrivals in a part of the window. */
  ScrapedLoad arrivals(Load load, TimeGrid grid, PrometheusAnswer answer, TimeGrid part) {
    QueueSamples asked = QueueSamples.of(grid, answer);
    TimeGrid continued =
        grid.part(
            -QueueCounters.MEMORY_SECONDS / grid.stepSeconds() - QueueColumns.RATE_STEPS,
            grid.length());
    QueueSamples around = samples(load).map(known -> known.with(asked, continued)).orElse(asked);
    add(load, asked);
    double[] rates = new QueueColumns(expressions(load), around).arrivalsPerSecond(part);
    return new ScrapedLoad(
        new MetricsWindow(part, Map.of(Series.REQUEST_RATE, rates), answer.quality()),
        Arrays.stream(rates).mapToInt(rate -> Double.isNaN(rate) ? 0 : 1).toArray());
  }

  /** Keeps an answer as far as a plan may need it. A new step begins anew. */
  void add(Load load, QueueSamples read) {
    queues.compute(
        load.key(),
        (key, old) -> {
          int step = read.grid().stepSeconds();
          long end = read.grid().endEpochSecond();

          Kept known = old == null ? new Kept(read, end - FIRST_SECONDS) : old;
          TimeGrid grid = known.samples().grid();
          long newest = grid.stepSeconds() == step ? Math.max(end, grid.endEpochSecond()) : end;
          long seconds = Math.max(0, Math.min(LONGEST_SECONDS, newest - known.fromEpochSecond()));
          TimeGrid whole =
              TimeGrid.endingAt(Instant.ofEpochSecond(newest), step, (int) (seconds / step) + 1);
          return new Kept(known.samples().with(read, whole), known.fromEpochSecond());
        });
  }

  /** Returns what is known of the points of a grid. */
  QueueReading reading(Load load, TimeGrid grid) {
    QueueSamples known =
        samples(load).orElseGet(() -> QueueSamples.of(grid, PrometheusAnswer.NONE));
    return new QueueColumns(expressions(load), known.on(grid))
        .reading(known.unread(grid).map(TimeGrid::endEpochSecond).orElse(0L));
  }
}
