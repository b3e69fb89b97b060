package io.productify.optimizer.learn.capacity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.load.LatencyObjective;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The rows of the table in capacity.md. A replica has served 14 requests/s, and answers in 250 ms
 * when it is unloaded.
 */
class CapacityModelTest {

  private static final Objective PROMISE =
      new Objective(99.9, Optional.empty(), 7, Double.POSITIVE_INFINITY);
  private static final Conditions USUAL = conditions(PROMISE, true);
  private static final int MINUTE = 60;

  private CapacityModel model = new CapacityModel();
  private long now = 1_700_000_000;

  private static Conditions conditions(Objective objective, boolean withoutLossMargin) {
    return new Conditions(
        objective,
        0.25,
        0.25,
        120,
        100,
        Optional.empty(),
        true,
        true,
        true,
        withoutLossMargin,
        false,
        0);
  }

  @BeforeEach
  void begin() {
    model.begin(14, 14, 0.25, now);
    serves(5, 0.25);
  }

  /** Returns the next two minutes of 20 replicas. */
  private Sample next(double rate, double seconds, double failed) {
    now += 2 * MINUTE;
    return new Sample(now, 2 * MINUTE, 24_000, 20, 20 * rate, rate, failed, 0, 0, seconds);
  }

  private void serves(double rate, double seconds) {
    model.observe(next(rate, seconds, 0), USUAL);
  }

  /** Plays a trial whose replicas, twice as many, end all errors and waiting. */
  private boolean relieves(Sample harm, double unloadedSeconds) {
    now += 2 * MINUTE;
    Sample relief =
        new Sample(
            now, 2 * MINUTE, 24_000, 40, harm.load(), harm.rate() / 2, 0, 0, 0, unloadedSeconds);
    model.measure(harm, relief, true, USUAL);
    return model.wasShort(new CapacityModel.Relieved(harm, relief, 0), true, PROMISE);
  }

  private double reachAfter(int minutes) {
    return new Reach(model, USUAL)
        .after(new Sample(now + (long) minutes * MINUTE, MINUTE, 1, 20, 200, 10, 0, 0, 0, 0.25));
  }

  private void assertModel(double proven, double capacity) {
    assertThat(model.proven()).as("proven rate").isCloseTo(proven, within(0.01));
    assertThat(model.capacity()).as("capacity").isCloseTo(capacity, within(0.01));
  }

  /** The longer requests wait, the less the capacity goes beyond what is proven. */
  @ParameterizedTest
  @CsvSource({"0.25, 16.5", "0.3, 16.05", "0.375, 15"})
  void aHealthyWindowProvesItsRate(double seconds, double capacity) {
    serves(15, seconds);
    assertModel(15, capacity);
  }

  @Test
  void noSingleWindowMultipliesTheCapacity() {
    serves(140, 0.25);
    assertModel(17.5, 19.25);
  }

  @Test
  void aRateBeyondTheKneeIsTriedAgainAfterAnHourThenEightAndAtLastDaily() {
    for (int minutes : new int[] {60, 480, 1440, 1440}) {
      serves(15, 0.4);
      assertThat(reachAfter(29)).isEqualTo(14);
      assertThat(reachAfter(minutes - 1)).as("within %d minutes", minutes).isEqualTo(14.5);
      assertThat(reachAfter(minutes)).as("after %d minutes", minutes).isGreaterThan(15);
      now += (long) minutes * MINUTE;
    }
  }

  /**
   * Ten workers of 250 ms are saturated at 40 requests/s. The response times are those of Erlang C
   * at 80, 90 and 95 % of that.
   */
  @ParameterizedTest
  @CsvSource({"32, 0.301", "36, 0.417", "38, 0.663"})
  void withALatencyNoProbeSaturatesAPool(double rate, double seconds) {
    Conditions conditions =
        conditions(
            new Objective(
                99.9, Optional.of(new LatencyObjective(4, 99.9)), 7, Double.POSITIVE_INFINITY),
            true);
    model.begin(35, 35, 0.25, now);
    model.observe(next(38, 0.663, 0), conditions);
    Sample window = Sample.NONE;
    for (int later = 0; later < 30; later++) {
      window = next(rate, seconds, 0);
      model.observe(window, conditions);
    }
    assertThat(new Reach(model, conditions).after(window)).isBetween(38.0, 39.5);
  }

