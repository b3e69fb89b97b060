package io.productify.optimizer.learn.capacity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.latency.Noise;
import io.productify.optimizer.learn.latency.UsualHours;
import io.productify.optimizer.learn.objectives.LatencyCapacity;
import io.productify.optimizer.learn.objectives.PastCapacity;
import io.productify.optimizer.learn.resource.MeasuredCapacity;
import io.productify.optimizer.learn.resource.Resource;
import io.productify.optimizer.learn.resource.Work;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Replicas that accept at most 100 requests/s, in a time that gives no warning, and refuse the
 * rest. Whole hours are played in {@code simulation.ClientsViewTest}.
 */
class CapacityLearnerTest {

  private static final Objective PROMISE =
      new Objective(99.9, Optional.empty(), 7, Double.POSITIVE_INFINITY);
  private static final Turnover STEADY = new Turnover(0, 0, false, 0);

  private CapacityLearner learner = new CapacityLearner();
  private long now = 1_000_000;
  private Objective objective = PROMISE;
  private int maxReplicas = 20;
  private double accepts = 100;
  private double responseSeconds = 0.1;
  private boolean measuresRate = true;
  private Turnover turnover = STEADY;
  private MeasuredCapacity measured = MeasuredCapacity.NONE;

  private Conditions conditions() {
    return new Conditions(
        objective,
        0.1,
        responseSeconds,
        90,
        maxReplicas,
        Optional.empty(),
        Conditions.Approach.TESTED,
        measuresRate,
        true,
        true,
        false,
        measured);
  }

  /** Returns the refusals that become known as bad in some steps of 15 s. */
  private double play(int steps, int replicas, double offered, double limited) {
    double all = offered + limited;
    double refused = all - Math.min(offered, accepts * replicas);
    double bad = 0;
    for (int step = 0; step < steps; step++) {
      now += 15;
      learner.advanceTo(now, 1, conditions());
      learner.begin((all - refused) / replicas, conditions(), now);
      Causes causes =
          learner.observe(
              new Sample(
                  now,
                  15,
                  15 * all,
                  replicas,
                  all,
                  all / replicas,
                  refused / all,
                  refused / all,
                  0,
                  0.1),
              turnover,
              conditions());
      bad += 15 * refused * causes.shedShare() + causes.earlierShed();
    }
    return bad;
  }

  /** Plays steps at 500 requests/s, and returns the highest count of a trial. */
  private int tried(int steps, int replicas, double failedShare, double seconds) {
    responseSeconds = seconds;
    int most = 0;
    for (int step = 0; step < steps; step++) {
      now += 15;
      learner.advanceTo(now, 1, conditions());
      learner.begin(500.0 / replicas, conditions(), now);
      learner.observe(
          new Sample(now, 15, 7500, replicas, 500, 500.0 / replicas, failedShare, 0, 0, seconds),
          turnover,
          conditions());
      most = Math.max(most, learner.trialReplicas(0, conditions()));
    }
    return most;
  }

  @ParameterizedTest
  @CsvSource({"0, false", "40, true"})
  void onlyACapacityThatWasServedCanBeLost(int healthySteps, boolean lost) {
    tried(healthySteps, 2, 0, 0.1);
    int replicas = 2;
    for (int step = 0; step < 60; step++) {
      replicas = Math.max(replicas, tried(1, replicas, Math.max(0, 1 - replicas / 5.0), 0.1));
    }

    Capacity learned = learner.capacity(conditions(), Double.POSITIVE_INFINITY, now).orElseThrow();
    assertThat(learned.requestsPerSecond()).isLessThan(150);
    assertThat(learned.drop().isPresent()).isEqualTo(lost);
  }

  @ParameterizedTest
  @CsvSource({"0.005, 10", "0.1, 13"})
  void aTrialIsInProportionToItsHarm(double failedShare, int replicas) {
    tried(40, 8, 0, 0.1);

    assertThat(tried(8, 8, failedShare, 0.1)).isEqualTo(replicas);
  }

  /** Eight replicas have served well, and the policy allows five times their rate. */
  private int firstStep() {
    objective = new Objective(99.9, Optional.empty(), 7, 300);
    maxReplicas = 100;
    tried(40, 8, 0, 0.1);
    return learner.probe(new Probe.Situation(now, 8, 1, 0, 500, 500, 500, 500), conditions());
  }

