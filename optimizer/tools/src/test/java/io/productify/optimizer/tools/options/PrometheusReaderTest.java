package io.productify.optimizer.tools.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.productify.optimizer.load.HistorySource;
import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.simulation.service.Trace;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PrometheusReaderTest {

  private static final ScalingTarget SHOP = ScalingTarget.of("web", "shop", "");

  private final List<TimeGrid> asked = new ArrayList<>();

  /** Knows at each second the second as its rate. */
  private final HistorySource clock =
      (target, grid) -> {
        asked.add(grid);
        double[] rates = new double[grid.length()];
        Arrays.setAll(rates, grid::epochSecondAt);
        return CompletableFuture.completedFuture(
            new MetricsWindow(grid, Map.of(Series.REQUEST_RATE, rates)));
      };

  private static Trace load(HistorySource source, TimeGrid steps) {
    return PrometheusReader.load(source, SHOP, steps, () -> "");
  }

  @Test
  void aRateBelongsToTheStepThatEndsWhereItStands() {
    Trace trace = load(clock, new TimeGrid(600, 60, 3));
    assertThat(trace.grid()).isEqualTo(new TimeGrid(600, 60, 3));
    assertThat(trace.requestsPerSecond()).containsExactly(660, 720, 780);
  }

  @Test
  void aLongLoadIsReadInPartsThatPrometheusAnswers() {
    Trace trace = load(clock, new TimeGrid(0, 15, 25_000));
    assertThat(asked).extracting(TimeGrid::length).containsExactly(10_000, 10_000, 5_000);
    double[] rates = trace.requestsPerSecond();
    assertThat(rates).hasSize(25_000);
    assertThat(rates[9_999]).isEqualTo(150_000);
    assertThat(rates[10_000]).isEqualTo(150_015);
    assertThat(rates[24_999]).isEqualTo(375_000);
  }

  @Test
  void aPartWithoutAnySampleIsMissing() {
    HistorySource late =
        (target, grid) ->
            grid.startEpochSecond() < 100_000
                ? CompletableFuture.completedFuture(new MetricsWindow(grid, Map.of()))
                : clock.history(target, grid);
    Trace trace = load(late, new TimeGrid(0, 15, 11_000));
    assertThat(trace.missing()).isEqualTo(10_000);
  }

  @Test
  void aLoadThatNobodyKnowsIsNoTrace() {
    HistorySource empty =
        (target, grid) -> CompletableFuture.completedFuture(new MetricsWindow(grid, Map.of()));
    assertThatThrownBy(() -> load(empty, new TimeGrid(0, 60, 10)))
        .hasMessage(
            "Prometheus has no load of shop from 1970-01-01T00:00:00Z to 1970-01-01T00:10:00Z");
  }

  @Test
  void aPrometheusThatDoesNotAnswerSaysWhy() {
    HistorySource broken =
        (target, grid) ->
            CompletableFuture.failedFuture(
                new MetricsUnavailableException("refused", List.of("pfy_total_requests")));
    assertThatThrownBy(() -> load(broken, new TimeGrid(0, 60, 10)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("refused");
  }

  @Test
  void refusesARangeOfFewerThanTwoSteps() {
    Instant from = Instant.ofEpochSecond(600);
    assertThatThrownBy(() -> PrometheusOptions.steps(from, from.plusSeconds(100), 60))
        .hasMessageEndingWith("there must be 2 to 1000000 steps of 60 s, were 1");
  }
}
