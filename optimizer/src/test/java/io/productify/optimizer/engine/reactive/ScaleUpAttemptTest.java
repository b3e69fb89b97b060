package io.productify.optimizer.engine.reactive;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Four replicas that answer 400 requests a second get five more. They have 300 s to help. */
class ScaleUpAttemptTest {

  private static final int SETTLING = 60;
  private static final int PATIENCE = 300;

  private final ScaleUpAttempt first = new ScaleUpAttempt(4, 9, 400, 0);

  private static ScaleUpAttempt then(
      ScaleUpAttempt last, int running, double requestsPerSecond, long now) {
    return last.then(
        new ScaleUpAttempt(running, running + 5, requestsPerSecond, now), SETTLING, PATIENCE);
  }

  /** 9 replicas for 4 are more than twice as many: half more requests are enough. */
  @Test
  void moreFollowOnceHalfMoreRequestsAreAnswered() {
    assertThat(then(first, 9, 600, 60).to()).isEqualTo(14);
    assertThat(then(first, 9, 599, 60).to()).isEqualTo(9);
    assertThat(then(first, 8, 600, 60).to()).as("one does not run yet").isEqualTo(9);
    assertThat(then(first, 9, 600, 59).to()).as("some samples are older").isEqualTo(9);
  }

  /** 22 replicas for 20 are a tenth more: a twentieth more requests are enough. */
  @Test
  void fewMoreReplicasNeedToAnswerFewMoreRequests() {
    ScaleUpAttempt few = new ScaleUpAttempt(20, 22, 2000, 0);
    assertThat(then(few, 22, 2101, 60).to()).isEqualTo(27);
    assertThat(then(few, 22, 2099, 60).to()).isEqualTo(22);
  }

  @Test
  void withoutEffectInTimeTheyWereInVain() {
    ScaleUpAttempt running = then(first, 9, 400, 60);
    assertThat(then(running, 9, 400, 299).isIneffective()).isFalse();
    ScaleUpAttempt isIneffective = then(running, 9, 400, 300);
    assertThat(isIneffective.isIneffective()).isTrue();
    assertThat(then(isIneffective, 9, 400, 1000))
        .as("and no more follow")
        .matches(ScaleUpAttempt::isIneffective);
  }

  @Test
  void theTimeBeginsWhenAllOfThemRun() {
    ScaleUpAttempt waiting = then(first, 5, 400, 800);
    assertThat(waiting.isIneffective()).isFalse();
    assertThat(then(waiting, 9, 400, 1099).isIneffective()).isFalse();
    assertThat(then(waiting, 9, 400, 1100).isIneffective()).isTrue();
  }

  @Test
  void inVainEndsWithMoreRequestsOrAfterSomeTimeWithoutSlowAnswers() {
    ScaleUpAttempt isIneffective = then(first, 9, 400, 300);
    assertThat(then(isIneffective, 4, 600, 400)).isEqualTo(new ScaleUpAttempt(4, 9, 600, 400));
    assertThat(isIneffective.matters(300 + 3 * PATIENCE, PATIENCE)).isTrue();
    assertThat(isIneffective.matters(301 + 3 * PATIENCE, PATIENCE)).isFalse();
  }

  @Test
  void replicasThatCannotStartAreInVainAfterThreeTimesThePatience() {
    assertThat(then(first, 4, 400, 899).isIneffective()).isFalse();
    assertThat(then(first, 4, 400, 900).isIneffective()).isTrue();
    assertThat(then(first, 5, 500, 900).from()).as("the one that started has helped").isEqualTo(5);
  }

  /** Four replicas answered 100 requests a second each; 80 are left to each. */
  @Test
  void whatHelpedIsKeptAsFarAsTheLoadNeedsItForADay() {
    assertThat(first.kept(600)).as("until it is known whether it helps").isEqualTo(9);
    assertThat(first.eased(4)).as("answers are faster without it").isEqualTo(first);
    ScaleUpAttempt helped = first.eased(9);
    assertThat(helped.kept(600)).isEqualTo(8);
    assertThat(helped.kept(100)).isEqualTo(2);
    assertThat(helped.kept(6000)).isEqualTo(9);
    assertThat(helped.matters(86_399, PATIENCE)).isTrue();
    assertThat(helped.matters(86_400, PATIENCE)).isFalse();
  }

  /** Otherwise each short fault of a database would add replicas. */
  @Test
  void afterHelpMoreFollowOnlyIfEachReplicaAnswersNearlyAsMuchAsBefore() {
    ScaleUpAttempt helped = first.eased(9);
    assertThat(then(helped, 8, 700, 1000)).extracting(ScaleUpAttempt::to).isEqualTo(9);
    assertThat(then(helped, 8, 730, 1000)).extracting(ScaleUpAttempt::to).isEqualTo(13);
  }

  @Test
  void whatIsGivenBackIsNotAskedForAgain() {
    ScaleUpAttempt back = then(first, 9, 400, 300).givenBack();
    assertThat(back.wanted(400)).isEqualTo(4);
    assertThat(back.kept(400)).isZero();
    assertThat(then(back, 4, 599, 1000).to()).isEqualTo(4);
    assertThat(then(back, 4, 600, 1000).to()).isEqualTo(9);
  }

  @Test
  void atTheHighestCountNothingIsInVain() {
    ScaleUpAttempt none = new ScaleUpAttempt(20, 20, 2000, 0);
    assertThat(none.then(new ScaleUpAttempt(20, 20, 1900, 900), SETTLING, PATIENCE).isIneffective())
        .isFalse();
  }
}
