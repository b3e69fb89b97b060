package io.productify.optimizer.adapters.prometheus.queries;

import io.productify.optimizer.adapters.prometheus.promql.CounterRates;
import io.productify.optimizer.adapters.prometheus.promql.Grouping;
import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.productify.optimizer.adapters.prometheus.promql.ScrapeTargets;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.source.Endings;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.LoadSource;
import io.productify.optimizer.load.source.LoadSource.Convention;
import io.productify.optimizer.load.source.LoadSource.ResponseTime;
import io.productify.optimizer.load.source.Naming;
import io.productify.optimizer.load.source.PodNames;
import io.productify.optimizer.load.source.Selector;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Loads in the series of a {@link LoadSource}. Each query joins all conventions and name labels
 * with {@code or}. At each moment the first one with data wins, for each replica or proxy if {@link
 * LoadSource#namesAddUp}. So no request counts twice, and the load goes on while a program changes
 * its names.
 */
public final class SourceQueries implements LoadQueries {

  private final SeriesSettings settings;
  private final LoadSource source;
  private final List<ScalingTarget> targets;
  private final CounterRates rates;
  private final List<SourceSeries> candidates;

  SourceQueries(
      SeriesSettings settings, LoadSource source, List<ScalingTarget> targets, CounterRates rates) {
    this.settings = settings;
    this.source = source;
    this.targets = targets;
    this.rates = rates;
    this.candidates = source.conventions().stream().flatMap(this::series).toList();
  }

  @Override
  public Optional<SourceQueries> ofSource() {
    return Optional.of(this);
  }

  SourceQueries ofSteadyCounters() {
    return new SourceQueries(
        settings, source, targets, new CounterRates(rates.dialect(), rates.spans(), true));
  }

  public SeriesSettings settings() {
    return settings;
  }

  public LoadSource source() {
    return source;
  }

  /** Returns the first application. */
  public ScalingTarget target() {
    return targets.get(0);
  }

  @Override
  public CounterRates rates() {
    return rates;
  }

  /** Returns the series of each convention and name label, in the order in which they are tried. */
  public List<SourceSeries> candidates() {
    return candidates;
  }

  /** Returns the series of the applications under each name label of a convention. */
  public Stream<SourceSeries> series(Convention convention) {
    return convention
        .naming()
        .eachLabel()
        .map(naming -> {
          String label = naming.labels().get(0);
          boolean ofService =
              label.equals(Naming.EXPORTED + "service")
                  || (source.perReplica() && naming.serviceIsName());
          ScrapeTargets scraped =
              ofService ? ScrapeTargets.ANY.behindServices() : ScrapeTargets.ANY;
          return new SourceSeries(
              convention.with(naming),
              Members.of(targets.stream().map(target -> matchers(target, naming)).toList()),
              scraped.namedBy(label),
              rates,
              target().refusalsApart());
        });
  }

  private List<LabelMatcher> matchers(ScalingTarget target, Naming naming) {
    String label = naming.labels().get(0);
    List<LabelMatcher> matchers =
        settings.matchersOf(target.identity(), label, naming.namespaceLabel());
    matchers.set(0, PromQl.matching(label, naming.valueOf(matchers.get(0).value())));
    matchers.addAll(naming.further());
    // Behind a collector, which a further condition selects, the label pod is the collector's.
    List<String> podLabels =
        List.of(
            naming.further().isEmpty() ? "pod" : "exported_pod",
            "k8s_pod_name",
            "kubernetes_pod_name");
    ownPods(target)
        .ifPresent(
            pods -> podLabels.forEach(pod -> matchers.add(PromQl.matching(pod, pods + "|"))));
    return matchers;
  }

  /** The name of a model is not that of a workload, and several may serve it. */
  private Optional<String> ownPods(ScalingTarget target) {
    Identity identity = target.identity();
    return new PodNames(identity.job(), target.name())
        .ofReplicas(PromQl::literal)
        .filter(_ -> source.model().isPresent())
        .filter(_ -> identity.matchers().stream().noneMatch(each -> each.label().contains("pod")));
  }

  /** A load that is changing its convention has none, and nor has one of some pods. */
  @Override
  public Optional<Members> members() {
    return Optional.of(candidates.get(0))
        .filter(only ->
            candidates.size() == 1
                && ownPods(target()).isEmpty()
                && only.endings().callers().stream()
                    .allMatch(caller -> caller.naming().labels().size() == 1))
        .map(SourceSeries::members);
  }

  /** Returns the series of a counter with the requests that matchers leave out. */
  public Selector withAllRequests(Selector counter) {
    return settings.withAllRequests(target().identity(), counter);
  }

  Optional<String> firstWithData(Function<SourceSeries, Optional<String>> query) {
    String on = PromQl.labels(source.namesAddUp() ? ScrapeTargets.TARGET_LABELS : List.of());
    List<String> all =
        candidates.stream().map(query).flatMap(Optional::stream).map("(%s)"::formatted).toList();
    return all.size() <= 1
        ? all.stream().findAny()
        : Optional.of("(" + String.join(" or on " + on + " ", all) + ")");
  }

  /** Does the same for a query that every candidate has. */
  String first(Function<SourceSeries, String> query) {
    return firstWithData(query.andThen(Optional::of)).orElseThrow();
  }

  /** Adds up a query that has a series for each target. */
  Optional<String> sum(Function<SourceSeries, Optional<String>> ofTargets) {
    return firstWithData(ofTargets).map(grouping()::sum);
  }

  @Override
  public String requestRate(int span) {
    return sumOfCounters(counter -> rates.of(counter, span)).orElseThrow();
  }

  @Override
  public String rateOfAll(int span) {
    return grouping().sum(first(each -> each.ofTargets(rates.of(each.requests(), span))));
  }

  @Override
  public Map<Series.Metric, String> window(int span) {
    Map<Series.Metric, String> queries = new LinkedHashMap<>();
    queries.put(REQUESTS, requestRate(span));
    sum(each -> each.convention().responseTime().map(time -> seconds(each, time, span)))
        .ifPresent(query -> queries.put(RESPONSE_SECONDS, query));
    sum(each -> each.convention().responseTime().map(time -> answers(each, time, span)))
        .ifPresent(query -> queries.put(RESPONSES, query));
    return queries;
  }

  /** Returns the seconds that are spent on answers, per second. */
  private String seconds(SourceSeries each, ResponseTime time, int span) {
    List<Selector> series = time.series().stream().map(each::ofLoad).toList();
    Grouping grouping = each.grouping();
    String spent =
        time.histogram()
            ? each.ofTargets(rates.of(series.get(0).part("_sum"), span))
            : grouping.sumOf(
                    series.stream()
                        .map(gauge -> grouping.aggregate("avg", PromQl.selector(gauge) + " > 0"))
                        .toList())
                + " * "
                + grouping.sum(answers(each, time, span));
    return PromQl.inSeconds(spent, time.unitsPerSecond());
  }

  private String answers(SourceSeries each, ResponseTime time, int span) {
    return each.ofTargets(
        rates.of(
            each.ofLoad(
                time.histogram()
                    ? time.series().get(0).part("_count")
                    : each.convention().requests()),
            span));
  }

  /**
   * Returns the sum of a rate of the answers that may have taken no work; empty if none are told
   * apart.
   */
  Optional<String> withoutWork(Function<Selector, String> rate) {
    return sum(each -> each.ofTargets(each.convention().requests(), each.withoutWork(), rate));
  }

  /** Returns their mean response time. */
  Optional<String> secondsWithoutWork(int span) {
    return firstWithData(
        each -> each.histogram().flatMap(time -> secondsWithoutWork(each, time, span)));
  }

  private Optional<String> secondsWithoutWork(SourceSeries each, ResponseTime time, int span) {
    return Stream.of("_sum", "_count")
        .map(time.series().get(0)::part)
        .flatMap(
            part -> each.ofTargets(part, each.withoutWork(), one -> rates.of(one, span)).stream())
        .map(each.grouping()::sum)
        .reduce("%s / %s"::formatted)
        .map(mean -> PromQl.inSeconds(mean, time.unitsPerSecond()));
  }

  /**
   * Returns the sum of a rate of the arrivals beyond the answers; empty if arrivals are not
   * counted.
   */
  Optional<String> unanswered(Function<Selector, String> rate) {
    return firstWithData(each -> {
      Function<Selector, String> total = counter -> each.sum(rate.apply(counter));
      return Optional.of(each.arrivals(total))
          .filter(parts -> !parts.isEmpty())
          .map(parts ->
              "%s - %s > 0".formatted(each.grouping().sumOf(parts), total.apply(each.requests())));
    });
  }

  /** A counter of errors appears with the first error, so requests without one mean none. */
  @Override
  public Optional<String> errorRate(int span) {
    return sum(each ->
        each.ofTargets(each.endings().errors(), series -> rates.of(series, span))
            .filter(any -> each.countsErrors())
            .map(errors ->
                "%s or 0 * %s".formatted(errors, each.ofTargets(rates.of(each.requests(), span)))));
  }

  /** Returns the refused and the abandoned requests per second; empty if the source counts none. */
  public Optional<String> refusedOrAbandonedRate(int span) {
    return sum(each ->
        each.ofTargets(
                Stream.concat(
                        each.refused().stream()
                            .map(status -> each.convention().requests().where(List.of(status))),
                        each.endings().abandoned().stream())
                    .toList(),
                series -> rates.of(series, span))
            .filter(any -> each.countsErrors()));
  }

  /** Returns the requests per second that failed at the callers; empty if none counts them. */
  public Optional<String> failedAtCallers(int span) {
    List<String> sums =
        candidates.get(0).endings().callers().stream()
            .flatMap(this::series)
            .map(each -> each.sum(rates.of(each.requests(), span)))
            .toList();
    return sums.isEmpty() ? Optional.empty() : Optional.of(Grouping.NONE.sumOf(sums));
  }

  /** Returns a query of the histogram of the load; empty without one. */
  public Optional<String> ofHistogram(BiFunction<Selector, ResponseTime, String> query) {
    return firstWithData(
        each -> each.histogram().map(time -> query.apply(each.ofLoad(time.series().get(0)), time)));
  }

  /** Returns the number of replicas that take their share: half the rate of the busiest one. */
  Optional<String> serving() {
    return source.perReplica() ? ofCounters(rates::surviving).map(PromQl::sharing) : ready("min");
  }

  @Override
  public Optional<String> ready(String ofProxies) {
    return firstWithData(each ->
        each.convention()
            .ready()
            .map(gauge ->
                "%s(%s)"
                    .formatted(
                        ofProxies,
                        each.targets()
                            .sumBy(
                                PromQl.REPORTER_LABELS,
                                PromQl.selector(gauge.where(each.matchers().subList(0, 1)))))));
  }

  @Override
  public Optional<String> ofCounters(Function<Selector, String> expression) {
    return Optional.of(first(each -> expression.apply(each.requests())));
  }

  @Override
  public Optional<String> ofReporters(Function<Selector, String> expression) {
    return ofCounters(
        counter -> settings.ofReporters(target().identity(), counter, grouping(), expression));
  }

  @Override
  public Optional<String> sumOfCounters(Function<Selector, String> expression) {
    return sum(each ->
        Optional.of(each.ofTargets(expression.apply(each.ofLoad(each.convention().requests())))));
  }

  @Override
  public boolean isCountedByProxy() {
    return !source.perReplica();
  }

  @Override
  public List<String> blindSpots() {
    if (source.model().isPresent()) {
      return List.of(
          "a client that gives up before its first token is in no counter, and is estimated from the waiting requests");
    }
    SourceSeries first = candidates().get(0);
    return (first.countsErrors() ? first.endings() : Endings.UNKNOWN).blindSpots();
  }

  @Override
  public List<String> counterNames() {
    return source.conventions().stream().map(each -> each.requests().metric()).distinct().toList();
  }

  @Override
  public String remedy() {
    List<String> labels =
        source.conventions().stream()
            .flatMap(each -> each.naming().labels().stream())
            .distinct()
            .toList();
    List<LabelMatcher> all = candidates().get(0).matchers();
    List<LabelMatcher> further = all.subList(1, all.size());
    return "looked for %s in the label %s%s; check the load's name and matchers: optimizer doctor lists the loads that Prometheus has"
        .formatted(
            PromQl.quoted(target().identity().loadOrDefault().name()),
            String.join(" or ", labels),
            further.isEmpty() ? "" : ", with " + LabelMatcher.text(further));
  }
}
