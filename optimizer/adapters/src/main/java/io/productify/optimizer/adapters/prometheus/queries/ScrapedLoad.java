package io.productify.optimizer.adapters.prometheus.queries;

import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.promql.CounterRates;
import io.productify.optimizer.adapters.prometheus.promql.RateSpans;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The load of an application in a window or a part of it.
 *
 * <p>The request rate is read twice. The rate over two scrapes is the freshest one, but lacks a
 * reporter whose scrape is lost or late. The ceiling has the last rate of such a reporter, but also
 * that of one that has just ended; it lacks every counter that went back, because {@code rate}
 * takes that for a restart. The load is the value between the two that is nearest to the load
 * before. A ceiling that outlasts the rate of an ended reporter was true, so a fleet that always
 * lacks some scrape is not read too low.
 *
 * @param reporters at each point, the replicas or proxies whose rates are in the ceiling. Added
 *     ones count only as far as the load has their share, because the load before lacked them
 */
public record ScrapedLoad(MetricsWindow window, int[] reporters) {

  public static final String CEILING = "ceiling";
  public static final String REPORTERS = "reporters";

  /** The usual longest time between two plans. */
  private static final int RECENT_POINTS = 4;

  /** A request rate, and the reporters that it stands for. */
  public record Point(double rate, int reporters) {
    public static final Point UNKNOWN = new Point(Double.NaN, 0);

    /** Returns the point after this one. */
    private Point next(double floor, Point ceiling) {
      double nearest = Math.max(floor, rate);
      if (!(nearest < ceiling.rate)) {
        return ceiling;
      }
      int included = (int) Math.round(ceiling.reporters * nearest / ceiling.rate);
      return new Point(nearest, Math.min(ceiling.reporters, Math.max(reporters, included)));
    }
  }

  /** Returns the queries that go with the request rate, by their names. */
  public static Map<String, String> queries(LoadQueries load) {
    CounterRates rates = load.rates();
    Map<String, String> queries = new LinkedHashMap<>();
    load.sumOfCounters(rates::last).ifPresent(query -> queries.put(CEILING, query));
    queries.putAll(OfferedLoad.queries(load, rates::last, rates.spans().memorySeconds()));
    load.ofReporters(counter -> rates.reporters(counter, load.grouping()))
        .map(load.grouping()::sum)
        .ifPresent(query -> queries.put(REPORTERS, query));
    return queries;
  }

  /**
   * Reads the answer to the joined queries.
   *
   * @param before the last load before the grid
   */
  public static ScrapedLoad of(
      PrometheusAnswer answer, SeriesSettings names, TimeGrid grid, RateSpans spans, Point before) {
    MetricsWindow window = window(answer, names, grid);
    double[] rates = answer.sum(names.requestCounter(), grid);
    int[] reporters = new int[rates.length];
    if (answer.series(CEILING).isEmpty() && answer.series(REPORTERS).isEmpty()) {
      Arrays.setAll(reporters, i -> Double.isNaN(rates[i]) ? 0 : 1);
      return new ScrapedLoad(window, reporters);
    }
    double[] ceilings = answer.sum(CEILING, grid);
    double[] counts = answer.sum(REPORTERS, grid);
    double[] more =
        OfferedLoad.beyondAnswers(
            answer, grid, window.column(Series.RESPONSE_TIME).orElse(new double[rates.length]));
    // In a sum of aliases, a missing value is a gap of one of them.
    boolean alone = answer.series(CEILING).size() <= 1;
    Point[] highest = new Point[rates.length];
    for (int i = 0; i < rates.length; i++) {
      // Reporters without a series of the load have had only requests that are left out.
      double sum = Double.isNaN(ceilings[i]) && Double.isNaN(rates[i]) && alone ? 0 : ceilings[i];
      highest[i] = counts[i] >= 1 ? new Point(more[i] + sum, (int) counts[i]) : Point.UNKNOWN;
    }
    int memorySteps = spans.memorySteps(grid.stepSeconds());
    Point last = before;
    for (int i = 0; i < rates.length; i++) {
      double fresh = more[i] + (Double.isNaN(rates[i]) ? 0 : rates[i]);
      Point point = last.next(Math.max(fresh, lasting(highest, i, i + memorySteps)), highest[i]);
      rates[i] = point.rate();
      reporters[i] = point.reporters();
      last = Double.isNaN(point.rate()) ? last : point;
    }
    return new ScrapedLoad(window.with(Series.REQUEST_RATE, rates), reporters);
  }

