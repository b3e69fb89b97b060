package io.productify.optimizer.adapters.prometheus.queries;

import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.client.QueryFailure;
import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.smallrye.mutiny.Uni;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * The queries for a list of applications.
 *
 * @param named the queries by their names
 * @param split returns the result of each application from their answer
 */
public record ListQuery<R>(Map<String, String> named, Function<PrometheusAnswer, List<R>> split) {

  public ListQuery<R> without(Set<String> names) {
    Map<String, String> rest = new LinkedHashMap<>(named);
    rest.keySet().removeAll(names);
    return new ListQuery<>(rest, split);
  }

  /**
   * Returns the result of each application. A list whose names make a query too long is halved.
   *
   * @param write writes the queries for a part of the list
   */
  public static <M, R> Uni<List<R>> send(
      List<M> members,
      Function<List<M>, ListQuery<R>> write,
      Function<Map<String, String>, Uni<PrometheusAnswer>> ask) {
    ListQuery<R> query = write.apply(members);
    if (members.size() == 1 || PromQl.eachFits(query.named())) {
      return ask.apply(query.named()).map(query.split());
    }
    int half = members.size() / 2;
    return QueryFailure.ofAll(
            List.of(
                send(members.subList(0, half), write, ask),
                send(members.subList(half, members.size()), write, ask)))
        .map(halves -> halves.stream().flatMap(List::stream).toList());
  }
}
