package io.productify.optimizer.adapters.prometheus.discovery;

import io.productify.optimizer.adapters.prometheus.client.OnceLog;
import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.client.QueryApi;
import io.productify.optimizer.adapters.prometheus.client.ReadingQueue;
import io.productify.optimizer.adapters.prometheus.client.SampleSeries;
import io.productify.optimizer.adapters.prometheus.promql.NomadSeries;
import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.productify.optimizer.adapters.prometheus.promql.ScrapeTargets;
import io.productify.optimizer.adapters.prometheus.queries.Load;
import io.productify.optimizer.adapters.prometheus.queries.LoadQueries;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.load.MetricNames;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.time.Scheduler;
import io.productify.timeout.FixedTimeout;
import io.smallrye.mutiny.Uni;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds applications that Prometheus scrapes at two addresses. {@link ScrapeTargets} cannot tell
 * these from two replicas, so their load counts double.
 *
 * <p>Two series are the same counter of requests if they differ only in labels that Prometheus
 * adds, and if no more requests lie between them than arrive between two scrapes. Two replicas
 * behind one load balancer can be as similar. So series are only compared if there are more
 * instances than replicas.
 */
public final class DoubleScrapes {

  public static final String COUNT = "count";
  public static final String RATE = "rate";
  public static final String REPLICAS = "replicas";

  /** Labels that Prometheus adds to a series. The first one that differs is named to the user. */
  private static final List<String> ADDED_LABELS =
      List.of("job", "replica", "prometheus_replica", MetricNames.INSTANCE_LABEL);

  private static final int RATE_SECONDS = 300;

  /** The load may be twice its mean of five minutes for a moment. */
  private static final double BURST = 2;

  /** New counters are all similar, so they must have counted this many times the difference. */
  private static final double LEAST_TIMES = 10;

  private static final double LEAST_REQUESTS = 1000;

  private static final long PATIENCE_MILLIS = FixedTimeout.ofSeconds(60).toMillis();

  private final QueryApi client;

  private final int scrapeSeconds;

  /** One query at a time, since no request waits for the answer. */
  private final ReadingQueue queue;

  private final OnceLog log = new OnceLog(DoubleScrapes.class);

  /**
   * A counter of requests.
   *
   * @param labels of the series
   * @param requests counted so far
   * @param perSecond mean of the last minutes, above 0
   */
  private record Counter(Map<String, String> labels, double requests, double perSecond) {

    String label(String name) {
      return labels.getOrDefault(name, "");
    }

    String instance() {
      return label(MetricNames.INSTANCE_LABEL);
    }

    /** Returns the labels that two series of the same counter share. */
    Map<String, String> sharedLabels() {
      Map<String, String> shared = new HashMap<>(labels);
      shared.keySet().removeAll(ADDED_LABELS);

      return shared;
    }
  }

  /** Two counters that differ only in labels that Prometheus adds. */
  private record Pair(Counter one, Counter other) {

    boolean countsTheSame(int scrapeSeconds) {
      double between = BURST * scrapeSeconds * Math.max(one.perSecond(), other.perSecond());
      double least = Math.max(LEAST_REQUESTS, LEAST_TIMES * between);
      return !one.instance().equals(other.instance())
          && Math.abs(one.requests() - other.requests()) <= between
          && Math.min(one.requests(), other.requests()) >= least;
    }

    /** Returns the matcher that excludes one of them, in either order the same one. */
    String matcher() {
      String label =
          ADDED_LABELS.stream()
              .filter(name -> !one.label(name).equals(other.label(name)))
              .findFirst()
              .orElseThrow();
      boolean first = one.label(label).compareTo(other.label(label)) > 0;
      return label + "!=" + (first ? one : other).label(label);
    }
  }

  public DoubleScrapes(QueryApi client, PrometheusSettings settings, Scheduler scheduler) {
    this.queue = new ReadingQueue(1, PATIENCE_MILLIS, scheduler);
    this.client = client;

    this.scrapeSeconds = settings.window().scrapeIntervalSeconds();
  }

