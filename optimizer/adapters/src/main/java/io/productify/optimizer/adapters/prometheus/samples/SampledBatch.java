package io.productify.optimizer.adapters.prometheus.samples;

import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.client.QueryFailure;
import io.productify.optimizer.adapters.prometheus.promql.Dialect;
import io.productify.optimizer.adapters.prometheus.queries.ListQuery;
import io.productify.optimizer.adapters.prometheus.queries.Load;
import io.productify.optimizer.adapters.prometheus.queries.LoadQueries;
import io.productify.optimizer.adapters.prometheus.queries.SteadyFirst;
import io.productify.optimizer.adapters.prometheus.samples.SampledLoad.Derived;
import io.smallrye.mutiny.Uni;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The loads of a batch, with the answers that their samples gave.
 *
 * @param sampled lacks the loads for which the store evaluates all queries
 */
public record SampledBatch(
    List<Load> loads, Map<Load, SampledLoad.Answers> sampled, Dialect dialect) {

  public boolean hasAny() {
    return !sampled.isEmpty();
  }

  /**
   * Returns the answer of each load. The store gets only the queries that samples do not answer.
   */
  public Uni<List<Optional<PrometheusAnswer>>> send(
      Function<SampledLoad.Answers, Optional<Derived>> derive,
      Function<LoadQueries, ListQuery<Optional<PrometheusAnswer>>> write,
      Function<Map<String, String>, Uni<PrometheusAnswer>> ask) {
    Map<Load, Derived> derived = new HashMap<>();
    Map<Set<String>, List<Load>> byNames = new LinkedHashMap<>();
    for (Load load : loads) {
      Optional<Derived> own = Optional.ofNullable(sampled.get(load)).flatMap(derive);
      own.ifPresent(answer -> derived.put(load, answer));
      byNames
          .computeIfAbsent(own.map(Derived::names).orElse(Set.of()), any -> new ArrayList<>())
          .add(load);
    }
    List<Uni<List<Optional<PrometheusAnswer>>>> asked = new ArrayList<>();
    byNames.forEach((names, some) ->
        asked.add(SteadyFirst.send(some, dialect, write.andThen(all -> all.without(names)), ask)));
    List<Load> order = byNames.values().stream().flatMap(List::stream).toList();
    return QueryFailure.ofAll(asked)
        .map(groups -> groups.stream().flatMap(List::stream).toList())
        .map(answers ->
            loads.stream()
                .map(load ->
                    answers
                        .get(order.indexOf(load))
                        .map(rest -> joined(Optional.ofNullable(derived.get(load)), rest)))
                .toList());
  }

  private static PrometheusAnswer joined(Optional<Derived> derived, PrometheusAnswer rest) {
    return derived
        .map(Derived::answer)
        .map(own -> PrometheusAnswer.joined(own.asked(), List.of(own, rest)))
        .orElse(rest);
  }
}
