package io.productify.optimizer.simulation.prometheus;

import static io.productify.optimizer.simulation.prometheus.Scrapes.FAILED;
import static io.productify.optimizer.simulation.prometheus.Scrapes.FIRST_BUCKET;
import static io.productify.optimizer.simulation.prometheus.Scrapes.REQUESTS;
import static io.productify.optimizer.simulation.prometheus.Scrapes.SECONDS;

import io.productify.optimizer.load.MetricNames;
import io.productify.optimizer.simulation.prometheus.Scrapes.Gauge;
import io.productify.optimizer.simulation.service.Traffic;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.IntToDoubleFunction;
import java.util.function.LongToDoubleFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The result of each named query. Other names have no series, so the reactive rules see only
 * processor and memory. Replicas are of one size, so one allocation stands for all; they are
 * equally busy, and have enough memory.
 */
record QueryResults(Scrapes scrapes) {

  private static final double CPU_MHZ = 1000;
  private static final double MEMORY_BYTES = 512 << 20;

  /** Memory use that triggers no default threshold. */
  private static final double QUIET_MEMORY_PERCENT = 25;

  /** The counter of requests has so many series. */
  private static final int STATUSES = 5;

  /** The series of the load (200, 500 and 499), each from a function of the counters. */
  private static final List<ToDoubleFunction<IntToDoubleFunction>> STATUSES_OF_LOAD =
      List.of(
          of ->
              of.applyAsDouble(REQUESTS)
                  - of.applyAsDouble(FAILED)
                  - of.applyAsDouble(Scrapes.ABANDONED),
          of -> of.applyAsDouble(FAILED),
          of -> of.applyAsDouble(Scrapes.ABANDONED));

  /** A series of a result: its value by the epoch second, {@code NaN} where it has none. */
  record Result(Map<String, String> labels, LongToDoubleFunction value) {}

  List<Result> of(NamedQuery query) {
    if (query.name().startsWith("cpu ") || query.text().contains("container_cpu_usage")) {
      return scrapes.cpu().map(cpu -> cpu.of(query)).orElse(List.of());
    }
    if (scrapes.setup().queue().isPresent()) {
      return new QueueResults(scrapes).of(query);
    }
    return scrapes.setup().model().isPresent()
        ? new ModelResults(scrapes).of(query)
        : ofService(query);
  }

  /** Returns the result of a query that is not special to CPU, a queue or a model. */
  List<Result> ofService(NamedQuery query) {
    int span = query.span();
    return switch (query.name()) {
      // Traefik's router, by the label service.
      case "convention 1" ->
          one(at ->
              scrapes.sum(proxy -> isPresent(proxy[REQUESTS], at, span) ? STATUSES : Double.NaN));
      case "pfy_total_requests",
          "pfy_response_time_seconds_count",
          "http_server_requests_seconds_count",
          "traefik_router_requests_total" ->
          one(at -> scrapes.rate(REQUESTS, at, span));
      case "outcome_requests" -> new StatusResults(scrapes).newest(query);
      case "backfill_requests" -> new StatusResults(scrapes).byRates(span);
      case "without_work" ->
          one(
              query.text().contains("irate")
                  ? lastRates(query, List.of(of -> of.applyAsDouble(Scrapes.NOT_FOUND)))
                  : at -> scrapes.rate(Scrapes.NOT_FOUND, at, span));
      case "without_work_seconds" ->
          one(at ->
              scrapes.rate(Scrapes.NOT_FOUND, at, span) > 0 ? Traffic.NO_WORK_SECONDS : Double.NaN);
      case "unanswered share" -> one(at -> unansweredShare(at, span));
      case "response time", "response seconds" -> one(at -> perRequest(SECONDS, at, span));
      case "pfy_response_time_seconds_sum" -> one(at -> scrapes.rate(SECONDS, at, span));
      case "pfy_executor_queue_waiting" ->
          one(at -> scrapes.has(Gauge.WAITING) ? gauge(Gauge.WAITING, at) : Double.NaN);
      case "ceiling" ->
          one(
              lastRates(
                  query,
                  scrapes.setup().coarse()
                      ? List.of(of -> of.applyAsDouble(REQUESTS))
                      : STATUSES_OF_LOAD));
      case "pool imbalance" -> one(at -> gauge(Gauge.IMBALANCE, at));
      case "pool size" -> one(at -> gauge(Gauge.POOL_SIZE, at));
      case "resource found tomcat", "resource limit tomcat" -> one(this::poolBehindAProxy);
      case "resource busy tomcat" ->
          one(at ->
              poolBehindAProxy(at)
                  * gauge(Gauge.CPU_PERCENT, at)
                  / scrapes.setup().cpuPercentAtCapacity());
      case "reporters" -> one(at -> reporters(at, span));
      case "scrape_interval" -> one(at -> scrapes.setup().coarse() ? 1 : scrapeInterval(at));
      case "outcome_mean", "backfill_mean" ->
          one(quotient(rateOrLate(query, SECONDS), rateOrLate(query, REQUESTS)));
      case "outcome_buckets", "backfill_buckets" -> buckets(counter -> rateOrLate(query, counter));
      case "outcome_serving" -> one(this::serving);
      case "outcome_complete" -> one(complete(query));
      case "outcome_replaced" -> one(replaced((int) query.number("offset (\\d+)s")));
      case "replica rate" -> one(at -> scrapes.rate(REQUESTS, at, span) / meanReplicas(at, span));
      // The signal of this name is one of several joined queries.
      case "request rate" ->
          query.labelled() ? List.of() : one(at -> scrapes.rate(REQUESTS, at, span));
      case "running" -> one(at -> meanReplicas(at, span));
      case "failed share" -> one(at -> perRequest(FAILED, at, span));
      case "latency seconds" ->
          one(quantile(query.number("histogram_quantile\\(([\\d.]+)"), span, true));
      case "latency buckets" -> buckets(counter -> at -> scrapes.rate(counter, at, span));
      case "latency floor" -> one(quantile(query.number("([\\d.]+) \\* max"), span, false));
      case MetricNames.ALLOCS_CPU_ALLOCATED -> whileKnown(Gauge.ALLOCATIONS, CPU_MHZ);
      case MetricNames.ALLOCS_MEMORY_ALLOCATED -> whileKnown(Gauge.ALLOCATIONS, MEMORY_BYTES);
      case "average cpu", "max cpu" -> one(at -> gauge(Gauge.CPU_PERCENT, at));
      case "measured" -> one(at -> gauge(Gauge.READY, at));
      case "average limit memory", "max limit memory" ->
          whileKnown(Gauge.CPU_PERCENT, QUIET_MEMORY_PERCENT);
      case "failed", "queued" -> whileKnown(Gauge.CPU_PERCENT, 0);
      default -> List.of();
    };
  }