  /** Checks an application in the background, and logs a warning once for each cause. */
  public void check(Load found, Instant at) {
    ScalingTarget target = found.target();
    LoadQueries load = found.queries(client.dialect());
    Optional<String> counters = load.ofCounters(PromQl::selector);
    if (counters.isEmpty() || load.isCountedByProxy()) {
      return;
    }
    int span = Math.max(RATE_SECONDS, 2 * scrapeSeconds);
    Map<String, String> queries = new LinkedHashMap<>();
    queries.put(COUNT, counters.get());
    queries.put(
        RATE,
        load.ofCounters(each -> "rate(%s[%ds])".formatted(PromQl.selector(each), span))
            .orElseThrow());
    queries.put(REPLICAS, replicas(target));
    // To count the replicas of all groups is dear, so that only confirms a finding.
    queue
        .run(() -> remedy(load, queries, at))
        .flatMap(matcher -> {
          if (matcher.isEmpty()) {
            return Uni.createFrom().item(matcher);
          }
          queries.put(REPLICAS, replicas(inAllGroups(target)));
          return queue.run(() -> remedy(load, queries, at));
        })
        .subscribe()
        .with(confirmed -> confirmed.ifPresent(matcher -> warn(target, matcher)), failure -> {});
  }

  private Uni<Optional<String>> remedy(LoadQueries load, Map<String, String> queries, Instant at) {
    return client
        .instant(load.counterNames(), queries, at)
        .map(answer -> remedy(answer, scrapeSeconds));
  }

  /** Several groups may share the name of an application. */
  static ScalingTarget inAllGroups(ScalingTarget target) {
    return new ScalingTarget("", target.app(), target.task(), target.identity());
  }

  static String replicas(ScalingTarget target) {
    return "count(%s)".formatted(new NomadSeries(target).ofTask(MetricNames.ALLOCS_CPU_ALLOCATED));
  }

  private void warn(ScalingTarget target, String matcher) {
    log.warn(
        "twice " + matcher,
        "%s seems to be scraped twice: then its load counts double. Remove one of the two targets from Prometheus, or set optimizer.label-matchers=%s"
            .formatted(target.app(), matcher));
  }

  /**
   * Returns the label matcher that excludes the second series of a counter; empty if no counter has
   * two.
   *
   * @param answer counters, their rates, and the number of replicas
   * @param scrapeSeconds time between two scrapes
   */
  static Optional<String> remedy(PrometheusAnswer answer, int scrapeSeconds) {
    List<Counter> counters = counters(answer);
    double replicas =
        PrometheusAnswer.finite(answer.series(REPLICAS)).findFirst().orElse(Double.NaN);
    long instances = counters.stream().map(Counter::instance).distinct().count();
    boolean tooMany = answer.whole() && instances > replicas;
    return counters.stream().collect(Collectors.groupingBy(Counter::sharedLabels)).values().stream()
        .flatMap(DoubleScrapes::pairs)
        .filter(pair -> tooMany && pair.countsTheSame(scrapeSeconds))
        .findFirst()
        .map(Pair::matcher);
  }

  /** Returns the most similar pairs only, because there may be thousands of counters. */
  private static Stream<Pair> pairs(List<Counter> counters) {
    List<Counter> sorted =
        counters.stream().sorted(Comparator.comparingDouble(Counter::requests)).toList();
    return IntStream.range(1, sorted.size())
        .mapToObj(i -> new Pair(sorted.get(i - 1), sorted.get(i)));
  }

  private static List<Counter> counters(PrometheusAnswer answer) {
    Map<Map<String, String>, Double> rates = new HashMap<>();
    answer.series(RATE).forEach(one -> rates.put(labels(one), value(one)));
    return answer.series(COUNT).stream()
        .map(one -> new Counter(labels(one), value(one), rates.getOrDefault(labels(one), 0.0)))
        .filter(each -> each.perSecond() > 0)
        .toList();
  }

  private static Map<String, String> labels(SampleSeries series) {
    Map<String, String> labels = new HashMap<>(series.labels());
    labels.keySet().removeAll(Set.of("__name__", PromQl.SERIES));
    return labels;
  }

  private static double value(SampleSeries series) {
    return PrometheusAnswer.finite(List.of(series)).findFirst().orElse(Double.NaN);
  }
}