  @ParameterizedTest
  @CsvSource({"0, 0.1", "8, 0.135"})
  void aCollapseAfterAStepGrowsFromTheCountOfThePlans(int stepsBefore, double seconds) {
    int step = firstStep();
    assertThat(step).isBetween(5, 7);

    assertThat(tried(stepsBefore, step, 0, seconds)).isZero();

    assertThat(tried(4, step, 0.9, 3)).isGreaterThanOrEqualTo(4 * 8);
  }

  @Test
  void aStepThatMadeRequestsWaitIsNotBlamedOnceItsReplicasAreBack() {
    int step = firstStep();
    tried(8, step, 0, 0.135);
    tried(16, 8, 0, 0.1);

    assertThat(tried(4, step, 0.9, 3)).isEqualTo(4 * step);
  }

  /** The highest count is 20, which ends only a part of the refusals. */
  @Test
  void aTestThatEndsAtTheHighestCountLearnsFromTheRoundThatHelped() {
    play(40, 10, 900, 0);
    accepts = 40;
    play(4, 10, 900, 0);
    play(20, 20, 900, 0);

    learner.expire(now + 3600, 15, conditions());

    assertThat(learner.isTrying()).isFalse();
    assertThat(capacity()).as("keeps all 20 replicas").isLessThanOrEqualTo(900.0 / 20);
  }

  /** Each of the 20 replicas that the limits allow refuses 2 of its 45 requests/s. */
  @Test
  void aGuessFallsToTheRateOfReplicasThatAreStillTooFew() {
    play(4, 5, 900, 0);
    accepts = 43;
    play(20, 20, 900, 0);

    learner.expire(now + 3600, 15, conditions());

    assertThat(capacity()).isLessThanOrEqualTo(900.0 / 20);
  }

  /** One replica takes three seconds longer than the others. */
  @Test
  void oneSlowReplicaIsNoShortage() {
    tried(40, 5, 0, 0.1);
    double before = capacity();

    assertThat(tried(4, 5, 0, 0.1 + 3.0 / 5)).isEqualTo(8);
    assertThat(tried(40, 8, 0, 0.1 + 3.0 / 8)).isEqualTo(8);
    assertThat(tried(40, 5, 0, 0.1 + 3.0 / 5)).isZero();
    assertThat(capacity()).isCloseTo(before, withinPercentage(10));
  }

  /** Most requests fail at once, whatever the count is. */
  @Test
  void anOutageOfTwelveHoursGetsThreeScaleUpTests() {
    tried(40, 8, 0, 0.1);
    int tests = 0;
    int replicas = 8;

    for (int step = 0; step < 12 * 240; step++) {
      int wanted = Math.max(8, tried(1, replicas, 0.6, 0.04));
      tests += replicas == 8 && wanted > 8 ? 1 : 0;
      replicas = wanted;
    }

    assertThat(tests).isEqualTo(3);
  }

  @Test
  void theSampleInWhichAnOutageEndsStartsNoScaleUpTest() {
    tried(40, 8, 0, 0.1);
    tried(40, tried(2, 8, 0.6, 0.04), 0.6, 0.04);
    assertThat(tried(8, 8, 0.6, 0.04)).isZero();

    assertThat(tried(1, 8, 0.1, 0.09)).isZero();
    assertThat(tried(8, 8, 0, 0.1)).isZero();
  }

  /** In the mean 0.3 % fail at any count. */
  @ParameterizedTest
  @CsvSource({"0.002, 0.007, false", "0.002, 0.03, true", "0, 0.007, true"})
  void errorsAreJudgedByHowFarTheyUsuallyDrift(double drift, double failedShare, boolean tries) {
    tried(2, 8, 0.003, 0.1);
    tried(12, 13, 0.003, 0.1);
    for (int swing = 0; swing < 10; swing++) {
      assertThat(tried(40, 8, 0.003 + drift, 0.1) + tried(40, 8, 0.003 - drift, 0.1)).isZero();
    }

    assertThat(tried(40, 8, failedShare, 0.1) > 0).isEqualTo(tries);
  }

  private double capacity() {
    return learner
        .capacity(conditions(), Double.POSITIVE_INFINITY, now)
        .orElseThrow()
        .requestsPerSecond();
  }

  /** Serves 62.5 requests/s on each of eight replicas, whose CPU would be full at 200. */
  private double capacityAtAThirdOfTheCpu() {
    Resource cpu = Resource.of("CPU", 1, 0.31, 0.005);
    measured = new MeasuredCapacity(List.of(cpu), Optional.empty(), 0, Work.UNKNOWN, 0);
    tried(40, 8, 0, 0.1);
    return capacity();
  }

