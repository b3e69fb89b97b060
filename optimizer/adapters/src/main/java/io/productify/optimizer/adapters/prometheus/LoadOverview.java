package io.productify.optimizer.adapters.prometheus;

import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.client.SampleSeries;
import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.source.FoundLoad;
import io.productify.optimizer.load.source.LoadSource.Convention;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The coarse past of all loads of a source, which is read when the first of them is asked for.
 * Thread-safe.
 */
final class LoadOverview {

  /** About so many points of a period are read, at different times of the day. */
  private static final int POINTS_OF_A_PERIOD = 97;

  private final PrometheusLoads loads;
  private final TimeGrid grid;
  private final BiFunction<String, Convention, Optional<String>> query;

  /** By the source and the name of a load; empty for a source that cannot be read at once. */
  private final Map<
          String, Optional<Map<String, List<Map.Entry<PrometheusLoads.Key, PrometheusAnswer>>>>>
      read = new ConcurrentHashMap<>();

  private LoadOverview(
      PrometheusLoads loads,
      TimeGrid grid,
      BiFunction<String, Convention, Optional<String>> query) {
    this.loads = loads;
    this.grid = grid;
    this.query = query;
  }

  static LoadOverview ofRates(PrometheusLoads loads, TimeGrid grid) {
    return new LoadOverview(
        loads, grid, (_, each) -> Optional.of(loads.rateQuery(each, grid.stepSeconds())));
  }

  /** Returns the replica counts at the end of a period, and at some points within it. */
  static List<LoadOverview> ofReplicas(PrometheusLoads loads, TimeGrid period) {
    int apart = Math.ceilDiv(period.length(), POINTS_OF_A_PERIOD);
    Instant end = Instant.ofEpochSecond(period.endEpochSecond());
    return Stream.of(
            period.part(period.length() - 1, period.length()),
            TimeGrid.endingAt(end, apart * period.stepSeconds(), period.length() / apart))
        .map(points -> new LoadOverview(loads, points, loads::replicasQuery))
        .toList();
  }

  /** Returns the points of a load. Its conventions count the same, so the highest one applies. */
  Optional<double[]> of(FoundLoad load) {
    return read.computeIfAbsent(load.load().source(), this::read)
        .map(byName ->
            byName.getOrDefault(load.load().name(), List.of()).stream()
                .filter(part ->
                    part.getKey().scope().isEmpty()
                        || part.getKey().scope().containsAll(load.matchers()))
                .map(part -> SampleSeries.sum(part.getValue().series(), grid))
                .toList())
        .map(columns -> SampleSeries.merged(columns, Math::max, grid));
  }

  private Optional<Map<String, List<Map.Entry<PrometheusLoads.Key, PrometheusAnswer>>>> read(
      String source) {
    try {
      return Optional.of(
          loads.conventions(source).stream()
              .flatMap(each ->
                  query.apply(source, each).stream()
                      .flatMap(text -> loads.range(each, text, grid).entrySet().stream()))
              .collect(Collectors.groupingBy(part -> part.getKey().name())));
    } catch (MetricsUnavailableException tooLarge) {
      return Optional.empty();
    }
  }
}
