package io.productify.optimizer.adapters.prometheus.queries;

import io.productify.optimizer.adapters.prometheus.promql.CounterRates;
import java.util.List;

/**
 * A load that is the result of the check's own query. Its series are added up in the store, so the
 * answer has one series.
 *
 * @param query PromQL without comments, whose parentheses match
 */
record CheckQuery(String query, CounterRates rates) implements LoadQueries {

  @Override
  public String requestRate(int span) {
    return "sum((%s))".formatted(query);
  }

  @Override
  public List<String> counterNames() {
    return List.of("the load of the check");
  }

  @Override
  public String remedy() {
    return "load is query, so the query of the check must return requests per second in the"
        + " optimizer's Prometheus; a trailing or vector(0) is no load";
  }
}
