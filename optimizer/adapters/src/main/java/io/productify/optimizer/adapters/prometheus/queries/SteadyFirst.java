package io.productify.optimizer.adapters.prometheus.queries;

import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.promql.CounterRates;
import io.productify.optimizer.adapters.prometheus.promql.Dialect;
import io.smallrye.mutiny.Uni;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Asks a batch with queries for steady counters, which select each series less than half as often.
 * A counter that is new, late or has gone back marks the answer of its application, and only these
 * are asked again with the full queries. So the result is the same.
 */
public final class SteadyFirst {

  private SteadyFirst() {}

  public static Uni<List<Optional<PrometheusAnswer>>> send(
      List<Load> loads,
      Dialect dialect,
      Function<LoadQueries, ListQuery<Optional<PrometheusAnswer>>> write,
      Function<Map<String, String>, Uni<PrometheusAnswer>> ask) {
    Function<List<Load>, Uni<List<Optional<PrometheusAnswer>>>> inFull =
        some -> ListQuery.send(some, part -> write.apply(Load.queries(part, dialect)), ask);
    if (!(loads.get(0).queries(dialect) instanceof SourceQueries first)
        || first.dialect().nativeHistograms()
        || first.rates().spans().isFlushed()) {
      return inFull.apply(loads);
    }
    return ListQuery.send(
            loads,
            part ->
                write.apply(
                    Load.queries(part, dialect).ofSource().orElseThrow().ofSteadyCounters()),
            named -> eachOnce(named, ask))
        .flatMap(answers -> {
          List<Load> marked =
              IntStream.range(0, loads.size())
                  .filter(i -> isMarked(answers.get(i)))
                  .mapToObj(loads::get)
                  .toList();
          return marked.isEmpty()
              ? Uni.createFrom().item(answers)
              : inFull.apply(marked).map(again -> replaced(answers, again.iterator()));
        });
  }

  private static List<Optional<PrometheusAnswer>> replaced(
      List<Optional<PrometheusAnswer>> answers, Iterator<Optional<PrometheusAnswer>> again) {
    return answers.stream().map(own -> isMarked(own) ? again.next() : own).toList();
  }

  private static boolean isMarked(Optional<PrometheusAnswer> answer) {
    return answer.stream()
        .flatMapToDouble(own -> PrometheusAnswer.finite(own.series()))
        .anyMatch(value -> Math.abs(value) > Math.sqrt(CounterRates.MARK));
  }

  /** Two names have one query where the count of a histogram is the counter of requests. */
  private static Uni<PrometheusAnswer> eachOnce(
      Map<String, String> named, Function<Map<String, String>, Uni<PrometheusAnswer>> ask) {
    Map<String, String> firstNames = new HashMap<>();
    Map<String, String> distinct = new LinkedHashMap<>(named);
    distinct
        .entrySet()
        .removeIf(query -> firstNames.putIfAbsent(query.getValue(), query.getKey()) != null);
    return ask.apply(distinct)
        .map(answer ->
            answer.with(
                named.entrySet().stream()
                    .flatMap(query ->
                        answer.series(firstNames.getOrDefault(query.getValue(), "")).stream()
                            .map(series -> series.answering(query.getKey())))
                    .toList()));
  }
}
