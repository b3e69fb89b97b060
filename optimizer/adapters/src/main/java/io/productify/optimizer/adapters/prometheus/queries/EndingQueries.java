package io.productify.optimizer.adapters.prometheus.queries;

import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.client.SampleSeries;
import io.productify.optimizer.adapters.prometheus.promql.Grouping;
import io.productify.optimizer.adapters.prometheus.promql.PromQl;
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
public record EndingQueries(SourceQueries load, String prefix) {

  static final String REQUESTS = "requests";
  private static final String ERRORS = "errors";
  private static final String ABANDONED = "abandoned";
  private static final String ARRIVALS = "arrivals %d.%d";
  private static final String CALLERS = "callers";

  /** The label with the index of the candidate that has answered. */
  public static final String CANDIDATE = "candidate";

  /** Errors beyond this multiple of the requests are a false sample. */
  private static final double IMPOSSIBLE = 1.05;

  /**
   * Returns the queries of the load's own counters, by their names.
   *
   * @param counter makes the increase of a counter
   * @param gauge makes the increase of a gauge
   */
  Map<String, String> of(
      BiFunction<SourceSeries, Selector, String> counter,
      BiFunction<SourceSeries, Selector, String> gauge) {
    List<SourceSeries> candidates = load.candidates();
    Map<String, String> queries = new LinkedHashMap<>();
    queries.put(prefix + REQUESTS, requests(counter));
    load.sum(each -> apart(each, each.endings().errors(), counter))
        .ifPresent(query -> queries.put(prefix + ERRORS, query));
    load.sum(each -> apart(each, each.endings().abandoned(), counter))
        .ifPresent(query -> queries.put(prefix + ABANDONED, query));
    for (int i = 0; i < candidates.size(); i++) {
      List<String> parts = arrivals(candidates.get(i), counter, gauge);
      for (int part = 0; part < parts.size(); part++) {
        queries.put(prefix + ARRIVALS.formatted(i, part), parts.get(part));
      }
    }
    return queries;
  }

  private String requests(BiFunction<SourceSeries, Selector, String> counter) {
    List<SourceSeries> candidates = load.candidates();
    String ofTargets =
        load.first(each ->
            PromQl.labelled(
                each.increasesBy(statusLabels(each), counter.apply(each, each.requests())),
                CANDIDATE,
                Integer.toString(candidates.indexOf(each))));
    List<String> kept =
        Stream.concat(
                Stream.of(CANDIDATE),
                candidates.stream().flatMap(each -> statusLabels(each).stream()))
            .toList();
    return "sum %s (%s)".formatted(load.grouping().by(kept), ofTargets);
  }

  public static List<String> statusLabels(SourceSeries each) {
    return each.countsErrors() ? each.statusLabels() : List.of();
  }

  /** Returns the increase of those counters that are no part of the counter of requests. */
  private static Optional<String> apart(
      SourceSeries each,
      List<Selector> selectors,
      BiFunction<SourceSeries, Selector, String> counter) {
    return selectors.stream()
        .filter(one -> each.countsErrors() && one.beyond(each.convention().requests()).isEmpty())
        .map(one -> counter.apply(each, one.where(each.matchers())))
        .reduce("%s or %s"::formatted)
        .map(query -> each.increasesBy(List.of(), query));
  }

  /**
   * Returns the queries whose sum is the arrivals that have ended. As one, those of Envoy would be
   * too long.
   */
  private static List<String> arrivals(
      SourceSeries each,
      BiFunction<SourceSeries, Selector, String> counter,
      BiFunction<SourceSeries, Selector, String> gauge) {
    List<String> arrived = each.arrivals(series -> sum(each, counter.apply(each, series)));
    List<String> open =
        each.endings().arrivals().inProgress().stream()
            .map(one -> "-" + sum(each, gauge.apply(each, one.where(each.matchers()))))
            .toList();
    return arrived.isEmpty() || open.isEmpty()
        ? List.of()
        : Stream.concat(arrived.stream(), open.stream()).toList();
  }

