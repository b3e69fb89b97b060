package io.productify.optimizer.adapters.prometheus.read;

import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.client.QueryApi;
import io.productify.optimizer.adapters.prometheus.promql.Dialect;
import io.productify.optimizer.adapters.prometheus.queries.Load;
import io.productify.optimizer.adapters.prometheus.queries.QueueQueries;
import io.productify.optimizer.adapters.prometheus.queries.ScrapedLoad;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.load.BoundedMap;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.QueueReading;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import io.smallrye.mutiny.Uni;
import java.time.Instant;
import java.util.Arrays;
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

  private final QueryApi client;
  private final BackgroundParts parts;
  private final PrometheusSettings settings;
  private final Map<String, Kept> queues;

  /**
   * @param fromEpochSecond the oldest point that the last plan has needed
   */
  private record Kept(QueueSamples samples, long fromEpochSecond) {}

  QueueReader(QueryApi client, BackgroundParts parts, PrometheusSettings settings) {
    this.client = client;
    this.parts = parts;
    this.settings = settings;
    this.queues =
        Collections.synchronizedMap(BoundedMap.leastRecentlyUsed(settings.limits().applications()));
  }

  private Optional<QueueSamples> samples(Load load) {
    return Optional.ofNullable(queues.get(load.key())).map(Kept::samples);
  }

  /** They are the same in each dialect. */
  private static QueueQueries queries(Load load) {
    return (QueueQueries) load.queries(Dialect.NEWEST);
  }

  private static Uni<PrometheusAnswer> ask(QueryApi by, Load load, TimeGrid grid) {
    return by.range(queries(load).counterNames(), queries(load).steps(grid.stepSeconds()), grid);
  }

  /** Returns the steps of the last seconds, as far as they are read after a short wait. */
  Uni<QueueReading> read(Load load, int seconds, Instant now) {
    TimeGrid window = queries(load).sampled(settings.windowAt(now));
    TimeGrid grid =
        window.part(window.length() - seconds / window.stepSeconds() - 2, window.length());
    Uni<Void> nothing = Uni.createFrom().voidItem();
    return keep(load, grid)
        .filter(unread -> unread.endEpochSecond() == grid.endEpochSecond())
        .map(WindowReader::newest)
        .map(newest -> readPart(client, load, newest))
        .orElse(nothing)
        .call(() -> keep(load, grid).map(older -> readOlder(load, older)).orElse(nothing))
        .map(any -> reading(load, grid));
  }

  /** Steps that cannot be read count as missing, so that no plan waits for them for ever. */
  private Uni<Void> readOlder(Load load, TimeGrid older) {
    return parts.await(
        load,
        older,
        partPoints(load),
        (by, part) ->
            readPart(by, load, part)
                .onFailure()
                .invoke(() -> add(load, QueueSamples.of(part, PrometheusAnswer.NONE))));
  }

  private Uni<Void> readPart(QueryApi by, Load load, TimeGrid part) {
    return ask(by, load, part)
        .invoke(answer -> add(load, QueueSamples.of(part, answer)))
        .replaceWithVoid();
  }

  /** Has the points of a grid kept, and returns those of them that are not read. */
  private Optional<TimeGrid> keep(Load load, TimeGrid grid) {
    return queues
        .compute(
            load.key(),
            (key, old) ->
                new Kept(
                    old == null ? QueueSamples.unknown(grid) : old.samples(),
                    grid.startEpochSecond()))
        .samples()
        .unread(grid);
  }

  /** Returns the most points that one query in the background should have. */
  int partPoints(Load load) {
    int series = samples(load).map(known -> known.series().size()).orElse(0);
    return Math.max(WindowReader.NEWEST_POINTS, PART_SAMPLES / Math.max(1, series));
  }

  /**
   * Reads the arrivals in a part of the window, with the unread points that its first rates need.
   */
  Uni<ScrapedLoad> arrivals(QueryApi by, Load load, TimeGrid part) {
    TimeGrid grid = queries(load).sampled(part);
    TimeGrid before = grid.part(-QueueColumns.RATE_STEPS, 0);
    TimeGrid asked =
        samples(load).filter(known -> known.unread(before).isEmpty()).isPresent()
            ? grid
            : grid.part(-QueueColumns.RATE_STEPS, grid.length());
    return ask(by, load, asked).map(answer -> arrivals(load, asked, answer, part));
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
    double[] rates = new QueueColumns(queries(load).expressions(), around).arrivalsPerSecond(part);
    return new ScrapedLoad(
        new MetricsWindow(part, Map.of(Series.REQUEST_RATE, rates), answer.quality()),
        Arrays.stream(rates).mapToInt(rate -> Double.isNaN(rate) ? 0 : 1).toArray());
  }

  /** Keeps an answer as far as a plan may need it. A new step begins anew. */
  private void add(Load load, QueueSamples read) {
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
  private QueueReading reading(Load load, TimeGrid grid) {
    QueueSamples known = samples(load).orElseGet(() -> QueueSamples.unknown(grid));
    return new QueueColumns(queries(load).expressions(), known.on(grid))
        .reading(known.unread(grid).map(TimeGrid::endEpochSecond).orElse(0L));
  }
}
