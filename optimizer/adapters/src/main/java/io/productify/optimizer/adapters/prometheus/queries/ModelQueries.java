package io.productify.optimizer.adapters.prometheus.queries;

import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.promql.Grouping;
import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.productify.optimizer.adapters.prometheus.promql.ScrapeTargets;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.LoadSource.Convention;
import io.productify.optimizer.load.source.ModelSeries;
import io.productify.optimizer.load.source.Selector;
import java.math.BigDecimal;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The queries for the tokens and the batches of model servers, and their reading. */
public record ModelQueries(SourceQueries load) {

  private static final String SERVER = PromQl.labels(ScrapeTargets.TARGET_LABELS);

  /** Returns those of a load; empty unless its source is a model server. */
  public static Optional<ModelQueries> of(LoadQueries load) {
    return load.ofSource().filter(own -> own.source().model().isPresent()).map(ModelQueries::new);
  }

  /** Returns the computed tokens per second, which are the load. */
  public String tokens(int span) {
    return sum(each -> rate(each, model(each).prompt(), span) + " + " + generated(each, span));
  }

  /** A server that generates nothing may lack that series. */
  private String generated(SourceSeries each, int span) {
    return "(%s or 0 * %s)"
        .formatted(
            rate(each, model(each).generated(), span), rate(each, model(each).prompt(), span));
  }

  /**
   * Returns the tokens per second that the arriving requests would have needed on warm replicas.
   * Full servers compute fewer.
   */
  public String arrivingTokens(int span) {
    return "(%s%s) * (clamp_min(%s / (%s > 0), 1) or vector(1))"
        .formatted(
            tokens(span),
            ofColdCaches(span).orElse(""),
            sum(each -> arrivals(each, span)),
            firstTokenRate(span));
  }

  /**
   * Returns the requests per second that arrive at each replica. By Little's law the seconds until
   * its first tokens, per second, are the waiting requests that will get one. The gauge also has
   * those beyond its capacity. One request is added, which keeps the quotient of an idle replica
   * low. A quotient of sums would take one full replica for all of them.
   */
  private String arrivals(SourceSeries each, int span) {
    Function<Selector, String> mean =
        gauge -> ofServers(each, "avg_over_time(%s[%ds])".formatted(selector(each, gauge), span));
    return "%s * clamp_min(%s / (1 + %s), 1)"
        .formatted(
            rate(each, each.convention().requests(), span),
            waitingForASlot(each, mean),
            rate(each, allFirstTokenSeconds(each), span));
  }

  private static Selector allFirstTokenSeconds(SourceSeries each) {
    return new Selector(firstTokens(each, "_sum").metric(), List.of());
  }

  private Optional<String> ofColdCaches(int span) {
    String computed = rate(ModelSeries::prompt, span);
    return cachedTokens(span)
        .map(cached ->
            " - (%1$s * (%2$s + %3$s) - %3$s > 0 or vector(0))"
                .formatted(warmHitRate(span).orElseThrow(), computed, cached));
  }

  private Optional<String> cachedTokens(int span) {
    return load.sum(each -> model(each).cached().map(counter -> rate(each, counter, span)));
  }

  private Optional<String> warmHitRate(int span) {
    return load.sum(each -> model(each).cached().map(cached -> ofWarm(each, cached, span)))
        .map(cached ->
            "%1$s / (%1$s + %2$s)"
                .formatted(cached, sum(each -> ofWarm(each, model(each).prompt(), span))));
  }

  private String ofWarm(SourceSeries each, Selector counter, int span) {
    String warm = earlier(each, model(each).running(), ModelSeries.WARM_UP_SECONDS);
    return rate(each, counter, span) + " and " + warm;
  }

  /**
   * Returns the share of the first tokens that miss the limit which a policy has by default. It is
   * a bound of the histogram, whose whole seconds have two spellings.
   */
  public String lateShare(int span) {
    return "1 - %s / %s"
        .formatted(
            sum(each -> rate(each, inTime(each), span)),
            sum(each -> rate(each, firstTokens(each, "_count"), span)));
  }

