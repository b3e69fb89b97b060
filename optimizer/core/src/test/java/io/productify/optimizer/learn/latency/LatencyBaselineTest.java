package io.productify.optimizer.learn.latency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import java.util.Arrays;
import java.util.Map;
import java.util.function.LongToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Windows of four hours in steps of 15 s, with 100 requests a second unless said otherwise. */
class LatencyBaselineTest {

  private static final int POINTS = 960;
  private static final int HOUR = 3600;
  private static final long NOON = 1_700_000_100;

  private static MetricsWindow until(
      long end, LongToDoubleFunction rateAt, LongToDoubleFunction secondsAt) {
    TimeGrid grid = new TimeGrid(end - (POINTS - 1) * 15, 15, POINTS);
    double[] rates = new double[POINTS];
    Arrays.setAll(rates, i -> rateAt.applyAsDouble(grid.epochSecondAt(i)));
    double[] seconds = new double[POINTS];
    Arrays.setAll(seconds, i -> secondsAt.applyAsDouble(grid.epochSecondAt(i)));
    return new MetricsWindow(
        grid, Map.of(Series.REQUEST_RATE, rates, Series.RESPONSE_TIME, seconds));
  }

  /** The usual response time at noon, after four hours of it. */
  private static LatencyBaseline usual(double seconds) {
    return LatencyBaseline.of(until(NOON, at -> 100, at -> seconds)).orElseThrow();
  }

  /** What is usual after some hours of a response time that began some hours after noon. */
  private static LatencyBaseline after(
      LatencyBaseline usual, int beganHour, int hours, double seconds) {
    LatencyBaseline now = usual;
    for (int hour = beganHour + 1; hour <= beganHour + hours; hour++) {
      now = now.after(until(NOON + (long) hour * HOUR, at -> 100, at -> seconds));
    }
    return now;
  }

  private static double ofWindow(LongToDoubleFunction rateAt, LongToDoubleFunction secondsAt) {
    return LatencyBaseline.of(until(NOON, rateAt, secondsAt)).orElseThrow().seconds();
  }

  @Test
  void atFirstItIsThatOfMostRequestsInTheWindow() {
    assertThat(ofWindow(at -> 100, at -> at > NOON - 1.5 * HOUR ? 0.002 : 0.1)).isEqualTo(0.1);
    assertThat(ofWindow(at -> 100, at -> at > NOON - 2.5 * HOUR ? 0.002 : 0.1)).isEqualTo(0.002);
  }

