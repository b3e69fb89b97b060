package io.productify.optimizer.learn.headroom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.forecast.ForecastTask;
import io.productify.optimizer.forecast.LoadHistory;
import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.load.TimeGrid;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.LongToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One replica serves 10 requests a second, steps are a minute long, a start takes one step. */
class HeadroomEstimatorTest {

  static final OptionalDouble NO_SLOTH = OptionalDouble.empty();
  static final int STEP = 60;
  private static final int HISTORY_STEP = 300;
  private static final int DAY = 86_400;
  static final long NOW = 20_000L * DAY;
  private static final double PER_REPLICA = 10;

  private final HeadroomEstimator book = new HeadroomEstimator();
  private final List<Checkpoint> saved = new ArrayList<>();

  private static double[] rates(TimeGrid grid, LongToDoubleFunction load) {
    double[] rates = new double[grid.length()];
    Arrays.setAll(rates, i -> load.applyAsDouble(grid.epochSecondAt(i)));
    return rates;
  }

  /** Returns the task of a request; the load of a step is dated at its end. */
  static HeadroomTask task(long now, int days, LongToDoubleFunction load, int running) {
    TimeGrid window = new TimeGrid(now - 239 * STEP, STEP, 240);
    ForecastTask.Past past = ForecastTask.Past.NONE;
    if (days > 0) {
      int points = days * DAY / HISTORY_STEP;
      TimeGrid grid = new TimeGrid(now - (points - 1L) * HISTORY_STEP, HISTORY_STEP, points);
      past = new ForecastTask.Past(new LoadHistory(grid, rates(grid, load)), LocalCalendar.UTC);
    }
    double[] medians = new double[10];
    Arrays.fill(medians, load.applyAsDouble(now));
    return new HeadroomTask(
        new LoadWindow(window, rates(window, load)),
        past,
        medians,
        new HeadroomTask.Pace(1, 1, 0),
        PER_REPLICA,
        100 * PER_REPLICA,
        new HeadroomTask.Replicas(running, running),
        99.9,
        7,
        0,
        DataQuality.COMPLETE,
        Optional.empty(),
        OptionalDouble.empty());
  }

  /** The forecast of these requests is that nothing changes: it never sees the jump at 06:00. */
  @Test
  void aJumpAtTheSameTimeEveryDayFindsItsReplicasRunning() {
    LongToDoubleFunction office =
        second -> second % DAY > 6 * 3600 && second % DAY <= 20 * 3600 ? 500 : 50;
    long morning = NOW + 5 * 3600;
    HeadroomTask first = task(morning, 14, office, 5);
    assertThat(book.estimate(first, NO_SLOTH).slo().learning()).isFalse();
    for (int day = 0; day < 3; day++) {
      for (long now = morning + 60; now < morning + 3 * 3600; now += STEP) {
        book.estimate(task(now + (long) day * DAY, 14, office, 50), NO_SLOTH);
      }
    }
    long before = NOW + 3L * DAY + 6 * 3600 - 2 * STEP;
    double[] needed = book.estimate(task(before, 14, office, 5), NO_SLOTH).requestsPerSecond();
    assertThat(needed[2]).isGreaterThanOrEqualTo(500);
  }

  @Test
  void aSmoothLoadNeedsLittleMoreThanItself() {
    LongToDoubleFunction wave = second -> 300 + 100 * Math.sin(2 * Math.PI * second / DAY);
    double load = wave.applyAsDouble(NOW);
    Headroom headroom = book.estimate(task(NOW, 14, wave, 30), NO_SLOTH);
    assertThat(headroom.requestsPerSecond()[1]).isBetween(load * 0.999, load * 1.1);
  }

  @Test
  void withoutHistoryASteadyLoadUsesNineTenthsOfTheCapacity() {
    Headroom headroom = book.estimate(task(NOW, 0, second -> 300, 30), NO_SLOTH);
    assertThat(headroom.slo().learning()).isTrue();
    assertThat(headroom.requestsPerSecond()[1]).isCloseTo(300 / 0.9, within(1e-6));
  }

  private static Margin marginAfterARise(int secondsAgo, boolean learning, double losses) {
    return Margin.of(
        task(NOW, 0, second -> second > NOW - secondsAgo ? 300 : 200, 30), learning, losses);
  }

  @Test
  void aNewApplicationHasRoomForItsLastRiseAgainUntilThatFades() {
    assertThat(marginAfterARise(120, true, 0).requestsPerSecond()).isBetween(390.0, 400.0);
    assertThat(marginAfterARise(120, true, 0).grounds()).contains("in case it rises again");
    assertThat(marginAfterARise(390, true, 0).requestsPerSecond()).isBetween(340.0, 365.0);
    assertThat(marginAfterARise(900, true, 0).requestsPerSecond())
        .isCloseTo(300 / 0.9, within(1e-6));
    assertThat(marginAfterARise(120, false, 0).requestsPerSecond()).isZero();
  }

