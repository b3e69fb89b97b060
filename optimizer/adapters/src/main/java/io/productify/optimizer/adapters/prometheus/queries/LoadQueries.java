package io.productify.optimizer.adapters.prometheus.queries;

import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.promql.CounterRates;
import io.productify.optimizer.adapters.prometheus.promql.Dialect;
import io.productify.optimizer.adapters.prometheus.promql.Grouping;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.source.Endings;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.load.source.Selector;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The queries for the loads of a list of applications, which differ only in name and namespace.
 * Every span is that of a rate, in seconds, and holds at least two scrapes.
 */
public sealed interface LoadQueries
    permits DefaultSeriesQueries, SourceQueries, QueueQueries, CpuQueries, CheckQuery {

  Series.Metric REQUESTS = Series.REQUEST_RATE.metrics().get(0);
  Series.Metric RESPONSE_SECONDS = Series.RESPONSE_TIME.metrics().get(0);
  Series.Metric RESPONSES = Series.RESPONSE_TIME.metrics().get(1);

  /**
   * Returns the queries for the load that a policy names.
   *
   * @throws IllegalArgumentException if the settings have no such source
   */
  static LoadQueries of(SeriesSettings settings, List<ScalingTarget> targets, CounterRates rates) {
    NamedLoad load = targets.get(0).identity().loadOrDefault();
    settings.sources().requireReadable(load);
    if (load.isCpu()) {
      return new CpuQueries(
          new CpuSeries(settings, targets.stream().map(ScalingTarget::replicas).toList()), rates);
    }
    if (load.isQuery()) {
      return new CheckQuery(load, rates);
    }
    return settings
        .sources()
        .named(load.source())
        .map(source ->
            new SourceQueries(
                settings, source, targets, source.nativeHistograms() ? rates : rates.classic()))
        .<LoadQueries>map(
            queries -> queries.source().isQueue() ? new QueueQueries(queries) : queries)
        .orElseGet(() -> DefaultSeriesQueries.of(settings, targets, rates));
  }

  /**
   * Returns the requests per second that are surely load, as one series or as several that add up.
   */
  String requestRate(int span);

  /** Returns the part of that load which more replicas do not raise by themselves. */
  default String settledRate(int span) {
    return requestRate(span);
  }

  /** Returns the queries that know the conventions of its source; empty without one. */
  default Optional<SourceQueries> ofSource() {
    return Optional.empty();
  }

  CounterRates rates();

  /** Returns the parts of PromQL that the store understands and this load needs. */
  default Dialect dialect() {
    return rates().dialect();
  }

  /** Returns the applications of its queries; empty if the load cannot be read with others. */
  default Optional<Members> members() {
    return Optional.empty();
  }

  /** Returns an answer in which each series has the labels of {@link #grouping}. */
  default PrometheusAnswer named(PrometheusAnswer answer) {
    return answer;
  }

  default Grouping grouping() {
    return members().map(Members::grouping).orElse(Grouping.NONE);
  }

  /** Returns the requests per second, however they ended. */
  default String rateOfAll(int span) {
    return requestRate(span);
  }

  /** Returns the value or rate of each metric that this load has, requests first. */
  default Map<Series.Metric, String> window(int span) {
    return Map.of(REQUESTS, requestRate(span));
  }

  /** Returns the failed requests per second; empty if the source counts none. */
  default Optional<String> errorRate(int span) {
    return Optional.empty();
  }

  /**
   * Returns the replicas that get requests, by the gauge of a proxy; empty without one.
   *
   * @param ofProxies the aggregation of several proxies, such as {@code min}
   */
  default Optional<String> ready(String ofProxies) {
    return Optional.empty();
  }

  /** Says which requests are counted otherwise than their clients saw them. */
  default List<String> blindSpots() {
    return Endings.UNKNOWN.blindSpots();
  }

  /**
   * Returns an expression of the counters of requests; empty if they are not known.
   *
   * @param expression makes the expression from a selector
   */
  default Optional<String> ofCounters(Function<Selector, String> expression) {
    return Optional.empty();
  }

  /**
   * Does the same with the requests that matchers leave out, as far as those show that a reporter
   * is up.
   */
  default Optional<String> ofReporters(Function<Selector, String> expression) {
    return Optional.empty();
  }

  /** Returns the sum of such an expression, in the same series as the request rate. */
  default Optional<String> sumOfCounters(Function<Selector, String> expression) {
    return Optional.empty();
  }

  /** Tells whether a proxy counts the requests, so that its instances are not the replicas. */
  default boolean isCountedByProxy() {
    return false;
  }

  /** Returns the names of the counters of requests, for messages. */
  List<String> counterNames();

  /** Says where the load was looked for, and which keys change that. */
  String remedy();

  /** Returns the mean response time in seconds; empty if the source measures none. */
  default Optional<String> responseTime(int span) {
    Map<Series.Metric, String> window = window(span);
    return Optional.ofNullable(window.get(RESPONSE_SECONDS))
        .map(seconds -> "sum(%s) / sum(%s)".formatted(seconds, window.get(RESPONSES)));
  }
}
