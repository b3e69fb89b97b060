package io.productify.optimizer.adapters.prometheus.promql;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The labels that tell the applications of a query apart. Each aggregation and join keeps them, so
 * the store computes for each application what a query for it alone would.
 */
public record Grouping(List<String> labels) {

  public static final Grouping NONE = new Grouping(List.of());

  /** Writes the clause of an aggregation that keeps further labels. */
  public String by(List<String> further) {
    return "by " + with(further);
  }

  /** Writes the clause of a join on further labels. */
  public String on(List<String> further) {
    return "on " + with(further);
  }

  /** Returns one series for each application, by an operator such as {@code max}. */
  public String aggregate(String operator, String series) {
    return labels.isEmpty()
        ? "%s(%s)".formatted(operator, series)
        : "%s %s (%s)".formatted(operator, by(List.of()), series);
  }

  public String sum(String series) {
    return aggregate("sum", series);
  }

  /** Returns the sum of those queries that have a result. */
  public String sumOf(List<String> queries) {
    Map<String, String> numbered = new LinkedHashMap<>();
    queries.forEach(query -> numbered.put(Integer.toString(numbered.size()), query));
    return queries.size() == 1 ? queries.get(0) : sum(PromQl.together(numbered));
  }

  private String with(List<String> further) {
    return PromQl.labels(Stream.concat(further.stream(), labels.stream()).toList());
  }
}
