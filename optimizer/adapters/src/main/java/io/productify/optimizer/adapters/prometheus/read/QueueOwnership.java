package io.productify.optimizer.adapters.prometheus.read;

import io.productify.optimizer.adapters.prometheus.client.SampleSeries;
import io.productify.optimizer.adapters.prometheus.promql.NomadSeries;
import io.productify.optimizer.adapters.prometheus.queries.QueueExpressions;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.QueueSeries;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the series of a queue among those that name another one, or none. An exporter that has
 * forgotten the queue of an item counts it under a default name, and the gauge of the items in
 * progress names only the worker.
 */
record QueueOwnership(QueueExpressions queries, QueueSamples samples) {

  /** Returns the counters of finished items. */
  List<SampleSeries> done() {
    List<SampleSeries> own = samples.of(QueueExpressions.DONE);
    return queries
        .queue()
        .misfiling()
        .map(misfiling -> Stream.concat(own.stream(), misfiled(misfiling, own)).toList())
        .orElse(own);
  }

  /**
   * A kind of item that is sent to the default queue belongs there. Another one belongs to the
   * queues that it is sent to; if that is not counted, to those of its worker and to the default.
   */
  private Stream<SampleSeries> misfiled(QueueSeries.Misfiling misfiling, List<SampleSeries> own) {
    Predicate<String> isOwn = queries.series().matchers().get(0).predicate();
    List<String> kind = List.of(misfiling.kindLabel(), "cluster", NomadSeries.NAMESPACE);
    Map<List<String>, Set<String>> sentTo =
        inScope(QueueExpressions.SENT)
            .collect(
                Collectors.groupingBy(
                    sent -> sent.labels(kind),
                    Collectors.mapping(
                        sent -> sent.label(queries.series().nameLabel()), Collectors.toSet())));
    Set<List<String>> workers = workers(own);
    return inScope(QueueExpressions.MISFILED)
        .filter(counter -> {
          Set<String> queues = sentTo.getOrDefault(counter.labels(kind), Set.of());
          if (queues.isEmpty()) {
            return isOwn.test(misfiling.queue())
                || workers.contains(counter.labels(queries.worker()));
          }
          return queues.contains(misfiling.queue())
              ? isOwn.test(misfiling.queue())
              : queues.stream().anyMatch(isOwn);
        });
  }

  List<SampleSeries> arrivals() {
    Predicate<String> isOwn = queries.series().matchers().get(0).predicate();
    return Stream.concat(
            samples.of(QueueExpressions.ARRIVALS).stream(),
            inScope(QueueExpressions.SENT)
                .filter(sent -> isOwn.test(sent.label(queries.series().nameLabel()))))
        .toList();
  }

  /** Returns the items in progress of the workers that have some counters. */
  List<SampleSeries> active(List<SampleSeries> done) {
    Set<List<String>> workers = workers(done);
    return samples.of(QueueExpressions.ACTIVE).stream()
        .filter(gauge -> workers.contains(gauge.labels(queries.worker())))
        .toList();
  }

  private Set<List<String>> workers(List<SampleSeries> counters) {
    return counters.stream().map(one -> one.labels(queries.worker())).collect(Collectors.toSet());
  }

  /** A batch has also read the namespaces of its other members. */
  private Stream<SampleSeries> inScope(String query) {
    Stream<SampleSeries> all = samples.of(query).stream();
    Optional<String> namespace = queries.series().convention().naming().namespaceLabel();
    for (LabelMatcher matcher : queries.series().matchers()) {
      if (namespace.equals(Optional.of(matcher.label()))) {
        Predicate<String> matches = matcher.predicate();
        all = all.filter(one -> matches.test(one.label(matcher.label())));
      }
    }
    return all;
  }

  /** Tells whether a target that has lately had one of some counters cannot be scraped. */
  boolean isUnscraped(List<SampleSeries> counters) {
    List<String> target = List.of("instance", "job");
    int memory = Math.max(1, QueueCounters.MEMORY_SECONDS / samples.grid().stepSeconds());
    Set<List<String>> down =
        samples.of(QueueExpressions.DOWN).stream()
            .filter(one -> hasSampleWithin(one, 2))
            .map(one -> one.labels(target))
            .collect(Collectors.toSet());
    return counters.stream()
        .anyMatch(one -> down.contains(one.labels(target)) && hasSampleWithin(one, memory));
  }

  static boolean hasSampleWithin(SampleSeries series, int points) {
    double[] values = series.values();
    return Arrays.stream(values, Math.max(0, values.length - points), values.length)
        .anyMatch(Double::isFinite);
  }
}
