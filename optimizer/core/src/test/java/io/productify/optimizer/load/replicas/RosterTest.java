package io.productify.optimizer.load.replicas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.learn.cpu.CpuWindow;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Ten minutes of pods with a limit of one core. */
class RosterTest {
  private static final TimeGrid GRID = new TimeGrid(1_000_005, 15, 40);

  private static double[] column(IntToDoubleFunction value) {
    return IntStream.range(0, GRID.length()).mapToDouble(value).toArray();
  }

  private static ReplicaSeries pod(
      int number, IntToDoubleFunction cores, IntToDoubleFunction ready) {
    return new ReplicaSeries(
        "shop-" + number,
        Map.of(),
        List.of(new ReplicaSeries.Run("app", "/" + number, column(cores))),
        column(ready),
        GRID.missing(),
        Map.of(),
        Map.of("app", new Replica.Size(1, 1, Double.NaN)));
  }

  private static CpuWindow window(int pods, int running, IntFunction<ReplicaSeries> pod) {
    Roster roster = new Roster();
    roster.expect(pods, GRID.endEpochSecond() - 60);
    roster.expect(running, GRID.endEpochSecond());
    Map<Series, double[]> columns =
        roster.columns(IntStream.range(0, pods).mapToObj(pod).toList(), GRID);
    return new CpuWindow(new MetricsWindow(GRID, columns), running, 0);
  }

  @Test
  void podsThatAnOverloadMakesUnreadyStayPartOfTheLoad() {
    CpuWindow cpu =
        window(
            10, 5, number -> pod(number, i -> i < 34 ? 0.6 : 1, i -> i < 34 || number < 5 ? 1 : 0));

    assertThat(cpu.withLoad().median(Series.REQUEST_RATE, 1).orElseThrow())
        .isCloseTo(10, within(0.01));
  }

  @Test
  void theBusyPodsOfOneZoneShow() {
    CpuWindow cpu = window(9, 9, number -> pod(number, i -> number < 3 ? 0.6 : 0.3, i -> 1));

    assertThat(cpu.imbalance()).isCloseTo(1.5, within(0.01));
  }

  /** The highest of 50 single samples lies about a fifth above their mean. */
  @Test
  void noisySamplesAreNoImbalance() {
    SplittableRandom random = new SplittableRandom(1);

    CpuWindow cpu =
        window(50, 50, number -> pod(number, i -> 0.5 + 0.05 * random.nextGaussian(), i -> 1));

    assertThat(cpu.highestShare()).isGreaterThan(0.89);
  }
}
