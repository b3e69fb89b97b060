package io.productify.optimizer.learn.resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.load.LatencyObjective;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.DoubleUnaryOperator;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Four replicas in the fluid model of continuous batching. An iteration takes 40 ms, and 0.25 ms
 * for each token. A request has 1,000 tokens of prompt, and generates 250.
 */
class ModelCapacityTest {
  private static final double FIXED = 0.04;
  private static final double DEMAND = 0.00025;
  private static final double TOKENS = 1250;
  private static final int REPLICAS = 4;
  private static final int POINTS = 240;
  private static final double LIMIT = 2.5;
  private static final Instant NOW = Instant.parse("2026-01-05T12:00:00Z");

  private final Map<Series, double[]> columns = new EnumMap<>(Series.class);
  private TimeGrid grid = TimeGrid.endingAt(NOW, 15, POINTS);

  private double meanChange;

  private static double wave(int point) {
    return 0.4 + 0.15 * Math.sin(point / 10.0);
  }

  private void set(Series series, IntToDoubleFunction value) {
    columns.put(series, IntStream.range(0, POINTS).mapToDouble(value).toArray());
  }

  private void run(IntToDoubleFunction utilization, double demand) {
    SplittableRandom random = new SplittableRandom(1);
    IntToDoubleFunction tokens = i -> REPLICAS * utilization.applyAsDouble(i) / demand;
    set(Series.COMPUTED_TOKENS, tokens);
    set(Series.GENERATED_TOKENS, i -> tokens.applyAsDouble(i) / 5);
    set(Series.FIRST_TOKENS, i -> tokens.applyAsDouble(i) / TOKENS);
    set(
        Series.TOKEN_TIME,
        i -> FIXED / (1 - utilization.applyAsDouble(i)) * random.nextDouble(0.95, 1.05));
    set(Series.READY_REPLICAS, i -> REPLICAS);
    set(Series.WAITING_REQUESTS, i -> 0);
    set(Series.RESPONSE_TIME, i -> 0.4);
    set(Series.MOST_RUNNING, i -> i % 20 == 7 ? 64 : 20);
  }

  private double[] column(Series series) {
    return Objects.requireNonNull(columns.get(series));
  }

  private ModelWindow window() {
    return new ModelWindow(new MetricsWindow(grid, columns), LIMIT);
  }

  /**
   * Learns the window, and that some shares of first tokens are late between 30 and 55 %
   * utilization.
   */
  private Batching learned(DoubleUnaryOperator lateShare) {
    Batching known = Batching.UNKNOWN.after(window());
    MeanReplica replica = MeanReplica.of(known.times(), window()).orElseThrow();
    for (int i = 0; i < POINTS; i++) {
      known =
          known.counting(
              replica.slack(wave(i) / DEMAND, LIMIT), 400, 400 * lateShare.applyAsDouble(wave(i)));
    }
    return known;
  }

  private ModelCapacity capacity(Batching known) {
    return capacity(known, Optional.empty(), Optional.empty());
  }

  private ModelCapacity capacity(
      Batching known, Optional<Double> tokenSeconds, Optional<Integer> slots) {
    return ModelCapacity.of(
            known,
            MeanReplica.of(known.times(), window()).orElseThrow(),
            new ModelCapacity.Objectives(new LatencyObjective(LIMIT, 99), tokenSeconds, slots),
            meanChange)
        .orElseThrow();
  }

  @Test
  void replicasThatReportBeforeTheyServeDoNotRaiseTheCapacity() {
    run(ModelCapacityTest::wave, DEMAND);
    set(Series.READY_REPLICAS, i -> i % 20 < 2 ? 3 * REPLICAS : REPLICAS);

    assertThat(Batching.UNKNOWN.after(window()).times().secondsOfAToken())
        .isCloseTo(DEMAND, withinPercentage(5));
  }

  /** Little's law: 64 = 0.2 x * 0.04 / (1 - 0.00025 x) at x = 2,667 tokens/s. */
  @Test
  void anOrdinaryHourShowsTheLoadAtWhichTheSlotsAreFull() {
    run(ModelCapacityTest::wave, DEMAND);
    ModelCapacity capacity = capacity(learned(any -> 0));

    assertThat(capacity.limit()).isEqualTo(ModelCapacity.Limit.SLOTS);
    assertThat(capacity.gpu().demand()).isCloseTo(DEMAND, withinPercentage(5));
    assertThat(capacity.tokensPerSecond()).isCloseTo(0.9 * 2667, withinPercentage(5));
  }