  /** Without a span, the series must have a sample at that moment. */
  private static boolean isPresent(TimeSeries series, long at, int span) {
    return span == 0 ? !Double.isNaN(series.at(at)) : series.range(at, span).findAny().isPresent();
  }

  static List<Result> one(LongToDoubleFunction value) {
    return List.of(new Result(Map.of(), value));
  }

  private List<Result> whileKnown(Gauge gauge, double value) {
    return one(at -> Double.isNaN(gauge(gauge, at)) ? Double.NaN : value);
  }

  private double gauge(Gauge gauge, long at) {
    return scrapes.gauge(gauge).at(at);
  }

  private double poolBehindAProxy(long at) {
    return scrapes.setup().inside() || !scrapes.has(Gauge.POOL_SIZE)
        ? Double.NaN
        : gauge(Gauge.POOL_SIZE, at);
  }

  private double perRequest(int counter, long at, int span) {
    return scrapes.rate(counter, at, span) / scrapes.rate(REQUESTS, at, span);
  }

  private double lastRate(TimeSeries series, long at, int span) {
    return scrapes.setup().coarse() ? series.at(at) : series.lastRate(at, span);
  }

  /**
   * With a scrape to spare, the query takes the higher of {@code rate} and {@code irate} for each
   * status.
   */
  private LongToDoubleFunction lastRates(
      NamedQuery query, List<ToDoubleFunction<IntToDoubleFunction>> statuses) {
    int memory = (int) query.number("irate\\(.*?\\[(\\d+)s]");
    int span = (int) query.number("\\[(\\d+)s]\\) > \\(");
    return at ->
        scrapes.sum(proxy -> {
          double sum = 0;
          for (ToDoubleFunction<IntToDoubleFunction> status : statuses) {
            double last = status.applyAsDouble(counter -> lastRate(proxy[counter], at, memory));
            double mean =
                span == 0
                    ? Double.NaN
                    : status.applyAsDouble(counter -> proxy[counter].rate(at, span));
            sum += mean > last ? mean : last;
          }
          return sum;
        });
  }

  private double unansweredShare(long at, int span) {
    IntToDoubleFunction rate = counter -> scrapes.rate(counter, at, span);
    return IntStream.of(Scrapes.REFUSED, Scrapes.ABANDONED).mapToDouble(rate).sum()
        / IntStream.of(REQUESTS, Scrapes.REFUSED, Scrapes.NOT_FOUND).mapToDouble(rate).sum();
  }

  /** Returns the sum of the rates over the first range of a query, or else over its second. */
  private LongToDoubleFunction rateOrLate(NamedQuery query, int counter) {
    int span = query.span();
    int lateSpan = (int) query.number(" or rate\\(.*?\\[(\\d+)s]");
    return at ->
        scrapes.setup().coarse()
            ? scrapes.rate(counter, at, span)
            : scrapes.sum(proxy ->
                proxy[counter].rate(
                    at, Double.isNaN(proxy[counter].rate(at, span)) ? lateSpan : span));
  }

