package io.productify.optimizer.adapters.prometheus.queries;

import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.client.SampleSeries;
import io.productify.optimizer.adapters.prometheus.promql.Grouping;
import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.productify.optimizer.load.source.LabelMatcher;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The applications that a query is written for. A single one is a list of one.
 *
 * @param matchers select the series of all of them
 * @param grouping the labels in which they differ
 * @param own for each of them, its conditions on these labels
 */
public record Members(
    List<LabelMatcher> matchers, Grouping grouping, List<List<LabelMatcher>> own) {

  /**
   * @param each the conditions of each application, on the same labels and in the same order
   */
  static Members of(List<List<LabelMatcher>> each) {
    List<LabelMatcher> matchers = new ArrayList<>(each.get(0));
    List<Integer> differing =
        IntStream.range(0, matchers.size())
            .filter(i -> each.stream().anyMatch(one -> !one.get(i).equals(matchers.get(i))))
            .boxed()
            .toList();
    differing.forEach(i -> matchers.set(i, union(each.stream().map(one -> one.get(i)).toList())));
    return new Members(
        matchers,
        new Grouping(differing.stream().map(i -> matchers.get(i).label()).toList()),
        each.stream().map(one -> differing.stream().map(one::get).toList()).toList());
  }

  private static LabelMatcher union(List<LabelMatcher> names) {
    return new LabelMatcher(
        names.get(0).label(),
        "=~",
        names.stream()
            .map(one -> one.operator().equals("=") ? PromQl.literal(one.value()) : one.value())
            .distinct()
            .collect(Collectors.joining("|")));
  }

  /** Returns the part of an answer that belongs to each application, with all warnings. */
  public List<PrometheusAnswer> split(PrometheusAnswer answer) {
    Collection<List<SampleSeries>> byName =
        answer.series().stream().collect(Collectors.groupingBy(this::nameOf)).values();
    return own.stream()
        .map(SampleSeries::meeting)
        .map(selects ->
            answer.with(
                byName.stream()
                    .filter(series -> selects.test(series.get(0)))
                    .flatMap(List::stream)
                    .toList()))
        .toList();
  }

  /**
   * Does the same, but one whose series have several names, as aliases have, gets none: the store
   * has not added them.
   */
  public List<Optional<PrometheusAnswer>> splitSums(PrometheusAnswer answer) {
    return split(answer).stream()
        .map(part ->
            Optional.of(part)
                .filter(any -> part.series().stream().map(this::nameOf).distinct().count() <= 1))
        .toList();
  }

  private List<String> nameOf(SampleSeries series) {
    return series.labels(grouping.labels());
  }
}
