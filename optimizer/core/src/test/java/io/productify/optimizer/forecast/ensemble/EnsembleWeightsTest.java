package io.productify.optimizer.forecast.ensemble;

import static io.productify.optimizer.forecast.ensemble.Views.member;
import static io.productify.optimizer.forecast.ensemble.Views.offBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EnsembleWeightsTest {

  private static final double NAN = Double.NaN;
  private static final int[] HORIZONS = {2, 4, 8};
  private static final int POINTS = 120;
  private static final int[] ONE_STEP = {1};

  /** The values are 10, 20 and 40. */
  @ParameterizedTest(name = "{0} steps: {1}")
  @CsvSource({"1, 10", "2, 10", "3, 15", "4, 20", "5, 25", "7, 35", "8, 40", "480, 40"})
  void aValueIsInterpolatedBetweenTheReplayedHorizonsAroundIt(int steps, double value) {
    double[] values = {10, 20, 40};
    assertThat(Replay.interpolate(HORIZONS, steps, h -> values[h])).isEqualTo(value);
  }

  @ParameterizedTest
  @CsvSource({"1", "2", "3", "480"})
  void aSingleReplayedHorizonIsUsedForAll(int steps) {
    assertThat(Replay.interpolate(new int[] {1}, steps, h -> 7)).isEqualTo(7);
  }

  @Test
  void atAReplayedHorizonTheNextOneMayBeUnknown() {
    double[] values = {10, 20, NAN};
    assertThat(Replay.interpolate(HORIZONS, 4, h -> values[h])).isEqualTo(20);
    assertThat(Replay.interpolate(HORIZONS, 5, h -> values[h])).isNaN();
  }

  @ParameterizedTest(name = "{0} steps: {1} and {2}")
  @CsvSource({"1, 1, 0", "3, 0.75, 0.25", "4, 0.5, 0.5", "6, 0.25, 0.75", "9, 0, 1"})
  void weightsAreInterpolatedBetweenHorizons(int steps, double first, double second) {
    EnsembleWeights blend =
        new EnsembleWeights(HORIZONS, new double[][] {{1, 0}, {0.5, 0.5}, {0, 1}});
    assertThat(blend.at(steps)).containsExactly(first, second);
  }

  @Test
  void combinesByWeight() {
    // 0.5 * 10 + 0.3 * 20 + 0.2 * 40 = 19
    assertThat(EnsembleWeights.combine(new double[] {0.5, 0.3, 0.2}, new double[] {10, 20, 40}))
        .isCloseTo(19, within(1e-12));
  }

  @Test
  void membersWithoutAForecastAreLeftOut() {
    // (0.5 * 10 + 0.3 * 20) / 0.8 = 13.75
    assertThat(EnsembleWeights.combine(new double[] {0.5, 0.3, 0.2}, new double[] {10, 20, NAN}))
        .isCloseTo(13.75, within(1e-12));
    assertThat(
            EnsembleWeights.combine(
                new double[] {0.5, 0.5}, new double[] {Double.POSITIVE_INFINITY, 20}))
        .isEqualTo(20);
  }

  @Test
  void usesThePlainMeanIfOnlyMembersWithoutWeightHaveAForecast() {
    assertThat(EnsembleWeights.combine(new double[] {1, 0, 0}, new double[] {NAN, 20, 40}))
        .isEqualTo(30);
    assertThat(EnsembleWeights.combine(new double[] {1, 0}, new double[] {NAN, NAN})).isNaN();
  }

  private static Replay replay(int[] horizons, Member... members) {
    double[] rates = new double[POINTS];
    Arrays.fill(rates, 100);
    LoadView view = Views.plain(horizons[horizons.length - 1], rates);
    return Replay.of(view, List.of(members), horizons, 20);
  }

  private static Replay replay(double[] rates, Member... members) {
    return Replay.of(Views.plain(1, rates), List.of(members), ONE_STEP, 20);
  }

  private static double[] weights(Member... members) {
    return EnsembleWeights.weighted(replay(ONE_STEP, members), 100).weights()[0];
  }

  @Test
  void aPerfectMemberGetsAllWeight() {
    assertThat(weights(offBy(1), offBy(0), offBy(0.1)))
        .containsExactly(new double[] {0, 1, 0}, within(1e-12));
  }

  @Test
  void membersWithEqualErrorsHaveEqualWeights() {
    assertThat(weights(offBy(2), offBy(-2), offBy(2), offBy(2)))
        .containsExactly(new double[] {0.25, 0.25, 0.25, 0.25}, within(1e-12));
    assertThat(weights(offBy(0), offBy(0))).containsExactly(0.5, 0.5);
  }

  @Test
  void aWeightIsTheErrorToThePowerOfMinusSix() {
    // 1 : 2^-6 is 64 : 1.
    assertThat(weights(offBy(1), offBy(-2)))
        .containsExactly(new double[] {64 / 65.0, 1 / 65.0}, within(1e-6));
  }

  @ParameterizedTest(name = "one answer in {0}: {1}")
  @CsvSource({"1, true", "2, true", "3, false"})
  void aMemberWithFewerThanHalfOfTheErrorsIsNotJudged(int every, boolean compared) {
    Member seldom =
        member((view, origin, h) -> origin % every == 0 ? view.scaled()[0] + 1 : Double.NaN);
    double error = replay(ONE_STEP, offBy(3), seldom).meanErrors()[0][1];
    assertThat(Double.isFinite(error)).isEqualTo(compared);
    assertThat(weights(offBy(3), seldom)[1] > 0.9).isEqualTo(compared);
  }

  @Test
  void newerErrorsCountMore() {
    // One was off before, the other since, by as much and over as many of the 99 origins but one.
    Member before = member((view, origin, h) -> origin < 70 ? 101 : 100);
    Member since = member((view, origin, h) -> origin < 69 ? 100 : 101);
    double[] weights = weights(before, since);
    assertThat(weights[0]).isGreaterThan(weights[1]);
  }

  /** Half-life of 480 origins: an error 480 origins older counts half. */
  @Test
  void theWeightOfAnErrorHalvesAfterTheHalfLife() {
    double[] rates = new double[20 + 482];
    Member newest = member((view, origin, h) -> origin == 500 ? 1 : 0);
    Member oldest = member((view, origin, h) -> origin == 20 ? 1 : 0);
    double[] errors = replay(rates, newest, oldest).meanErrors()[0];
    assertThat(errors[0] / errors[1]).isCloseTo(2, within(1e-9));
  }

  @Test
  void bestGivesAllWeightToTheBestMemberOfEachHorizon() {
    Member nearby = member((view, origin, h) -> 100 + h);
    EnsembleWeights best =
        EnsembleWeights.weighted(replay(new int[] {1, 4}, nearby, offBy(2)), 100).best();
    assertThat(best.weights()[0]).containsExactly(1, 0);
    assertThat(best.weights()[1]).containsExactly(0, 1);
  }

  @Test
  void onlyGivesAllWeightToOneMember() {
    Replay replay = replay(new int[] {1, 4}, offBy(0), offBy(9));
    assertThat(EnsembleWeights.weighted(replay, 100).only(1).weights())
        .isDeepEqualTo(new double[][] {{0, 1}, {0, 1}});
  }

  @Test
  void aHorizonWithTooFewErrorsTakesTheWeightsOfTheHorizonBefore() {
    // Of 99 origins 3 reach 96 steps ahead, which is fewer than eight errors.
    Replay replay = replay(new int[] {1, 96}, offBy(1), offBy(2));
    assertThat(replay.meanErrors()[1]).containsExactly(NAN, NAN);
    EnsembleWeights blend = EnsembleWeights.weighted(replay, 100);
    assertThat(blend.weights()[1]).isEqualTo(blend.weights()[0]);
  }

  @Test
  void withoutEightErrorsThereAreNoWeights() {
    double[] rates = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16};
    assertThat(EnsembleWeights.weighted(replay(rates, offBy(1)), 8).weights()[0])
        .containsExactly(0);
  }

  @Test
  void anOutlierInTheLoadDoesNotMakeTheWeightsEqual() {
    double[] rates = new double[POINTS];
    Arrays.setAll(rates, i -> 100 + i % 2);
    rates[60] = 1e9;
    Member good = member((view, origin, h) -> 100.5);
    Member worse = member((view, origin, h) -> 102);
    Replay replay = replay(rates, good, worse);
    // Nine of ten changes are 1: the sample counts as an error of 20 in 99.
    assertThat(replay.meanErrors()[0][0]).isCloseTo(0.7, within(0.05));
    assertThat(EnsembleWeights.weighted(replay, 100).weights()[0][0]).isGreaterThan(0.9);
  }

  @Test
  void errorsOfALoadThatHardlyChangesAreNotLimited() {
    double[] rates = new double[POINTS];
    Arrays.fill(rates, 100);
    rates[60] = 1000;
    Replay replay = replay(rates, member((view, origin, h) -> 100));
    assertThat(replay.meanErrors()[0][0]).isGreaterThan(5);
  }
}
