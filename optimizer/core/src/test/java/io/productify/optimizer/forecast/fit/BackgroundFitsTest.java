package io.productify.optimizer.forecast.fit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.forecast.ForecastTask;
import io.productify.optimizer.forecast.Loads;
import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.forecast.ensemble.EnsembleFitter;
import io.productify.optimizer.forecast.ensemble.ForecastSettings;
import io.productify.optimizer.load.ScalingTarget;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BackgroundFitsTest {
  private final Heard heard = new Heard();
  private final Deque<Runnable> thread = new ArrayDeque<>();
  private boolean broken;
  private final FitCache cache =
      new FitCache(new EnsembleFitter(ForecastSettings.DEFAULT), 5, heard, this::nanoTime);
  private final LoadForecaster forecaster = new LoadForecaster(cache, heard, thread::add);

  private long nanoTime() {
    if (broken) {
      throw new IllegalStateException("no clock");
    }
    return 0;
  }

  private Forecast forecast(String app, int step, double level) {
    return forecaster.forecast(
        new ForecastTask(
            ScalingTarget.of("web", app, ""),
            Loads.windowEndingAt(Loads.after(step), Loads.autoregressive(3, 100, level, 5)),
            ForecastTask.Past.NONE,
            new ForecastTask.Wanted(20, 0.9)));
  }

  /** Runs all fits, and returns their applications in order. */
  private List<String> fitAll() {
    List<String> apps = new ArrayList<>();
    while (!thread.isEmpty()) {
      List<CachedFit> before = cache.fits();
      thread.remove().run();
      cache.fits().stream()
          .filter(fit -> !before.contains(fit))
          .forEach(fit -> apps.add(fit.target().app()));
    }
    return apps;
  }

  @Test
  void noForecastWaitsForAFit() {
    assertThat(forecast("shop", 0, 100)).matches(Fallback.PENDING::explains);
    assertThat(forecast("shop", 1, 100)).matches(Fallback.PENDING::explains);
    assertThat(thread).hasSize(1);
    fitAll();

    assertThat(forecast("shop", 2, 100).model().name()).isEqualTo("ensemble");
    assertThat(thread).isEmpty();
    assertThat(forecast("shop", 30, 300).mean()[0])
        .as("the old models follow the new load")
        .isCloseTo(300, within(30.0));
    assertThat(fitAll()).containsExactly("shop");
  }

  @Test
  void fitsFollowByUrgency() {
    forecast("old", 0, 100);
    forecast("changed", 15, 100);
    fitAll();

    forecast("old", 20, 100);
    forecast("changed", 20, 300);
    forecast("quiet", 20, 50);
    forecast("busy", 20, 500);

    assertThat(fitAll()).containsExactly("busy", "quiet", "changed", "old");
  }

  @Test
  void aFailedFitEndsTheWait() {
    broken = true;
    forecast("shop", 0, 100);
    fitAll();
    assertThat(forecast("shop", 1, 100)).matches(Fallback.FAILED::explains);

    broken = false;
    assertThat(forecast("shop", 2, 100).model().name()).isEqualTo("ensemble");
  }

  @Test
  void moreApplicationsThanTheCacheHoldsStillGetFits() {
    IntStream.range(0, 6).forEach(app -> forecast("app" + app, 0, 100));

    assertThat(IntStream.range(0, 6).mapToObj(app -> forecast("app" + app, 1, 100)))
        .noneMatch(Fallback.PENDING::explains);
  }

  @Test
  void aFitOfHoursAgoServesOnlyACallerThatHasWaitedForIt() {
    forecast("shop", 0, 100);
    fitAll();
    assertThat(forecast("shop", 1000, 100).model().name()).isEqualTo("ensemble");
    fitAll();

    assertThat(forecast("shop", 2000, 100)).matches(Fallback.PENDING::explains);
  }

  @Test
  void aFitWithoutTheHistoryIsReplacedWhenThatComes() {
    forecast("shop", 0, 100);
    fitAll();
    ForecastTask task =
        new ForecastTask(
            ScalingTarget.of("web", "shop", ""),
            Loads.windowEndingAt(Loads.after(1), Loads.autoregressive(3, 100, 100, 5)),
            new ForecastTask.Past(Loads.history(3, Loads::dailyWave), LocalCalendar.UTC),
            new ForecastTask.Wanted(20, 0.9));

    assertThat(forecaster.forecast(task)).matches(Fallback.PENDING::explains);
    fitAll();
    assertThat(forecaster.forecast(task).model().name()).isEqualTo("ensemble");
  }
}
