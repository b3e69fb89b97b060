package io.productify.optimizer.adapters.prometheus;

import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.source.Endings;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.LoadSource;
import io.productify.optimizer.load.source.LoadSource.Convention;
import io.productify.optimizer.load.source.LoadSource.ResponseTime;
import io.productify.optimizer.load.source.Naming;
import io.productify.optimizer.load.source.Selector;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A load in the series of a {@link LoadSource}. Each query joins the sums of all conventions and
 * name labels with {@code or}. A sum has no labels, so at each moment the first one with data wins:
 * no request counts twice, and the history goes on when a program changes its names.
 */
final class SourceQueries implements LoadQueries {

  private final SeriesSettings settings;
  private final LoadSource source;
  private final ScalingTarget target;
  private final Dialect dialect;
  private final List<SourceSeries> candidates;

  SourceQueries(SeriesSettings settings, LoadSource source, ScalingTarget target, Dialect dialect) {
    this.settings = settings;
    this.source = source;
    this.target = target;
    this.dialect = dialect;
    this.candidates = source.conventions().stream().flatMap(this::series).toList();
  }

  @Override
  public Optional<SourceQueries> ofSource() {
    return Optional.of(this);
  }

  SeriesSettings settings() {
    return settings;
  }

  LoadSource source() {
    return source;
  }

  ScalingTarget target() {
    return target;
  }

  @Override
  public Dialect dialect() {
    return dialect;
  }

  /** Returns the series of each convention and name label, in the order in which they are tried. */
  List<SourceSeries> candidates() {
    return candidates;
  }

  /** Returns the series of the application under each name label of a convention. */
  Stream<SourceSeries> series(Convention convention) {
    return convention
        .naming()
        .eachLabel()
        .map(
            naming -> {
              String label = naming.labels().get(0);
              List<LabelMatcher> matchers =
                  settings.matchersOf(target.identity(), label, naming.namespaceLabel());
              matchers.set(0, PromQl.matching(label, naming.valueOf(matchers.get(0).value())));
              matchers.addAll(naming.further());
              boolean ofService =
                  label.equals(Naming.EXPORTED + "service")
                      || (source.perReplica() && naming.serviceIsName());
              ScrapeTargets targets =
                  ofService ? ScrapeTargets.ANY.behindServices() : ScrapeTargets.ANY;
              return new SourceSeries(
                  convention.with(naming),
                  matchers,
                  targets.namedBy(label),
                  dialect,
                  target.refusalsApart());
            });
  }

  /** A load that is changing its convention has none. */
  @Override
  public List<LabelMatcher> ownMatchers() {
    List<SourceSeries> all = candidates();
    return all.size() == 1
            && all.get(0).endings().callers().stream()
                .allMatch(caller -> caller.naming().labels().size() == 1)
        ? ownMatchers(all.get(0))
        : List.of();
  }

  List<LabelMatcher> ownMatchers(SourceSeries series) {
    int end = series.matchers().size() - series.convention().naming().further().size();
    return settings.ownOf(target.identity(), series.matchers().subList(0, end));
  }

  Optional<String> firstWithData(Function<SourceSeries, Optional<String>> query) {
    return candidates().stream()
        .map(query)
        .flatMap(Optional::stream)
        .reduce("%s or on () %s"::formatted)
        .map("(%s)"::formatted);
  }

  @Override
  public String requestRate(int span) {
    return sumOfCounters(counter -> PromQl.rate(counter, span, dialect)).orElseThrow();
  }

  @Override
  public String rateOfAll(int span) {
    return firstWithData(each -> Optional.of(each.sumOfRates(each.requests(), span))).orElseThrow();
  }

  @Override
  public Map<Series.Metric, String> window(int span) {
    Map<Series.Metric, String> queries = new LinkedHashMap<>();
    queries.put(REQUESTS, requestRate(span));
    firstWithData(each -> each.convention().responseTime().map(time -> seconds(each, time, span)))
        .ifPresent(query -> queries.put(RESPONSE_SECONDS, query));
    firstWithData(each -> each.convention().responseTime().map(time -> answers(each, time, span)))
        .ifPresent(query -> queries.put(RESPONSES, query));
    return queries;
  }

  /** Returns the seconds that are spent on answers, per second. */
  private static String seconds(SourceSeries each, ResponseTime time, int span) {
    List<Selector> series = time.series().stream().map(each::ofLoad).toList();
    String spent =
        time.histogram()
            ? each.sumOfRates(series.get(0).part("_sum"), span)
            : PromQl.sumOf(
                    series.stream()
                        .map(gauge -> "avg(%s > 0)".formatted(PromQl.selector(gauge)))
                        .toList())
                + " * "
                + answers(each, time, span);
    return inSeconds(spent, time);
  }

