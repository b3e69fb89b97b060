package io.productify.optimizer.learn.resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.load.LatencyObjective;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QueueingTest {

  /** Half the queue of M/M/c, by Erlang's C formula. */
  @ParameterizedTest
  @CsvSource({"1, 0.8, 1.6", "2, 0.8, 1.42", "4, 0.75, 0.76", "8, 0.9, 3.16"})
  void theQueueIsThatOfErlangWithEvenArrivals(int slots, double utilization, double waiting) {
    assertThat(new Queueing(slots).waiting(utilization)).isCloseTo(waiting, within(0.06));
  }

  @Test
  void theRequestsInProgressTellTheUtilization() {
    Queueing four = new Queueing(4);

    assertThat(four.utilizationAt(3 + four.waiting(0.75))).isCloseTo(0.75, within(1e-6));
    assertThat(four.utilizationAt(400)).isBetween(0.99, 1.0);
  }

  @Test
  void largerPoolsAndLongerResponsesAllowAHigherUtilization() {
    double single = new Queueing(1).target(10, 0.1, Optional.empty());

    // A queue of one: u * u / (1 - u) = 2.
    assertThat(single).isCloseTo(Math.sqrt(3) - 1, within(1e-6));
    assertThat(new Queueing(8).target(80, 0.1, Optional.empty())).isBetween(0.9, 0.92);
    assertThat(new Queueing(1).target(10, 1, Optional.empty())).isBetween(0.9, 0.92);
  }

  @ParameterizedTest
  @CsvSource({"0.1, 0.55, 0.65", "0.4, 0.84, 0.9", "5, 0.98, 1"})
  void aLatencyReplacesTheKnee(double seconds, double least, double most) {
    assertThat(new Queueing(4).target(40, 0.1, Optional.of(new LatencyObjective(seconds, 95))))
        .isBetween(least, most);
  }
}
