package io.productify.optimizer.simulation.prometheus;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongToDoubleFunction;

/** The results of the queries about the tokens and the batches of model servers. */
record ModelResults(Scrapes scrapes) {

  /** Returns the result of a query; empty if it is about something else. */
  Optional<List<QueryResults.Result>> of(NamedQuery query) {
    int span = query.span();
    TimeSeries prompt = series("prompt tokens");
    TimeSeries generated = series("generated tokens");
    TimeSeries gaps = series("gaps");
    TimeSeries gapSeconds = series("gap seconds");
    return switch (query.name()) {
      case "convention 0" -> one(generated::at);
      // The one query of a history has no name of its own.
      case "model COMPUTED_TOKENS", "vllm:time_to_first_token_seconds_count" ->
          one(at -> prompt.rate(at, span) + generated.rate(at, span));
      case "model GENERATED_TOKENS" -> one(at -> generated.rate(at, span));
      case "model FIRST_TOKENS" -> one(at -> scrapes.rate(Scrapes.REQUESTS, at, span));
      case "model TOKEN_TIME" -> one(at -> gapSeconds.rate(at, span) / gaps.rate(at, span));
      case "model READY_REPLICAS" -> one(scrapes.gauge(Scrapes.Gauge.READY)::at);
      case "model WAITING_REQUESTS" -> one(series("waiting")::at);
      case "model MOST_RUNNING" -> one(series("most running")::at);
      case "model USED_CACHE" -> one(series("used cache")::at);
      default -> Optional.empty();
    };
  }

  private TimeSeries series(String name) {
    return scrapes.exported().entrySet().stream()
        .filter(each -> each.getKey().query().equals(name))
        .map(Map.Entry::getValue)
        .findAny()
        .orElseThrow();
  }

  private static Optional<List<QueryResults.Result>> one(LongToDoubleFunction value) {
    return Optional.of(List.of(new QueryResults.Result(Map.of(), value)));
  }
}
