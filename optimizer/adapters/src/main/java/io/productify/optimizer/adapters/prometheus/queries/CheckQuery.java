package io.productify.optimizer.adapters.prometheus.queries;

import io.productify.optimizer.adapters.prometheus.promql.CounterRates;
import io.productify.optimizer.load.source.NamedLoad;
import java.util.List;
import java.util.Optional;

/**
 * A load that is the result of the check's own query. Its series are added up in the store, so the
 * answer has one series.
 */
public record CheckQuery(NamedLoad load, CounterRates rates) implements LoadQueries {

  /**
   * Returns the number of scrape targets that are down, and have had series of the query. After
   * four hours a target is taken as removed, as a lost proxy is.
   */
  public Optional<String> downTargets() {
    return load.selectors().stream()
        .map("last_over_time(%s[4h])"::formatted)
        .reduce("%s or %s"::formatted)
        .map("count(up == 0 and on (job,instance) (%s))"::formatted);
  }

  @Override
  public String requestRate(int span) {
    return "sum((%s))".formatted(load.name());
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
