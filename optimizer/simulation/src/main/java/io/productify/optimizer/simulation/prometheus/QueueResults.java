package io.productify.optimizer.simulation.prometheus;

import io.productify.optimizer.simulation.service.Exported;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongToDoubleFunction;
import java.util.function.ToDoubleFunction;

/**
 * The results of the queries about a queue.
 *
 * @param arrived the sum of the items that have come
 * @param exported the samples of each series of the broker
 */
record QueueResults(TimeSeries arrived, Map<Exported, TimeSeries> exported) {

  /** Returns the result of a query; empty if it is about something else. */
  Optional<List<QueryResults.Result>> of(NamedQuery query) {
    int fresh = query.span();
    int span = (int) query.number("offset (\\d+)s");
    return switch (query.name()) {
      case "convention 0" -> one(arrived::at);
      case "convention 1" -> Optional.of(List.of());
      case "pfy_total_requests", "rabbitmq_queue_messages", "kafka_consumergroup_lag" ->
          one(at -> Math.rint(arrived.last(at, fresh) - arrived.last(at - span, fresh)) / span);
      case "finished" -> one(at -> finished(at, span));
      case "response seconds" ->
          one(at -> 1000 * sum("queue_backlog", one -> one.mean(at, span)) / finished(at, span));
      default ->
          Optional.of(
                  exported.entrySet().stream()
                      .filter(series -> series.getKey().query().equals(query.name()))
                      .map(series ->
                          new QueryResults.Result(
                              series.getKey().labels(), at -> series.getValue().last(at, fresh)))
                      .toList())
              .filter(results -> !results.isEmpty());
    };
  }

  private double finished(long at, int span) {
    return sum(
            "queue_done",
            one -> Math.max(0, one.last(at, span / 2) - one.last(at - span, span / 2)))
        / span;
  }

  private double sum(String name, ToDoubleFunction<TimeSeries> value) {
    return exported.entrySet().stream()
        .filter(series -> series.getKey().query().equals(name))
        .map(Map.Entry::getValue)
        .mapToDouble(value)
        .sum();
  }

  private static Optional<List<QueryResults.Result>> one(LongToDoubleFunction value) {
    return Optional.of(List.of(new QueryResults.Result(Map.of(), value)));
  }
}
