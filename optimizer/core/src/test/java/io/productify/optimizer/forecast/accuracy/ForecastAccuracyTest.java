package io.productify.optimizer.forecast.accuracy;

import static io.productify.optimizer.forecast.accuracy.Judged.NOON;
import static io.productify.optimizer.forecast.accuracy.Judged.POINTS;
import static io.productify.optimizer.forecast.accuracy.Judged.STEP;
import static io.productify.optimizer.forecast.accuracy.Judged.at;
import static io.productify.optimizer.forecast.accuracy.Judged.ending;
import static io.productify.optimizer.forecast.accuracy.Judged.fitted;
import static io.productify.optimizer.forecast.accuracy.Judged.forecast;
import static io.productify.optimizer.forecast.accuracy.Judged.grid;
import static io.productify.optimizer.forecast.accuracy.Judged.window;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.load.TimeGrid;
import java.util.Arrays;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Random;
import org.apache.commons.math3.distribution.NormalDistribution;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ForecastAccuracyTest {

  private static final int HORIZON = 10;

  private final ForecastAccuracy judge = new ForecastAccuracy();

  private void step(int steps, double rate, Forecast forecast) {
    judge.observe(window(steps, rate));
    judge.remember(grid(steps), forecast);
  }

  private ForecastQuality.AtHorizon shown(ForecastQuality.Horizon horizon) {
    return judge.quality().horizons().stream()
        .filter(shown -> shown.horizon() == horizon)
        .findFirst()
        .orElseThrow();
  }

  private long judged(ForecastQuality.Horizon horizon) {
    return shown(horizon).judged();
  }

  @Test
  void aForecastIsJudgedAtOneFourAndAllStepsAheadWhenTheyHaveCome() {
    for (int i = 0; i <= HORIZON; i++) {
      step(i, 100, forecast(HORIZON, 100));
      assertThat(judged(ForecastQuality.Horizon.NEXT)).isEqualTo(i);
      assertThat(judged(ForecastQuality.Horizon.FOURTH)).isEqualTo(Math.max(0, i - 3));
      assertThat(judged(ForecastQuality.Horizon.PLAN)).isEqualTo(i < HORIZON ? 0 : 1);
    }
  }

  @ParameterizedTest(name = "of {0} steps: 1, {1}, {2}")
  @CsvSource({"1, -1, -1", "2, -1, 2", "4, 4, -1", "5, 4, 5"})
  void aShortForecastIsJudgedWhereItReachesAndNowhereTwice(int horizon, int fourth, int plan) {
    step(0, 100, forecast(horizon, 100));
    assertThat(shown(ForecastQuality.Horizon.NEXT).steps()).hasValue(1);
    assertThat(shown(ForecastQuality.Horizon.FOURTH).steps().orElse(-1)).isEqualTo(fourth);
    assertThat(shown(ForecastQuality.Horizon.PLAN).steps().orElse(-1)).isEqualTo(plan);
  }

  @Test
  void whatAHorizonMissedWhenFittedIsGoneWithTheHorizon() {
    step(0, 100, fitted(forecast(HORIZON, 100), NOON, 3));
    assertThat(shown(ForecastQuality.Horizon.FOURTH).fittedError()).hasValue(3);
    step(1, 100, fitted(forecast(2, 100), NOON, 3));
    assertThat(shown(ForecastQuality.Horizon.FOURTH).fittedError()).isEmpty();
    assertThat(shown(ForecastQuality.Horizon.NEXT).fittedError()).hasValue(3);
  }

  /** 20 forecasts with median 110 and mean 113 for a load of 100 that changes by 2 each step. */
  @Test
  void errorsAreOfTheMedianBiasIsOfTheMeanAndTheScaleIsTheLoadsOwnChange() {
    double[][] scenarios = {{100, 120}};
    Forecast skewed =
        new Forecast(
            new double[] {113}, new double[] {130}, scenarios, new Forecast.Model("test", ""));
    for (int i = 0; i <= 20; i++) {
      double[] turns = new double[POINTS];
      for (int k = 0; k < POINTS; k++) {
        turns[k] = (k + i) % 2 == (POINTS - 1 + i) % 2 ? 100 : 98;
      }
      judge.observe(new LoadWindow(grid(i), turns));
      judge.remember(grid(i), skewed);
    }
    ForecastQuality.AtHorizon next = shown(ForecastQuality.Horizon.NEXT);
    assertThat(next.meanAbsoluteError().orElseThrow()).isCloseTo(10, within(1e-9));
    assertThat(next.bias().orElseThrow()).isCloseTo(13, within(1e-9));
    assertThat(next.scaledError().orElseThrow()).isCloseTo(5, within(1e-9));
  }

  @Test
  void aLoadThatNeverChangesHasNoScale() {
    for (int i = 0; i <= 8; i++) {
      step(i, 100, forecast(1, 110));
    }
    assertThat(shown(ForecastQuality.Horizon.NEXT).meanAbsoluteError()).hasValue(10);
    assertThat(shown(ForecastQuality.Horizon.NEXT).scaledError()).isEmpty();
  }

  @Test
  void sevenForecastsSayNothingAndEightDo() {
    for (int i = 0; i <= 7; i++) {
      step(i, 100, fitted(forecast(1, 110), NOON, 10));
    }
    assertThat(shown(ForecastQuality.Horizon.NEXT).meanAbsoluteError()).isEmpty();
    assertThat(shown(ForecastQuality.Horizon.NEXT).coverage()).isEmpty();
    assertThat(judge.driftScore()).isEmpty();
    step(8, 100, fitted(forecast(1, 110), NOON, 10));
    assertThat(shown(ForecastQuality.Horizon.NEXT).meanAbsoluteError()).hasValue(10);
    assertThat(shown(ForecastQuality.Horizon.NEXT).coverage()).hasValue(1);
    assertThat(judge.driftScore()).hasValue(0);
  }

  @Test
  void severalRequestsInOneStepAreOneForecast() {
    for (int request = 0; request < 5; request++) {
      step(0, 100, forecast(HORIZON, 100 + request));
    }
    for (int request = 0; request < 5; request++) {
      step(1, 100, forecast(HORIZON, 100));
    }
    assertThat(judged(ForecastQuality.Horizon.NEXT)).isEqualTo(1);
  }

  @Test
  void aSampleThatIsMissingJudgesNothingAndOneThatComesLateDoes() {
    step(0, 100, forecast(1, 100));
    judge.observe(ending(window(1, 100), Double.NaN));
    assertThat(judged(ForecastQuality.Horizon.NEXT)).isZero();
    judge.observe(ending(window(5, 100), Double.NaN));
    assertThat(judged(ForecastQuality.Horizon.NEXT)).isEqualTo(1);
  }

  @ParameterizedTest(name = "missing {0} steps later: {1}")
  @CsvSource({"4, 1", "5, 0"})
  void aSampleThatIsMissingForMoreThanFourStepsIsNotWaitedFor(int later, int judgements) {
    step(0, 100, forecast(1, 100));
    double[] missing = new double[1 + later];
    Arrays.fill(missing, Double.NaN);
    judge.observe(ending(window(1 + later, 100), missing));
    judge.observe(window(2 + later, 100));
    assertThat(judged(ForecastQuality.Horizon.NEXT)).isEqualTo(judgements);
  }

  /** After a time without requests, the window has the samples of that time. */
  @Test
  void afterAPauseEverythingThatTheWindowHoldsIsJudged() {
    for (int i = 0; i < 3; i++) {
      step(i, 100, forecast(HORIZON, 100));
    }
    judge.observe(window(HORIZON + 20, 100));
    // Steps 1 and 2 were judged in the loop.
    assertThat(judged(ForecastQuality.Horizon.NEXT)).isEqualTo(3);
    assertThat(judged(ForecastQuality.Horizon.FOURTH)).isEqualTo(3);
    assertThat(judged(ForecastQuality.Horizon.PLAN)).isEqualTo(3);
  }

  @Test
  void afterAPauseLongerThanTheWindowWhatItNoLongerHoldsIsForgotten() {
    step(0, 100, forecast(HORIZON, 100));
    judge.observe(window(POINTS + 5, 100));
    // The window begins at step 6, so that only the tenth step is in it.
    assertThat(judged(ForecastQuality.Horizon.NEXT)).isZero();
    assertThat(judged(ForecastQuality.Horizon.FOURTH)).isZero();
    assertThat(judged(ForecastQuality.Horizon.PLAN)).isEqualTo(1);
  }

  @Test
  void anotherStepBeginsEverythingAnew() {
    for (int i = 0; i <= 20; i++) {
      step(i, 100, fitted(forecast(1, 150), NOON, 1));
    }
    assertThat(judge.bandQuantile(0.9)).isLessThan(0.9);
    double[] rates = new double[POINTS];
    LoadWindow coarse =
        new LoadWindow(new TimeGrid(at(20) - 60L * (POINTS - 1), 60, POINTS), rates);
    judge.observe(coarse);
    assertThat(judged(ForecastQuality.Horizon.NEXT)).isZero();
    assertThat(judge.driftScore()).isEmpty();
    assertThat(judge.bandQuantile(0.9)).isCloseTo(0.9, within(1e-9));
  }

  @Test
  void aRequestThatALaterOneOvertookIsNotJudgedAndNotRemembered() {
    step(0, 100, forecast(1, 100));
    judge.observe(window(1, 100));
    step(0, 100, forecast(1, 700));
    judge.remember(grid(1), forecast(1, 100));
    judge.observe(window(2, 100));
    assertThat(judged(ForecastQuality.Horizon.NEXT)).isEqualTo(2);
  }

  @Test
  void whenTheClockIsSetBackWhatWaitsIsForgottenAndJudgingGoesOn() {
    step(1000, 100, forecast(HORIZON, 100));
    step(1001, 100, forecast(HORIZON, 100));
    step(0, 100, forecast(HORIZON, 100));
    step(1, 100, forecast(HORIZON, 100));
    assertThat(judged(ForecastQuality.Horizon.NEXT)).as("one before and one after").isEqualTo(2);
    judge.observe(window(1011, 100));
    assertThat(judged(ForecastQuality.Horizon.PLAN)).isZero();
  }

  /** Samples between the points of the grid do not count. */
  @Test
  void aGridThatMovedByAPartOfAStepJudgesNothing() {
    step(0, 100, forecast(1, 100));
    double[] rates = new double[POINTS];
    judge.observe(
        new LoadWindow(new TimeGrid(at(1) + 7 - (long) STEP * (POINTS - 1), STEP, POINTS), rates));
    assertThat(judged(ForecastQuality.Horizon.NEXT)).isZero();
  }

  /** The newest value has a weight of 0.05: after n values, the mean has moved by 1 - 0.95^n. */
  @ParameterizedTest(name = "{0} times the error for {1} steps: {2}")
  @CsvSource({
    "1, 100, 0",
    "0.5, 100, 0",
    "2, 400, 0.5",
    // r = 1 + 3 (1 - 0.95^8) = 2.0098
    "4, 8, 0.5024",
    // r = 1 + 99 (1 - 0.95^8) = 34.32
    "100, 8, 0.9709"
  })
  void driftIsHowMuchLargerErrorsAreThanTheFitsOwn(double times, int steps, double score) {
    for (int i = 0; i <= steps; i++) {
      step(i, 100, fitted(forecast(1, 100 + 2 * times), NOON, 2));
    }
    assertThat(judge.driftScore().orElseThrow()).isCloseTo(score, within(1e-3));
  }

  @Test
  void theWorseOfTheNearHorizonsIsTheDrift() {
    for (int i = 0; i <= 40; i++) {
      // The forecast is exact one step ahead, and 40 too high four steps ahead.
      double[] mean = {100, 100, 100, 140};
      double[][] scenarios = {{100, 100}, {100, 100}, {100, 100}, {140, 140}};
      Forecast forecast =
          new Forecast(mean, mean.clone(), scenarios, new Forecast.Model("test", ""));
      step(i, 100, fitted(forecast, NOON, 2));
    }
    assertThat(judge.driftScore().orElseThrow()).isGreaterThan(0.8);
  }

  /** This is also true for an absurdly high sample. */
  @Test
  void theScoreStaysUnderOne() {
    for (int i = 0; i <= 20; i++) {
      step(i, 1e300, fitted(forecast(1, 0), NOON, 0));
    }
    assertThat(judge.driftScore().orElseThrow()).isLessThan(1).isGreaterThan(0.99);
  }

  @Test
  void aConstantLoadThatIsForecastExactlyHasNotDrifted() {
    for (int i = 0; i <= 20; i++) {
      step(i, 100, fitted(forecast(1, 100 + 1e-12), NOON, 1e-13));
    }
    assertThat(judge.driftScore().orElseThrow()).isCloseTo(0, within(1e-6));
  }

  @Test
  void aLoadThatIsHeldHasNoDriftAndAnAccuracy() {
    for (int i = 0; i <= 20; i++) {
      step(i, 100, forecast(1, 110));
    }
    assertThat(judge.driftScore()).isEmpty();
    assertThat(shown(ForecastQuality.Horizon.NEXT).meanAbsoluteError()).hasValue(10);
  }

  @Test
  void aLoadThatCannotBeModelledAnyMoreHasNoDriftAnyMore() {
    drift(0, 20, NOON);
    assertThat(judge.driftScore()).isPresent();
    step(21, 100, forecast(4, 100));
    assertThat(judge.driftScore()).isEmpty();
    assertThat(judge.quality().modelsSince()).isEmpty();
  }

  private void drift(int from, int until, long since) {
    for (int i = from; i <= until; i++) {
      step(i, 100, fitted(forecast(4, 140), since, 2));
    }
  }

  @Test
  void modelsThatWereGivenUpAreNotJudgedAnyMoreAndTheNextOnesBeginWithNothing() {
    drift(0, 20, NOON);
    OptionalDouble score = judge.driftScore();
    judge.dropModels();
    assertThat(judge.driftScore()).isEmpty();
    assertThat(judge.quality().lastDrop())
        .hasValue(new ForecastQuality.Drop(Judged.at(20), score.orElseThrow()));
    judge.remember(grid(20), fitted(forecast(4, 140), Judged.at(20), 2));
    // Forecasts of the old models for these steps do not count.
    for (int i = 21; i <= 27; i++) {
      step(i, 100, fitted(forecast(4, 100), Judged.at(20), 2));
    }
    assertThat(judge.driftScore()).as("6 judged at one step, 3 at four").isEmpty();
    for (int i = 28; i <= 60; i++) {
      step(i, 100, fitted(forecast(4, 100), Judged.at(20), 2));
    }
    assertThat(judge.driftScore()).hasValue(0);
    assertThat(shown(ForecastQuality.Horizon.NEXT).meanAbsoluteError().orElseThrow())
        .as("the accuracy remembers")
        .isPositive();
  }

  @Test
  void modelsMadeForAnotherLoadBeginWithNothingAndModelsMadeAnewForAgeDoNot() {
    drift(0, 20, NOON);
    drift(21, 21, NOON);
    assertThat(judge.driftScore()).isPresent();
    assertThat(judge.quality().modelsSince()).isEqualTo(OptionalLong.of(NOON));
    drift(22, 22, Judged.at(22));
    assertThat(judge.driftScore()).isEmpty();
    assertThat(judge.quality().modelsSince()).isEqualTo(OptionalLong.of(Judged.at(22)));
    assertThat(judge.quality().lastDrop()).isEmpty();
  }

  /**
   * Noise around a level, forecast with a band that assumes too little noise, or the right amount.
   * The test looks at the last 500 of 1000 steps.
   */
  @ParameterizedTest(name = "noise taken for {0} of what it is, seed {1}")
  @CsvSource({"0.5, 1", "0.6, 2", "0.8, 3", "1, 4", "1, 5"})
  void theBandComesToHoldInNineOfTenStepsAndStaysThere(double believed, long seed) {
    Random random = new Random(seed);
    NormalDistribution normal = new NormalDistribution(null, 100, believed * 5);
    double[] load = new double[1000 + POINTS];
    Arrays.setAll(load, i -> 100 + 5 * random.nextGaussian());
    for (int i = 0; i < 1000; i++) {
      judge.observe(new LoadWindow(grid(i), Arrays.copyOfRange(load, i, i + POINTS)));
      double upper = normal.inverseCumulativeProbability(judge.bandQuantile(0.9));
      judge.remember(grid(i), forecast(HORIZON, 100, upper));
    }
    for (ForecastQuality.Horizon horizon : ForecastQuality.Horizon.values()) {
      assertThat(shown(horizon).coverage().orElseThrow()).isCloseTo(0.9, within(0.03));
    }
  }

  @Test
  void farAheadNoMoreThanABoundedNumberWaits() {
    int steps = 10_000;
    HorizonAccuracy atTheEnd =
        new HorizonAccuracy(ForecastQuality.Horizon.PLAN, new QuantileCalibrator());
    Forecast distant = forecast(steps, 100);
    for (int i = 0; i < steps; i++) {
      atTheEnd.remember(distant, grid(i), 0.9);
    }
    // One of 167 forecasts is kept, and none of these is dropped.
    assertThat(atTheEnd.waiting()).isEqualTo(60);
  }
}
