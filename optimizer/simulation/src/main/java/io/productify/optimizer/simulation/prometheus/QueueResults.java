package io.productify.optimizer.simulation.prometheus;

import static io.productify.optimizer.simulation.prometheus.QueryResults.one;

import io.productify.optimizer.simulation.prometheus.QueryResults.Result;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** The results of the queries about a queue. Its arrivals are the requests of the one proxy. */
record QueueResults(Scrapes scrapes) {

  /** Answers any other query as for a service. */
  List<Result> of(NamedQuery query) {
    TimeSeries arrived = scrapes.ofEachProxy(Scrapes.REQUESTS).findFirst().orElseThrow();
    int fresh = query.span();
    int span = (int) query.number("offset (\\d+)s");
    return switch (query.name()) {
      case "convention 0" -> one(arrived::at);
      case "convention 1" -> List.of();
      case "pfy_total_requests", "rabbitmq_queue_messages", "kafka_consumergroup_lag" ->
          one(at -> Math.rint(arrived.last(at, fresh) - arrived.last(at - span, fresh)) / span);
      case "finished" -> one(at -> finished(at, span));
      case "response seconds" ->
          one(at -> 1000 * sum("queue_backlog", one -> one.mean(at, span)) / finished(at, span));
      default -> {
        List<Result> ofBroker =
            scrapes
                .exported(query.name())
                .map(series ->
                    new Result(series.getKey().labels(), at -> series.getValue().last(at, fresh)))
                .toList();
        yield ofBroker.isEmpty() ? new QueryResults(scrapes).ofService(query) : ofBroker;
      }
    };
  }

  private double finished(long at, int span) {
    return sum(
            "queue_done",
            one -> Math.max(0, one.last(at, span / 2) - one.last(at - span, span / 2)))
        / span;
  }

  private double sum(String name, ToDoubleFunction<TimeSeries> value) {
    return scrapes.exported(name).map(Map.Entry::getValue).mapToDouble(value).sum();
  }
}
