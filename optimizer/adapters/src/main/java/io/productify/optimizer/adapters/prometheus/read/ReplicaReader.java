package io.productify.optimizer.adapters.prometheus.read;

import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.client.QueryApi;
import io.productify.optimizer.adapters.prometheus.discovery.Expiry;
import io.productify.optimizer.adapters.prometheus.promql.Dialect;
import io.productify.optimizer.adapters.prometheus.queries.CpuQueries;
import io.productify.optimizer.adapters.prometheus.queries.Load;
import io.productify.optimizer.adapters.prometheus.queries.ReplicaQueries;
import io.productify.optimizer.adapters.prometheus.queries.ScrapedLoad;
import io.productify.optimizer.load.BoundedMap;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.replicas.Replica;
import io.productify.optimizer.load.replicas.ReplicaSeries;
import io.productify.optimizer.load.replicas.Roster;
import io.smallrye.mutiny.Uni;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Keeps the {@link Roster} of each load that is CPU, and the sizes of its replicas, which are read
 * less often than their use. Bounded and thread-safe.
 */
public final class ReplicaReader {

  /** A new replica has its size well before it is warm. */
  private static final int SIZES_SECONDS = 60;

  /**
   * From this share of a limit on, the limit is read in each step, because it may have been raised.
   */
  private static final double NEAR_THE_LIMIT = 0.9;

  /** An answer in the background has about so many samples, which take 2 MB. */
  private static final int PART_SAMPLES = 60_000;

  private static final class Kept {
    private final Roster roster = new Roster();
    private volatile Map<String, Map<String, Replica.Size>> sizes = Map.of();
    private volatile Expiry ofSizes = Expiry.PAST;
    private volatile int series;
  }

  private final Map<String, Kept> loads;

  public ReplicaReader(int applications) {
    this.loads = Collections.synchronizedMap(BoundedMap.leastRecentlyUsed(applications));
  }

  private Kept kept(ScalingTarget target) {
    return loads.computeIfAbsent(target.loadKey(), any -> new Kept());
  }

  public Roster roster(ScalingTarget target) {
    return kept(target).roster;
  }

  /** They are the same in each dialect. */
  private static ReplicaQueries queries(Load load) {
    return ((CpuQueries) load.queries(Dialect.NEWEST)).ofReplicas();
  }

  /** Returns the most points that one query in the background should have. */
  int partPoints(Load load) {
    return Math.max(
        WindowReader.NEWEST_POINTS, PART_SAMPLES / Math.max(1, kept(load.target()).series));
  }

  /**
   * Reads a part of a window. An older part begins early enough to show the starts that reach into
   * it.
   */
  public Uni<ScrapedLoad> read(QueryApi by, Load load, TimeGrid part) {
    boolean past = roster(load.target()).isPast(part);
    TimeGrid asked =
        past
            ? part.part(-1 - ReplicaSeries.WARM_SECONDS / part.stepSeconds(), part.length())
            : part;
    return by.range(load.queries(Dialect.NEWEST).counterNames(), queries(load).points(), asked)
        .call(answer ->
            readSizes(by, past || answer.series().isEmpty() ? List.of() : List.of(load), part))
        .map(answer -> window(load, answer, asked, part));
  }

  /** Reads the sizes of a batch at the end of a grid, as far as they are due. */
  Uni<Void> readSizes(QueryApi by, List<Load> batch, TimeGrid grid) {
    Instant end = Instant.ofEpochSecond(grid.endEpochSecond());
    List<Load> due =
        batch.stream().filter(load -> kept(load.target()).ofSizes.isPast(end)).toList();
    if (due.isEmpty()) {
      return Uni.createFrom().voidItem();
    }
    return Load.ask(
            due,
            Dialect.NEWEST,
            queries -> ((CpuQueries) queries).ofReplicas().sizes(),
            (names, named) -> by.instant(names, named, end))
        .invoke(answers ->
            IntStream.range(0, due.size())
                .forEach(i -> keepSizes(due.get(i), answers.get(i), grid.endEpochSecond())))
        .replaceWithVoid();
  }

  private void keepSizes(Load load, PrometheusAnswer answer, long epochSecond) {
    Kept kept = kept(load.target());
    boolean whole = answer.whole() && !answer.series().isEmpty();
    kept.sizes = whole || kept.sizes.isEmpty() ? queries(load).sizesOf(answer) : kept.sizes;
    kept.ofSizes = Expiry.atNextMultiple(SIZES_SECONDS, epochSecond);
  }

  /**
   * Returns the last part of the points that were asked for. Its load is the sum of all replicas.
   */
  ScrapedLoad window(Load load, PrometheusAnswer answer, TimeGrid asked, TimeGrid part) {
    Kept kept = kept(load.target());
    Map<Series, double[]> columns =
        kept.roster.columns(queries(load).replicasOf(answer, asked, kept.sizes), asked);
    columns.replaceAll((series, values) ->
        Arrays.copyOfRange(values, values.length - part.length(), values.length));
    MetricsWindow window = new MetricsWindow(part, columns, answer.quality());
    kept.series = answer.series().size();
    if (window.median(Series.LIMIT_SHARE, 1).orElse(0.0) >= NEAR_THE_LIMIT) {
      kept.ofSizes = kept.ofSizes.atOnce();
    }
    return new ScrapedLoad(
        window,
        Arrays.stream(window.column(Series.REQUEST_RATE).orElseGet(part::missing))
            .mapToInt(cores -> Double.isNaN(cores) ? 0 : 1)
            .toArray());
  }
}