  private void measure(String resource, double limit, double perRequest) {
    measured =
        new MeasuredCapacity(
            List.of(Resource.of(resource, limit, 0, perRequest)),
            Optional.empty(),
            0,
            Work.UNKNOWN,
            0);
  }

  @Test
  void anExportedLimitOnlyLowersTheCapacity() {
    measure("CPU", 1, 0.01);
    tried(40, 8, 0, 0.1);
    assertThat(capacity()).isEqualTo(62.5);

    measure("CPU", 1, 0.004);
    assertThat(capacity()).isEqualTo(62.5);

    measure("CPU", 1, 0.02);
    assertThat(capacity()).isEqualTo(45);
  }

  private double unloadedSeconds() {
    return learner
        .capacity(conditions(), Double.POSITIVE_INFINITY, now)
        .orElseThrow()
        .evidence()
        .unloadedSeconds();
  }

  @Test
  void theFirstLightMinutesReplaceTheGuessOfTheUnloadedTime() {
    measure("CPU", 1, 0.005);
    tried(8, 8, 0, 0.14);

    assertThat(unloadedSeconds()).isCloseTo(0.14, withinPercentage(1));
  }

  @Test
  void waitingThatComesWithTheRateIsNotTheUnloadedTimeAlthoughCpuHasRoom() {
    capacityAtAThirdOfTheCpu();
    tried(80, 5, 0, 0.14);

    assertThat(unloadedSeconds()).isCloseTo(0.1, withinPercentage(1));
  }

  /** Returns the highest count of a trial while a tenth and seven tenths time out in turn. */
  private int triedInWaves(int waves, int replicas) {
    int most = 0;
    for (int wave = 0; wave < waves; wave++) {
      most = Math.max(most, Math.max(tried(2, replicas, 0.7, 4), tried(2, replicas, 0.1, 4)));
    }
    return most;
  }

  @Test
  void aPoolThatWaitsForAFullDatabaseIsDoubledOnce() {
    measure("threads", 16, 0.1);
    tried(40, 4, 0, 0.1);

    assertThat(triedInWaves(1, 4)).isEqualTo(8);
    assertThat(triedInWaves(4, 8)).isEqualTo(8);
    assertThat(triedInWaves(20, 4)).isZero();
  }

  @Test
  void aFullPoolGetsAnotherTrialOnceItsDependencyAnswersAgain() {
    measure("threads", 16, 0.1);
    tried(40, 4, 0, 0.1);
    tried(4, 4, 0.95, 4);
    tried(16, 8, 0.95, 4);

    assertThat(tried(8, 4, 0.95, 4)).isZero();
    assertThat(tried(4, 4, 0.4, 4)).isEqualTo(8);
  }

  private void failUntilMoreReplicasCome() {
    int replicas = tried(6, 8, 0.1, 0.1);
    assertThat(replicas).isGreaterThan(8);
    tried(16, replicas, 0, 0.1);
  }

  @Test
  void aCoincidenceIsForgottenOnceItsRateHasBeenServedAgain() {
    double before = capacityAtAThirdOfTheCpu();

    for (int coincidence = 0; coincidence < 3; coincidence++) {
      failUntilMoreReplicasCome();
      tried(130, 8, 0, 0.1);
      assertThat(capacity()).isEqualTo(before);
    }
  }

  @Test
  void aShortageThatComesBackAtTheSameRateIsBelieved() {
    double before = capacityAtAThirdOfTheCpu();

    failUntilMoreReplicasCome();
    tried(60, 13, 0, 0.1);
    failUntilMoreReplicasCome();
    tried(1000, 13, 0, 0.1);

    assertThat(capacity()).isLessThan(0.8 * before);
  }

  @ParameterizedTest
  @CsvSource({"0.4, 12, false", "0.4, 48, true", "1, 2, true"})
  void withRoomOnlySevereOrLastingWaitingGetsReplicas(double seconds, int steps, boolean tries) {
    capacityAtAThirdOfTheCpu();

    assertThat(tried(steps, 8, 0, seconds) > 0).isEqualTo(tries);
  }

