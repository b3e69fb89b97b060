package io.productify.optimizer.forecast.fit;

import static io.productify.optimizer.forecast.Loads.NOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.productify.optimizer.forecast.ForecastTask;
import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.forecast.Loads;
import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.forecast.ensemble.EnsembleFitter;
import io.productify.optimizer.forecast.ensemble.ForecastSettings;
import io.productify.optimizer.forecast.trees.TreeModel;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.LongToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * An application that has run since Monday, 00:00; now it is noon on its third day. The expected
 * rates are those that the test gives the load.
 */
class TreeCacheTest {

  private static final int DAY = 86_400;
  private static final long BIRTH = NOON - 5 * DAY / 2;

  private final List<TimeGrid> queries = new ArrayList<>();
  private int step = 300;
  private LongToDoubleFunction load = Loads::dailyWave;
  private boolean down;

  private double[] rates(TimeGrid grid) {
    double[] rates = new double[grid.length()];
    Arrays.setAll(
        rates,
        i ->
            grid.epochSecondAt(i) < BIRTH ? Double.NaN : load.applyAsDouble(grid.epochSecondAt(i)));
    return rates;
  }

  private CompletionStage<MetricsWindow> read(ScalingTarget target, TimeGrid grid) {
    queries.add(grid);
    return down
        ? CompletableFuture.failedStage(new IllegalStateException("no load of " + target))
        : CompletableFuture.completedStage(
            new MetricsWindow(grid, Map.of(Series.REQUEST_RATE, rates(grid))));
  }

  private TreeCache cache(Executor executor) {
    return new TreeCache(this::read, TreeCache.DEFAULT_POINTS, TreeCache.Runner.on(executor), 1);
  }

  private ForecastTask task(int secondsAfterNoon) {
    TimeGrid grid =
        TimeGrid.endingAt(Instant.ofEpochSecond(NOON + secondsAfterNoon), step, 4 * 3600 / step);
    return Loads.task(
        new LoadWindow(grid, rates(grid)),
        new ForecastTask.Past(Loads.history(2.5, load), LocalCalendar.UTC),
        60);
  }

  private double[] forecast() {
    return new EnsembleFitter(ForecastSettings.DEFAULT, cache(Runnable::run)::treesFor)
        .fit(task(0), Optional.empty())
        .forecast(task(0))
        .mean();
  }

  private static double noise(long time, double share) {
    return 1 + share * new SplittableRandom(time).nextGaussian();
  }

  /** Tells whether a time is in the minutes after 12:06 of any day. */
  private static boolean busy(long time, int minutes) {
    return Math.floorMod(time - NOON - 361, DAY) < 60 * minutes;
  }

  @ParameterizedTest
  @CsvSource({"15, 2, 0.03", "60, 2, 0.03", "120, 480, 0.03", "120, 480, 0"})
  void aDailyBurstOrStepIsForecastOnTheThirdDay(int stepSeconds, int minutes, double noise) {
    step = stepSeconds;
    load = time -> (busy(time, minutes) ? 1000 : 100) * noise(time, noise);
    double[] mean = forecast();
    assertThat(mean[240 / step - 1]).as("12:04").isLessThan(150);
    assertThat(mean[360 / step]).as("the first busy step").isCloseTo(1000, withinPercentage(15));
  }

  @Test
  void aBurstOfOneDayIsNotExpectedAgain() {
    step = 120;
    load = time -> (busy(time, 10) && time > NOON - DAY ? 1000 : 100) * noise(time, 0.03);
    assertThat(forecast()[4]).isLessThan(250);
  }

  @ParameterizedTest
  @ValueSource(doubles = {0, 1e-6, 100, 1e9})
  void aConstantLoadWithGapsStaysAsItIs(double rate) {
    load = time -> busy(time, 60) || time % 7 == 0 ? Double.NaN : rate;
    assertThat(Arrays.stream(forecast()))
        .allSatisfy(mean -> assertThat(mean).isBetween(0.99 * rate, 1.01 * rate));
  }

