package io.productify.optimizer.plan.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.plan.engine.policy.Limits;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The first count of a plan, and the pending replicas that raise it. */
class FleetTest {

  @ParameterizedTest(name = "{0} run, {1} pending, {2} to {3}: start {4}, {5} arrive")
  @CsvSource({
    "3, 4, 0, 10, 3, 4",
    "3, 7, 0, 10, 3, 7",
    "3, 8, 0, 10, 3, 7",
    // Without a highest count, the highest number in a request is the limit.
    "3, 100000, 0, 0, 3, 99997",
    // The start is raised to the lowest count, so the pending replicas up to it do not count twice.
    "1, 7, 8, 20, 8, 0",
    "1, 3, 8, 20, 8, 0",
    "1, 10, 8, 20, 8, 3",
    "0, 0, 8, 20, 8, 0",
    // No replica arrives above the highest count.
    "30, 5, 0, 20, 20, 0",
    "20, 5, 0, 20, 20, 0",
    "100000, 5, 0, 0, 100000, 0",
    "2147483647, 2147483647, 0, 0, 100000, 0"
  })
  void pendingReplicasArriveOnce(
      int running, int pending, int min, int max, int start, int arriving) {
    Fleet fleet = new Fleet(running, pending, new Limits(min, max), new Ramp(5, 2));
    assertThat(fleet.start()).isEqualTo(start);
    assertThat(fleet.arriving()).isEqualTo(arriving);
  }
}