  @Test
  void aMarginAfterLossesDoesNotHideTheKnee() {
    serves(14, 1.45 * 0.25);
    for (int window = 0; window < 60; window++) {
      model.observe(next(11, 0.25, 0), conditions(PROMISE, false));
    }
    assertThat(reachAfter(0)).isLessThan(14.5);
  }

  @Test
  void theSameErrorsAtALowerRateRefuteALimit() {
    relieves(next(12, 0.25, 0.02), 0.25);

    assertThat(relieves(next(9, 0.25, 0.02), 0.25)).isFalse();
    assertThat(model.limit().isKnown()).isFalse();
  }

  @Test
  void slowerResponsesLowerItUntilTheyAreOver() {
    for (int window = 0; window < 80; window++) {
      serves(2, 0.5);
    }
    assertModel(7, 7.7);
    serves(2, 0.25);
    assertModel(14, 14);
  }

  @Test
  void aShortageThatTheyExplainLowersTheCapacityUntilTheyAreOver() {
    assertThat(relieves(next(10, 2, 0.2), 0.5)).isTrue();
    assertModel(7, 7);
    serves(6, 0.25);
    assertModel(14, 14);
  }

  @Test
  void fasterResponsesAloneProveNothing() {
    serves(12, 0.1);
    assertModel(14, 14);
  }

  @Test
  void errorsThatMoreReplicasDoNotEndAreUsualUntilFarFewerCome() {
    model.measure(next(12, 0.25, 0.02), next(8, 0.25, 0.02), false, USUAL);
    assertModel(14, 14);
    assertThat(model.knee(PROMISE).isHealthy(next(12, 0.25, 0.02))).isTrue();

    Sample fewer = next(12, 0.25, 0.005);
    model.see(fewer, PROMISE);
    assertThat(model.knee(PROMISE).isDegraded(fewer)).isTrue();
  }

  /** The full replicas answered 9 requests/s. */
  @Test
  void aShortageAtAProvenRateLowersItAtOnceAndThatRateIsNotTriedForAnHour() {
    assertThat(relieves(next(12, 0.25, 0.25), 0.25)).isTrue();

    assertModel(7.2, 7.2);
    assertThat(reachAfter(29)).isCloseTo(7.2, within(0.01));
    assertThat(reachAfter(59)).isBetween(9.0, 11.0);
  }

  @Test
  void errorsAreNoShortageIfEachReplicaThenAnswersMoreThanItDid() {
    assertThat(relieves(next(12, 0.25, 0.6), 0.25)).isFalse();
    assertModel(14, 14);
  }

  @Test
  void aCollapseAtALightLoadIsACoincidenceOnceAnHour() {
    Sample collapse = next(4, 3, 0.95);

    assertThat(model.wasStalled(next(12, 3, 0.95), next(2, 0.25, 0))).isFalse();
    assertThat(model.wasStalled(collapse, next(2, 0.25, 0))).isTrue();
    assertThat(model.wasStalled(collapse, next(2, 0.25, 0))).isFalse();
    now += 60 * MINUTE;
    assertThat(model.wasStalled(collapse, next(2, 0.25, 0))).isTrue();
  }

  @Test
  void theAnswersOfFullReplicasShowWhatAnIdleServiceNeverHas() {
    assertThat(relieves(next(80, 2, 0.4), 0.25)).isTrue();
    assertModel(38.4, 38.4);
  }

  @Test
  void aLimitIsForgottenWhenMoreIsServedWellAlsoByAnotherInstance() {
    relieves(next(12, 0.25, 0.25), 0.25);
    Checkpoint saved = new Checkpoint();
    model.exchange(saved);
    model = new CapacityModel();
    model.exchange(Checkpoint.read(saved.text()));
    assertThat(model.limit().isKnown()).isTrue();
    assertThat(model.isRegaining()).isTrue();

    serves(10, 0.25);

    assertThat(model.limit().isKnown()).isFalse();
  }

  @Test
  void withoutALoadNothingIsProven() {
    CapacityModel idle = new CapacityModel();
    idle.begin(0, 5, 0.1, now);
    assertThat(idle.proven()).isZero();
    assertThat(idle.hasBegun()).isFalse();
  }
}
