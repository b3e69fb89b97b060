package io.productify.optimizer.adapters.prometheus.queries;

import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.client.SampleSeries;
import io.productify.optimizer.adapters.prometheus.promql.CounterRates;
import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.productify.optimizer.load.TimeGrid;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The queries of loads that are queues. The rate of such a load is that of its arrivals. */
public record QueueQueries(SourceQueries source) implements LoadQueries {

  @Override
  public CounterRates rates() {
    return source.rates();
  }

  @Override
  public boolean isCountedByProxy() {
    return true;
  }

  @Override
  public List<String> blindSpots() {
    return source.candidates().get(0).endings().remarks();
  }

  @Override
  public List<String> counterNames() {
    return source.source().conventions().stream()
        .map(each -> each.presence().metric())
        .distinct()
        .toList();
  }

  @Override
  public String remedy() {
    return source.remedy();
  }

  @Override
  public Optional<SourceQueries> ofSource() {
    return Optional.of(source);
  }

  @Override
  public Optional<Members> members() {
    return source.members();
  }

  @Override
  public String requestRate(int span) {
    return first(each -> each.arrivals(span));
  }

  public String meanBacklog(int span) {
    return first(each -> each.meanBacklog(span));
  }

  public String finished(int span) {
    return first(each -> each.finished(span));
  }

  public Optional<String> itemSeconds(int span) {
    return source.firstWithData(each -> new QueueExpressions(each).itemSeconds(span));
  }

  /** Returns the query of the time between two scrapes. */
  String scrapeInterval() {
    return first(each -> RhythmQueries.scrapeInterval(each.backlog(), grouping()));
  }

  /** Returns the points that are read for a part of a window. A step holds at least one scrape. */
  public TimeGrid sampled(TimeGrid part) {
    int step = Math.max(part.stepSeconds(), rates().spans().scrapeSeconds());
    long steps =
        Math.floorDiv(part.endEpochSecond(), step) - Math.floorDiv(part.startEpochSecond(), step);
    return TimeGrid.endingAt(Instant.ofEpochSecond(part.endEpochSecond()), step, (int) steps + 1);
  }

  /** Returns the queries of the samples of each step, by their names. */
  public Map<String, String> steps(int stepSeconds) {
    Map<SourceSeries, Map<String, String>> written = new HashMap<>();
    Map<String, String> queries = new LinkedHashMap<>();
    for (String name : expressions().steps(stepSeconds).keySet()) {
      Function<SourceSeries, Optional<String>> query =
          each ->
              Optional.ofNullable(
                  written
                      .computeIfAbsent(each, any -> new QueueExpressions(each).steps(stepSeconds))
                      .get(name));
      queries.put(name, source.firstWithData(query).orElseThrow());
    }
    return queries;
  }

  /** Returns the part of an answer that each of the queues needs. */
  public List<Optional<PrometheusAnswer>> split(PrometheusAnswer answer) {
    Map<Boolean, List<SampleSeries>> byShared =
        answer.series().stream()
            .collect(
                Collectors.partitioningBy(
                    one -> QueueExpressions.SHARED.contains(one.label(PromQl.SERIES))));
    List<SampleSeries> shared = byShared.getOrDefault(true, List.of());
    return members()
        .orElseThrow()
        .split(answer.with(byShared.getOrDefault(false, List.of())))
        .stream()
        .map(own ->
            Optional.of(own.with(Stream.concat(own.series().stream(), shared.stream()).toList()))
                .filter(any -> !own.series().isEmpty()))
        .toList();
  }

  /** Returns those of the first convention. */
  public QueueExpressions expressions() {
    return new QueueExpressions(source.candidates().get(0));
  }

  private String first(Function<QueueExpressions, String> query) {
    return source.first(each -> query.apply(new QueueExpressions(each)));
  }
}
