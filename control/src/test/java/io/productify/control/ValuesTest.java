package io.productify.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.productify.control.Platform.OrderTiming;
import io.productify.control.Stabilizer.Side;
import io.productify.control.Stabilizer.Stabilization;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The ranges of the follower's inputs, and the edges of its clock. */
class ValuesTest {

  private static Plan plan(int stepSeconds, Integer... desired) {
    return new Plan(
        List.of(desired), stepSeconds, false, false, Optional.empty(), new Plan.Origin("", ""));
  }

  private static Moment at(long nanos) {
    return new Moment(nanos, Instant.parse("2026-01-01T12:04:59.500Z"));
  }

  @Test
  void valuesWithoutSenseAreRefused() {
    assertThatThrownBy(() -> plan(15)).hasMessageContaining("desired");
    assertThatThrownBy(() -> plan(0, 1)).hasMessageContaining("1 to 3600, was 0");
    assertThatThrownBy(() -> plan(3601, 1)).hasMessageContaining("was 3601");
    assertThatThrownBy(() -> plan(15, -1)).hasMessageContaining("was -1");
    assertThatThrownBy(() -> plan(15, 100_001)).hasMessageContaining("was 100001");
    assertThatThrownBy(() -> new Limits(-1, 0)).hasMessageContaining("was -1");
    assertThatThrownBy(() -> Limits.of(5, 4)).hasMessageContaining("5 with max 4");
    assertThatThrownBy(() -> Workload.running(-1)).hasMessageContaining("was -1");
    assertThatThrownBy(() -> new Floors(Instant.EPOCH, 0, List.of())).hasMessageContaining("was 0");
    assertThatThrownBy(() -> new Side(101, Duration.ZERO)).hasMessageContaining("was 101");
    assertThatThrownBy(() -> new Side(0, Duration.ofSeconds(-1))).hasMessageContaining("at least");
    assertThatThrownBy(() -> new OrderTiming(Duration.ofSeconds(-1), Duration.ZERO, Duration.ZERO))
        .hasMessageContaining("at least 0 s");
  }

  @Test
  void aMomentBeforeThePlanIsItsStart() {
    assertThat(State.NONE.keeping(plan(15, 3, 5), at(-5)).step(at(-6)))
        .map(Plan.Step::count)
        .contains(3);
  }

  @Test
  void aPlanSurvivesTheOverflowOfTheClock() {
    long start = Long.MAX_VALUE - 1;
    long afterOverflow = start + Duration.ofSeconds(16).toNanos();

    assertThat(State.NONE.keeping(plan(15, 3, 5), at(start)).step(at(afterOverflow)))
        .map(Plan.Step::count)
        .contains(5);
  }

  @Test
  void aWindowIsOverToTheNanosecondAndItsEndLiesInTheFuture() {
    Duration window = Duration.ofMinutes(5);
    Follower follower =
        new Follower(
            Platform.KUBERNETES,
            Limits.of(0, 0),
            new Stabilization(Side.OFF, new Side(0, window)),
            "");
    State state = follower.resume(10, true, at(0)).keeping(plan(3600, 7), at(0));
    Workload ten = Workload.setTo(10, 10);

    assertThat(follower.follow(state, ten, "", at(window.toNanos() - 1)).reason())
        .contains("held at 10 (until 2026-01-01T12:05:01Z, then 7)");
    assertThat(follower.follow(state, ten, "", at(window.toNanos())).count()).isEqualTo(7);
  }
}
