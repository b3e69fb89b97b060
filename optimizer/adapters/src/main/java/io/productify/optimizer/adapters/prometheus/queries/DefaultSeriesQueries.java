package io.productify.optimizer.adapters.prometheus.queries;

import io.productify.optimizer.adapters.prometheus.promql.CounterRates;
import io.productify.optimizer.adapters.prometheus.promql.NomadSeries;
import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.productify.optimizer.adapters.prometheus.promql.ScrapeTargets;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.source.Selector;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** A load in the series that the configuration names: the only ones with queue and activator. */
public record DefaultSeriesQueries(
    SeriesSettings settings, Identity identity, Members all, CounterRates rates)
    implements LoadQueries {

  public static DefaultSeriesQueries of(
      SeriesSettings settings, List<ScalingTarget> targets, CounterRates rates) {
    return new DefaultSeriesQueries(
        settings,
        targets.get(0).identity(),
        Members.of(
            targets.stream()
                .map(target ->
                    settings.matchersOf(
                        target.identity(), settings.appLabel(), Optional.of(NomadSeries.NAMESPACE)))
                .toList()),
        rates);
  }

  /** Returns the series of a metric that belong to the applications. */
  public Selector selector(String metric) {
    return new Selector(metric, all.matchers());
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
  public String of(Series.Metric metric, int span) {
    Selector series = selector(settings.nameOf(metric));
    return sum(metric.counter() ? rates.of(series, span) : PromQl.selector(series));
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
    return "sum %s (%s)"
        .formatted(
            all.grouping().by(List.of(settings.appLabel())),
            ScrapeTargets.ANY.namedBy(settings.appLabel()).withoutCopies(series));
  }

  @Override
  public Optional<String> ofReporters(Function<Selector, String> expression) {
    return ofCounters(
        counter -> settings.ofReporters(identity, counter, all.grouping(), expression));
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
  public Optional<Members> members() {
    return Optional.of(all);
  }
}