  /** The mean of the last minute would be 125 requests/s. */
  @Test
  void aSteepRiseGetsItsMarginFromItsFirstStep() {
    TimeGrid grid = new TimeGrid(NOW - 239 * 15, 15, 240);
    LoadWindow window = new LoadWindow(grid, rates(grid, second -> second == NOW ? 200 : 100));
    HeadroomTask task = task(NOW, 0, second -> 100, 12).at(window, new double[10], 4);

    assertThat(Margin.of(task, true, 0).requestsPerSecond()).isCloseTo(300, within(2.0));
  }

  /** A load of 70 to 72 requests/s needs just under eight replicas with their margin. */
  @ParameterizedTest
  @CsvSource({"8, 8, 8", "9, 9, 9", "8, 9, 9"})
  void aBarelySpareReplicaStaysAlsoWhileItStarts(int running, int desired, int kept) {
    HeadroomTask plain = task(NOW, 0, second -> second % 120 == 0 ? 70 : 72, running);

    assertThat(count(plain, desired)).isEqualTo(kept);
  }

  /** The load goes between 255 and 345 requests/s in 20 minutes, and is now near its lowest. */
  @Test
  void aLoadThatSwingsKeepsTheReplicasOfItsLastPeak() {
    LongToDoubleFunction load = second -> 300 - 45 * Math.cos(Math.PI * (second - NOW) / 600);

    assertThat(count(task(NOW, 0, load, 39), 39)).isEqualTo(39);
  }

  private int count(HeadroomTask plain, int desired) {
    Measurement measured =
        new Measurement(Optional.empty(), Optional.empty(), false, 1, Optional.empty());
    HeadroomTask task =
        new HeadroomTask(
            plain.window(),
            plain.past(),
            plain.medians(),
            plain.pace(),
            PER_REPLICA,
            plain.mostServed(),
            new HeadroomTask.Replicas(plain.replicas().running(), desired),
            99.9,
            7,
            0,
            DataQuality.COMPLETE,
            Optional.of(measured),
            OptionalDouble.empty());
    return task.countFor(book.estimate(task, NO_SLOTH).requestsPerSecond()[1]);
  }

  @Test
  void onlyTheLargerOfTheMarginsForARiseAndForLossesApplies() {
    assertThat(marginAfterARise(120, true, 0.25).requestsPerSecond())
        .isEqualTo(marginAfterARise(120, true, 0).requestsPerSecond());
    assertThat(marginAfterARise(120, true, 0.5).requestsPerSecond()).isCloseTo(450, within(1e-6));
  }

  @Test
  void anApplicationWithoutRequestsForAQuarterOfAnHourNeedsNoReplica() {
    LongToDoubleFunction idle = second -> second > NOW - 900 ? 0 : 5;
    assertThat(book.estimate(task(NOW, 0, idle, 1), NO_SLOTH).requestsPerSecond()[1]).isZero();
    LongToDoubleFunction almost = second -> second > NOW - 840 ? 0 : 5;
    Headroom kept = new HeadroomEstimator().estimate(task(NOW, 0, almost, 1), NO_SLOTH);
    assertThat(kept.requestsPerSecond()[1]).isGreaterThan(0);
  }

  /** Two replicas serve 20 of 30 requests a second for one minute: 600 of 1800 are missed. */
  @Test
  void loadAboveTheCapacityOfTheRunningReplicasSpendsTheBudget() {
    LongToDoubleFunction steady = second -> 30;
    book.estimate(task(NOW, 14, steady, 2), NO_SLOTH);
    SloStatus slo = book.estimate(task(NOW + STEP, 14, steady, 3), NO_SLOTH).slo();
    assertThat(slo.loadRequests()).isEqualTo(1800);
    assertThat(slo.unservedRequests()).isEqualTo(600);
    assertThat(slo.budgetLeft()).isNegative();
  }

  @Test
  void aPreviewLeavesNoTrace() {
    LongToDoubleFunction steady = second -> 30;
    book.estimate(task(NOW, 14, steady, 2), NO_SLOTH);
    book.preview(task(NOW + STEP, 14, steady, 2), NO_SLOTH);
    SloStatus slo = book.estimate(task(NOW + 2 * STEP, 14, steady, 2), NO_SLOTH).slo();
    assertThat(slo.loadRequests()).isEqualTo(3600);
  }

  private SloStatus request(HeadroomEstimator instance, long now, int running) {
    SloStatus slo = instance.estimate(task(now, 0, second -> 30, running), NO_SLOTH).slo();
    Checkpoint state = new Checkpoint();
    instance.save(state);
    saved.add(Checkpoint.read(state.text()));
    return slo;
  }

  /** Two replicas serve 20 of 30 requests a second for the minute before a full hour. */
  private HeadroomEstimator firstInstance() {
    HeadroomEstimator first = new HeadroomEstimator();
    first.estimate(task(NOW - STEP, 14, second -> 30, 2), NO_SLOTH);

    request(first, NOW, 2);
    return first;
  }