  private static LongToDoubleFunction quotient(
      LongToDoubleFunction sum, LongToDoubleFunction count) {
    return at -> sum.applyAsDouble(at) / count.applyAsDouble(at);
  }

  private double reporters(long at, int span) {
    int proxies = scrapes.setup().proxies();
    double each =
        proxies == 0 || scrapes.setup().inside()
            ? gauge(Gauge.READY, at) / Math.max(1, proxies)
            : 1;
    return scrapes.sum(proxy ->
        Double.isNaN(lastRate(proxy[REQUESTS], at, span)) ? Double.NaN : each > 0 ? each : 1);
  }

  /** Follows {@code ScrapeIntervalQueries.longest}, which overestimates it after lost scrapes. */
  private double scrapeInterval(long at) {
    IntToDoubleFunction samples =
        span ->
            scrapes
                .ofEachProxy(REQUESTS)
                .mapToDouble(series -> (double) series.range(at, span).count())
                .filter(count -> count > 1)
                .max()
                .orElse(Double.NaN);
    double byCount =
        DoubleStream.of(
                600 / samples.applyAsDouble(599),
                60 / (samples.applyAsDouble(60) - 1),
                10 / (samples.applyAsDouble(10) - 1))
            .filter(Double::isFinite)
            .min()
            .orElse(Double.NaN);
    return scrapes
        .ofEachProxy(REQUESTS)
        .filter(series ->
            series.lastInterval(at, 600)
                <= 750
                    / (Double.isNaN(series.at(at - 600))
                        ? samples.applyAsDouble(600)
                        : series.range(at, 600).count()))
        .mapToDouble(series -> series.lastInterval(at, 600))
        .max()
        .orElse(byCount);
  }

  /** The proxies export this gauge, so it is lost with their scrapes. */
  private double serving(long at) {
    return Double.isNaN(scrapes.sum(proxy -> proxy[REQUESTS].at(at)))
        ? Double.NaN
        : gauge(Gauge.READY, at);
  }

  private LongToDoubleFunction complete(NamedQuery query) {
    double ordered = query.number(">= (\\d+)\\)\\[");
    long seconds = (long) query.number("\\[(\\d+)s:");
    long step = (long) query.number(":(\\d+)s]");
    return at -> {
      long points = subquery(at, seconds, step).filter(point -> serving(point) >= ordered).count();
      return points == 0 ? Double.NaN : (double) points;
    };
  }

  /** The newest replicas stop first, so the fewest of a span are those that have outlived it. */
  private LongToDoubleFunction replaced(int seconds) {
    return at -> {
      double before = gauge(Gauge.ALLOCATIONS, at - seconds);
      boolean released = gauge(Gauge.RELEASES, at) > gauge(Gauge.RELEASES, at - seconds);
      double left =
          released || Double.isNaN(gauge(Gauge.ALLOCATIONS, at))
              ? 0
              : scrapes.gauge(Gauge.ALLOCATIONS).range(at, seconds).min().orElse(before);
      return left < before ? 1 - left / before : Double.NaN;
    };
  }

  private double meanReplicas(long at, int span) {
    double mean =
        subquery(at, span, span / 5)
            .mapToDouble(this::serving)
            .filter(Double::isFinite)
            .average()
            .orElse(Double.NaN);
    return mean > 1
        ? mean
        : scrapes.gauge(Gauge.ALLOCATIONS).range(at, span).average().orElse(Double.NaN);
  }

  /** Returns the times at which a subquery is evaluated, the newest first. */
  private static LongStream subquery(long at, long span, long step) {
    return LongStream.iterate(at - at % step, point -> point >= at - span, point -> point - step);
  }

  private List<Result> buckets(IntFunction<LongToDoubleFunction> rate) {
    double[] bounds = scrapes.bounds();
    return IntStream.range(0, bounds.length == 0 ? 0 : bounds.length + 1)
        .mapToObj(i ->
            new Result(
                Map.of("le", i < bounds.length ? Double.toString(bounds[i]) : "+Inf", "units", "1"),
                rate.apply(i < bounds.length ? FIRST_BUCKET + i : REQUESTS)))
        .toList();
  }

  /**
   * Returns {@code histogram_quantile}: linear within a bucket, and at most the last finite bound.
   */
  private LongToDoubleFunction quantile(double share, int span, boolean interpolated) {
    double[] bounds = scrapes.bounds();
    return at -> {
      double rank = share * scrapes.rate(REQUESTS, at, span);
      double below = 0;
      double lower = 0;
      for (int i = 0; i < bounds.length; i++) {
        double within = scrapes.rate(FIRST_BUCKET + i, at, span);
        if (!(within < rank)) {
          return lower
              + (interpolated ? 1 : 0) * (bounds[i] - lower) * (rank - below) / (within - below);
        }
        below = within;
        lower = bounds[i];
      }
      return bounds.length == 0 ? Double.NaN : lower;
    };
  }
}
