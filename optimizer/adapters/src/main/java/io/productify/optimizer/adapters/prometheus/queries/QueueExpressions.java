package io.productify.optimizer.adapters.prometheus.queries;

import io.productify.optimizer.adapters.prometheus.promql.Grouping;
import io.productify.optimizer.adapters.prometheus.promql.NomadSeries;
import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.productify.optimizer.adapters.prometheus.promql.ScrapeTargets;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.LoadSource;
import io.productify.optimizer.load.source.Naming;
import io.productify.optimizer.load.source.QueueSeries;
import io.productify.optimizer.load.source.Selector;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The PromQL of a queue in one convention. A plan reads each series once, as it is, and {@code
 * QueueColumns} takes the differences. Only the history has the store do that.
 */
public record QueueExpressions(SourceSeries series, QueueSeries queue) {

  /** The names of the queries of a step. */
  public static final String BACKLOG = "queue_backlog";

  public static final String DONE = "queue_done";
  public static final String HELD = "queue_held";
  public static final String STARTED = "queue_started";
  public static final String ARRIVALS = "queue_arrivals";
  public static final String CONSUMERS = "queue_consumers";
  public static final String STREAM = "queue_stream";

  /** The series of these name no queue, or another one. Each member of a batch gets them all. */
  public static final String ACTIVE = "queue_active";

  public static final String MISFILED = "queue_misfiled";
  public static final String SENT = "queue_sent";
  public static final String DOWN = "queue_down";
  static final Set<String> SHARED = Set.of(ACTIVE, MISFILED, SENT, DOWN);

  /** Tells the counters of finished items apart. */
  private static final String COUNTER = "counter";

  QueueExpressions(SourceSeries series) {
    this(series, series.convention().queue().orElseThrow());
  }

  /** Returns the queries of the newest samples within some seconds, by their names. */
  Map<String, String> steps(int seconds) {
    Function<Selector, String> last = selector -> PromQl.last(selector, seconds, 0);
    Function<Selector, String> gauge = selector -> once(last.apply(own(selector)));
    QueueSeries.InProgress progress = queue.inProgress();
    Map<String, String> queries = new LinkedHashMap<>();
    queries.put(BACKLOG, gauge.apply(queue.backlog()));
    progress
        .unacknowledged()
        .or(progress::held)
        .ifPresent(held -> queries.put(HELD, gauge.apply(held)));
    queue.partitioning().consumers().ifPresent(all -> queries.put(CONSUMERS, gauge.apply(all)));
    queue.stream().ifPresent(marker -> queries.put(STREAM, gauge.apply(marker)));
    if (queue.isOffset()) {
      queries.put(DONE, gauge.apply(queue.done().get(0)));
      return queries;
    }
    queries.put(DOWN, "max by (instance,job) (up == 0)");
    progress
        .started()
        .ifPresent(all -> queries.put(STARTED, ofTargets(last.apply(own(all)), List.of())));
    progress
        .active()
        .ifPresent(all ->
            queries.put(ACTIVE, "max %s (%s > 0)".formatted(PromQl.by(worker()), last.apply(all))));
    if (queue.misfiling().isPresent()) {
      queries.putAll(misfiled(queue.misfiling().get(), last));
    } else {
      queries.put(DONE, done(counter -> last.apply(own(counter)), progress.workerLabels()));
      queue
          .arrivals()
          .ifPresent(all -> queries.put(ARRIVALS, ofTargets(last.apply(own(all)), List.of())));
    }
    return queries;
  }

  /** The kind of an item tells its queue, if it was sent to only one. */
  private Map<String, String> misfiled(
      QueueSeries.Misfiling misfiling, Function<Selector, String> last) {
    List<LabelMatcher> scope = series.matchers().subList(1, series.matchers().size());
    LabelMatcher unknown = new LabelMatcher(series.nameLabel(), "=", misfiling.queue());
    List<String> worker = queue.inProgress().workerLabels();
    Map<String, String> queries = new LinkedHashMap<>();
    queries.put(
        DONE, done(counter -> last.apply(own(counter).where(List.of(unknown.negated()))), worker));
    queries.put(
        MISFILED,
        done(
            counter -> last.apply(counter.where(List.of(unknown)).where(scope)) + " > 0",
            Stream.concat(worker.stream(), Stream.of(misfiling.kindLabel())).toList()));
    queries.put(
        SENT,
        ofTargets(
            last.apply(queue.arrivals().orElseThrow().where(scope)) + " > 0",
            List.of(misfiling.kindLabel())));
    return queries;
  }