  /** Returns the query of the requests that failed at some callers, by its name. */
  Map<String, String> ofCallers(
      BiFunction<SourceSeries, Selector, String> counter, Predicate<LoadSource.Convention> wanted) {
    return load.firstWithData(each ->
            Optional.of(
                    each.endings().callers().stream()
                        .filter(wanted)
                        .map(caller -> ofCaller(load.series(caller).toList(), counter))
                        .toList())
                .filter(sums -> !sums.isEmpty())
                .map(Grouping.NONE::sumOf))
        .map(query -> Map.of(prefix + CALLERS, query))
        .orElse(Map.of());
  }

  private static String ofCaller(
      List<SourceSeries> labels, BiFunction<SourceSeries, Selector, String> counter) {
    return sum(
        labels.get(0),
        labels.stream()
            .map(series -> counter.apply(series, series.requests()))
            .collect(Collectors.joining(" or ")));
  }

  private static String sum(SourceSeries each, String increases) {
    return each.grouping().sum(each.increasesBy(List.of(), increases));
  }

  /** Returns the rates of an answer; empty if it lacks some requests, or cannot be true. */
  Optional<Outcomes.Rates> read(PrometheusAnswer answer, int seconds) {
    List<Integer> answering =
        IntStream.range(0, load.candidates().size())
            .filter(i -> !requestsOf(answer, i).isEmpty())
            .boxed()
            .toList();
    double atCallers = total(answer.series(prefix + CALLERS));
    // Without any replica, only callers have series.
    List<Integer> counted = answering.isEmpty() && atCallers > 0 ? List.of(0) : answering;
    if (counted.isEmpty()
        || !answer.whole()
        || !counted.stream().map(load.candidates()::get).allMatch(SourceSeries::countsErrors)) {
      return Optional.empty();
    }
    ByStatus all = new ByStatus();
    counted.forEach(i -> all.add(requestsOf(answer, i), load.candidates().get(i)));
    double failedApart = total(answer.series(prefix + ERRORS));
    double abandonedApart = total(answer.series(prefix + ABANDONED));
    if (failedApart > IMPOSSIBLE * all.others) {
      return Optional.empty();
    }
    return Optional.of(
        new Outcomes.Rates(
            Math.max(0, all.others - failedApart - abandonedApart) / seconds,
            (all.failed + failedApart) / seconds,
            all.refused / seconds,
            (all.abandoned + abandonedApart + unanswered(answer, counted.get(0))) / seconds,
            all.withoutWork / seconds,
            atCallers / seconds,
            all.elsewhere / seconds));
  }

  private List<SampleSeries> requestsOf(PrometheusAnswer answer, int candidate) {
    return answer.series(prefix + REQUESTS).stream()
        .filter(one -> one.label(CANDIDATE).equals(Integer.toString(candidate)))
        .toList();
  }

  /** Returns the arrivals that have ended without an answer. */
  private double unanswered(PrometheusAnswer answer, int candidate) {
    Endings.Arrivals arrivals = load.candidates().get(candidate).endings().arrivals();
    int parts =
        arrivals.counters().size() + arrivals.retries().size() + arrivals.inProgress().size();
    double ended =
        IntStream.range(0, parts)
            .mapToDouble(part ->
                PrometheusAnswer.finite(answer.series(prefix + ARRIVALS.formatted(candidate, part)))
                    .sum())
            .sum();
    return Math.max(0, ended - total(answer.series(prefix + REQUESTS)));
  }

  /** The requests of a span, by their statuses. */
  private static final class ByStatus {
    private double elsewhere;
    private double refused;
    private double abandoned;
    private double withoutWork;
    private double failed;
    private double others;

    void add(List<SampleSeries> requests, SourceSeries series) {
      List<SampleSeries> left = new ArrayList<>(requests);
      Endings endings = series.endings();
      Function<List<Selector>, Stream<List<LabelMatcher>>> statuses =
          selectors ->
              selectors.stream()
                  .flatMap(each -> each.beyond(series.convention().requests()).stream());
      elsewhere += take(new ArrayList<>(left), endings.elsewhere().stream().map(List::of));
      refused += take(left, endings.refused().stream().map(List::of));
      abandoned += take(left, statuses.apply(endings.abandoned()));
      withoutWork += take(left, endings.withoutWork().stream().map(List::of));
      failed += take(left, statuses.apply(endings.errors()));
      others += total(left);
    }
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
