package io.productify.optimizer.simulation.prometheus;

import static io.productify.optimizer.simulation.prometheus.QueryResults.one;

import io.productify.optimizer.load.source.ModelSeries;
import io.productify.optimizer.simulation.prometheus.QueryResults.Result;
import java.util.List;
import java.util.function.LongToDoubleFunction;

/** The results of the queries about the tokens and the batches of model servers. */
record ModelResults(Scrapes scrapes) {

  /** Answers any other query as for a service. */
  List<Result> of(NamedQuery query) {
    int span = query.span();
    TimeSeries prompt = series("prompt tokens");
    TimeSeries cached = series("cached tokens");
    TimeSeries generated = series("generated tokens");
    TimeSeries gapSeconds = series("gap seconds");
    TimeSeries waiting = series("waiting");
    TimeSeries arrivals = series("arrivals");
    LongToDoubleFunction tokens = at -> prompt.rate(at, span) + generated.rate(at, span);
    TimeSeries warmCached = series("warm cached tokens");
    TimeSeries warmPrompt = series("warm prompt tokens");
    LongToDoubleFunction warmHitRate = at -> warmCached.rate(at, span) / warmPrompt.rate(at, span);
    LongToDoubleFunction ofWarmReplicas =
        at -> {
          double hits = cached.rate(at, span);
          double missed = warmHitRate.applyAsDouble(at) * (prompt.rate(at, span) + hits) - hits;
          return tokens.applyAsDouble(at) - (missed > 0 ? missed : 0);
        };
    return switch (query.name()) {
      case "convention 0" -> one(generated::at);
      case "model COMPUTED_TOKENS" -> one(tokens);
      // The one query of a history has no name of its own. It derives the arrivals from the queue
      // of each replica; here they are counted.
      case "vllm:time_to_first_token_seconds_count" ->
          one(at ->
              ofWarmReplicas.applyAsDouble(at)
                  * Math.max(
                      1,
                      arrivals.rate(at, span)
                          / Math.max(Double.MIN_NORMAL, scrapes.rate(Scrapes.REQUESTS, at, span))));
      case "model CACHED_TOKENS" -> one(at -> cached.rate(at, span));
      case "model WARM_HIT_RATE" -> one(warmHitRate);
      case "model GENERATED_TOKENS" -> one(at -> generated.rate(at, span));
      case "model FIRST_TOKENS" -> one(at -> scrapes.rate(Scrapes.REQUESTS, at, span));
      case "model TOKEN_TIME" -> one(at -> gapSeconds.rate(at, span) / generated.rate(at, span));
      case "model READY_REPLICAS" -> one(scrapes.gauge(Scrapes.Gauge.READY)::at);
      case "model WAITING_REQUESTS" -> one(waiting::at);
      case "model QUEUE_GROWTH" ->
          one(at ->
              (waiting.at(at) - waiting.at(at - ModelSeries.GROWTH_SECONDS))
                  / ModelSeries.GROWTH_SECONDS);
      case "model MOST_RUNNING" -> one(series("most running")::at);
      case "model USED_CACHE" -> one(series("used cache")::at);
      default -> new QueryResults(scrapes).ofService(query);
    };
  }

  private TimeSeries series(String name) {
    return scrapes.exported(name).findAny().orElseThrow().getValue();
  }
}
