package io.productify.optimizer.learn.capacity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.latency.Noise;
import io.productify.optimizer.learn.latency.UsualHours;
import io.productify.optimizer.learn.resource.MeasuredCapacity;
import io.productify.optimizer.load.LatencyObjective;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;

/** A replica has served 14 requests/s, and answers in 250 ms when it is unloaded. */
class LearnedReplicaTest {

  private static final Objective PROMISE =
      new Objective(99.9, Optional.empty(), 7, Double.POSITIVE_INFINITY);

  private Conditions conditions = conditions(PROMISE, true);
  private LearnedReplica replica = LearnedReplica.of(14, 14, 0.25, 1_700_000_000);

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
        MeasuredCapacity.NONE);
  }

  @BeforeEach
  void begin() {
    play("serves 5 250");
  }

  /** Returns the next two minutes. */
  private Sample next(int replicas, double rate, double millis, double failedPercent) {
    play("waits 2");
    return new Sample(
        replica.now(),
        120,
        24_000,
        replicas,
        replicas * rate,
        rate,
        failedPercent / 100,
        0,
        0,
        millis / 1000);
  }

  private void play(String steps) {
    for (String step : steps.split("; ", -1)) {
      String[] words = step.split(" ", -1);
      double[] numbers = Arrays.stream(words).skip(1).mapToDouble(Double::parseDouble).toArray();
      switch (words[0]) {
        case "serves" -> {
          for (int time = 0; time < (numbers.length > 2 ? numbers[2] : 1); time++) {
            Proof proof = new Proof(next(20, numbers[0], numbers[1], 0), conditions);
            replica = proof.update(replica);
          }
        }
        case "fails" -> {
          Sample harm = next(20, numbers[0], numbers[1], numbers[2]);
          Sample relief = next(40, numbers[0] / 2, numbers[3], 0);
          replica = new RelievedHarm(replica, harm, relief, 0, conditions).measured(true);
          replica = new RelievedHarm(replica, harm, relief, 0, conditions).learned();
        }
        case "waits" -> replica = replica.at(replica.now() + 60 * (long) numbers[0]);
        case "restarts" -> {
          Checkpoint saved = new Checkpoint();
          replica.exchange(saved);
          replica = LearnedReplica.NONE.exchange(Checkpoint.read(saved.text()));
        }
        default -> throw new IllegalArgumentException(step);
      }
    }
  }

  private double reachAfter(int minutes) {
    return new Reach(replica, conditions)
        .after(new Sample(replica.now() + 60L * minutes, 60, 1, 20, 200, 10, 0, 0, 0, 0.25));
  }

  @ParameterizedTest(name = "{0}")
  @CsvFileSource(resources = "/replica-cases.txt", delimiter = '|')
  void transitions(String name, String steps, double millis, double proven, double capacity) {
    play(steps);

    assertThat(1000 * replica.seconds()).as(name).isCloseTo(millis, withinPercentage(0.5));
    assertThat(replica.proven()).as(name).isCloseTo(proven, withinPercentage(0.5));
    assertThat(replica.capacity()).as(name).isCloseTo(capacity, withinPercentage(0.5));
  }

  /**
   * The noisy service has a spread of a fifth, spikes of three times its time, and bursts of 1 %.
   */
  @ParameterizedTest
  @CsvSource({
    "12, 300, 0, 0, HEALTHY, HEALTHY",
    "12, 450, 0, 0, BEYOND_THE_KNEE, UNSURE",
    "12, 1000, 0, 0, HARM, NOISE",
    "12, 1000, 0, 600, HARM, HARM",
    "12, 2000, 0, 0, HARM, HARM",
    "16, 1000, 0, 0, HARM, HARM",
    "12, 1000, 0.5, 0, HARM, HARM",
    "12, 250, 0.5, 0, NOISE, NOISE",
    "12, 250, 0.5, 60, HARM, NOISE",
    "12, 250, 1.5, 0, HARM, NOISE",
    "16, 250, 1.5, 0, HARM, HARM",
    "12, 250, 3, 0, HARM, HARM"
  })
  void aSampleIsJudgedByTheNoiseOfItsService(
      double rate,
      double millis,
      double failedPercent,
      int lastedSeconds,
      Baseline.Signal quiet,
      Baseline.Signal noisy) {
    Sample sample = next(20, rate, millis, failedPercent).atMost(6000);

    assertThat(
            Stream.of(Noise.NONE, new Noise(0.2, 3, 0.01))
                .map(
                    noise ->
                        new Baseline(
                            replica.baseline().unloaded(),
                            ErrorDrift.NONE,
                            UsualHours.NONE,
                            noise,
                            replica.now(),
                            lastedSeconds,
                            0))
                .map(baseline -> replica.with(baseline).classify(sample, PROMISE)))
        .containsExactly(quiet, noisy);
  }

  @Test
  void aRateBeyondTheKneeIsTriedAgainAfterAnHourThenEightAndAtLastDaily() {
    for (int minutes : new int[] {60, 480, 1440, 1440}) {
      play("serves 15 400");

      assertThat(reachAfter(29)).isEqualTo(14);
      assertThat(reachAfter(minutes - 1)).as("within %d minutes", minutes).isEqualTo(14.5);
      assertThat(reachAfter(minutes)).as("after %d minutes", minutes).isGreaterThan(15);
      play("waits " + minutes);
    }
  }

  /**
   * Ten workers of 250 ms are saturated at 40 requests/s. The response times are those of Erlang C
   * at 80, 90 and 95 % of that.
   */
  @ParameterizedTest
  @CsvSource({"32, 301", "36, 417", "38, 663"})
  void withALatencyNoProbeSaturatesAPool(int rate, int millis) {
    conditions =
        conditions(
            new Objective(
                99.9, Optional.of(new LatencyObjective(4, 99.9)), 7, Double.POSITIVE_INFINITY),
            true);
    replica = LearnedReplica.of(35, 35, 0.25, replica.now());

    play("serves 38 663; serves %d %d 30".formatted(rate, millis));

    assertThat(new Reach(replica, conditions).after(replica.lastServed())).isBetween(38.0, 39.5);
  }

  @Test
  void aMarginAfterLossesDoesNotHideTheKnee() {
    conditions = conditions(PROMISE, false);

    play("serves 14 362; serves 11 250 60");

    assertThat(reachAfter(0)).isLessThan(14.5);
  }

  @Test
  void errorsThatMoreReplicasDoNotEndAreUsualUntilFarFewerCome() {
    Sample harm = next(20, 12, 250, 2);
    Sample fewer = next(20, 12, 250, 0.5);

    Unloaded unloaded =
        new RelievedHarm(replica, harm, next(30, 8, 250, 2), 0, conditions)
            .measured(false)
            .baseline()
            .unloaded();

    assertThat(unloaded.knee(PROMISE).isHealthy(harm)).isTrue();
    assertThat(unloaded.at(fewer, PROMISE).knee(PROMISE).isDegraded(fewer)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"30, true", "61, false"})
  void aLoadThatJumpsWithFasterResponsesIsTakenForALoadTestForAnHour(int minutes, boolean free) {
    play("waits " + minutes);

    assertThat(replica.hasFreeRequests(next(100, 10, 160, 0))).isEqualTo(free);
  }

  @Test
  void aRateThatAnEarlierReleaseHasLoweredBecomesACap() {
    replica =
        LearnedReplica.NONE
            .exchange(
                Checkpoint.read(
                    """
                unloaded 999000 120 24000 20 5 0 0 0.25
                concurrency_limit 1.75
                highest_rate 7
                former_rate 14
                capacity 7
                """))
            .at(1_700_000_000);

    assertThat(replica.capacity()).isEqualTo(7);
    play("restarts; waits 50");
    assertThat(replica.capacity()).isEqualTo(14);
  }

  @Test
  void withoutALoadNothingIsProven() {
    assertThat(LearnedReplica.of(0, 5, 0.1, 1).hasBegun()).isFalse();
  }

  /**
   * Full replicas have answered 48 requests/s. Without waiting 65 % of that are proven, and else 80
   * %.
   */
  @ParameterizedTest
  @CsvSource({"250, 0, 0.8125", "250, 60, 1", "2000, 0, 1"})
  void theDistanceFromWhatFullReplicasHaveShownCountsAsAMargin(
      int millis, int minutes, double share) {
    play("fails 80 %d 40 250; waits %d".formatted(millis, minutes));

    assertThat(replica.usedShare()).isCloseTo(share, withinPercentage(0.5));
  }

  @ParameterizedTest
  @CsvSource({"50, false", "70, true"})
  void afterAnHourOfIneffectiveProbesTheNextWaitsForAnHour(int minutes, boolean starts) {
    play("serves 10 250; waits 60");
    Probe ended = new Probe(0, replica.now(), 200, 2, 0);
    play("waits " + minutes);
    Sample served = next(20, 10, 250, 0);

    Probe next =
        ended.next(
            new Probe.Situation(replica.now(), 20, 1, 0, 200, 200, 200, false),
            Optional.of(served),
            replica,
            conditions);

    assertThat(next.replicas() > 0).isEqualTo(starts);
  }

  @Test
  void aFurtherStepOfAProbeKeepsItsBackoff() {
    play("serves 10 250");
    Probe step = new Probe(20, replica.now(), 200, 2, 0);
    Sample served = next(20, 10, 250, 0);

    Probe further =
        step.next(
            new Probe.Situation(replica.now(), 20, 1, 0, 200, 200, 200, false),
            Optional.of(served),
            replica,
            conditions);

    assertThat(further.replicas()).isBetween(1, 19);
    assertThat(further.repeats()).isEqualTo(2);
  }
}