  @ParameterizedTest
  @CsvSource({"32, 1, 0, SLOTS, 0.32", "256, 0.08, 0, TOKEN_TIME, 0.5", "256, 1, 32, CACHE, 0.45"})
  void theLowestLimitSetsTheTarget(
      int slots, double tokenSeconds, int inCache, ModelCapacity.Limit limit, double target) {
    run(ModelCapacityTest::wave, DEMAND);
    set(
        Series.USED_CACHE,
        i -> column(Series.GENERATED_TOKENS)[i] * column(Series.TOKEN_TIME)[i] / inCache);
    ModelCapacity capacity =
        capacity(learned(any -> 0), Optional.of(tokenSeconds), Optional.of(slots));

    assertThat(capacity.limit()).isEqualTo(limit);
    assertThat(capacity.gpu().target()).isCloseTo(target, within(0.03));
  }

  @Test
  void theTargetIsWhereTwiceTheAllowedShareOfFirstTokensIsLate() {
    run(ModelCapacityTest::wave, DEMAND);
    ModelCapacity capacity = capacity(learned(used -> 0.02 * Math.exp(7 * (used - 0.42))));

    assertThat(capacity.limit()).isEqualTo(ModelCapacity.Limit.FIRST_TOKEN);
    assertThat(capacity.tokensPerSecond()).isCloseTo(0.42 / DEMAND, withinPercentage(3));
    assertThat(capacity.late().isOutOfReach()).isFalse();
  }

  @Test
  void promptsThatAreLateAtAnyLoadDoNotLowerTheTarget() {
    run(ModelCapacityTest::wave, DEMAND);
    ModelCapacity capacity = capacity(learned(any -> 0.04));

    assertThat(capacity.late().isOutOfReach()).isTrue();
    assertThat(capacity.limit()).isEqualTo(ModelCapacity.Limit.SLOTS);
    assertThat(capacity.avoidableShare(1)).isZero();
    assertThat(capacity.avoidableShare(1.2)).as("with a queue").isEqualTo(1);
  }

  @Test
  void aReleaseThatDoublesTheCostOfATokenShowsInTheCapacityWithinMinutes() {
    run(ModelCapacityTest::wave, DEMAND);
    Batching known = learned(any -> 0);

    grid = grid.part(20, POINTS + 20);
    run(i -> 0.6, 2 * DEMAND);

    // 64 = 0.2 x * 0.04 / (1 - 0.0005 x) at x = 1,600 tokens/s.
    assertThat(capacity(known.after(window())).tokensPerSecond())
        .isCloseTo(0.9 * 1600, withinPercentage(15));
  }

  /** Ten more requests would run at 2,792 tokens/s, where the utilization is 70 %. */
  @Test
  void aPeakOfRunningRequestsThatCameOnceIsOnlyALowerBound() {
    run(ModelCapacityTest::wave, DEMAND);
    set(Series.MOST_RUNNING, i -> i == 7 ? 64 : 20);

    ModelCapacity capacity = capacity(learned(any -> 0));

    assertThat(capacity.slots()).isEqualTo(64);
    assertThat(capacity.tokensPerSecond()).isCloseTo(0.9 * 2792, withinPercentage(3));
    assertThat(capacity.full()).isCloseTo(0.7, within(0.02));
  }

  @Test
  void aLoadThatChangesMuchWhileAReplicaStartsLeavesRoomForARise() {
    run(ModelCapacityTest::wave, DEMAND);
    meanChange = 0.2;

    ModelCapacity capacity = capacity(learned(any -> 0));

    assertThat(capacity.limit()).isEqualTo(ModelCapacity.Limit.RISE);
    assertThat(capacity.tokensPerSecond()).isCloseTo(2667 / 1.7, withinPercentage(5));
  }

  /**
   * Four prompt tokens in five are cached. In the last five minutes a share of the hits is lost, by
   * new replicas alone or by the warm ones too.
   */
  @ParameterizedTest
  @CsvSource({"0.2, 0.8, 1", "0.2, 0.64, 1.64", "1, 0, 4.2"})
  void onlyTheColdCacheOfANewReplicaIsNoLoad(double lostHits, double warmHitRate, double factor) {
    run(i -> 0.5, DEMAND);
    double warm = column(Series.COMPUTED_TOKENS)[0];
    double hits = 4 * (warm - column(Series.GENERATED_TOKENS)[0]);
    IntToDoubleFunction lost = i -> i < POINTS - 20 ? 0 : lostHits * hits;
    set(Series.WARM_HIT_RATE, i -> i < POINTS - 20 ? 0.8 : warmHitRate);
    set(Series.COMPUTED_TOKENS, i -> warm + lost.applyAsDouble(i));
    set(Series.CACHED_TOKENS, i -> hits - lost.applyAsDouble(i));

    assertThat(window().work(column(Series.FIRST_TOKENS))[POINTS - 1])
        .isCloseTo(factor * warm, withinPercentage(0.1));
  }

