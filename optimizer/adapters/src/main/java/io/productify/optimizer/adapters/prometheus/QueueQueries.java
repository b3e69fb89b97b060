package io.productify.optimizer.adapters.prometheus;

import static io.productify.optimizer.adapters.prometheus.QueueExpressions.MEMORY_SECONDS;
import static io.productify.optimizer.adapters.prometheus.QueueExpressions.last;

import io.productify.optimizer.load.QueueReading;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.source.QueueSeries;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A load that is a queue. Its rate is that of the arrivals: the items that are done, and the growth
 * of the backlog. Both are differences of samples, because {@code rate} would extrapolate only the
 * first.
 */
record QueueQueries(SourceQueries source) implements LoadQueries {

  private static final String DONE = "queue_done";
  private static final String BACKLOG = "queue_backlog";
  private static final String STUCK = "queue_stuck";
  private static final String PARTITIONS = "queue_partitions";
  private static final String OF_ONE_TOPIC = "queue_topic_partitions";
  private static final String UNCOMMITTED = "queue_uncommitted";
  private static final String UNSCRAPED = "queue_unscraped";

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
  public Map<Series.Metric, String> window(int span) {
    return Map.of(REQUESTS, requestRate(span));
  }

  @Override
  public String requestRate(int span) {
    return first(
        each -> {
          int fresh = Math.max(1, span / 2);
          String growth =
              "(%s - %s)".formatted(each.backlog(last(fresh, 0)), each.backlog(last(fresh, span)));
          return "clamp_min(%s + (%s or vector(0)), 0) / %d"
              .formatted(growth, each.done(last(fresh, 0), last(fresh, span)), span);
        });
  }

  /** Returns the query of the time between two scrapes. */
  String scrapeInterval() {
    return first(
        each ->
            "(%s)"
                .formatted(
                    RhythmQueries.scrapeInterval(each.own(each.queue().backlog()), Grouping.NONE)));
  }

  /**
   * Returns the named queries whose answer {@link #read} takes. A step holds at least one scrape.
   */
  Map<String, String> steps(int step) {
    Map<String, String> queries = new LinkedHashMap<>();
    queries.put(DONE, first(each -> each.done(last(step, 0), last(MEMORY_SECONDS, step))));
    queries.put(BACKLOG, first(each -> each.backlog(last(step, 0))));
    if (!queue().isOffset()) {
      queries.put(
          UNSCRAPED,
          first(
              each ->
                  "count(%s and on (instance, job) up == 0)"
                      .formatted(
                          last(MEMORY_SECONDS, 0).apply(each.own(each.queue().done().get(0))))));
    }
    List<String> labels = queue().partitionLabels();
    if (!labels.isEmpty()) {
      Function<QueueExpressions, String> lags =
          each -> each.once(last(step, 0).apply(each.own(each.queue().backlog())));
      queries.put(PARTITIONS, first(lags.andThen("count(%s)"::formatted)));
      queries.put(
          OF_ONE_TOPIC,
          first(
              lags.andThen(
                  all ->
                      "max(count %s (%s))"
                          .formatted(PromQl.by(labels.subList(0, labels.size() - 1)), all))));
      queries.put(UNCOMMITTED, first(lags.andThen("count(%s < 0)"::formatted)));
      queries.put(STUCK, first(QueueExpressions::stuck));
    }
    return queries;
  }

  /** An item in a partition without a commit shows in no series, and so would start no worker. */
  QueueReading read(PrometheusAnswer answer, TimeGrid grid) {
    Function<String, double[]> column = name -> SampleSeries.sum(answer.series(name), grid);
    Predicate<String> isPresent =
        name ->
            Arrays.stream(column.apply(name)).skip(grid.length() - 2L).anyMatch(Double::isFinite);
    double[] stuck = column.apply(STUCK);
    double[] backlog = whole(column.apply(BACKLOG), column.apply(PARTITIONS), grid.stepSeconds());
    for (int i = 0; i < backlog.length; i++) {
      stuck[i] = stuck[i] > 0 ? stuck[i] : 0;
      backlog[i] = Math.max(0, backlog[i] - stuck[i]);
    }
    return new QueueReading(
        grid,
        column.apply(DONE),
        backlog,
        stuck,
        new QueueReading.Broker(
            (int) PrometheusAnswer.finite(answer.series(OF_ONE_TOPIC)).max().orElse(0),
            queue().rebalanceSeconds(),
            queue().outlivesWorkers() && !isPresent.test(UNCOMMITTED)),
        answer
            .quality()
            .doubt()
            .or(
                () ->
                    Optional.of("a target that counts finished items cannot be scraped")
                        .filter(why -> isPresent.test(UNSCRAPED)))
            .or(
                () ->
                    Optional.of("no finished item is counted in " + queue().done().get(0).metric())
                        .filter(why -> !isPresent.test(DONE))));
  }

  /**
   * Removes the points that lack partitions of the last minutes, and all before a gap over which no
   * counter is continued.
   */
  private static double[] whole(double[] backlog, double[] partitions, int stepSeconds) {
    int known = 0;
    for (int point = 1; point < backlog.length; point++) {
      boolean continued = (point - known) * stepSeconds <= Math.max(MEMORY_SECONDS, stepSeconds);
      if (continued && partitions[point] < partitions[known]) {
        backlog[point] = Double.NaN;
      } else if (backlog[point] >= 0) {
        Arrays.fill(backlog, 0, continued ? 0 : point, Double.NaN);
        known = point;
      }
    }
    return backlog;
  }

  private QueueSeries queue() {
    return source.candidates().get(0).convention().queue().orElseThrow();
  }

  private String first(Function<QueueExpressions, String> query) {
    return source
        .firstWithData(
            each ->
                each.convention()
                    .queue()
                    .map(queue -> query.apply(new QueueExpressions(each, queue))))
        .orElseThrow();
  }
}
