package io.productify.optimizer.metrics.prometheus;

import io.productify.optimizer.metrics.MetricsWindow;
import io.productify.optimizer.metrics.Series;
import io.productify.optimizer.metrics.TimeGrid;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The load of an application in a window or a part of it.
 *
 * <p>The request rate is read twice. The rate over two scrapes is the freshest one, but lacks a
 * reporter whose scrape is lost or late. The ceiling has the last rate of such a reporter, but also
 * that of one that has just ended; it lacks every counter that went back, because {@code rate}
 * takes that for a restart. The load is the value between the two that is nearest to the load
 * before.
 *
 * @param reporters at each point, the replicas or proxies whose rates are in the ceiling
 */
record ScrapedLoad(MetricsWindow window, int[] reporters) {

  private static final String CEILING = "ceiling";
  private static final String REPORTERS = "reporters";

  /** The usual longest time between two plans. */
  private static final int RECENT_POINTS = 4;

  /** Returns the queries that go with the request rate, by their names. */
  static Map<String, String> queries(LoadQueries load, RateSpans spans) {
    Dialect dialect = load.dialect();
    Map<String, String> queries = new LinkedHashMap<>();
    load.sumOfCounters(counter -> PromQl.lastRate(counter, spans, dialect))
        .ifPresent(query -> queries.put(CEILING, query));
    queries.putAll(
        OfferedLoad.queries(
            load, counter -> PromQl.lastRate(counter, spans, dialect), spans.memorySeconds()));
    load.ofReporters(counter -> PromQl.reporters(counter, spans, dialect))
        .ifPresent(query -> queries.put(REPORTERS, query));
    return queries;
  }

  /**
   * Reads the answer to the joined queries.
   *
   * @param rateBefore the load before the grid; {@code NaN} if it is not known
   */
  static ScrapedLoad of(
      PrometheusAnswer answer, SeriesSettings names, TimeGrid grid, double rateBefore) {
    MetricsWindow window = answer.window(names, grid);
    double[] rates = SampleSeries.sum(answer.series(names.requestCounter()), grid);
    int[] reporters = new int[rates.length];
    if (answer.series(CEILING).isEmpty() && answer.series(REPORTERS).isEmpty()) {
      Arrays.setAll(reporters, i -> Double.isNaN(rates[i]) ? 0 : 1);
      return new ScrapedLoad(window, reporters);
    }
    double[] ceilings = SampleSeries.sum(answer.series(CEILING), grid);
    double[] counts = SampleSeries.sum(answer.series(REPORTERS), grid);
    double[] more =
        OfferedLoad.beyondAnswers(
            answer, grid, window.column(Series.RESPONSE_TIME).orElse(new double[rates.length]));
    // In a sum of aliases, a missing value is a gap of one of them.
    boolean alone = answer.series(CEILING).size() <= 1;
    double last = rateBefore;
    for (int i = 0; i < rates.length; i++) {
      reporters[i] = (int) counts[i];
      double nearest = Math.max(more[i] + (Double.isNaN(rates[i]) ? 0 : rates[i]), last);
      // Reporters without a series of the load have had only requests that are left out.

      double ceiling =
          reporters[i] == 0
              ? Double.NaN
              : more[i]
                  + (Double.isNaN(ceilings[i]) && Double.isNaN(rates[i]) && alone
                      ? 0
                      : ceilings[i]);
      rates[i] = Double.isNaN(last) ? ceiling : Math.min(ceiling, nearest);
      last = Double.isNaN(rates[i]) ? last : rates[i];
    }
    return new ScrapedLoad(window.with(Series.REQUEST_RATE, rates), reporters);
  }

  /**
   * Returns this load with the response time of the accepted requests. A histogram without a status
   * also holds the refused ones, which take no time.
   */
  ScrapedLoad ofAccepted(PrometheusAnswer answer, SeriesSettings names) {
    double[] timed = SampleSeries.sum(answer.series(names.nameOf(LoadQueries.RESPONSES)), grid());
    double[] rates = SampleSeries.sum(answer.series(names.requestCounter()), grid());
    double[] others = SampleSeries.sum(answer.series(OfferedLoad.WITHOUT_WORK), grid());
    return window
        .column(Series.RESPONSE_TIME)
        .map(
            seconds -> {
              for (int i = 0; i < seconds.length; i++) {
                double accepted = rates[i] + (others[i] > 0 ? others[i] : 0);
                seconds[i] *= timed[i] > accepted ? timed[i] / accepted : 1;
              }
              return new ScrapedLoad(window.with(Series.RESPONSE_TIME, seconds), reporters);
            })
        .orElse(this);
  }

  /** Tells whether the newest point has fewer reporters than one shortly before it. */
  boolean hasLostReporters() {
    int last = reporters.length - 1;
    return Arrays.stream(reporters, Math.max(0, last - RECENT_POINTS), last)
        .anyMatch(count -> count > reporters[last]);
  }

  TimeGrid grid() {
    return window.grid();
  }
}