  private String firstTokenRate(int span) {
    return sum(each -> rate(each, each.convention().requests(), span));
  }

  private static Selector firstTokens(SourceSeries each, String suffix) {
    return each.histogram().orElseThrow().series().get(0).part(suffix);
  }

  private static Selector inTime(SourceSeries each) {
    String bound =
        BigDecimal.valueOf(model(each).firstTokenSeconds()).stripTrailingZeros().toPlainString();
    return firstTokens(each, "_bucket")
        .where(List.of(PromQl.matching("le", PromQl.literal(bound) + "([.]0)?")));
  }

  /** Returns the queries of each point of a window, by their names. */
  public Map<String, String> points() {
    Map<String, String> named = new LinkedHashMap<>();
    columns().forEach((series, query) -> named.put("model " + series, query));
    return named;
  }

  private Map<Series, String> columns() {
    int span = load.rates().spans().seconds();
    Grouping grouping = load.grouping();
    Map<Series, String> queries = new EnumMap<>(Series.class);
    queries.put(Series.COMPUTED_TOKENS, tokens(span));
    queries.put(Series.GENERATED_TOKENS, rate(ModelSeries::generated, span));
    queries.put(Series.FIRST_TOKENS, load.requestRate(span));
    queries.put(
        Series.TOKEN_TIME,
        "(%s / (%s > 0) > 0 or %s / %s)"
            .formatted(
                rate(model -> model.tokenTime().part("_sum"), span),
                rate(ModelSeries::generated, span),
                sum(each -> rate(each, allFirstTokenSeconds(each), span)),
                firstTokenRate(span)));
    queries.put(
        Series.READY_REPLICAS,
        grouping.aggregate("count", load.first(each -> rate(each, model(each).prompt(), span))));
    queries.put(Series.WAITING_REQUESTS, sum(each -> waitingForASlot(each, 0)));
    queries.put(
        Series.QUEUE_GROWTH,
        sum(each ->
            waitingForASlot(each, 0) + " - " + waitingForASlot(each, ModelSeries.GROWTH_SECONDS))
            + " / "
            + ModelSeries.GROWTH_SECONDS);
    queries.put(
        Series.HUNG_REQUESTS, sum(each -> hung(each, Math.max(span, ModelSeries.HUNG_SECONDS))));
    load.sum(ModelQueries::inPools).ifPresent(query -> queries.put(Series.SPLIT_SERVERS, query));
    queries.put(Series.MOST_RUNNING, grouping.aggregate("max", load.first(ModelQueries::slots)));
    queries.put(Series.ENGINES, sum(each -> engines(each, model(each).running())));
    load.sum(each -> model(each).rejected().map(counter -> rejected(each, counter, span)))
        .ifPresent(query -> queries.put(Series.REJECTED_REQUESTS, query));
    cachedTokens(span).ifPresent(query -> queries.put(Series.CACHED_TOKENS, query));
    warmHitRate(span).ifPresent(query -> queries.put(Series.WARM_HIT_RATE, query));
    load.sum(each ->
            model(each).cache().map(cache -> gauge(each, cache) + " / " + engines(each, cache)))
        .ifPresent(query -> queries.put(Series.USED_CACHE, query));
    return queries;
  }

  /** The other pool is another workload, so the pods of all are looked at. */
  private static Optional<String> inPools(SourceSeries each) {
    List<LabelMatcher> anyPod =
        each.matchers().stream().filter(one -> !one.label().contains("pod")).toList();
    return inPools(each.convention(), anyPod, each.grouping())
        .map(all -> "%s and on %s %s".formatted(engines(each, model(each).running()), SERVER, all));
  }

