package io.productify.optimizer.metrics.prometheus;

import io.productify.optimizer.metrics.Identity;
import io.productify.optimizer.metrics.Series;
import io.productify.optimizer.metrics.load.LabelMatcher;
import io.productify.optimizer.metrics.load.LoadSource;
import io.productify.optimizer.metrics.load.LoadSource.Convention;
import io.productify.optimizer.metrics.load.LoadSource.ResponseTime;
import io.productify.optimizer.metrics.load.Selector;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A load in the series of a {@link LoadSource}. Each query joins the sums of all conventions and
 * name labels with {@code or}. A sum has no labels, so at each moment the first one with data wins:
 * no request counts twice, and the history goes on when a program changes its names.
 */
record SourceQueries(SeriesSettings settings, LoadSource source, Identity identity, Dialect dialect)
    implements LoadQueries {

  /** The label that tells the units of a bucket's bound in a second. */
  static final String UNITS = "units";

  /** A convention, and the matchers that select the application by one of its name labels. */
  private record Candidate(Convention convention, List<LabelMatcher> matchers) {

    Selector requests() {
      return convention.requests().where(matchers);
    }
  }

  private Stream<Candidate> candidates() {
    return source.conventions().stream()
        .flatMap(
            convention ->
                convention.nameLabels().stream()
                    .map(label -> settings.matchersOf(identity, label, convention.namespaceLabel()))
                    .map(matchers -> new Candidate(convention, matchers)));
  }

  private Optional<String> firstWithData(Function<Candidate, Optional<String>> query) {
    List<String> queries = candidates().map(query).flatMap(Optional::stream).toList();
    return queries.isEmpty()
        ? Optional.empty()
        : Optional.of("(" + String.join(" or ", queries) + ")");
  }

  private String sumOfRates(Selector counter, int span) {
    return "sum(%s)".formatted(PromQl.rate(counter, span, dialect));
  }

  @Override
  public String requestRate(int span) {
    return firstWithData(each -> Optional.of(sumOfRates(each.requests(), span))).orElseThrow();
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
  private String seconds(Candidate candidate, ResponseTime time, int span) {
    Selector series = time.series().where(candidate.matchers());
    String spent =
        time.histogram()
            ? sumOfRates(series.part("_sum"), span)
            : "avg(%s > 0) * %s".formatted(PromQl.selector(series), answers(candidate, time, span));
    return inSeconds(spent, time);
  }

  private String answers(Candidate candidate, ResponseTime time, int span) {
    return sumOfRates(
        time.histogram()
            ? time.series().where(candidate.matchers()).part("_count")
            : candidate.requests(),
        span);
  }

  private static String inSeconds(String query, ResponseTime time) {
    return time.unitsPerSecond() == 1 ? query : "(%s) / %d".formatted(query, time.unitsPerSecond());
  }

  @Override
  public Optional<String> errorRate(int span) {
    return firstWithData(candidate -> errorRate(candidate, span));
  }

  /** A counter of errors appears with the first error, so requests without one mean none. */
  private Optional<String> errorRate(Candidate candidate, int span) {
    List<Selector> errors = candidate.convention().errors();
    boolean dotted =
        errors.stream()
            .flatMap(each -> each.matchers().stream())
            .anyMatch(LabelMatcher::hasDottedLabel);
    if (errors.isEmpty() || (dotted && !dialect.dottedLabels())) {
      return Optional.empty();
    }
    String rates =
        errors.stream()
            .map(each -> PromQl.rate(each.where(candidate.matchers()), span, dialect))
            .collect(Collectors.joining(" or "));
    return Optional.of(
        "sum(%s) or 0 * %s".formatted(rates, sumOfRates(candidate.requests(), span)));
  }

  @Override
  public Optional<String> latency(int span, double percent) {
    return ofHistogram(
        (series, time) ->
            inSeconds(PromQl.latency(series.part("_bucket"), percent / 100, span, dialect), time));
  }

  private Optional<String> ofHistogram(BiFunction<Selector, ResponseTime, String> query) {
    return firstWithData(each -> histogram(each, query));
  }

  private static Optional<String> histogram(
      Candidate candidate, BiFunction<Selector, ResponseTime, String> query) {
    return candidate
        .convention()
        .responseTime()
        .filter(ResponseTime::histogram)
        .map(time -> query.apply(time.series().where(candidate.matchers()), time));
  }

  /** Conventions may have other bounds, so the first with any bucket gives all of them. */
  @Override
  public Optional<String> buckets(int span) {
    return candidates()
        .flatMap(
            each ->
                histogram(
                    each,
                    (series, time) ->
                        "label_replace(sum by (le) (%s),\"%s\",\"%d\",\"\",\"\")"
                            .formatted(
                                PromQl.rate(series.part("_bucket"), span, dialect),
                                UNITS,
                                time.unitsPerSecond()))
                    .stream())
        .reduce("%s or on () %s"::formatted);
  }

  @Override
  public Optional<String> nativeSlowShare(int span, double seconds) {
    return ofHistogram(
            (series, time) ->
                PromQl.nativeShareAbove(series, seconds * time.unitsPerSecond(), span))
        .filter(any -> dialect.nativeHistograms());
  }

  /** A replica takes its share if it has half the rate of the busiest one. */
  @Override
  public Optional<String> serving(int span) {
    if (source.perReplica()) {
      return ofCounters(requests -> PromQl.sharing(PromQl.rate(requests, span, dialect)));
    }
    return firstWithData(
        each ->
            each.convention()
                .ready()
                .map(
                    gauge ->
                        "min(sum by (instance) (%s))"
                            .formatted(
                                PromQl.selector(gauge.where(each.matchers().subList(0, 1))))));
  }

  @Override
  public Optional<String> ofCounters(Function<Selector, String> expression) {
    return firstWithData(each -> Optional.of(expression.apply(each.requests())));
  }

  @Override
  public boolean isCountedByProxy() {
    return !source.perReplica();
  }

  @Override
  public List<String> counterNames() {
    return source.conventions().stream().map(each -> each.requests().metric()).distinct().toList();
  }

  @Override
  public String remedy() {
    List<String> labels =
        source.conventions().stream()
            .flatMap(each -> each.nameLabels().stream())
            .distinct()
            .toList();
    List<LabelMatcher> all =
        settings.matchersOf(identity, labels.get(0), source.conventions().get(0).namespaceLabel());
    List<LabelMatcher> further = all.subList(1, all.size());
    return "looked for %s in the label %s%s; check load and load_matchers in the policy: optimizer doctor lists the loads that Prometheus has"
        .formatted(
            PromQl.quoted(identity.loadOrDefault().name()),
            String.join(" or ", labels),
            further.isEmpty() ? "" : ", with " + LabelMatcher.text(further));
  }
}
