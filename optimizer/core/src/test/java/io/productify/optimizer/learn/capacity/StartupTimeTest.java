package io.productify.optimizer.learn.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.load.Outcomes;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class StartupTimeTest {

  private static final StartupTime ORDERED = StartupTime.UNKNOWN.answered(4, 6, 1000);

  private static Outcomes.Replicas serving(int replicas, int forSeconds) {
    return new Outcomes.Replicas(
        OptionalInt.of(replicas), OptionalInt.of(forSeconds), OptionalDouble.empty());
  }

  @Test
  void lastsUntilTheReplicasTakeTheirShareAndNotUntilTheyRun() {
    StartupTime warming = ORDERED.after(6, serving(5, 0), 1020, 0);
    assertThat(warming.learnedSeconds()).isEmpty();
    assertThat(warming.serving(6, serving(5, 0))).isEqualTo(5);

    assertThat(warming.after(6, serving(6, 15), 1080, 0).learnedSeconds()).hasValue(65);
  }

  @Test
  void withoutASourceThatTellsItIsTheTimeUntilTheyRun() {
    assertThat(ORDERED.after(6, Outcomes.Replicas.UNKNOWN, 1020, 0).learnedSeconds()).hasValue(20);
  }

  @Test
  void replicasAreNoCapacityBeforeATypedTimeIsOver() {
    StartupTime warming = ORDERED.after(6, Outcomes.Replicas.UNKNOWN, 1020, 90);

    assertThat(warming.serving(6, Outcomes.Replicas.UNKNOWN)).isEqualTo(4);
  }

  @Test
  void anOrderThatIsTakenBackOrNeverServedTeachesNothing() {
    assertThat(ORDERED.answered(4, 4, 1010).after(6, serving(6, 0), 1020, 0).learnedSeconds())
        .isEmpty();
    assertThat(ORDERED.after(6, serving(6, 0), 9000, 0)).isEqualTo(StartupTime.UNKNOWN);
  }

  @Test
  void untilAnOrderHasEndedItIsTheWaitThatTwoDaysHaveHad() {
    StartupTime oneDay = StartupTime.UNKNOWN.waiting(4, 6, 1000).waiting(6, 6, 1300);
    StartupTime twoDays = oneDay.waiting(4, 6, 90_000).waiting(6, 6, 90_240);

    assertThat(oneDay.learnedSeconds()).isEmpty();
    assertThat(twoDays.learnedSeconds()).hasValue(240);
  }

  @Test
  void whatIsLeftOfAnOrderKeepsItsTime() {
    assertThat(ORDERED.answered(4, 5, 1050).after(5, serving(5, 0), 1060, 0).learnedSeconds())
        .hasValue(60);
  }

  @Test
  void aStartOfHalfAnHourIsLearnedByThePlanAfterIt() {
    assertThat(ORDERED.after(6, serving(6, 30), 2830, 0).learnedSeconds()).hasValue(1800);
  }

  @Test
  void oneSlowOrderAmongFiveChangesNothing() {
    assertThat(
            new StartupTime(List.of(30, 600, 31, 29, 30), Optional.empty(), SlowStarts.NONE)
                .learnedSeconds())
        .hasValue(30);
  }

  @Test
  void aWaitThatTwoDaysHaveHadLeadsForAWeek() {
    StartupTime usual = new StartupTime(List.of(30), Optional.empty(), SlowStarts.NONE);
    StartupTime once =
        usual.waiting(4, 5, 0).waiting(4, 9, 15).waiting(8, 9, 45).waiting(9, 9, 255);
    StartupTime twice = once.waiting(4, 9, 86_400).waiting(9, 9, 86_700);

    assertThat(once.leadSeconds(30)).isZero();
    assertThat(twice.leadSeconds(30)).isEqualTo(210);
    assertThat(twice.waiting(4, 4, 8 * 86_400).leadSeconds(30)).isZero();
  }
}
