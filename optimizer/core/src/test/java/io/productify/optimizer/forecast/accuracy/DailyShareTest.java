package io.productify.optimizer.forecast.accuracy;

import static io.productify.optimizer.forecast.Loads.history;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.forecast.LoadHistory;
import io.productify.optimizer.forecast.Loads;
import io.productify.optimizer.forecast.LocalCalendar;
import java.time.ZoneId;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DailyShareTest {

  private static double share(LoadHistory history) {
    return Regime.dailyShare(history, LocalCalendar.UTC);
  }

  /** A wave of 40 has a variance of 800, of which 0.6 % is within the hours. */
  @ParameterizedTest(name = "noise with a variance of {0}: {1}")
  @CsvSource({"0, 0.994", "800, 0.5", "1200, 0.4", "3200, 0.2"})
  void isTheWavesPartOfTheVariance(double variance, double share) {
    double noise = Math.sqrt(variance);
    // The noise alternates, so that its mean over each hour is zero.
    LoadHistory history =
        history(14, at -> Loads.dailyWave(at) + (Math.floorMod(at, 600) < 300 ? noise : -noise));
    assertThat(share(history)).isCloseTo(share, within(0.01));
  }

  /** After 2.5 days, half of the hours have occurred three times. */
  @ParameterizedTest(name = "{0} days: known {1}")
  @CsvSource({"2.4, false", "2.6, true", "14, true"})
  void twoDaysAreChanceAndThreeAreAPattern(double days, boolean known) {
    assertThat(share(history(days, Loads::dailyWave)) > 0).isEqualTo(known);
  }

  @Test
  void aLoadThatIsNotThereAtNightHasAPatternByDay() {
    LoadHistory byDay =
        history(14, at -> Math.floorMod(at, 86_400) < 6 * 3600 ? Double.NaN : Loads.dailyWave(at));
    assertThat(share(byDay)).isGreaterThan(0.9);
  }

  @Test
  void noHistoryAndAConstantOneHaveNone() {
    assertThat(share(LoadHistory.NONE)).isZero();
    assertThat(share(history(14, at -> 100))).isZero();
    assertThat(share(history(14, at -> 0))).isZero();
    assertThat(share(history(14, at -> Double.NaN))).isZero();
  }

  /** Of 1000 random walks, two seem daily over three days, and none over four days. */
  @ParameterizedTest(name = "{0} days")
  @CsvSource({"3, 1", "7, 0", "14, 0"})
  void aLoadThatWandersSeldomLooksDaily(int days, int most) {
    int daily = 0;
    for (int seed = 0; seed < 100; seed++) {
      double[] walk = Loads.randomWalk(seed, days * 288, 1000, 5);
      int[] i = {0};
      daily += share(history(days, at -> walk[i[0]++])) >= 0.4 ? 1 : 0;
    }
    assertThat(daily).isLessThanOrEqualTo(most);
  }

  @Test
  void gapsAreLeftOut() {
    Random random = new Random(5);
    LoadHistory gaps = history(14, at -> random.nextInt(3) == 0 ? Double.NaN : Loads.dailyWave(at));
    assertThat(share(gaps)).isGreaterThan(0.98);
  }

  @Test
  void hoursAreThoseOfTheUsersClock() {
    LocalCalendar kolkata = LocalCalendar.in(ZoneId.of("Asia/Kolkata"));
    LoadHistory peak = history(6, at -> kolkata.cursor().secondOfDay(at) / 3600 >= 23 ? 500 : 100);
    assertThat(Regime.dailyShare(peak, kolkata)).isCloseTo(1, within(1e-9));
    // At an offset of 5.5 hours, the peak is half in one hour of UTC and half in the next.
    assertThat(share(peak)).isBetween(0.35, 0.65);
  }
}
