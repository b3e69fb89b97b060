package io.productify.optimizer.simulation.prometheus;

import java.util.Optional;
import java.util.function.LongToDoubleFunction;

/** The results of the queries about a queue. */
record QueueResults(TimeSeries arrived, TimeSeries done, int partitions) {

  /** Returns the result of a query; empty if it is about something else. */
  Optional<LongToDoubleFunction> of(NamedQuery query) {
    int fresh = query.span();
    int span = (int) query.number("offset (\\d+)s");
    int memory = (int) query.number("\\[(\\d+)s] offset");
    return switch (query.name()) {
      case "convention 0" -> Optional.of(arrived::at);
      case "convention 1" -> Optional.of(at -> Double.NaN);
      case "pfy_total_requests", "rabbitmq_queue_messages", "kafka_consumergroup_lag" ->
          Optional.of(
              at -> Math.rint(arrived.last(at, fresh) - arrived.last(at - span, fresh)) / span);
      case "queue_done" ->
          Optional.of(at -> Math.rint(done.last(at, fresh) - done.last(at - span, memory)));
      case "queue_backlog" ->
          Optional.of(at -> Math.rint(arrived.last(at, fresh) - done.last(at, fresh)));
      case "queue_partitions", "queue_topic_partitions" ->
          Optional.of(at -> Double.isNaN(arrived.last(at, fresh)) ? Double.NaN : partitions);
      default -> Optional.empty();
    };
  }
}
