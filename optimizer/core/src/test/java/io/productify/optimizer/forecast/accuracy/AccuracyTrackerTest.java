package io.productify.optimizer.forecast.accuracy;

import static io.productify.optimizer.forecast.accuracy.Judged.NOON;
import static io.productify.optimizer.forecast.accuracy.Judged.fitted;
import static io.productify.optimizer.forecast.accuracy.Judged.forecast;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.forecast.ForecastTask;
import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.forecast.Loads;
import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.forecast.MeasuredLoad;
import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.testing.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AccuracyTrackerTest {

  private final AccuracyTracker tracker = new AccuracyTracker();
  private final List<MeasuredLoad> dropped = new ArrayList<>();
  private double refitThreshold;

  private ForecastHealth observe(MeasuredLoad load) {
    return tracker.observe(load, refitThreshold, () -> dropped.add(load));
  }

  private ForecastHealth step(int steps, Forecast forecast) {
    MeasuredLoad load = load(Judged.window(steps, 100));
    ForecastHealth health = observe(load);
    tracker.track(load, forecast, 0.9);
    return health;
  }

  private static MeasuredLoad load(LoadWindow window) {
    return new MeasuredLoad(
        window.grid(),
        window.requestsPerSecond(),
        window.requestsPerSecond(),
        ForecastTask.Past.NONE,
        DataQuality.COMPLETE);
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.1, 0.25, 0.4})
  void theFitIsDroppedAtTheThresholdAndNotBelow(double threshold) {
    refitThreshold = threshold;
    double before = 0;
    int i = 0;
    while (dropped.isEmpty()) {
      assertThat(before).isLessThan(threshold);
      ForecastHealth health = step(i++, fitted(forecast(1, 104), NOON, 2));
      before = health.driftScore().orElse(0);
    }
    assertThat(before).isGreaterThanOrEqualTo(threshold);
    assertThat(dropped).hasSize(1);
    assertThat(tracker.quality().lastDrop().orElseThrow().score()).isEqualTo(before);
  }

  /** Even bad models are dropped only after eight forecasts. */
  @Test
  void noMoreThanOneRefitForEightForecasts() {
    refitThreshold = 0.5;
    for (int i = 0; i <= 100; i++) {
      step(i, fitted(forecast(1, 1000), NOON + dropped.size(), 2));
    }
    assertThat(dropped).hasSizeBetween(10, 12);
  }

  @Test
  void aThresholdOfOneIsNeverReached() {
    refitThreshold = 1;
    for (int i = 0; i <= 100; i++) {
      step(i, fitted(forecast(1, 1e12), NOON, 1e-9));
    }
    assertThat(dropped).isEmpty();
    assertThat(tracker.quality().driftScore().orElseThrow()).isGreaterThan(0.9);
  }

  @Test
  void theBandIsMovedByTheForecasts() {
    refitThreshold = 0.5;
    for (int i = 0; i <= 40; i++) {
      step(i, forecast(1, 50, 60));
    }
    assertThat(tracker.bandQuantile(0.9)).isGreaterThan(0.95);
    assertThat(new AccuracyTracker().bandQuantile(0.9)).isCloseTo(0.9, within(1e-9));
    assertThat(tracker.quality().bandWanted()).isEqualTo(0.9);
  }

  @Test
  void aDailyPatternOfTheHistoryIsARegime() {
    refitThreshold = 0.5;
    LoadWindow window = Judged.window(0, 100);
    MeasuredLoad load =
        new MeasuredLoad(
            window.grid(),
            window.requestsPerSecond(),
            window.requestsPerSecond(),
            new ForecastTask.Past(Loads.history(14, Loads::dailyWave), LocalCalendar.UTC),
            DataQuality.COMPLETE);
    assertThat(observe(load).regime()).isEqualTo("diurnal");
    assertThat(tracker.regime()).isEqualTo(Regime.DIURNAL);
    assertThat(observe(load(window)).regime()).isEqualTo("steady");
  }

  /** Each step is judged once, although several threads plan for one application. */
  @Test
  void manyThreadsJudgeEachStepOnce() throws Exception {
    refitThreshold = 1;
    int threads = 4;
    int steps = 200;
    ExecutorService pool = Executors.newFixedThreadPool(threads);
    try {
      for (int i = 0; i <= steps; i++) {
        int now = i;
        CountDownLatch start = new CountDownLatch(1);
        List<Future<?>> running = new ArrayList<>();
        for (int t = 0; t < threads; t++) {
          running.add(
              pool.submit(() -> {
                start.await();
                return step(now, fitted(forecast(5, 100), NOON, 1));
              }));
        }
        start.countDown();
        for (Future<?> one : running) {
          one.get(Await.LIMIT_SECONDS, TimeUnit.SECONDS);
        }
      }
    } finally {
      pool.shutdownNow();
    }
    assertThat(tracker.quality().horizons().stream().map(ForecastQuality.AtHorizon::judged))
        .containsExactly((long) steps, steps - 3L, steps - 4L);
  }

  @Test
  void aLoadThatMayBeHigherThanMeasuredJudgesNoForecast() {
    refitThreshold = 1;
    step(1, Judged.forecast(40, 100));
    MeasuredLoad half = load(Judged.window(2, 50));
    MeasuredLoad doubtful =
        new MeasuredLoad(
            half.grid(),
            half.samples(),
            half.samples(),
            half.past(),
            DataQuality.of(DataQuality.Defect.PARTIAL, "half"));
    MeasuredLoad overloaded =
        new MeasuredLoad(
            half.grid(), half.samples(), half.samples(), half.past(), DataQuality.SATURATED);
    observe(doubtful);
    observe(overloaded);
    assertThat(tracker.quality().horizons())
        .allSatisfy(horizon -> assertThat(horizon.judged()).isZero());
    step(3, Judged.forecast(40, 100));
    assertThat(tracker.quality().horizons().get(0).judged()).isPositive();
  }
}
