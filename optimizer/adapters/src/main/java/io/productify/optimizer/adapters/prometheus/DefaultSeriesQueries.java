package io.productify.optimizer.adapters.prometheus;

import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.Selector;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** A load in the series that the configuration names: the only ones with queue and activator. */
record DefaultSeriesQueries(SeriesSettings settings, Identity identity, Dialect dialect)
    implements LoadQueries {

  /** Returns the series of a metric that belong to the application. */
  Selector selector(String metric) {
    return new Selector(
        metric,
        settings.matchersOf(identity, settings.appLabel(), Optional.of(NomadSeries.NAMESPACE)));
  }

  @Override
  public String requestRate(int span) {
    return of(REQUESTS, span);
  }

  @Override
  public Map<Series.Metric, String> window(int span) {
    Map<Series.Metric, String> queries = new LinkedHashMap<>();
    Series.allMetrics().forEach(metric -> queries.put(metric, of(metric, span)));
    return queries;
  }

  /** Returns the value of a gauge, or the rate of a counter, with one series for each alias. */
  String of(Series.Metric metric, int span) {
    Selector series = selector(settings.nameOf(metric));
    return sum(metric.counter() ? PromQl.rate(series, span, dialect) : PromQl.selector(series));
  }

  @Override
  public Optional<String> ofCounters(Function<Selector, String> expression) {
    return Optional.of(expression.apply(selector(settings.requestCounter())));
  }

  @Override
  public Optional<String> sumOfCounters(Function<Selector, String> expression) {
    return ofCounters(counter -> sum(expression.apply(counter)));
  }

  private String sum(String series) {
    return "sum by (%s) (%s)"
        .formatted(
            settings.appLabel(),
            ScrapeTargets.ANY.namedBy(settings.appLabel()).withoutCopies(series));
  }

  @Override
  public Optional<String> ofReporters(Function<Selector, String> expression) {
    return ofCounters(counter -> SeriesSettings.orWithoutNegative(identity, counter, expression));
  }

  @Override
  public List<String> counterNames() {
    return List.of(settings.requestCounter());
  }

  @Override
  public String remedy() {
    return "looked for %s; set load = \"SOURCE:NAME\" in the policy, as optimizer doctor prints it, or check metric_app_name and optimizer.series.total-requests"
        .formatted(PromQl.selector(selector(settings.requestCounter())));
  }

  @Override
  public List<LabelMatcher> ownMatchers() {
    return settings.ownOf(identity, selector(settings.requestCounter()).matchers());
  }
}
