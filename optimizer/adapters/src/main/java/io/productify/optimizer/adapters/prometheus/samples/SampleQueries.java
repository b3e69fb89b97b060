package io.productify.optimizer.adapters.prometheus.samples;

import io.productify.optimizer.adapters.prometheus.promql.RateSpans;
import io.productify.optimizer.adapters.prometheus.queries.LoadQueries;
import io.productify.optimizer.adapters.prometheus.queries.PoolQueries;
import io.productify.optimizer.adapters.prometheus.queries.SourceQueries;
import io.productify.optimizer.adapters.prometheus.queries.SourceSeries;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.source.LoadSource.ResponseTime;
import io.productify.optimizer.load.source.Selector;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The selectors and ranges of the samples from which {@link SampledLoad} derives its answers. */
record SampleQueries(SourceQueries load) {

  /**
   * Returns those of some loads whose replicas count their own requests. It is empty for a proxy,
   * which has few series, and for rates that only the store computes.
   */
  static Optional<SampleQueries> of(LoadQueries queries) {
    return queries instanceof SourceQueries load
            && load.source().perReplica()
            && load.members().isPresent()
            && !load.dialect().nativeHistograms()
            && !load.rates().spans().isFlushed()
            && load.candidates().get(0).endings().arrivals().counters().isEmpty()
            && load.candidates().get(0).convention().responseTime().stream()
                .allMatch(ResponseTime::histogram)
        ? Optional.of(new SampleQueries(load))
        : Optional.empty();
  }

  SourceSeries series() {
    return load.candidates().get(0);
  }

  Selector requests() {
    return series().requests();
  }

  /** Returns a part of the histogram of response times; its count is often {@link #requests}. */
  Optional<Selector> histogram(String part) {
    return series()
        .histogram()
        .map(time -> time.series().get(0).part(part).where(series().matchers()));
  }

  /**
   * Returns each counter of {@link SeriesSettings#ofReporters} in parts: the requests, and what
   * each matcher leaves out of them.
   */
  List<List<Selector>> ofReporters() {
    return load.settings().showingReporters(load.target().identity(), requests()).stream()
        .map(wider ->
            Stream.concat(
                    Stream.of(requests()),
                    requests().beyond(wider).orElseThrow().stream()
                        .map(matcher -> wider.where(List.of(matcher.negated()))))
                .toList())
        .toList();
  }

  /** Returns the time before the end of a grid that its rates need. */
  int seconds(TimeGrid grid) {
    RateSpans spans = load.rates().spans();
    return span(grid) + Math.max(spans.memorySeconds(), PoolQueries.imbalanceSeconds(spans));
  }

  /**
   * Returns the seconds to read of each selector.
   *
   * @param jumps whether a counter of requests may keep going back, which takes long to show
   */
  Map<Selector, Integer> ranges(TimeGrid grid, boolean jumps) {
    int ofRequests =
        Math.max(seconds(grid), jumps ? span(grid) + load.rates().spans().jumpingSeconds() : 0);
    Map<Selector, Integer> ranges = new LinkedHashMap<>();
    ofReporters().stream().flatMap(List::stream).forEach(each -> ranges.put(each, ofRequests));
    Stream.of("_sum", "_count")
        .flatMap(part -> histogram(part).stream())
        .forEach(each -> ranges.putIfAbsent(each, seconds(grid)));
    return ranges;
  }

  private static int span(TimeGrid grid) {
    return (grid.length() - 1) * grid.stepSeconds();
  }
}
