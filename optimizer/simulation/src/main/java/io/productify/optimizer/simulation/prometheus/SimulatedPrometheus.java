package io.productify.optimizer.simulation.prometheus;

import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.client.QueryApi;
import io.productify.optimizer.adapters.prometheus.client.SampleSeries;
import io.productify.optimizer.load.BoundedMap;
import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.simulation.fault.Events;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.prometheus.QueryResults.Result;
import io.productify.optimizer.time.Scheduler;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The query API over the scrapes of one service. It answers in virtual time, and may be slow or
 * away.
 */
public final class SimulatedPrometheus implements QueryApi {

  private static final int PARSED_QUERIES = 100;

  /** The names of the joined queries, and those results that are the same series at any time. */
  private record Parsed(List<String> names, List<Result> results) {}

  private final QueryResults results;
  private final Events events;
  private final Scheduler scheduler;
  private final int timeoutMs;
  private final Map<String, Parsed> parsed = BoundedMap.leastRecentlyUsed(PARSED_QUERIES);

  /**
   * @param timeoutMs the client's time limit
   */
  public SimulatedPrometheus(Scrapes scrapes, Events events, Scheduler scheduler, int timeoutMs) {
    this.results = new QueryResults(scrapes);
    this.events = events;
    this.scheduler = scheduler;
    this.timeoutMs = timeoutMs;
  }

  @Override
  public Uni<PrometheusAnswer> instant(List<String> asked, String promQl, Instant at) {
    return range(asked, promQl, new TimeGrid(at.getEpochSecond(), 1, 1));
  }

  @Override
  public Uni<PrometheusAnswer> range(List<String> asked, String promQl, TimeGrid grid) {
    long now = scheduler.instant().getEpochSecond();
    if (events.has(Fault.PROMETHEUS_AWAY, now)) {
      return Uni.createFrom()
          .failure(new MetricsUnavailableException("Prometheus cannot be reached", asked));
    }
    long millis = Math.round(1000 * events.amount(Fault.SLOW_PROMETHEUS, now).orElse(0));
    Uni<PrometheusAnswer> answer =
        millis < timeoutMs
            ? Uni.createFrom().item(() -> answer(asked, promQl, grid))
            : Uni.createFrom()
                .failure(
                    new MetricsUnavailableException(
                        "Prometheus did not respond within " + timeoutMs + " ms", asked));
    return millis == 0
        ? answer
        : answer.runSubscriptionOn(scheduler.after(Duration.ofMillis(Math.min(millis, timeoutMs))));
  }

  private PrometheusAnswer answer(List<String> asked, String promQl, TimeGrid grid) {
    Parsed known =
        parsed.computeIfAbsent(
            promQl,
            text -> {
              List<NamedQuery> queries = NamedQuery.split(asked.get(0), text);
              return new Parsed(
                  queries.stream().map(NamedQuery::name).toList(),
                  queries.stream().flatMap(this::results).toList());
            });
    Stream<Result> ofReplicas =
        results.scrapes().cpu().stream()
            .flatMap(cpu -> known.names.stream().flatMap(name -> cpu.ofEachReplica(name, grid)));
    return new PrometheusAnswer(
        asked,
        Stream.concat(known.results.stream(), ofReplicas)
            .map(result -> sampled(result, grid))
            .filter(series -> series.values().length > 0)
            .toList(),
        List.of());
  }

  private Stream<Result> results(NamedQuery query) {
    int offset = query.offset();
    return results.of(query).stream()
        .map(result -> {
          Map<String, String> labels = new HashMap<>(result.labels());
          if (query.labelled()) {
            labels.put("series", query.name());
          }
          return new Result(
              labels, offset == 0 ? result.value() : at -> lastOverTime(result, at - offset));
        });
  }

  /** A query is moved into the past by a subquery of two seconds. */
  private static double lastOverTime(Result result, long at) {
    return LongStream.of(at, at - 1, at - 2)
        .mapToDouble(result.value())
        .filter(Double::isFinite)
        .findFirst()
        .orElse(Double.NaN);
  }

  private static SampleSeries sampled(Result result, TimeGrid grid) {
    double[] times = new double[grid.length()];
    double[] values = new double[grid.length()];
    int size = 0;
    for (int i = 0; i < grid.length(); i++) {
      times[size] = (double) grid.epochSecondAt(i);
      values[size] = result.value().applyAsDouble(grid.epochSecondAt(i));
      size += Double.isFinite(values[size]) ? 1 : 0;
    }
    return new SampleSeries(
        result.labels(), Arrays.copyOf(times, size), Arrays.copyOf(values, size));
  }
}
