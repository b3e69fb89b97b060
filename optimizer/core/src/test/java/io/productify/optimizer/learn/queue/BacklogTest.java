package io.productify.optimizer.learn.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.learn.capacity.Capacity;
import io.productify.optimizer.load.QueueReading;
import io.productify.optimizer.load.TimeGrid;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BacklogTest {
  private static final QueueReading.Broker BROKER = new QueueReading.Broker(0, 0, false);

  private static Backlog of(double[] done, double... backlog) {
    return Backlog.of(
            new QueueReading(
                new TimeGrid(0, 10, done.length),
                done,
                backlog,
                new double[done.length],
                BROKER,
                Optional.empty()))
        .orElseThrow();
  }

  @Test
  void theItemsThatAreNotDoneByTheirDeadlineAreLate() {
    // Item n of 400 comes at n / 40 s, and is done at n / 10 s: from the 200th on after more than
    // 15 s.
    Backlog batch = of(new double[] {0, 100, 100, 100, 100}, 0, 300, 200, 100, 0);

    assertThat(batch.late(40, 15)).isEqualTo(200);
    assertThat(batch.late(40, 30)).isZero();
    assertThat(batch.waitSeconds()).isZero();
  }

  @Test
  void aMissingSampleIsNoEmptyQueue() {
    Backlog stalled =
        of(new double[] {0, 0, Double.NaN, 0, Double.NaN}, 0, 50, Double.NaN, 50, Double.NaN);

    assertThat(stalled.items()).isEqualTo(50);
    assertThat(stalled.waitSeconds()).isEqualTo(30);
    assertThat(stalled.isWhole(20)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"60, 7", "10, 0"})
  void workersThatHaveTakenItemsAreBusyUntilThePromiseEnds(int maxWaitSeconds, int busy) {
    Backlog taken = of(new double[5], 0, 7, 0, 0, 0);

    assertThat(
            new QueueState(taken, BROKER, maxWaitSeconds, 0.01, Capacity.Basis.LIMIT, 0, 100, false)
                .busy(10))
        .isEqualTo(busy);
  }

  @ParameterizedTest
  @CsvSource({"0, 7", "100, 1"})
  void itemsThatOutlastTheUsualOnesKeepTheirWorkers(double doneInAStep, int busy) {
    Backlog held = of(new double[] {0, doneInAStep, doneInAStep}, 7, 7, 7);

    assertThat(
            new QueueState(held, BROKER, 600, 16, Capacity.Basis.LIMIT, 0.25, 100, false).busy(10))
        .isEqualTo(busy);
  }

  /** Items of 0.1 s come at 60 a second, and a worker has one at a time. */
  @ParameterizedTest
  @CsvSource({"0, 6", "1, 7", "3, 9", "30, 12"})
  void aFewLongItemsAmongManyShortOnesKeepTheirWorkers(int longItems, int busy) {
    assertThat(busyOfTwelve(step -> step < 30 ? 6 : 6 + longItems)).isEqualTo(busy);
  }

  /** A worker has four items at a time, which once took 0.1 s and now take 0.4 s. */
  @Test
  void itemsThatHaveAllBecomeSlowerKeepNoIdleWorker() {
    assertThat(busyOfTwelve(step -> 24)).isEqualTo(6);
  }

  private static int busyOfTwelve(IntToDoubleFunction unfinished) {
    double[] done = new double[60];
    Arrays.fill(done, 600);
    Backlog backlog = of(done, IntStream.range(0, done.length).mapToDouble(unfinished).toArray());
    return new QueueState(backlog, BROKER, 600, 10, Capacity.Basis.LIMIT, 0.1, 100, false).busy(12);
  }
}