  /** An application that had only health checks until its users came, five minutes ago. */
  @Test
  void requestsCountAndNotHours() {
    LongToDoubleFunction rate = at -> at > NOON - 300 ? 500 : 0.1;
    assertThat(ofWindow(rate, at -> at > NOON - 300 ? 0.2 : 0.001)).isEqualTo(0.2);
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.002, 1})
  void aFarShorterOrLongerTimeIsUsualAfterADay(double seconds) {
    LatencyBaseline held = after(usual(0.1), 0, 23, seconds);
    assertThat(held.seconds()).isEqualTo(0.1);
    assertThat(after(held, 23, 2, seconds).seconds()).isEqualTo(seconds, within(1e-9));
  }

  @Test
  void upToTwiceTheTimeMovesItSlowlyAndMoreDoesNot() {
    assertThat(after(usual(0.1), 0, 1, 0.2).seconds()).isBetween(0.101, 0.105);
    assertThat(after(usual(0.1), 0, 1, 0.05).seconds()).isBetween(0.097, 0.099);
    assertThat(after(usual(0.1), 0, 1, 0.201).seconds()).isEqualTo(0.1);
    assertThat(after(usual(0.1), 0, 1, 0.049).seconds()).isEqualTo(0.1);
  }

  @Test
  void twoFaultsOfHalfADayDoNotAddUp() {
    LatencyBaseline failed = after(usual(0.1), 0, 13, 0.002);
    assertThat(after(failed, 13, 13, 1).seconds()).isEqualTo(0.1);
  }

  @Test
  void afterAFaultOfMoreThanADayTheOldTimeIsSoonUsualAgain() {
    LatencyBaseline failed = after(usual(0.1), 0, 25, 0.002);
    assertThat(failed.seconds()).isEqualTo(0.002, within(1e-9));
    assertThat(after(failed, 25, 3, 0.1).seconds()).isEqualTo(0.1, within(1e-9));
  }

  @Test
  void fourSamplesAreTooFew() {
    assertThat(LatencyBaseline.of(firstMinutes(4))).isEmpty();
    assertThat(LatencyBaseline.of(firstMinutes(5))).isPresent();
  }

  /** An application that was started just now, and answers in 2 s until it is warm. */
  private static MetricsWindow firstMinutes(int samples) {
    return until(NOON, at -> 100, at -> at > NOON - samples * 15L ? 2 : Double.NaN);
  }

  /** A new application could as well begin to fail after its first minutes. */
  @Test
  void theTimeOfTheFirstMinutesIsReplacedAfterAnHour() {
    LatencyBaseline cold = LatencyBaseline.of(firstMinutes(5)).orElseThrow();
    // The first hour fades too, so both weigh the same after 3,549 s.
    LatencyBaseline warm = cold.after(until(NOON + HOUR - 75, at -> 100, at -> 0.1));
    assertThat(warm.seconds()).isEqualTo(2);
    assertThat(warm.after(until(NOON + HOUR + 15, at -> 100, at -> 0.1)).seconds())
        .isEqualTo(0.1, within(1e-9));
  }

  /** A database is down, and clients send each failed request five times. */
  @Test
  void repeatedRequestsThatFailFastAreNotUsualBeforeADay() {
    LatencyBaseline now = usual(0.1);
    for (int hour = 1; hour <= 23; hour++) {
      now = now.after(until(NOON + (long) hour * HOUR, at -> 500, at -> 0.002));
    }
    assertThat(now.seconds()).isEqualTo(0.1);
    assertThat(now.after(until(NOON + 25L * HOUR, at -> 500, at -> 0.002)).seconds())
        .isEqualTo(0.002, within(1e-9));
  }

  /** Slow health checks until the users come, with 50 times as many requests. */
  @Test
  void farMoreRequestsThanUsualAreNoRepetitions() {
    LatencyBaseline users = usual(0.1).after(until(NOON + HOUR, at -> 5000, at -> 0.002));
    assertThat(users.seconds()).isEqualTo(0.002, within(1e-9));
  }

  /** Requests come in eight hours of each day. A slower release begins after ten days. */
  @Test
  void hoursWithoutRequestsDoNotDelayASlowerRelease() {
    LongToDoubleFunction office = at -> Math.floorMod(at - NOON, 24L * HOUR) < 8 * HOUR ? 100 : 0;
    LatencyBaseline now = usual(0.1);
    for (int hour = 1; hour <= 12 * 24; hour++) {
      double seconds = hour <= 10 * 24 ? 0.1 : 0.25;
      now = now.after(until(NOON + (long) hour * HOUR, office, at -> seconds));
    }
    assertThat(now.seconds()).isEqualTo(0.25, within(1e-9));
  }

  @Test
  void aFewRequestsAfterWeeksOfSilenceChangeNothing() {
    LatencyBaseline woken = usual(0.1).after(until(NOON + 500L * HOUR, at -> 100, at -> 1));
    assertThat(woken.seconds()).isEqualTo(0.1);
  }

  /** The service was restarted while the application failed. */
  @Test
  void aRestoredTimeLastsForADayWhateverTheWindowShows() {
    LatencyBaseline restored = LatencyBaseline.restored(0.1);
    MetricsWindow silent = until(NOON, at -> 0, at -> Double.NaN);
    LatencyBaseline first = restored.after(silent).after(until(NOON, at -> 100, at -> 0.002));
    assertThat(first.seconds()).isEqualTo(0.1);
    LatencyBaseline held = after(first, 0, 23, 0.002);
    assertThat(held.seconds()).isEqualTo(0.1);
    assertThat(after(held, 23, 2, 0.002).seconds()).isEqualTo(0.002, within(1e-9));
  }
}