  @Test
  void anAbsurdSampleInTheHistoryDoesNotMoveTheForecast() {
    load = time -> time == NOON - DAY - 8 * 3600 ? 1e12 : 100 * noise(time, 0.03);
    assertThat(Arrays.stream(forecast()))
        .allSatisfy(mean -> assertThat(mean).isBetween(90.0, 110.0));
  }

  @Test
  void theTreesUseNoSampleAfterTheOrigin() {
    load = time -> Loads.dailyWave(time) * noise(time, 0.1);
    TreeModel trees = cache(Runnable::run).treesFor(task(0)).orElseThrow();
    LoadWindow window = task(3600).load();
    int[] horizons = {1, 12, 13, 48};
    double[][] before = trees.forecasts(window, LocalCalendar.UTC, 40, horizons);
    Arrays.fill(window.requestsPerSecond(), 41, window.length(), 5000);
    double[][] after = trees.forecasts(window, LocalCalendar.UTC, 40, horizons);
    for (int h = 0; h < horizons.length; h++) {
      assertThat(after[h]).startsWith(before[h][0]).isNotEqualTo(before[h]);
    }
  }

  @Test
  void requestsOrderOneFitAndDoNotWaitForIt() {
    List<Runnable> waiting = new ArrayList<>();
    TreeCache cache = cache(waiting::add);
    assertThat(cache.treesFor(task(0))).isEmpty();
    assertThat(cache.treesFor(task(600))).isEmpty();
    assertThat(queries).isEmpty();
    waiting.remove(0).run();
    assertThat(queries).allMatch(grid -> grid.length() <= 11_000 && grid.stepSeconds() == step);
    assertThat(queries.get(queries.size() - 1).endEpochSecond()).isEqualTo(NOON + 600);
    assertThat(cache.treesFor(task(TreeCache.REFIT_SECONDS))).isPresent();
    assertThat(waiting).isEmpty();
    assertThat(cache.treesFor(task(600 + TreeCache.REFIT_SECONDS))).isPresent();
    assertThat(waiting).hasSize(1);
  }

  @Test
  void whileTheSourceIsDownOldTreesServeUntilTheirLifetimeEnds() {
    TreeCache cache = cache(Runnable::run);
    Optional<TreeModel> first = cache.treesFor(task(0));
    down = true;
    queries.clear();
    int late = TreeModel.LIFETIME_SECONDS - step;
    assertThat(cache.treesFor(task(late))).isPresent().isEqualTo(first);
    assertThat(cache.treesFor(task(late + step))).isEmpty();
    assertThat(queries).hasSize(1);
    down = false;
    assertThat(cache.treesFor(task(late + TreeCache.RETRY_SECONDS))).isPresent();
  }

  @Test
  void aClockThatIsSetBackGetsNewTrees() {
    TreeCache cache = cache(Runnable::run);
    Optional<TreeModel> first = cache.treesFor(task(3600));
    assertThat(cache.treesFor(task(0))).isPresent().isNotEqualTo(first);
  }

  @Test
  void nothingIsReadWithoutALongHistoryOrWithZeroPoints() {
    assertThat(cache(Runnable::run).treesFor(Loads.task(task(0).load(), 1))).isEmpty();
    assertThat(
            new TreeCache(this::read, 0, TreeCache.Runner.on(Runnable::run), 1).treesFor(task(0)))
        .isEmpty();
    assertThat(queries).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 5, 8, 9, 10, 20})
  void theFirstLoadAfterIdleDaysBreaksNoFit(int busyPoints) {
    double[] rates = new double[400];
    Arrays.fill(rates, rates.length - busyPoints, rates.length, 100);
    LoadWindow history = new LoadWindow(new TimeGrid(BIRTH, 600, rates.length), rates);
    assertThatCode(() -> TreeModel.fit(history, LocalCalendar.UTC, 24)).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @CsvSource({"900, 1", "960, 0"})
  void stepsOfMoreThanFifteenMinutesGetNoTrees(int stepSeconds, int fits) {
    step = stepSeconds;
    List<Runnable> waiting = new ArrayList<>();
    assertThat(cache(waiting::add).treesFor(task(0))).isEmpty();
    assertThat(waiting).hasSize(fits);
  }
}
