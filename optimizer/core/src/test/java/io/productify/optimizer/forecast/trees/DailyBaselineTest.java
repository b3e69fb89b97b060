package io.productify.optimizer.forecast.trees;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.load.TimeGrid;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import org.junit.jupiter.api.Test;

/**
 * Two weeks in Berlin from Monday, 16 March 2026; the clocks change on the 29th. The expected
 * numbers are the square roots of the rates.
 */
class DailyBaselineTest {

  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

  private static long time(int day, int hour) {
    return LocalDateTime.of(2026, 3, day, hour, 0).atZone(BERLIN).toEpochSecond();
  }

  private static DailyBaseline of(ToDoubleFunction<LocalDateTime> rate) {
    TimeGrid grid = new TimeGrid(time(16, 0), 900, 14 * 96);
    double[] rates = new double[grid.length()];
    Arrays.setAll(
        rates,
        i ->
            rate.applyAsDouble(
                LocalDateTime.ofInstant(Instant.ofEpochSecond(grid.epochSecondAt(i)), BERLIN)));
    return DailyBaseline.of(new LoadWindow(grid, rates), LocalCalendar.in(BERLIN), 43_200);
  }

  private static double at(QuantizedSeries curve, int day, int hour) {
    return curve.on(new TimeGrid(time(day, hour), 900, 1))[0];
  }

  @Test
  void aMondayIsLikeTheWorkingDaysInLocalTime() {
    DailyBaseline usual =
        of(time -> time.getDayOfWeek().getValue() <= 5 && time.getHour() == 8 ? 900 : 100);
    assertThat(at(usual.alike(), 30, 8)).isCloseTo(30, within(0.01));
    assertThat(at(usual.alike(), 30, 9)).isEqualTo(10);
    assertThat(at(usual.alike(), 28, 8)).as("Saturday").isEqualTo(10);
  }

  @Test
  void aSingleBurstIsNotUsualAndDoesNotPredictItself() {
    DailyBaseline usual = of(time -> time.getDayOfMonth() == 25 && time.getHour() == 8 ? 900 : 100);
    assertThat(at(usual.alike(), 26, 8)).isEqualTo(10);
    assertThat(at(usual.alike(), 25, 8)).isEqualTo(10);
    assertThat(at(usual.weekday(), 25, 8)).isEqualTo(10);
  }

  /** Each day is busy in the minute that ends at 08:02: the mean of five roots is (30 + 40) / 5. */
  @Test
  void onlyTheDaysThatAreAlikeKeepSingleMinutes() {
    TimeGrid grid = new TimeGrid(60, 60, 9 * 1440);
    double[] rates = new double[grid.length()];
    Arrays.setAll(rates, i -> grid.epochSecondAt(i) % 86_400 == 8 * 3600 + 120 ? 900 : 100);
    DailyBaseline usual = DailyBaseline.of(new LoadWindow(grid, rates), LocalCalendar.UTC, 43_200);

    TimeGrid morning = new TimeGrid(9 * 86_400 + 8 * 3600, 60, 7);
    assertThat(usual.alike().on(morning))
        .containsExactly(new double[] {10, 10, 30, 10, 10, 10, 10}, within(0.01));
    assertThat(usual.weekday().on(morning))
        .containsExactly(new double[] {10, 14, 14, 14, 14, 14, 10}, within(0.01));
  }

  @Test
  void missingSamplesAreNotZero() {
    DailyBaseline usual =
        of(time -> time.getHour() == 3 || time.getDayOfMonth() > 18 ? Double.NaN : 100);
    assertThat(at(usual.alike(), 30, 3)).isNaN();
    assertThat(at(usual.alike(), 30, 8)).isEqualTo(10);
  }

  @Test
  void aWeekendOnFridayAndSaturdayIsFound() {
    DailyBaseline usual =
        of(time ->
            Set.of(DayOfWeek.FRIDAY, DayOfWeek.SATURDAY).contains(time.getDayOfWeek()) ? 100 : 900);
    assertThat(at(usual.alike(), 27, 8)).as("Friday").isCloseTo(10, within(0.01));
    assertThat(at(usual.alike(), 29, 8)).as("Sunday").isCloseTo(30, within(0.01));
  }

  @Test
  void twoBusyDaysOfOneWeekAreNoWeekend() {
    DailyBaseline usual =
        of(time ->
            time.getDayOfMonth() / 2 == 12
                ? 90_000
                : time.getDayOfWeek().getValue() <= 5 ? 900 : 100);
    assertThat(at(usual.alike(), 29, 8)).as("Sunday").isCloseTo(10, within(0.01));
  }
}
