package io.productify.optimizer.adapters.prometheus.queries;

import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.promql.Grouping;
import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.productify.optimizer.adapters.prometheus.promql.RateSpans;
import io.productify.optimizer.load.Series;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The queries for the workers of replicas that count their own requests, and their reading. */
public record PoolQueries(SourceQueries load) {
  public static final String IMBALANCE = "pool imbalance";
  private static final String SIZE = "pool size";

  /** In a shorter time, chance would make one replica the busiest. */
  private static final int IMBALANCE_SECONDS = 120;

  /** Returns those of a load; empty if its source sees an overload, or is a model server. */
  public static Optional<PoolQueries> of(LoadQueries load) {
    return load instanceof SourceQueries queries
            && !queries.source().seesOverload()
            && queries.source().model().isEmpty()
        ? Optional.of(new PoolQueries(queries))
        : Optional.empty();
  }

  public static int imbalanceSeconds(RateSpans spans) {
    return Math.max(IMBALANCE_SECONDS, spans.seconds());
  }

  /** Returns the queries of each point of a window, by their names. */
  public Map<String, String> points() {
    Map<String, String> queries = new LinkedHashMap<>();
    Grouping grouping = load.grouping();
    int span = imbalanceSeconds(load.rates().spans());
    load.firstWithData(each ->
            each.histogram()
                .map(time ->
                    each.ofTargets(
                        load.rates().of(each.ofLoad(time.series().get(0)).part("_sum"), span))))
        .filter(any -> load.source().perReplica())
        .ifPresent(busy ->
            queries.put(
                IMBALANCE,
                grouping.aggregate("max", busy) + " / " + grouping.aggregate("avg", busy)));
    // With virtual threads the gauge is -1.
    load.firstWithData(each ->
            each.convention().poolSize().stream()
                .map(gauge -> PromQl.selector(gauge.where(each.matchers())) + " > 0")
                .reduce("%s or %s"::formatted))
        .ifPresent(sizes -> queries.put(SIZE, grouping.aggregate("min", sizes)));
    return queries;
  }

  /** Returns the query of the workers that the server exports; empty if its source has none. */
  public Optional<String> size() {
    return Optional.ofNullable(points().get(SIZE));
  }

  /** Adds their answer to a load. */
  public ScrapedLoad addTo(ScrapedLoad read, PrometheusAnswer answer) {
    Function<String, double[]> column = name -> answer.sum(name, read.grid());
    return new ScrapedLoad(
        read.window()
            .with(
                Series.BUSY_WORKERS,
                column.apply(load.settings().nameOf(LoadQueries.RESPONSE_SECONDS)))
            .with(Series.IMBALANCE, column.apply(IMBALANCE))
            .with(Series.POOL_SIZE, column.apply(SIZE)),
        read.reporters());
  }
}
