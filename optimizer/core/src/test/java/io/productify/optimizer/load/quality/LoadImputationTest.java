package io.productify.optimizer.load.quality;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Reporters;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Three reporters count 90 requests/s, and one of three replicas is then removed. */
class LoadImputationTest {

  private static final int POINTS = 20;

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "its last rate is no rise, false, 1, 120, 90",
    "a rise that it cannot explain counts, false, 1, 180, 120",
    "a fall counts, false, 1, 80, 80",
    "a series that goes on counts again, false, 6, 120, 120",
    "proxies are not removed with it, true, 1, 120, 120"
  })
  void theRequestsOfARemovedReplicaCountOnce(
      String name, boolean proxies, int steps, double sum, double load) {
    int[] counts = new int[POINTS];
    Arrays.fill(counts, 3);
    Reporters reporters = new Reporters(counts, proxies, 4);
    LoadImputation.Imputed imputed = LoadImputation.NEW.impute(window(0, sum), reporters, 3);

    for (int step = 1; step <= steps; step++) {
      imputed = imputed.next().impute(window(step, sum), reporters, 2);
    }

    assertThat(imputed.window().median(Series.REQUEST_RATE, 1)).as(name).contains(load);
  }

  /**
   * The series of the new replica begins as that of the old one is lost, so one reporter remains.
   */
  @Test
  void aLoadThatHalvesAsASecondReplicaComesIsInDoubt() {
    int[] counts = new int[POINTS];
    Arrays.fill(counts, 1);
    Reporters reporters = new Reporters(counts, false, 4);
    LoadImputation.Imputed imputed = LoadImputation.NEW.impute(window(0, 45), reporters, 1);

    for (int step = 1; step <= 10; step++) {
      imputed = imputed.next().impute(window(step, 45), reporters, 2);
    }

    assertThat(imputed.window().median(Series.REQUEST_RATE, 1)).contains(90.0);
    assertThat(imputed.window().quality().doubt()).contains("new replicas may not be measured yet");
  }

  private static MetricsWindow window(int steps, double sum) {
    double[] rates = new double[POINTS];
    Arrays.setAll(rates, i -> i < POINTS - steps ? 90 : sum);
    return new MetricsWindow(
        new TimeGrid(1_500_000 + 15L * steps, 15, POINTS), Map.of(Series.REQUEST_RATE, rates));
  }
}
