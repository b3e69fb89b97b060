package io.productify.optimizer.adapters.prometheus.read;

import io.productify.optimizer.adapters.prometheus.client.BackgroundClient;
import io.productify.optimizer.adapters.prometheus.client.OnceLog;
import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.client.QueryApi;
import io.productify.optimizer.adapters.prometheus.client.SampleSeries;
import io.productify.optimizer.adapters.prometheus.discovery.ConventionFinder.Past;
import io.productify.optimizer.adapters.prometheus.discovery.Rhythms;
import io.productify.optimizer.adapters.prometheus.promql.Dialect;
import io.productify.optimizer.adapters.prometheus.promql.Grouping;
import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.productify.optimizer.adapters.prometheus.promql.RateSpans;
import io.productify.optimizer.adapters.prometheus.queries.CpuQueries;
import io.productify.optimizer.adapters.prometheus.queries.Load;
import io.productify.optimizer.adapters.prometheus.queries.LoadQueries;
import io.productify.optimizer.adapters.prometheus.queries.ModelQueries;
import io.productify.optimizer.adapters.prometheus.queries.OfferedLoad;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import io.smallrye.mutiny.Uni;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the request rate of days and weeks in the background; of model servers, the tokens. A
 * partial answer is a failure, because a history is kept for an hour.
 *
 * <p>{@code rate} takes a counter that goes back for a restart, and its whole value for new
 * requests. So a rate that jumps while a counter goes back is missing.
 */
public final class HistoryReader {

  private static final String RESETS = "resets";
  private static final String REPORTING = "reporting";
  private static final String RESPONSE_TIME = "response time";
  private static final double JUMP = 1.1;
  private static final int PART_POINTS = 288;

  private final BackgroundClient background;
  private final Rhythms rhythms;
  private final OnceLog log = new OnceLog(HistoryReader.class);

  HistoryReader(BackgroundClient background, Rhythms rhythms) {
    this.background = background;
    this.rhythms = rhythms;
  }

  /** Logs a failure, because most callers do not wait for a history. */
  Uni<MetricsWindow> read(Load load, TimeGrid grid) {
    return background
        .run((client, dialect) ->
            rhythms.within(client, load, grid).flatMap(past -> window(client, past, grid, dialect)))
        .onFailure()
        .invoke(failure ->
            log.warn("The long history cannot be read, the last one stays in use", failure));
  }

  private static Uni<MetricsWindow> window(
      QueryApi client, Past past, TimeGrid whole, Dialect dialect) {
    Load load = past.load();
    TimeGrid grid = past.grid();
    int span = Math.max(grid.stepSeconds(), load.spans().seconds());
    if (load.queries(dialect) instanceof CpuQueries cpu) {
      return client
          .range(cpu.counterNames(), cpu.means(span), grid)
          .map(answer -> cpu.history(answer, grid));
    }
    Optional<ModelQueries> model = ModelQueries.of(load.queries(dialect));
    Uni<double[]> read =
        model.isPresent()
            ? ofModelServers(client, model.get(), grid, span)
            : read(client, load, grid, dialect);
    return read.map(rates -> {
      double[] all = whole.missing();
      System.arraycopy(rates, 0, all, all.length - rates.length, rates.length);
      return new MetricsWindow(whole, Map.of(Series.REQUEST_RATE, all));
    });
  }

  /**
   * Reads in parts. Each point of this query costs Prometheus as much as there are replicas in the
   * whole range, and a busy autoscaler replaces thousands of them in a week.
   */
  private static Uni<double[]> ofModelServers(
      QueryApi client, ModelQueries model, TimeGrid grid, int span) {
    return client
        .rangeInParts(model.load().counterNames(), model.arrivingTokens(span), grid, PART_POINTS)
        .map(answer -> SampleSeries.sum(answer.requireWhole(), grid));
  }

  public static Uni<double[]> read(QueryApi client, Load asked, TimeGrid grid, Dialect dialect) {
    RateSpans spans = asked.spans();
    int span = Math.max(grid.stepSeconds(), spans.seconds());
    int resetSpan = Math.max(grid.stepSeconds() + spans.seconds(), spans.memorySeconds());
    LoadQueries load = asked.queries(dialect);
    Map<String, String> further =
        OfferedLoad.queries(load, counter -> load.rates().of(counter, span), span);
    load.ofCounters(counter -> PromQl.resets(counter, resetSpan))
        .map(Grouping.NONE::sum)
        .ifPresent(query -> further.put(RESETS, query));
    if (asked.series().leavesOutRequests(asked.target().identity())) {
      load.ofReporters(counter -> "count(%s)".formatted(load.rates().of(counter, span)))
          .ifPresent(query -> further.put(REPORTING, query));
    }
    return client
        .range(
            load.counterNames(),
            load.requestRate(span) + (further.isEmpty() ? "" : " or " + PromQl.together(further)),
            grid)
        .flatMap(answer ->
            load.responseTime(span)
                .filter(any -> OfferedLoad.needsResponseTime(answer))
                .map(query -> client.range(List.of(RESPONSE_TIME), query, grid))
                .orElseGet(() -> Uni.createFrom().item(PrometheusAnswer.NONE))
                .map(times ->
                    rates(
                        answer,
                        further.keySet(),
                        grid,
                        SampleSeries.sum(times.requireWhole(), grid))));
  }

  private static double[] rates(
      PrometheusAnswer answer, Set<String> further, TimeGrid grid, double[] responseSeconds) {
    double[] resets = answer.sum(RESETS, grid);
    double[] reporting = answer.sum(REPORTING, grid);
    double[] rates =
        SampleSeries.sum(
            answer.requireWhole().stream()
                .filter(one -> !further.contains(one.label(PromQl.SERIES)))
                .toList(),
            grid);
    double[] more = OfferedLoad.beyondAnswers(answer, grid, responseSeconds);
    Arrays.setAll(
        rates, i -> more[i] + (Double.isNaN(rates[i]) && reporting[i] > 0 ? 0 : rates[i]));
    double last = 0;
    for (int i = 0; i < rates.length; i++) {
      // A sample that is too high shows as a reset only in the step after it.
      boolean reset = resets[i] > 0 || (i + 1 < rates.length && resets[i + 1] > 0);
      if (reset && rates[i] > JUMP * last) {
        rates[i] = Double.NaN;
      }
      last = Double.isNaN(rates[i]) ? last : rates[i];
    }
    return rates;
  }
}
