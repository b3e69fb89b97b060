package io.productify.optimizer.learn.objectives;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.UsageHistory.Usage;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;

class PastWorkTest {

  private static final int DAY = 288;

  private static UsageHistory ofFourWorkers(int steps, IntToDoubleFunction finished) {
    return new UsageHistory(new TimeGrid(0, 300, steps), Map.of())
        .with(Usage.RUNNING, step -> 4)
        .with(Usage.FINISHED, finished);
  }

  private static Optional<Double> capacity(UsageHistory history) {
    return new PastWork(history).capacity().map(LatencyCapacity::requestsPerSecond);
  }

  @Test
  void theBusiestHourProvesTheRateOfAWorker() {
    assertThat(capacity(ofFourWorkers(DAY, step -> step < 12 ? 40 : 4))).contains(10.0);
  }

  @Test
  void itemsThatArriveInBatchesOrFindNoBacklogProveNoMoreThanWasFinished() {
    UsageHistory history =
        ofFourWorkers(DAY, step -> 8)
            .with(Usage.REQUEST_RATE, step -> step % 12 == 0 ? 96 : 0)
            .with(Usage.BACKLOG, step -> 0.01);

    assertThat(capacity(history)).contains(2.0);
  }

  @Test
  void aSkippedOffsetProvesNothing() {
    IntToDoubleFunction skipping = step -> step == 7 ? 1e6 : 8;

    assertThat(capacity(ofFourWorkers(200, skipping))).contains(2.0);
    assertThat(capacity(ofFourWorkers(199, skipping))).isEmpty();
  }

  @Test
  void aWorkerCanBeBusyHalfOfTheTime() {
    assertThat(capacity(ofFourWorkers(DAY, step -> 4).with(Usage.RESPONSE_SECONDS, step -> 0.1)))
        .contains(5.0);
  }

  @Test
  void noWorkOrNoWorkersProveNothing() {
    assertThat(capacity(ofFourWorkers(DAY, step -> 0))).isEmpty();
    assertThat(capacity(ofFourWorkers(DAY, step -> Double.NaN))).isEmpty();
    assertThat(capacity(ofFourWorkers(DAY, step -> 8).with(Usage.RUNNING, step -> 0))).isEmpty();
  }
}
