package io.productify.optimizer.adapters.prometheus.queries;

import io.productify.optimizer.adapters.prometheus.promql.CounterRates;
import io.productify.optimizer.adapters.prometheus.promql.Grouping;
import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.productify.optimizer.adapters.prometheus.promql.ScrapeTargets;
import io.productify.optimizer.load.source.Endings;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.LoadSource.Convention;
import io.productify.optimizer.load.source.LoadSource.ResponseTime;
import io.productify.optimizer.load.source.Selector;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The series of a list of applications in one convention, selected by one name label.
 *
 * @param members their conditions, that on the name first
 * @param refusalsApart whether the load leaves out the refused requests
 */
public record SourceSeries(
    Convention convention,
    Members members,
    ScrapeTargets targets,
    CounterRates rates,
    boolean refusalsApart) {

  public List<LabelMatcher> matchers() {
    return members.matchers();
  }

  public String nameLabel() {
    return matchers().get(0).label();
  }

  public Grouping grouping() {
    return members.grouping();
  }

  /**
   * Returns the convention for a load that was found in it. A single name has then passed the other
   * conditions on its label, which the store would try on all names again.
   */
  public Convention asFound() {
    LabelMatcher name = matchers().get(0);
    return name.operator().equals("=") ? convention.withoutMatchersOn(name.label()) : convention;
  }

  public Endings endings() {
    return convention.endings();
  }

  /** Returns the counter of all requests. */
  public Selector requests() {
    return convention.requests().where(matchers());
  }

  public Selector presence() {
    return convention.presence().where(matchers());
  }

  public List<String> statusLabels() {
    return endings().statusLabels(convention.requests());
  }

  boolean countsErrors() {
    return rates.dialect().selectsErrors(convention);
  }

  private List<LabelMatcher> readable(List<LabelMatcher> statuses) {
    return statuses.stream()
        .filter(each -> rates.dialect().dottedLabels() || !each.hasDottedLabel())
        .toList();
  }

  List<LabelMatcher> refused() {
    return countsErrors() ? endings().refused() : List.of();
  }

  public List<LabelMatcher> withoutWork() {
    return readable(endings().withoutWork());
  }

  /** Returns the series of a metric whose requests are surely load. */
  Selector ofLoad(Selector metric) {
    return metric.where(matchers()).where(statusesOfLoad());
  }

  public List<LabelMatcher> statusesOfLoad() {
    return Stream.concat(refused().stream().filter(any -> refusalsApart), withoutWork().stream())
        .map(LabelMatcher::negated)
        .toList();
  }

  /** Adds up the rates of each target. */
  String ofTargets(String series) {
    return targets.ratesBy(grouping().labels(), series);
  }

  /** Returns the highest series of each target. */
  String highestOfTargets(String series) {
    List<String> labels =
        Stream.concat(grouping().labels().stream(), ScrapeTargets.TARGET_LABELS.stream()).toList();
    return "max %s (%s)".formatted(PromQl.by(labels), series);
  }

  /** Adds up the increases of each target, by some labels. */
  String increasesBy(List<String> labels, String increases) {
    return targets.increasesBy(
        Stream.concat(labels.stream(), grouping().labels().stream()).toList(), increases);
  }

  String sum(String series) {
    return grouping().sum(ofTargets(series));
  }

  /**
   * Returns for each target an expression of the series of a metric that have one of some statuses.
   */
  Optional<String> ofTargets(
      Selector metric, List<LabelMatcher> statuses, Function<Selector, String> expression) {
    return ofTargets(
        statuses.stream().map(status -> metric.where(List.of(status))).toList(), expression);
  }

  /** Returns for each target an expression of the series that one of some selectors has. */
  Optional<String> ofTargets(List<Selector> selectors, Function<Selector, String> expression) {
    return selectors.stream()
        .map(each -> expression.apply(each.where(matchers())))
        .reduce("%s or %s"::formatted)
        .map(this::ofTargets);
  }

  /** Returns the series that exist if its histograms are native ones. */
  public Stream<Selector> nativeHistograms() {
    return Stream.concat(
            Stream.concat(Stream.of(convention.requests()), endings().errors().stream())
                .flatMap(counter -> PromQl.nativeHistogram(counter).stream()),
            histogram().map(time -> time.series().get(0)).stream())
        .map(series -> new Selector(series.metric(), matchers()));
  }

  public Optional<ResponseTime> histogram() {
    return convention.responseTime().filter(ResponseTime::histogram);
  }

  /**
   * Returns the queries whose sum is the arrivals, less the retries. Arrivals have no status, so
   * there are none if the policy selects by one.
   *
   * @param total makes the rate or the increase of a counter
   */
  List<String> arrivals(Function<Selector, String> total) {
    Endings.Arrivals arrivals = endings().arrivals();
    if (arrivals.counters().isEmpty()
        || matchers().stream().map(LabelMatcher::label).anyMatch(statusLabels()::contains)) {
      return List.of();
    }
    Function<List<Selector>, Stream<String>> totals =
        counters -> counters.stream().map(each -> total.apply(each.where(matchers())));
    return Stream.concat(
            totals.apply(arrivals.counters()),
            totals.apply(arrivals.retries()).map(query -> "-" + query))
        .toList();
  }
}
