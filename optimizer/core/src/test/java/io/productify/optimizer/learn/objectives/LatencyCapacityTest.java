package io.productify.optimizer.learn.objectives;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.learn.latency.UsualHours;
import io.productify.optimizer.learn.objectives.LatencyCapacity.Estimate;
import io.productify.optimizer.load.LatencyObjective;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.UsageHistory.Usage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Three days on each of which a replica gets 1 to 100 requests/s, for four points each. The latency
 * is 0.2 s.
 */
class LatencyCapacityTest {

  private static final TimeGrid GRID = new TimeGrid(0, 300, 1200);
  private static final Optional<LatencyObjective> LATENCY =
      Optional.of(new LatencyObjective(0.2, 95));

  private static double rate(int point) {
    return 1 + Math.floorDiv(point % 400, 4);
  }

  private static Optional<LatencyCapacity> of(
      IntToDoubleFunction rate, IntToDoubleFunction seconds) {
    return LatencyCapacity.of(
            new UsageHistory(
                GRID,
                Map.of(
                    Usage.REPLICA_RATE,
                    IntStream.range(0, 1200).mapToDouble(rate).toArray(),
                    Usage.LATENCY_SECONDS,
                    IntStream.range(0, 1200).mapToDouble(seconds).toArray())),
            100,
            LATENCY)
        .capacity();
  }

  /** All answers of a point take the same time. The quantile is interpolated as by Prometheus. */
  private static Estimate inBuckets(
      IntToDoubleFunction seconds, boolean withMean, Double... bounds) {
    TreeSet<Double> all = new TreeSet<>(List.of(bounds));
    all.addAll(List.of(0.0, Double.POSITIVE_INFINITY));
    IntToDoubleFunction floor = point -> all.headSet(seconds.applyAsDouble(point)).last();
    IntToDoubleFunction upper =
        point ->
            Math.min(bounds[bounds.length - 1], all.tailSet(seconds.applyAsDouble(point)).first());
    List<SortedMap<Double, Double>> buckets = new ArrayList<>();
    for (double time : column(seconds)) {
      SortedMap<Double, Double> histogram = new TreeMap<>();
      all.forEach(bound -> histogram.put(bound, time <= bound ? 1.0 : 0.0));
      buckets.add(histogram);
    }
    Map<Usage, double[]> columns =
        Map.of(
            Usage.REPLICA_RATE,
            column(LatencyCapacityTest::rate),
            Usage.LATENCY_FLOOR,
            column(floor),
            Usage.LATENCY_SECONDS,
            column(point -> 0.05 * floor.applyAsDouble(point) + 0.95 * upper.applyAsDouble(point)),
            Usage.RESPONSE_SECONDS,
            column(withMean ? seconds : point -> Double.NaN));
    return LatencyCapacity.of(new UsageHistory(GRID, columns, buckets), 100, LATENCY);
  }

  private static double[] column(IntToDoubleFunction value) {
    return IntStream.range(0, GRID.length()).mapToDouble(value).toArray();
  }

  @ParameterizedTest
  @CsvSource({"1, between 0.1 and 1", "0.204, between 0.1 and 0.204", "0.12, above 0.12"})
  void pointsInDoubtSetNoLimitProveNoRateAndLeaveASavedLimit(double bound, String place) {
    Estimate estimate = inBuckets(point -> rate(point) > 70 ? 0.15 : 0.05, false, 0.1, bound);
    Optional<LatencyCapacity> saved = Optional.of(new LatencyCapacity(75, true));

    assertThat(estimate.capacity()).contains(new LatencyCapacity(70, false));
    assertThat(estimate.missingBound().orElseThrow()).endsWith("add a bound at 0.2 s, " + place);
    assertThat(estimate.after(saved).capacity()).isEqualTo(saved);
  }

  /**
   * Between 0.1 and 1 s, a mean of 0.104 s allows 4 % above 0.2 s, and one of 0.28 s needs 10 %.
   */
  @ParameterizedTest
  @CsvSource({"0.104, 100, false", "0.28, 70, true"})
  void theMeanCanSettleADoubt(double mean, double capacity, boolean isLimit) {
    assertThat(inBuckets(point -> rate(point) > 70 ? mean : 0.05, true, 0.1, 1.0))
        .isEqualTo(
            new Estimate(Optional.of(new LatencyCapacity(capacity, isLimit)), Optional.empty()));
  }

  @ParameterizedTest
  @CsvSource({"19, 20", "50, 50", "75, 70"})
  void ratesInDoubtBelowSlowOnesAddNoReplica(double before, double planned) {
    Estimate estimate =
        inBuckets(point -> rate(point) > 70 ? 2 : rate(point) > 20 ? 0.15 : 0.05, true, 0.1, 1.0);

    assertThat(estimate.after(Optional.empty()).capacity().orElseThrow().insteadOf(before))
        .isEqualTo(planned);
    assertThat(estimate.after(Optional.of(new LatencyCapacity(before, true))).capacity())
        .contains(new LatencyCapacity(planned, true));
  }