  private String done(Function<Selector, String> sample, List<String> labels) {
    return IntStream.range(0, queue.done().size())
        .mapToObj(number ->
            PromQl.labelled(
                ofTargets(sample.apply(queue.done().get(number)), labels),
                COUNTER,
                Integer.toString(number)))
        .collect(Collectors.joining(" or "));
  }

  /** Adds up counters that begin and end together. */
  private String ofTargets(String counters, List<String> labels) {
    List<String> all =
        Stream.of(
                queueLabels(series.convention()),
                ScrapeTargets.TARGET_LABELS,
                series.targets().copyLabels(),
                labels)
            .flatMap(List::stream)
            .toList();
    return "sum %s (%s)".formatted(PromQl.by(all), counters);
  }

  /** Returns the labels that name a worker. */
  public List<String> worker() {
    return Stream.concat(
            queue.inProgress().workerLabels().stream(), Stream.of("cluster", NomadSeries.NAMESPACE))
        .toList();
  }

  private Selector own(Selector metric) {
    return metric.where(series.matchers());
  }

  Selector backlog() {
    return own(queue.backlog());
  }

  /** Counts a part of the queue once, however many processes report it. */
  private String once(String gauges) {
    return onceOf(series.convention(), gauges);
  }

  /**
   * Returns the arrivals per second: the items that are done, and the growth of the backlog. Both
   * are differences of samples, because {@code rate} would extrapolate only the first.
   */
  String arrivals(int span) {
    return "clamp_min((%s - %s) + (%s or vector(0)), 0) / %d"
        .formatted(
            backlog(sampleOf(span, 0)), backlog(sampleOf(span, span)), doneWithin(span), span);
  }

  /** Returns the newest sample at some age, if it is from the last half of a span before. */
  private static Function<Selector, String> sampleOf(int span, int ageSeconds) {
    return selector -> PromQl.last(selector, Math.max(1, span / 2), ageSeconds);
  }

  /** Returns the items per second that were finished within a span. */
  String finished(int span) {
    return "(%s) / %d".formatted(doneWithin(span), span);
  }

  /**
   * Returns the mean time from the arrival of an item until it is done, by Little's law; empty if
   * the backlog may leave out the items in progress.
   */
  Optional<String> itemSeconds(int span) {
    return queue
        .inProgress()
        .held()
        .or(queue.inProgress()::unacknowledged)
        .map(any -> "%s / (%s > 0)".formatted(meanBacklog(span), finished(span)));
  }

  /** Returns the mean number of items that were not done within a span. */
  String meanBacklog(int span) {
    return backlog(gauge -> "avg_over_time(%s[%ds])".formatted(PromQl.selector(gauge), span));
  }

  private String backlog(Function<Selector, String> sample) {
    return Stream.concat(Stream.of(queue.backlog()), queue.inProgress().unacknowledged().stream())
        .map(gauge -> "sum(clamp_min(%s, 0))".formatted(once(sample.apply(own(gauge)))))
        .collect(Collectors.joining(" + ", "(", ")"));
  }

  /** A counter that went back has begun at 0. An offset that went back tells no work. */
  private String doneWithin(int span) {
    Function<Selector, String> now = sampleOf(span, 0);
    Function<Selector, String> before = sampleOf(span, span);
    return queue.isOffset()
        ? "sum(clamp_min(%s - %s, 0))".formatted(offset(now), offset(before))
        : Grouping.NONE.sumOf(
            queue.done().stream()
                .map(this::own)
                .map(counter ->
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

  /** Returns one of the copies of each part of the queues of a convention. */
  public static String onceOf(LoadSource.Convention convention, String series) {
    List<String> labels =
        Stream.concat(
                queueLabels(convention).stream(),
                convention.queue().orElseThrow().partitioning().labels().stream())
            .toList();
    return "max %s (%s)".formatted(PromQl.by(labels), series);
  }

  private static List<String> queueLabels(LoadSource.Convention convention) {
    Naming naming = convention.naming();
    return Stream.of(
            naming.labels(),
            naming.scopeLabels(),
            naming.namespaceLabel().stream().toList(),
            List.of("cluster", NomadSeries.NAMESPACE))
        .flatMap(List::stream)
        .toList();
  }
}
