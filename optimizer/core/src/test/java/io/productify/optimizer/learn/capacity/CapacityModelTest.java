package io.productify.optimizer.learn.capacity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.load.LatencyObjective;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The rows of the table in docs/model.md. A replica has served 14 requests/s, and answers in 250 ms
 * when it is unloaded.
 */
class CapacityModelTest {

  private static final Objective PROMISE =
      new Objective(99.9, Optional.empty(), 7, Double.POSITIVE_INFINITY);
  private static final Conditions USUAL =
      new Conditions(PROMISE, 0.25, 0.25, 120, true, true, false);
  private static final int MINUTE = 60;

  private CapacityModel model = new CapacityModel();
  private long now = 1_700_000_000;

  @BeforeEach
  void begin() {
    model.begin(14, 14, 0.25, now);
    serves(5, 0.25);
  }

  /** Returns the next two minutes of a load of 200 requests/s. */
  private Sample next(double rate, double seconds, double failed) {
    now += 2 * MINUTE;
    return new Sample(now, 2 * MINUTE, 24_000, (int) (200 / rate), rate, failed, 0, seconds);
  }

  private void serves(double rate, double seconds) {
    model.observe(next(rate, seconds, 0), USUAL);
  }

  /** Plays a trial whose replicas end all errors and waiting. */
  private boolean relieves(Sample harm, double unloadedSeconds) {
    return model.tried(List.of(harm, harm), next(0.65 * harm.rate(), unloadedSeconds, 0), USUAL);
  }

  private void pass(int minutes) {
    now += (long) minutes * MINUTE;
    model.expire(now, PROMISE);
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
  void aRateBeyondTheKneeIsTriedAgainAfterTenMinutesThenEightyAndAtLastDaily() {
    for (int minutes : new int[] {10, 80, 640, 1440, 1440}) {
      serves(15, 0.4);
      pass(minutes - 1);
      assertThat(model.reach(PROMISE, now)).as("within %d minutes", minutes).isEqualTo(14.5);
      pass(1);
      assertThat(model.reach(PROMISE, now)).as("after %d minutes", minutes).isGreaterThan(15);
    }
  }

  /**
   * Ten workers of 250 ms are saturated at 40 requests/s. The response times are those of Erlang C
   * at 80, 90 and 95 % of that.
   */
  @ParameterizedTest
  @CsvSource({"32, 0.301", "36, 0.417", "38, 0.663"})
  void withALatencyNoProbeSaturatesAPool(double rate, double seconds) {
    Objective latency =
        new Objective(
            99.9, Optional.of(new LatencyObjective(4, 99.9)), 7, Double.POSITIVE_INFINITY);
    Conditions conditions = new Conditions(latency, 0.25, 0.25, 120, true, true, false);
    model.observe(next(38, 0.663, 0), conditions);
    Sample window = Sample.NONE;
    for (int later = 0; later < 30; later++) {
      window = next(rate, seconds, 0);
      model.observe(window, conditions);
    }

    assertThat(model.reachAfter(window, latency)).isBetween(38.0, 39.5);
  }

  @Test
  void slowerResponsesHoldReplicasAndBuyNone() {
    for (int window = 0; window < 60; window++) {
      serves(2, 0.5);
    }

    assertModel(7, 14);
  }

  @Test
  void aShortageThatTheyExplainLowersTheCapacityUntilTheyAreOver() {
    assertThat(relieves(next(10, 2, 0.2), 0.5)).isTrue();
    assertModel(7, 7);

    serves(6, 0.25);

    assertModel(14, 14);
  }

  @Test
  void theyLowerItAlsoIfTheRestOfTheShortageIsInDoubt() {
    assertThat(relieves(next(6, 2, 0.2), 0.5)).isFalse();

    assertModel(3.9, 7);
  }

  @Test
  void fasterResponsesAloneProveNothing() {
    serves(12, 0.1);

    assertModel(14, 14);
  }

  @Test
  void errorsThatMoreReplicasDoNotEndBecomeTheUsualOnes() {
    Sample harm = next(12, 0.25, 0.02);

    assertThat(model.tried(List.of(harm, harm), next(8, 0.25, 0.02), USUAL)).isFalse();

    assertModel(14, 14);
    assertThat(model.unloaded().knee(PROMISE).isHealthy(next(12, 0.25, 0.02))).isTrue();
  }

  @Test
  void aShortageAtAProvenRateOnlyHoldsTheReplicasOfItsTrial() {
    assertThat(relieves(next(4, 0.25, 0.5), 0.25)).isFalse();

    assertModel(2.6, 14);
    assertThat(model.safeRate(USUAL, now)).isCloseTo(2.6, within(0.01));
    pass(5);
    assertThat(model.safeRate(USUAL, now)).isGreaterThan(3);
  }

  @Test
  void itIsForgottenWhenThatRateIsServedWell() {
    relieves(next(4, 0.25, 0.5), 0.25);

    serves(4, 0.25);

    assertModel(14, 14);
  }

  @Test
  void itIsForgottenAfterAnHour() {
    relieves(next(4, 0.25, 0.5), 0.25);

    pass(61);

    assertModel(14, 14);
  }

  @Test
  void itIsForgottenIfTheSameHarmComesAlthoughTheReplicasStay() {
    relieves(next(4, 0.25, 0.5), 0.25);

    relieves(next(2.6, 0.25, 0.5), 0.25);

    assertModel(14, 14);
  }

  @Test
  void itLowersTheCapacityIfTheHarmReturnsAsTheReplicasGo() {
    relieves(next(10, 0.25, 0.2), 0.25);

    assertThat(relieves(next(8, 0.25, 0.05), 0.25)).isTrue();

    pass(61);
    assertModel(6.5, 6.5);
  }

  @Test
  void twoCoincidencesAreUndoneTooAlsoByAnotherInstance() {
    relieves(next(4, 0.25, 0.5), 0.25);
    relieves(next(3.5, 0.25, 0.5), 0.25);
    Checkpoint saved = new Checkpoint();
    model.exchange(saved);
    model = new CapacityModel();
    model.exchange(Checkpoint.read(saved.text()));

    serves(4, 0.25);

    assertModel(14, 14);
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