  @Test
  void theErrorBudgetSurvivesARestart() {
    firstInstance();
    book.restore(saved.get(0));
    SloStatus slo = request(book, NOW + 2 * STEP, 3);
    assertThat(slo.served()).isCloseTo(66.667, within(1e-3));
    assertThat(slo.learning()).as("14 days were known").isFalse();
    assertThat(slo.loadRequests()).as("counts of this instance").isZero();
  }

  @Test
  void aPreviewOfARestoredApplicationLeavesNoTrace() {
    firstInstance();
    book.restore(saved.get(0));
    Headroom preview = book.preview(task(NOW + STEP, 0, second -> 30, 3), NO_SLOTH);
    assertThat(preview.slo().served()).isCloseTo(66.667, within(1e-3));
    assertThat(request(book, NOW + 2 * STEP, 3).loadRequests()).isZero();
  }

  /** The second instance adds a minute in which all of 1800 requests are served. */
  @Test
  void anInstanceGoesOnWithTheStateOfAnother() {
    HeadroomEstimator first = firstInstance();
    HeadroomEstimator second = new HeadroomEstimator();
    second.restore(saved.get(0));
    request(second, NOW + 59 * STEP, 3);
    request(second, NOW + 60 * STEP, 3);
    first.restore(saved.get(2));
    assertThat(request(first, NOW + 61 * STEP, 3).served()).isCloseTo(83.333, within(1e-3));
  }

  @Test
  void aClockThatWasSetBackAddsNothingTwice() {
    LongToDoubleFunction steady = second -> 30;
    book.estimate(task(NOW, 14, steady, 3), NO_SLOTH);
    book.estimate(task(NOW + STEP, 14, steady, 3), NO_SLOTH);
    book.estimate(task(NOW - 2 * STEP, 14, steady, 3), NO_SLOTH);
    SloStatus slo = book.estimate(task(NOW + STEP, 14, steady, 3), NO_SLOTH).slo();
    assertThat(slo.loadRequests()).isEqualTo(1800);
  }

  @Test
  void twoWeeksOfHistoryShowTheFirstRequestWhenTheLoadJumps() {
    LongToDoubleFunction office = second -> second % DAY > 6 * 3600 ? 500 : 50;
    Headroom first = book.estimate(task(NOW + 6 * 3600 - 300, 14, office, 5), NO_SLOTH);
    assertThat(first.requestsPerSecond()[5]).isBetween(500.0, 600.0);
  }

  @Test
  void theBudgetOfTheTeamCountsOnlyIfItIsLower() {
    HeadroomTask first = task(NOW, 0, second -> 30, 2);
    Headroom lower = book.estimate(first, OptionalDouble.of(0.4));
    assertThat(lower.slo().budgetLeft()).isEqualTo(0.4);
    assertThat(lower.budgetRemark()).contains("Sloth");
    Headroom spent = book.estimate(task(NOW + STEP, 0, second -> 30, 2), OptionalDouble.of(0.4));
    assertThat(spent.slo().budgetLeft()).isNegative();
    assertThat(spent.budgetRemark()).isEmpty();
  }

  @Test
  void aMissedLoadAboveAllEarlierOnesIsNamed() {
    request(book, NOW, 3);
    HeadroomTask surge = task(NOW + STEP, 0, second -> second > NOW ? 90 : 30, 3);
    assertThat(book.estimate(surge, NO_SLOTH).budgetRemark()).contains("higher");
  }

  /**
   * A start may take its minute and five more. The first minute of load came before anybody could
   * know.
   */
  @Test
  void requestsThatAreHeldThroughAStartAreServedUnlessNoReplicaComes() {
    for (int minute = 0; minute <= 8; minute++) {
      HeadroomTask task = task(NOW + 60L * minute, 0, second -> second > NOW ? 5 : 0, 0);
      assertThat(book.estimate(task, NO_SLOTH).slo().unservedRequests())
          .isEqualTo(minute < 8 ? 0 : 300);
    }
  }

  /**
   * The plan kept its replicas while the load lasted; the next request comes after they were
   * removed.
   */
  @Test
  void aScaleDownBetweenTwoRequestsSpendsNoBudget() {
    LongToDoubleFunction closing = second -> second > NOW + 3 * STEP ? 10 : 100;
    book.estimate(task(NOW, 0, closing, 10), NO_SLOTH);
    assertThat(
            book.estimate(task(NOW + 4 * STEP, 0, closing, 1), NO_SLOTH).slo().unservedRequests())
        .isZero();
  }

  @Test
  void aStateFromTheFarFutureIsDropped() {
    request(book, NOW + 2 * DAY, 3);
    request(book, NOW, 3);
    assertThat(request(book, NOW + STEP, 3).loadRequests()).isEqualTo(1800);
  }

  @Test
  void aRiseAndFallWithinOneLongPlanSpendsNoBudget() {
    LongToDoubleFunction burst = second -> second % DAY > 180 && second % DAY <= 300 ? 100 : 10;
    book.estimate(task(NOW, 14, burst, 1), NO_SLOTH);
    assertThat(
            book.estimate(task(NOW + 10 * STEP, 14, burst, 1), NO_SLOTH).slo().unservedRequests())
        .isZero();
  }
}