  @Test
  void aBacklogShowsThatThereAreFewerSlotsNow() {
    run(ModelCapacityTest::wave, DEMAND);
    set(Series.WAITING_REQUESTS, i -> i == POINTS - 1 ? 50 : 0);
    set(Series.RESPONSE_TIME, i -> i == POINTS - 1 ? 6 : 0.4);

    assertThat(Batching.UNKNOWN.after(window()).slots().limit()).isEqualTo(20);
  }

  /** They answer 6.4 requests a second, and 10 arrive. */
  @ParameterizedTest
  @CsvSource({"3.6, 0, 0, 200", "0, 3.6, 0, 0.4", "0, 0, 100, 10"})
  void theLoadOfFullReplicasIsWhatArrives(
      double growth, double rejected, int waiting, double firstTokenSeconds) {
    run(i -> 0.5, DEMAND);
    set(Series.WAITING_REQUESTS, i -> waiting + growth * 15 * Math.max(0, i - 220));
    set(Series.QUEUE_GROWTH, i -> i > 220 ? growth : 0);
    set(Series.REJECTED_REQUESTS, i -> rejected);
    set(Series.RESPONSE_TIME, i -> firstTokenSeconds);

    assertThat(window().work(column(Series.FIRST_TOKENS))[POINTS - 1])
        .isCloseTo(10 * TOKENS, withinPercentage(0.1));
  }

  @Test
  void serversThatAllHangAreABacklogThatTellsNoSlots() {
    run(i -> i < POINTS - 8 ? 0.5 : 0, DEMAND);
    set(Series.WAITING_REQUESTS, i -> i < POINTS - 8 ? 0 : 3000);
    set(Series.RESPONSE_TIME, i -> i < POINTS - 8 ? 0.4 : Double.NaN);
    set(Series.HUNG_REQUESTS, i -> i < POINTS - 4 ? Double.NaN : 3000);

    assertThat(window().hadBacklog(15)).isTrue();
    assertThat(window().lostToHangsWithin(15)).isEqualTo(50);
    assertThat(Batching.UNKNOWN.after(window()).slots().most()).isEqualTo(64);
  }

  /** Four servers report, and the caller's count has changed some seconds ago. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "each is a replica, 4, 4, 0, false, 120, 1",
    "the first plan finds ranks, -1, 1, 0, false, 0, 4",
    "and so does one after a start, 1, 2, 0, false, 120, 2",
    "but not at once, 1, 2, 0, false, 105, 1",
    "a replica that starts may report already, 1, 1, 1, false, 120, 2",
    "servers drain after a scale-down, 4, 2, 0, false, 1800, 1",
    "but not for ever, 4, 2, 0, false, 3600, 2",
    "a rollout has old and new servers, 2, 2, 0, true, 1800, 1",
    "no replica is ready, 0, 0, 2, false, 300, 1"
  })
  void aReplicaHasTheCapacityOfItsRanksButNotOfOtherServers(
      String claim,
      int before,
      int ready,
      int pending,
      boolean rollingOut,
      int seconds,
      int count) {
    run(ModelCapacityTest::wave, DEMAND);
    Batching known = learned(any -> 0);
    Ranks changed = new Ranks(1, before, 0, 0).after(window(), ready, pending, rollingOut);
    grid = TimeGrid.endingAt(NOW.plusSeconds(seconds), 15, POINTS);

    Ranks ranks = changed.after(window(), ready, pending, false);

    assertThat(capacity(known.with(ranks)).tokensPerSecond())
        .as(claim)
        .isCloseTo(count * capacity(known).tokensPerSecond(), withinPercentage(0.1));
  }

  @Test
  void ranksFallAtOnceAlsoWhileReplicasStart() {
    run(ModelCapacityTest::wave, DEMAND);

    assertThat(new Ranks(4, 1, 0, 0).after(window(), 2, 5, true).count()).isEqualTo(2);
  }

  @Test
  void aMissingScrapeIsNoLoadOfZero() {
    run(i -> 0.5, DEMAND);
    double[] answered = column(Series.FIRST_TOKENS).clone();
    answered[POINTS - 1] = Double.NaN;

    assertThat(window().work(answered)[POINTS - 1]).isNaN();
  }

  @Test
  void itsStateSurvivesARestart() {
    run(ModelCapacityTest::wave, DEMAND);
    Batching known = learned(used -> 0.01 * Math.exp(7 * (used - 0.42)));
    Checkpoint saved = new Checkpoint();
    LearnedDemands.NONE.with(known).exchange(saved);
    Batching restored = LearnedDemands.NONE.exchange(Checkpoint.read(saved.text())).batching();

    assertThat(capacity(restored.after(window())).tokensPerSecond())
        .isCloseTo(capacity(known).tokensPerSecond(), withinPercentage(0.5));
  }
}