  /** Returns the series of an answer as they were exported. */
  private static MetricsWindow window(
      PrometheusAnswer answer, SeriesSettings names, TimeGrid grid) {
    Map<Series, double[]> columns = new EnumMap<>(Series.class);
    for (Series each : Series.exported()) {
      List<double[]> metrics =
          each.metrics().stream().map(metric -> answer.sum(names.nameOf(metric), grid)).toList();
      columns.put(
          each, metrics.size() == 1 ? metrics.get(0) : quotient(metrics.get(0), metrics.get(1)));
    }
    return new MetricsWindow(grid, columns, answer.quality());
  }

  /** Divides point by point; the quotient is missing where nothing was counted. */
  private static double[] quotient(double[] sum, double[] count) {
    double[] quotient = new double[sum.length];
    Arrays.setAll(quotient, i -> count[i] == 0 ? Double.NaN : sum[i] / count[i]);
    return quotient;
  }

  /**
   * Returns the lowest of some ceilings; 0 unless all are known, and have equally many reporters.
   */
  private static double lasting(Point[] ceilings, int from, int until) {
    double lowest = Double.POSITIVE_INFINITY;
    for (int i = from; i < until; i++) {
      if (i == ceilings.length
          || Double.isNaN(ceilings[i].rate())
          || ceilings[i].reporters() != ceilings[from].reporters()) {
        return 0;
      }
      lowest = Math.min(lowest, ceilings[i].rate());
    }
    return lowest;
  }

  /**
   * Returns this load with the response time of the accepted requests. A histogram without a status
   * also holds the refused ones, which take no time.
   */
  public ScrapedLoad ofAccepted(PrometheusAnswer answer, SeriesSettings names) {
    double[] timed = answer.sum(names.nameOf(LoadQueries.RESPONSES), grid());
    double[] rates = answer.sum(names.requestCounter(), grid());
    double[] others = answer.sum(OfferedLoad.WITHOUT_WORK, grid());
    return window
        .column(Series.RESPONSE_TIME)
        .map(seconds -> {
          for (int i = 0; i < seconds.length; i++) {
            double accepted = rates[i] + (others[i] > 0 ? others[i] : 0);
            seconds[i] *= timed[i] > accepted ? timed[i] / accepted : 1;
          }
          return new ScrapedLoad(window.with(Series.RESPONSE_TIME, seconds), reporters);
        })
        .orElse(this);
  }

  /** Tells whether the newest point has fewer reporters than one shortly before it. */
  public boolean hasLostReporters() {
    int last = reporters.length - 1;
    return Arrays.stream(reporters, Math.max(0, last - RECENT_POINTS), last)
        .anyMatch(count -> count > reporters[last]);
  }

  public int newestReporters() {
    return reporters[reporters.length - 1];
  }

  /** Tells whether the newest rates are now nothing and now many, as those of a flushed counter. */
  public boolean restsAndJumps() {
    double[] rates = window.column(Series.REQUEST_RATE).orElse(new double[0]);
    long jumps =
        IntStream.range(Math.max(1, rates.length - 4 * RECENT_POINTS), rates.length)
            .filter(
                i -> rates[i - 1] == 0 && rates[i] * grid().stepSeconds() >= FlushPeriod.LEAST_JUMP)
            .count();
    return jumps >= 2;
  }

  public TimeGrid grid() {
    return window.grid();
  }
}
