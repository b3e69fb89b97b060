package io.productify.optimizer.adapters.prometheus;

import io.productify.optimizer.load.Outcomes;
import io.productify.optimizer.load.source.Endings;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.LoadSource;
import io.productify.optimizer.load.source.Selector;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The queries for the requests of a span by how they ended, and the reading of their answer. The
 * counter of requests is read once, by status.
 *
 * @param prefix begins the names of the queries
 */
record EndingQueries(SourceQueries load, String prefix) {

  private static final String REQUESTS = "requests";
  private static final String ERRORS = "errors";
  private static final String ABANDONED = "abandoned";
  private static final String UNANSWERED = "unanswered";
  private static final String CALLERS = "callers";

  /** The label with the index of the candidate that has answered. */
  private static final String CANDIDATE = "candidate";

  /** Errors beyond this multiple of the requests are a false sample. */
  private static final double IMPOSSIBLE = 1.05;

  /**
   * Returns the queries of the load's own counters, by their names.
   *
   * @param counter makes the increase of a counter, given series that its known targets have
   * @param gauge makes the increase of a gauge
   */
  Map<String, String> of(
      BiFunction<Selector, Selector, String> counter, Function<Selector, String> gauge) {
    List<SourceSeries> candidates = load.candidates();
    BiFunction<SourceSeries, Selector, String> increase = increases(counter);
    BiFunction<SourceSeries, List<Selector>, Optional<String>> apart =
        (each, selectors) ->
            selectors.stream()
                .filter(
                    one ->
                        each.countsErrors() && one.beyond(each.convention().requests()).isEmpty())
                .map(one -> increase.apply(each, one.where(each.matchers())))
                .reduce("%s or %s"::formatted)
                .map(query -> sum(each, query));
    Map<String, Function<SourceSeries, Optional<String>>> all = new LinkedHashMap<>();
    all.put(
        REQUESTS,
        each ->
            Optional.of(
                PromQl.labelled(
                    each.targets()
                        .sumOfMeansBy(
                            each.countsErrors() ? each.statusLabels() : List.of(),
                            increase.apply(each, each.requests())),
                    CANDIDATE,
                    Integer.toString(candidates.indexOf(each)))));
    all.put(ERRORS, each -> apart.apply(each, each.endings().errors()));
    all.put(ABANDONED, each -> apart.apply(each, each.endings().abandoned()));
    all.put(
        UNANSWERED,
        each -> {
          List<String> open =
              each.endings().arrivals().inProgress().stream()
                  .map(one -> sum(each, gauge.apply(one.where(each.matchers()))))
                  .toList();
          return open.isEmpty()
              ? Optional.empty()
              : each.unanswered(series -> sum(each, increase.apply(each, series)), open);
        });
    Map<String, String> queries = new LinkedHashMap<>();
    all.forEach(
        (name, query) ->
            load.firstWithData(query).ifPresent(text -> queries.put(prefix + name, text)));
    return queries;
  }

  /** Returns the query of the requests that failed at some callers, by its name. */
  Map<String, String> ofCallers(
      BiFunction<Selector, Selector, String> counter, Predicate<LoadSource.Convention> wanted) {
    return load.firstWithData(
            each ->
                Optional.of(
                        each.endings().callers().stream()
                            .filter(wanted)
                            .map(
                                caller ->
                                    sum(
                                        each,
                                        load.series(caller)
                                            .map(
                                                series ->
                                                    increases(counter)
                                                        .apply(series, series.requests()))
                                            .collect(Collectors.joining(" or "))))
                            .toList())
                    .filter(sums -> !sums.isEmpty())
                    .map(PromQl::sumOf))
        .map(query -> Map.of(prefix + CALLERS, query))
        .orElse(Map.of());
  }

  private BiFunction<SourceSeries, Selector, String> increases(
      BiFunction<Selector, Selector, String> counter) {
    return (each, series) ->
        counter.apply(
            series,
            SeriesSettings.withoutNegative(
                load.target().identity(), new Selector(series.metric(), each.matchers())));
  }

  private static String sum(SourceSeries each, String increases) {
    return each.targets().sumOfMeansBy(List.of(), increases);
  }

  /** Returns the series that an answer has counted; empty if it has no requests. */
  private Optional<SourceSeries> answering(PrometheusAnswer answer) {
    List<SourceSeries> candidates = load.candidates();
    return IntStream.range(0, candidates.size())
        .filter(
            i ->
                answer.series(prefix + REQUESTS).stream()
                    .anyMatch(one -> one.label(CANDIDATE).equals(Integer.toString(i))))
        .mapToObj(candidates::get)
        .findFirst();
  }

  /** Returns the rates of an answer; empty if it lacks some requests, or cannot be true. */
  Optional<Outcomes.Rates> read(PrometheusAnswer answer, int seconds) {
    // Without any replica, only callers have series.
    return answering(answer)
        .or(
            () ->
                load.candidates().stream()
                    .filter(any -> total(answer.series(prefix + CALLERS)) > 0)
                    .findFirst())
        .filter(series -> answer.whole() && series.countsErrors())
        .flatMap(series -> read(answer, series, seconds));
  }

  private Optional<Outcomes.Rates> read(PrometheusAnswer answer, SourceSeries series, int seconds) {
    List<SampleSeries> left = new ArrayList<>(answer.series(prefix + REQUESTS));
    Endings endings = series.endings();
    Function<List<Selector>, Stream<List<LabelMatcher>>> statuses =
        selectors ->
            selectors.stream()
                .flatMap(each -> each.beyond(series.convention().requests()).stream());
    double elsewhere = take(new ArrayList<>(left), endings.elsewhere().stream().map(List::of));
    double refused = take(left, endings.refused().stream().map(List::of));
    double abandoned = take(left, statuses.apply(endings.abandoned()));
    double withoutWork = take(left, endings.withoutWork().stream().map(List::of));
    double failed = take(left, statuses.apply(endings.errors()));
    double others = total(left);
    double failedApart = total(answer.series(prefix + ERRORS));
    double abandonedApart = total(answer.series(prefix + ABANDONED));
    if (failedApart > IMPOSSIBLE * others) {
      return Optional.empty();
    }
    return Optional.of(
        new Outcomes.Rates(
            Math.max(0, others - failedApart - abandonedApart) / seconds,
            (failed + failedApart) / seconds,
            refused / seconds,
            (abandoned + abandonedApart + total(answer.series(prefix + UNANSWERED))) / seconds,
            withoutWork / seconds,
            total(answer.series(prefix + CALLERS)) / seconds,
            elsewhere / seconds));
  }

  /** Removes the series that meet all conditions of some status, and returns their sum. */
  private static double take(List<SampleSeries> left, Stream<List<LabelMatcher>> statuses) {
    List<SampleSeries> taken =
        statuses
            .flatMap(status -> left.stream().filter(SampleSeries.meeting(status)))
            .distinct()
            .toList();
    left.removeAll(taken);
    return total(taken);
  }

  private static double total(List<SampleSeries> series) {
    return PrometheusAnswer.finite(series).filter(value -> value > 0).sum();
  }
}
