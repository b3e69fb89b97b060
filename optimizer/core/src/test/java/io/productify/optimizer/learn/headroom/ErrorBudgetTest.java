package io.productify.optimizer.learn.headroom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.learn.Checkpoint;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ErrorBudgetTest {

  private static final int DAY = 86_400;

  private final ErrorBudget budget = new ErrorBudget();

  @Test
  void theBudgetIsTheShareThatMayBeMissed() {
    budget.add(0, 100_000, 40, 40);
    SloStatus slo = budget.slo(99.9, 7, false);
    assertThat(slo.served()).isCloseTo(99.96, within(1e-6));
    assertThat(slo.budgetLeft()).isCloseTo(0.6, within(1e-6));
  }

  @Test
  void anOverspentBudgetIsNegative() {
    budget.add(0, 100_000, 300, 300);
    assertThat(budget.slo(99.9, 7, false).budgetLeft()).isCloseTo(-2, within(1e-6));
  }

  @Test
  void withoutLoadEverythingWasServed() {
    assertThat(budget.slo(99.9, 7, true))
        .isEqualTo(new SloStatus(99.9, 7, 100, 1, true, 0, 0, 0, 0, 0, Optional.empty()));
  }

  @Test
  void onlyTheDaysOfTheWindowCount() {
    budget.add(0, 1000, 1000, 1000);
    budget.add(6 * DAY, 1000, 0, 0);
    assertThat(budget.slo(99, 7, false).served()).isCloseTo(50, within(1e-6));
    budget.add(7 * DAY, 1000, 0, 0);
    assertThat(budget.slo(99, 7, false).served()).isEqualTo(100);
    assertThat(budget.slo(99, 30, false).served()).isCloseTo(66.667, within(1e-3));
  }

  @Test
  void aPauseLongerThanTheMemoryLeavesNothing() {
    budget.add(0, 1000, 1000, 1000);
    budget.add(100L * DAY, 1000, 0, 0);
    assertThat(budget.slo(99, 30, false).served()).isEqualTo(100);
  }

  @Test
  void theCountsOfRequestsNeverFall() {
    budget.add(0, 1000, 10, 10);
    budget.add(100L * DAY, 500, 5, 5);
    SloStatus slo = budget.slo(99, 7, false);
    assertThat(slo.loadRequests()).isEqualTo(1500);
    assertThat(slo.unservedRequests()).isEqualTo(15);
  }

  /** One hour above the highest allowed count must not keep replicas high for a week. */
  @Test
  void loadThatNoAllowedCountCanServeSpendsTheBudgetButAsksForNoHeadroom() {
    for (int slot = 0; slot < 28; slot++) {
      budget.add((long) slot * DAY / 4, 1000, 500, 0);
    }
    assertThat(budget.slo(99, 7, false).budgetLeft()).isNegative();
    assertThat(budget.used(99, 7)).isZero();
  }

  /** One of seven days is known; the other six count as if they had used their part. */
  @Test
  void daysThatAreNotKnownUsedTheirPart() {
    assertThat(budget.used(99, 7)).isEqualTo(1);
    for (int slot = 0; slot < 4; slot++) {
      budget.add(slot * DAY / 4, 1000, 0, 0);
    }
    assertThat(budget.used(99, 7)).isCloseTo(6.0 / 7, within(1e-6));
  }

  @Test
  void eachDayHasItsOwnUnservedShareAndADayWithoutLoadHasNone() {
    ErrorBudget days = new ErrorBudget();
    days.add(86_399, 100, 10, 10);
    days.add(86_400, 100, 0, 0);
    days.add(2 * 86_400 - 1, 300, 100, 0);

    assertThat(days.unservedByDay(3, 2 * 86_400)).containsExactly(0.1, 0.25, Double.NaN);
  }

  /** Books 1,000 requests at a load above the known peak. */
  private void bookAtANewPeak(long epochSecond, double lost, double afterTest) {
    Booking.Requests requests = new Booking.Requests(0, 1000, lost, 0, lost);
    budget.book(new Booking(epochSecond, 200, requests, Optional.empty(), lost, afterTest), 1, 100);
  }

  private static SloStatus.Counted counted(ErrorBudget of) {
    return of.withCounted(of.slo(99, 7, false), Optional.empty()).measured().orElseThrow();
  }

  @Test
  void lossesAfterAScaleDownTestAreCountedApartUntilTheyLeaveTheWindow() {
    bookAtANewPeak(0, 100, 0);
    bookAtANewPeak(60, 300, 200);
    assertThat(counted(budget).lost()).isCloseTo(20, within(1e-9));
    assertThat(counted(budget.copy()).lostAfterTests()).isCloseTo(10, within(1e-9));

    bookAtANewPeak(30L * DAY, 500, 0);
    assertThat(counted(budget).lostAfterTests()).isZero();
    assertThat(budget.copy().slo(99, 7, false).requestsLostAfterTests()).isEqualTo(200);
  }

  @Test
  void lossesAfterAScaleDownTestSurviveARestartAndAreSavedOnlyIfThereAreAny() {
    bookAtANewPeak(0, 100, 0);
    assertThat(saved()).doesNotContain("scale_down");
    bookAtANewPeak(60, 200, 200);

    ErrorBudget restored = new ErrorBudget();
    restored.exchange(Checkpoint.read(saved()));

    assertThat(counted(restored).lostAfterTests()).isCloseTo(10, within(1e-9));
    assertThat(restored.slo(99, 7, false).requestsLostAfterTests()).isZero();
  }

  private String saved() {
    Checkpoint state = new Checkpoint();
    budget.exchange(state);
    return state.text();
  }

  @Test
  void aLossAfterAScaleDownTestAsksForASaveEvenIfNoMarginWouldHaveHelped() {
    Booking.Requests requests = new Booking.Requests(0, 1000, 50, 0, 50);
    budget.book(new Booking(0, 10, requests, Optional.empty(), 0, 50), 1, 100);
    assertThat(budget.revision()).isPositive();
  }

  private boolean isBlamedOnAPeak() {
    return budget.isSpentByANewPeak(
        budget.withCounted(budget.slo(99.9, 7, false), Optional.empty()));
  }

  @Test
  void aNewPeakIsNotBlamedForABudgetThatAFailingDependencyHasSpent() {
    bookAtANewPeak(0, 100, 0);
    assertThat(isBlamedOnAPeak()).isTrue();
    budget.book(
        new Booking(60, 10, new Booking.Requests(0, 1000, 1000, 0, 0), Optional.empty(), 0, 0),
        1,
        100);
    assertThat(isBlamedOnAPeak()).isFalse();
  }

  @Test
  void theRetriesAfterAScaleDownTestAreNoNewPeak() {
    bookAtANewPeak(0, 500, 100);
    assertThat(isBlamedOnAPeak()).isFalse();
  }

  @Test
  void aNewPeakIsBlamedOnlyWhileScaleDownTestsHaveCausedLessThanHalfOfTheLosses() {
    bookAtANewPeak(0, 100, 0);
    bookAtANewPeak(60, 99, 99);
    assertThat(isBlamedOnAPeak()).isTrue();
    bookAtANewPeak(120, 1, 1);
    assertThat(isBlamedOnAPeak()).isFalse();
  }
}
