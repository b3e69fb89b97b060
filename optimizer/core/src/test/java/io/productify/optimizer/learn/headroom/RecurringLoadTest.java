package io.productify.optimizer.learn.headroom;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.forecast.ForecastTask;
import io.productify.optimizer.forecast.LoadHistory;
import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.load.TimeGrid;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Plays a new application minute by minute, from Monday, 16 March 2026 in Berlin; the clocks change
 * on the 29th. It needs one replica, and ten while it is busy. The forecast never sees a change,
 * and a replica serves a minute after it was ordered.
 */
class RecurringLoadTest {

  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
  private static final long START = LocalDate.of(2026, 3, 16).atStartOfDay(BERLIN).toEpochSecond();
  private static final int WINDOW = 80;

  /** Days of the month on which replicas were missing. */
  private final Set<Integer> shortDays = new TreeSet<>();

  private double replicasOfLastDay;

  private static LocalDateTime time(int minute) {
    return LocalDateTime.ofInstant(Instant.ofEpochSecond(START + 60L * minute), BERLIN);
  }

  private void play(int days, int max, Predicate<LocalDateTime> busy) {
    double[] rates = new double[days * 1440];
    Arrays.setAll(rates, minute -> busy.test(time(minute)) ? 950 : 95);
    HeadroomEstimator book = new HeadroomEstimator();
    ForecastTask.Past past = new ForecastTask.Past(LoadHistory.NONE, LocalCalendar.in(BERLIN));
    int running = 1;
    for (int minute = WINDOW; minute < rates.length; minute++) {
      LoadWindow window =
          new LoadWindow(
              new TimeGrid(START + 60L * (minute + 1 - WINDOW), 60, WINDOW),
              Arrays.copyOfRange(rates, minute - WINDOW, minute));
      double[] medians = {window.latest(), window.latest()};
      HeadroomTask task =
          new HeadroomTask(
              window,
              past,
              medians,
              new HeadroomTask.Pace(1, 1, 0),
              100,
              100.0 * max,
              new HeadroomTask.Replicas(running, running),
              99.9,
              7,
              0,
              DataQuality.COMPLETE,
              Optional.empty(),
              OptionalDouble.empty());
      double[] needed = book.estimate(task, OptionalDouble.empty()).requestsPerSecond();
      int ordered = Math.max(task.countFor(needed[1]), Math.min(running, task.countFor(needed[0])));
      if (100 * Math.min(running, ordered) < rates[minute]) {
        shortDays.add(time(minute).getDayOfMonth());
      }
      replicasOfLastDay += minute >= rates.length - 1440 ? running / 1440.0 : 0;
      running = ordered;
    }
  }

  /**
   * The load falls from 950 to 800 requests/s. A replica starts in two minutes, so with orders that
   * block for six it is back after eight.
   */
  @ParameterizedTest(name = "orders block for {0} minutes, {1} minutes after the fall: {2}")
  @CsvSource({"0, 5, true", "0, 6, false", "1, 5, true", "6, 8, true", "6, 9, false"})
  void aHighIsHeldUntilARemovedReplicaCouldServeAgain(int orderSteps, int minutes, boolean held) {
    HeadroomLearner learner = new HeadroomLearner();
    int fall = 3 * 1440;
    double needed = 0;
    for (int known = fall; known <= fall + minutes; known++) {
      double[] rates = IntStream.range(0, known).mapToDouble(i -> i < fall ? 950 : 800).toArray();
      LoadWindow window = new LoadWindow(new TimeGrid(START, 60, known), rates);
      double[] medians = {window.latest(), window.latest(), window.latest()};
      HeadroomTask.Pace pace = new HeadroomTask.Pace(2, 1, orderSteps);
      HeadroomTask task =
          new HeadroomTask(
              window,
              ForecastTask.Past.NONE,
              medians,
              pace,
              100,
              2000,
              new HeadroomTask.Replicas(10, 10),
              99.9,
              7,
              0,
              DataQuality.COMPLETE,
              Optional.empty(),
              OptionalDouble.empty());
      learner.observe(task);
      needed = learner.serve(task, 1, 1).requestsPerSecond()[2];
    }
    assertThat(needed > 949).as("room for %s requests/s", needed).isEqualTo(held);
  }

  /** A working day needs 4.75 replicas on average. */
  @Test
  void openingHoursAreServedFromTheThirdDayAlsoAfterWeekendsAndAChangeOfTheClock() {
    play(
        15,
        20,
        time -> time.getDayOfWeek().getValue() <= 5 && time.getHour() >= 8 && time.getHour() < 18);
    assertThat(shortDays).isSubsetOf(16, 17);
    assertThat(replicasOfLastDay).isLessThan(1.15 * 4.75);
  }

  @Test
  void aBurstOfTwoMinutesIsServedFromTheThirdDay() {
    play(5, 20, time -> time.getHour() == 3 && time.getMinute() / 2 == 8);
    assertThat(shortDays).isSubsetOf(16, 17);
    assertThat(replicasOfLastDay).isLessThan(1.3);
  }

  @Test
  void aWeeklyStepIsServedFromTheThirdWeek() {
    play(15, 20, time -> time.getDayOfWeek() == DayOfWeek.MONDAY && time.getHour() == 9);
    assertThat(shortDays).isSubsetOf(16, 23);
  }

  @Test
  void anHourAboveTheHighestCountLeavesNoReplicasBehind() {
    play(5, 5, time -> time.getDayOfMonth() == 18 && time.getHour() == 12);
    assertThat(shortDays).containsExactly(18);
    assertThat(replicasOfLastDay).isLessThan(1.1);
  }

  /**
   * Days of 24 s, a request every 2 s, and a start of 3 s. A rate spreads a jump over up to three
   * samples.
   */
  @ParameterizedTest
  @CsvSource({
    "550, 550, 0",
    "118, 550, 0",
    "118, 550, 1",
    "70, 550, 0",
    "70, 550, 1",
    "80, 300, 0",
    "80, 300, 1",
    "300, 550, 1"
  })
  void theFirstTwoJumpsLeaveNoHeadroomForTheNights(double first, double second, int phase) {
    double[] day = new double[24];
    Arrays.fill(day, 50);
    Arrays.fill(day, 10, 16, 550);
    day[10] = first;
    day[11] = second;
    ForecastTask.Past past =
        new ForecastTask.Past(LoadHistory.NONE, new LocalCalendar(BERLIN, Map.of(), List.of(), 24));
    HeadroomEstimator book = new HeadroomEstimator();
    double[] needed = {};
    for (int known = 4 + phase; known <= 3 * 24 + 1; known += 2) {
      LoadWindow window =
          new LoadWindow(
              new TimeGrid(START, 1, known),
              IntStream.range(0, known).mapToDouble(i -> day[i % 24]).toArray());
      double[] medians = new double[12];
      Arrays.fill(medians, window.latest());
      HeadroomTask task =
          new HeadroomTask(
              window,
              past,
              medians,
              new HeadroomTask.Pace(3, 1, 0),
              100,
              2000,
              new HeadroomTask.Replicas(1, 1),
              99.9,
              7,
              0,
              DataQuality.COMPLETE,
              Optional.empty(),
              OptionalDouble.empty());
      needed = book.estimate(task, OptionalDouble.empty()).requestsPerSecond();
    }
    assertThat(needed[3]).as("the fourth night").isLessThanOrEqualTo(100);
    assertThat(needed[10 - phase]).as("the fourth morning").isGreaterThanOrEqualTo(550);
  }
}
