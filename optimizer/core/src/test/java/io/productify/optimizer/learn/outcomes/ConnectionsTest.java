package io.productify.optimizer.learn.outcomes;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.load.MetricsSource.MetricsReading;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectionsTest {

  /** A load of 100 has been 400 for the newest points. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "the connections of a stopped replica are no load, 600, 4, 100",
    "a rise that lasts is, 600, 9, 400",
    "so is a burst of ordinary requests, 0.2, 1, 400"
  })
  void theNewestLoad(String rule, double responseSeconds, int points, double load) {
    double[] rates = new double[40];
    Arrays.setAll(rates, i -> i < rates.length - points ? 100 : 400);
    double[] times = new double[rates.length];
    Arrays.fill(times, responseSeconds);
    MetricsWindow window =
        new MetricsWindow(
            new TimeGrid(0, 15, rates.length),
            Map.of(Series.REQUEST_RATE, rates, Series.RESPONSE_TIME, times));

    MetricsReading read =
        Connections.withoutClosingBursts(new MetricsReading(window, Optional.empty()));

    assertThat(read.window().median(Series.REQUEST_RATE, 1)).as(rule).contains(load);
  }
}