  /**
   * Returns the servers of separate prefill and decode pools. Prefill servers generate one token
   * for each request, and decode servers get their prompts from outside. A model must have both,
   * because a classifier does the first, and a server with an external cache the second. The query
   * compares totals and not rates, so that it also works while no requests come.
   */
  public static Optional<String> inPools(
      Convention convention, List<LabelMatcher> matchers, Grouping models) {
    ModelSeries model = convention.model().orElseThrow();
    Function<Selector, String> of = series -> PromQl.selector(series.where(matchers));
    String prefill =
        "(%s < 1.5 * (%s > 100))"
            .formatted(of.apply(model.generated()), of.apply(convention.requests()));
    String server = models.on(ScrapeTargets.TARGET_LABELS);
    Optional<String> byTokens =
        model
            .transferred()
            .map(tokens -> "(%s > 0 unless %s %s)".formatted(of.apply(tokens), server, prefill))
            .map(decode ->
                "%1$s and %3$s %2$s or %2$s and %3$s %1$s"
                    .formatted(prefill, decode, models.on(List.of())));
    return Stream.concat(model.split().map(of).stream(), byTokens.stream())
        .reduce("%s or %s"::formatted)
        .map("(%s)"::formatted);
  }

  private static String waitingForASlot(SourceSeries each, int secondsAgo) {
    return waitingForASlot(each, gauge -> earlier(each, gauge, secondsAgo));
  }

  private static String waitingForASlot(SourceSeries each, Function<Selector, String> reading) {
    String all = reading.apply(model(each).waiting());
    return model(each)
        .deferred()
        .map(deferred -> "(%1$s - %2$s or %1$s)".formatted(all, reading.apply(deferred)))
        .orElse(all);
  }

  /**
   * A request that has just reached an idle server has had no token either, so it must be older.
   */
  private String hung(SourceSeries each, int span) {
    ModelSeries model = model(each);
    return "%s + %s and %s + %s > 0 and %s + %s == 0"
        .formatted(
            gauge(each, model.running()),
            gauge(each, model.waiting()),
            earlier(each, model.running(), span),
            earlier(each, model.waiting(), span),
            rate(each, model.prompt(), span),
            generated(each, span));
  }

  /** The counter may name no model, so it belongs to that of its server. */
  private String rejected(SourceSeries each, Selector counter, int span) {
    return "0 * %s + on %s group_left () %s"
        .formatted(
            gauge(each, model(each).running()),
            SERVER,
            each.targets().ratesBy(List.of(), load.rates().of(counter, span)));
  }

  private static ModelSeries model(SourceSeries each) {
    return each.convention().model().orElseThrow();
  }

  private static String engines(SourceSeries each, Selector gauge) {
    return ofServers(each, selector(each, gauge) + " >= bool 0");
  }

  /** The engines of a server have equal slots, so each can run what the busiest one does. */
  private static String slots(SourceSeries each) {
    Selector running = model(each).running();
    return each.highestOfTargets(selector(each, running)) + " * " + engines(each, running);
  }

  private String sum(Function<SourceSeries, String> ofTargets) {
    return load.grouping().sum(load.first(ofTargets));
  }

  private String rate(Function<ModelSeries, Selector> counter, int span) {
    return sum(each -> rate(each, counter.apply(model(each)), span));
  }

  private String rate(SourceSeries each, Selector counter, int span) {
    return ofServers(each, load.rates().of(counter.where(each.matchers()), span));
  }

  private static String gauge(SourceSeries each, Selector gauge) {
    return earlier(each, gauge, 0);
  }

  private static String earlier(SourceSeries each, Selector gauge, int seconds) {
    return ofServers(each, selector(each, gauge) + (seconds > 0 ? " offset " + seconds + "s" : ""));
  }

  /** Ranks that compute the same requests repeat their series. Those of data parallelism add up. */
  private static String ofServers(SourceSeries each, String series) {
    return each.ofTargets("max without (tp_rank,pp_rank,moe_ep_rank) (%s)".formatted(series));
  }

  private static String selector(SourceSeries each, Selector metric) {
    return PromQl.selector(metric.where(each.matchers()));
  }

  /** Adds their answer to a load. */
  public ScrapedLoad addTo(ScrapedLoad read, PrometheusAnswer answer) {
    MetricsWindow window = read.window();
    for (Series series : columns().keySet()) {
      window = window.with(series, answer.sum("model " + series, read.grid()));
    }
    return new ScrapedLoad(window, read.reporters());
  }
}