  @ParameterizedTest
  @CsvSource({"0.1, true", "0.2, false"})
  void aBoundThatHalfOfTheReplicasLackLeavesADoubt(double floor, boolean inDoubt) {
    SortedMap<Double, Double> sum =
        new TreeMap<>(Map.of(0.1, 0.0, 0.2, 50.0, 1.0, 100.0, Double.POSITIVE_INFINITY, 100.0));
    Map<Usage, double[]> columns =
        Map.of(
            Usage.REPLICA_RATE,
            column(point -> 50),
            Usage.LATENCY_SECONDS,
            column(point -> 0.92),
            Usage.LATENCY_FLOOR,
            column(point -> floor));
    UsageHistory history = new UsageHistory(GRID, columns, Collections.nCopies(GRID.length(), sum));

    assertThat(LatencyCapacity.of(history, 100, LATENCY).missingBound().isPresent())
        .isEqualTo(inDoubt);
  }

  @ParameterizedTest
  @CsvSource({"0.2, 100, false", "0.21, 70, true"})
  void withoutALatencyMoreThanTwiceTheUsualTimeIsSlow(
      double mean, double capacity, boolean isLimit) {
    Map<Usage, double[]> columns =
        Map.of(
            Usage.REPLICA_RATE,
            column(LatencyCapacityTest::rate),
            Usage.RESPONSE_SECONDS,
            column(point -> rate(point) > 70 ? mean : 0.1));

    assertThat(
            LatencyCapacity.of(new UsageHistory(GRID, columns), 99.9, Optional.empty()).capacity())
        .contains(new LatencyCapacity(capacity, isLimit));
  }

  @Test
  void theCapacityIsTheHighestRateWithinTheLatency() {
    assertThat(of(LatencyCapacityTest::rate, point -> rate(point) > 70 ? 0.201 : 0.2))
        .contains(new LatencyCapacity(70, true));
  }

  @Test
  void aSlowDatabaseAtThePeakOfOneDaySetsNoLimit() {
    assertThat(of(LatencyCapacityTest::rate, point -> point >= 300 && point < 400 ? 2 : 0.1))
        .contains(new LatencyCapacity(99, false));
  }

  @Test
  void repeatedRequestsThatFailFastProveNoCapacity() {
    assertThat(of(point -> point < 100 ? 900 : rate(point), point -> point < 100 ? 0.002 : 0.1))
        .contains(new LatencyCapacity(100, false));
  }

  @Test
  void aLatencyThatIsNeverKeptGivesNoCapacity() {
    assertThat(of(LatencyCapacityTest::rate, point -> 0.3)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"0, false", "11, false", "12, true"})
  void anHourOfAnswersIsNeeded(int points, boolean known) {
    assertThat(of(point -> 50, point -> point < points ? 0.1 : Double.NaN).isPresent())
        .isEqualTo(known);
  }

  @ParameterizedTest
  @CsvSource({
    "10, true, 100",
    "105, true, 105",
    "500, true, 121",
    "20, false, 110",
    "105, false, 110.11"
  })
  void aLimitMovesByATenthAtMostAndOutlivesQuietDays(double next, boolean isLimit, double moved) {
    LatencyCapacity after =
        new LatencyCapacity(110, true).towards(new LatencyCapacity(next, isLimit));
    assertThat(after.requestsPerSecond()).isCloseTo(moved, within(1e-9));
    assertThat(after.isLimit()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"40, true, 40", "40, false, 100", "140, false, 140"})
  void onlyALimitLowersTheAssumedCapacity(double rate, boolean isLimit, double planned) {
    assertThat(new LatencyCapacity(rate, isLimit).insteadOf(100)).isEqualTo(planned);
  }

  @Test
  void errorsBeyondTheUsualOnesSetALimitToo() {
    double[] rates = IntStream.range(0, 200).mapToDouble(point -> 20 + point / 2.0).toArray();
    double[] failed = Arrays.stream(rates).map(rate -> rate > 100 ? 0.05 : 0.01).toArray();
    UsageHistory history =
        new UsageHistory(
            new TimeGrid(0, LatencyCapacity.STEP_SECONDS, rates.length),
            Map.of(
                UsageHistory.Usage.REPLICA_RATE, rates, UsageHistory.Usage.FAILED_SHARE, failed));

    // The twelfth highest rate without harm.
    assertThat(LatencyCapacity.of(history, 99.9, Optional.empty()).capacity())
        .hasValue(new LatencyCapacity(94.5, true));
  }

  @Test
  void aHistoryThatHasCountedTwoCollectorsTellsNothingAboutTenReplicas() {
    PastCapacity past =
        new PastCapacity(new LatencyCapacity(500, false), 2, UsualHours.NONE, 0, false);

    assertThat(past.forRunning(10)).isEmpty();
    assertThat(past.forRunning(2)).contains(past);
  }
}