  private static String answers(SourceSeries each, ResponseTime time, int span) {
    return each.sumOfRates(
        each.ofLoad(
            time.histogram() ? time.series().get(0).part("_count") : each.convention().requests()),
        span);
  }

  private static String inSeconds(String query, ResponseTime time) {
    return time.unitsPerSecond() == 1 ? query : "(%s) / %d".formatted(query, time.unitsPerSecond());
  }

  @Override
  public Optional<String> withoutWork(Function<Selector, String> rate) {
    return firstWithData(
        each -> each.sumOf(each.convention().requests(), each.withoutWork(), rate));
  }

  @Override
  public Optional<String> secondsWithoutWork(int span) {
    return firstWithData(
        each ->
            each.histogram()
                .flatMap(
                    time ->
                        Stream.of("_sum", "_count")
                            .flatMap(
                                part ->
                                    each
                                        .sumOf(
                                            time.series().get(0).part(part),
                                            each.withoutWork(),
                                            series -> PromQl.rate(series, span, dialect))
                                        .stream())
                            .reduce("%s / %s"::formatted)
                            .map(mean -> inSeconds(mean, time))));
  }

  @Override
  public Optional<String> unanswered(Function<Selector, String> rate) {
    return firstWithData(
        each -> each.unanswered(counter -> each.sum(rate.apply(counter)), List.of()));
  }

  /** A counter of errors appears with the first error, so requests without one mean none. */
  @Override
  public Optional<String> errorRate(int span) {
    return firstWithData(
        each ->
            each.sumOf(each.endings().errors(), series -> PromQl.rate(series, span, dialect))
                .filter(any -> each.countsErrors())
                .map(
                    errors ->
                        "%s or 0 * %s".formatted(errors, each.sumOfRates(each.requests(), span))));
  }

  @Override
  public Optional<String> refusedOrAbandonedRate(int span) {
    return firstWithData(
        each ->
            each.sumOf(
                    Stream.concat(
                            each.refused().stream()
                                .map(status -> each.convention().requests().where(List.of(status))),
                            each.endings().abandoned().stream())
                        .toList(),
                    series -> PromQl.rate(series, span, dialect))
                .filter(any -> each.countsErrors()));
  }

  @Override
  public Optional<String> latency(int span, double percent) {
    return ofHistogram(
        (series, time) ->
            inSeconds(PromQl.latency(series.part("_bucket"), percent / 100, span, dialect), time));
  }

  @Override
  public Optional<String> latencyFloor(int span, double percent) {
    return ofHistogram(
        (series, time) ->
            inSeconds(PromQl.latencyFloor(series.part("_bucket"), percent / 100, span), time));
  }

  @Override
  public Optional<String> latencyBuckets(int span) {
    return ofHistogram(
        (series, time) ->
            SlowShareQueries.summed(series.part("_bucket"), time.unitsPerSecond(), span));
  }

  /** Returns a query of the histogram of the load; empty without one. */
  Optional<String> ofHistogram(BiFunction<Selector, ResponseTime, String> query) {
    return firstWithData(
        each -> each.histogram().map(time -> query.apply(each.ofLoad(time.series().get(0)), time)));
  }

  /** Returns the number of replicas that take their share: half the rate of the busiest one. */
  Optional<String> serving(RateSpans spans) {
    return source.perReplica()
        ? ofCounters(requests -> PromQl.sharing(PromQl.survivingRate(requests, spans, dialect)))
        : ready("min");
  }

  @Override
  public Optional<String> ready(String ofProxies) {
    return firstWithData(
        each ->
            each.convention()
                .ready()
                .map(
                    gauge ->
                        "%s(%s)"
                            .formatted(
                                ofProxies,
                                each.targets()
                                    .sumBy(
                                        PromQl.REPORTER_LABELS,
                                        PromQl.selector(
                                            gauge.where(each.matchers().subList(0, 1)))))));
  }

  @Override
  public Optional<String> ofCounters(Function<Selector, String> expression) {
    return firstWithData(each -> Optional.of(expression.apply(each.requests())));
  }

  @Override
  public Optional<String> ofReporters(Function<Selector, String> expression) {
    return ofCounters(
        counter -> SeriesSettings.orWithoutNegative(target.identity(), counter, expression));
  }

  @Override
  public Optional<String> sumOfCounters(Function<Selector, String> expression) {
    return firstWithData(
        each -> Optional.of(each.sum(expression.apply(each.ofLoad(each.convention().requests())))));
  }

  @Override
  public boolean isCountedByProxy() {
    return !source.perReplica();
  }

  @Override
  public List<String> blindSpots() {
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
            PromQl.quoted(target.identity().loadOrDefault().name()),
            String.join(" or ", labels),
            further.isEmpty() ? "" : ", with " + LabelMatcher.text(further));
  }
}
