package io.productify.optimizer.learn.capacity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.capacity.RelievedHarm.Onset;
import io.productify.optimizer.learn.latency.Noise;
import io.productify.optimizer.learn.latency.UsualHours;
import io.productify.optimizer.learn.resource.MeasuredCapacity;
import io.productify.optimizer.learn.resource.Work;
import java.util.Arrays;
import java.util.List;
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

  private Conditions conditions = conditions(PROMISE, Work.UNKNOWN);
  private LearnedReplica replica = LearnedReplica.of(14, 0.25, 1_700_000_000);

  private static Conditions conditions(Objective objective, Work work) {
    return new Conditions(
        objective,
        0.25,
        0.25,
        120,
        100,
        Optional.empty(),
        Conditions.Approach.TESTED,
        true,
        true,
        true,
        false,
        new MeasuredCapacity(List.of(), Optional.empty(), 0, work, 0));
  }

  @BeforeEach
  void begin() {
    play("serves 5 250; waits 60; serves 5 250; waits 60; serves 5 250");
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
        case "serves", "tests" -> {
          for (int time = 0; time < (numbers.length > 2 ? numbers[2] : 1); time++) {
            Sample window = next(20, numbers[0], numbers[1], 0);
            replica =
                new Proof(window, conditions, words[0].equals("tests") ? numbers[0] : 0)
                    .update(replica);
          }
        }
        case "fails", "breaks", "stalls" -> {
          Sample harm = next(20, numbers[0], numbers[1], numbers[2]);
          Sample relief = next(40, numbers[0] / 2, numbers[3], 0);
          Onset onset =
              new Onset(
                  0,
                  words[0].equals("breaks") ? numbers[0] : 0,
                  numbers[1] > 2 * numbers[3],
                  words[0].equals("stalls"));
          replica = new RelievedHarm(replica, harm, relief, onset, conditions).measured(true);
          replica = new RelievedHarm(replica, harm, relief, onset, conditions).learned();
        }
        case "states" -> {
          conditions =
              conditions(
                  new Objective(99.9, Optional.empty(), 7, numbers[0]),
                  conditions.measured().work());
          replica = replica.afterANewSetting().following(conditions);
        }
        case "uses" -> {
          conditions =
              conditions(conditions.objective(), new Work(0, numbers[0] / 1000, 0, 1 / numbers[1]));
          play("waits 0");
        }
        case "waits" ->
            replica = replica.at(replica.now() + 60 * (long) numbers[0]).following(conditions);
        case "restarts" -> {
          Checkpoint saved = new Checkpoint();
          replica.exchange(saved);
          replica =
              LearnedReplica.NONE.exchange(Checkpoint.read(saved.text())).following(conditions);
        }
        default -> throw new IllegalArgumentException(step);
      }
    }
  }

  @ParameterizedTest(name = "{0}")
  @CsvFileSource(resources = "/replica-cases.txt", delimiter = '|')
  void transitions(
      String name, String steps, double millis, double proven, double capacity, double allowed) {
    play(steps);

    assertThat(1000 * replica.seconds()).as(name).isCloseTo(millis, withinPercentage(0.5));
    assertThat(replica.proven()).as(name).isCloseTo(proven, withinPercentage(0.5));
    assertThat(replica.capacity(conditions)).as(name).isCloseTo(capacity, withinPercentage(0.5));
    assertThat(replica.allowed(conditions).rate())
        .as(name)
        .isCloseTo(allowed, withinPercentage(0.5));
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
    "17, 1000, 0, 0, HARM, HARM",
    "12, 1000, 0.5, 0, HARM, HARM",
    "12, 250, 0.5, 0, NOISE, NOISE",
    "12, 250, 0.5, 60, HARM, NOISE",
    "12, 250, 1.5, 0, HARM, NOISE",
    "17, 250, 1.5, 0, HARM, HARM",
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
                .map(noise ->
                    new Baseline(
                        replica.baseline().unloaded(),
                        ErrorDrift.NONE,
                        UsualHours.NONE,
                        noise,
                        replica.now(),
                        lastedSeconds,
                        0))
                .map(baseline -> replica.with(baseline).classify(sample, conditions)))
        .containsExactly(quiet, noisy);
  }

  @Test
  void errorsThatMoreReplicasDoNotEndAreUsualUntilFarFewerCome() {
    Sample harm = next(20, 12, 250, 2);
    Sample fewer = next(20, 12, 250, 0.5);

    Unloaded unloaded =
        new RelievedHarm(replica, harm, next(30, 8, 250, 2), Onset.NONE, conditions)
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
  void withoutALoadNothingIsProven() {
    assertThat(LearnedReplica.of(0, 0.1, 1).hasBegun()).isFalse();
  }

  /** Twenty replicas have served 280 requests/s. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          no limit is stated | waits 0 | 10 | 280 | 0
          one is | states 20 | 10 | 280 | 18
          far below it a step is larger | states 100 | 10 | 280 | 13
          less than a step is left | states 16 | 10 | 280 | 0
          the load rises | states 20 | 10 | 240 | 0
          a scale-up was ordered lately | states 20 | 9 | 280 | 0
          a step has failed a month ago | states 20; breaks 15.5 2000 30 250; waits 43200 | 10 | 280 | 0
          """)
  void aProbeApproachesOnlyALimitThatIsStated(
      String when, String steps, int minutes, double earlier, int replicas) {
    play(steps);
    Sample served = next(20, 14, 250, 0);

    Probe next =
        Probe.NONE
            .paused(replica.now() - 60L * minutes)
            .next(
                new Probe.Situation(replica.now(), 20, 1, 0, earlier, 280, 280, 280),
                Optional.of(served),
                replica,
                conditions);

    assertThat(next.replicas()).as(when).isEqualTo(replicas);
  }
}