  private void findARateLimiter() {
    play(12, 8, 750, 0);
    assertThat(play(2, 8, 750, 300) + play(12, 13, 750, 300) + play(2, 8, 750, 300)).isZero();
    assertThat(learner.limited()).isCloseTo(300, within(0.01));
    assertThat(learner.trialReplicas(0, conditions())).isZero();
  }

  @Test
  void refusalsThatTheReplicasOfATrialAnswerWereBad() {
    play(12, 12, 1170, 0);
    assertThat(play(4, 12, 1500, 0) + play(12, 19, 1500, 0)).isCloseTo(4 * 15 * 300, within(1.0));
  }

  @Test
  void theVerdictOnARateLimiterCoversItsVariation() {
    findARateLimiter();
    assertThat(play(4, 8, 750, 200) + play(4, 8, 750, 450)).isZero();
    assertThat(learner.trialReplicas(0, conditions())).isZero();
  }

  @Test
  void itDoesNotCoverTheRefusalsOfFullReplicasAfterIt() {
    findARateLimiter();
    play(1, 8, 750, 0);
    assertThat(play(4, 8, 820, 0)).isCloseTo(4 * 15 * 20, within(1.0));
    assertThat(learner.limited()).isZero();
  }

  @Test
  void norThoseBesideIt() {
    findARateLimiter();
    accepts = 70;
    assertThat(play(4, 8, 750, 300) + play(12, 13, 750, 300))
        .isCloseTo(4 * 15 * 190, withinPercentage(5));
    assertThat(capacity()).isLessThan(70);
  }

  @Test
  void itEndsAfterAnHour() {
    findARateLimiter();
    now += 3600;
    play(2, 8, 750, 300);
    assertThat(learner.trialReplicas(0, conditions())).isEqualTo(13);
  }

  /** Until they are scraped, the one replica that is known seems to serve all, or a quarter. */
  @ParameterizedTest
  @CsvSource({"300", "75"})
  void replicasThatServeBeforeTheScrapesShowThemStillTeachTheCapacity(double measuredLoad) {
    play(2, 1, 300, 0);
    turnover = new Turnover(0.75, 0, false, 0);
    accepts = 400;
    play(4, 1, measuredLoad, 0);
    accepts = 100;
    play(12, 4, 300, 0);

    assertThat(capacity()).isBetween(75.0, 100.0);
  }

  @Test
  void aLoadThatRisesWithATrialGetsAnotherRound() {
    play(12, 6, 550, 0);
    play(4, 6, 750, 0);
    play(12, 10, 1250, 0);

    assertThat(learner.trialReplicas(0, conditions())).isGreaterThan(10);
  }

  @Test
  void doubtAboutTheLoadStopsNoTrial() {
    play(12, 8, 750, 0);
    measuresRate = false;
    accepts = 70;
    play(1, 8, 750, 0);
    assertThat(learner.trialReplicas(0, conditions())).isEqualTo(13);
  }

  @Test
  void workThatOthersMayHaveDoneProvesNoRate() {
    play(12, 8, 400, 0);
    double before = capacity();
    measuresRate = false;
    play(40, 8, 790, 0);
    assertThat(capacity()).isEqualTo(before);
  }

  @ParameterizedTest
  @CsvSource({"780, 13", "781, 0", "-781, 0"})
  void aTrialSurvivesARestartAndEndsByTheClock(int secondsLater, int replicas) {
    play(1, 8, 1000, 0);
    Checkpoint saved = new Checkpoint();
    learner.exchange(saved);
    learner = new CapacityLearner();
    learner.exchange(Checkpoint.read(saved.text()));

    learner.expire(now + secondsLater, 0, conditions());

    assertThat(learner.trialReplicas(0, conditions())).isEqualTo(replicas);
  }

  @Test
  void aLearnerWithoutEarlierHoursTakesTheirNoiseFromAHistoryAndKeepsItsCapacity() {
    tried(12, 8, 0, 0.1);
    double before = capacity();
    assertThat(learner.lacksHours()).isTrue();

    UsualHours spiky =
        new UsualHours(
            LongStream.rangeClosed(1, 3)
                .mapToObj(ago -> new UsualHours.Hour(now / 3600 - ago, 0.1, 12, new Noise(0, 3, 0)))
                .toList());
    learner.recallHours(new PastCapacity(new LatencyCapacity(10, true), 8, spiky, 0, false));

    assertThat(learner.lacksHours()).isFalse();
    assertThat(tried(8, 8, 0, 0.3)).isZero();
    assertThat(capacity()).isEqualTo(before);
  }
}
