package io.productify.optimizer.adapters.prometheus;

import io.productify.optimizer.load.source.LoadSource;
import io.productify.optimizer.load.source.QueueSeries;
import io.productify.optimizer.load.source.Selector;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The PromQL for the backlog and the finished items of a queue in one convention. */
record QueueExpressions(SourceSeries series, QueueSeries queue) {

  /** A counter is continued over a gap of this length, and a partition is stuck after it. */
  static final int MEMORY_SECONDS = 300;

  /** Returns the newest sample within some seconds that end some seconds ago. */
  static Function<Selector, String> last(int within, int ago) {
    return series -> PromQl.last(series, within, ago);
  }

  Selector own(Selector metric) {
    return metric.where(series.matchers());
  }

  /** Counts a part of the queue once, however many processes report it. */
  String once(String gauges) {
    return onceOf(series.convention(), gauges);
  }

  String backlog(Function<Selector, String> sample) {
    return Stream.concat(Stream.of(queue.backlog()), queue.inProgress().unacknowledged().stream())
        .map(gauge -> "sum(clamp_min(%s, 0))".formatted(once(sample.apply(own(gauge)))))
        .collect(
            Collectors.joining(
                " + ",
                "(",
                started(sample)
                        .or(() -> active(sample))
                        .map(" + (%s or vector(0))"::formatted)
                        .orElse("")
                    + ")"));
  }

  /** A worker has neither counter before its first item, and only one during it. */
  private Optional<String> started(Function<Selector, String> sample) {
    Function<Selector, String> total = counter -> series.sum(sample.apply(own(counter)));
    return queue
        .inProgress()
        .started()
        .map(
            started ->
                "clamp_min(%s - (%s or vector(0)), 0)"
                    .formatted(
                        total.apply(started),
                        Grouping.NONE.sumOf(queue.done().stream().map(total).toList())));
  }

  /** The workers of a queue are those that have its counter. */
  private Optional<String> active(Function<Selector, String> sample) {
    List<String> worker =
        Stream.concat(
                queue.inProgress().workerLabels().stream(),
                Stream.of("cluster", NomadSeries.NAMESPACE))
            .toList();
    return queue
        .inProgress()
        .active()
        .map(
            active ->
                "sum(max %1$s (%2$s > 0) and max %1$s (%3$s))"
                    .formatted(
                        PromQl.by(worker),
                        sample.apply(active),
                        sample.apply(own(queue.done().get(0)))));
  }

  /** A counter that went back has begun at 0. An offset that went back tells no work. */
  String done(Function<Selector, String> now, Function<Selector, String> before) {
    return queue.isOffset()
        ? "sum(clamp_min(%s - %s, 0))".formatted(offset(now), offset(before))
        : Grouping.NONE.sumOf(
            queue.done().stream()
                .map(this::own)
                .map(
                    counter ->
                        series.sum(
                            "%1$s - (%2$s <= %1$s or 0 * %2$s)"
                                .formatted(now.apply(counter), before.apply(counter))))
                .toList());
  }

  /** Kafka has -1 before the first commit. */
  private String offset(Function<Selector, String> sample) {
    return Stream.concat(queue.done().stream(), queue.inProgress().unacknowledged().stream())
        .map(gauge -> once(sample.apply(own(gauge))))
        .collect(Collectors.joining(" - ", "(", " >= 0)"));
  }

  String stuck() {
    String moved =
        "(%s - %s)"
            .formatted(offset(PromQl::selector), offset(last(MEMORY_SECONDS, MEMORY_SECONDS)));
    Selector lag = own(queue.backlog());
    // After a time without workers, all partitions but the first to move would look stuck.
    return "(sum(%1$s and %2$s > 0 and %3$s == 0) and max(%4$s - %5$s) > 0)"
        .formatted(
            once(PromQl.selector(lag)),
            once(last(MEMORY_SECONDS, MEMORY_SECONDS).apply(lag)),
            moved,
            offset(last(MEMORY_SECONDS, MEMORY_SECONDS / 2)),
            offset(last(MEMORY_SECONDS, MEMORY_SECONDS)));
  }

  /** Returns one of the copies of each part of the queues of a convention. */
  static String onceOf(LoadSource.Convention convention, String series) {
    List<String> labels =
        Stream.of(
                convention.naming().labels(),
                convention.naming().scopeLabels(),
                convention.queue().orElseThrow().partitionLabels(),
                List.of("cluster", NomadSeries.NAMESPACE))
            .flatMap(List::stream)
            .toList();
    return "max %s (%s)".formatted(PromQl.by(labels), series);
  }
}
