package io.productify.optimizer.learn.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.productify.optimizer.learn.capacity.Capacity;
import io.productify.optimizer.load.QueueReading;
import io.productify.optimizer.load.TimeGrid;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BacklogTest {
  private static final QueueReading.Broker BROKER =
      new QueueReading.Broker(0, 0, false, false, true, false, "");

  private static Partitions partitions(double[] done, double... backlog) {
    double[] missing = Arrays.stream(done).map(any -> Double.NaN).toArray();
    return Partitions.of(
            new QueueReading(
                new TimeGrid(0, 10, done.length),
                List.of(new QueueReading.Partition("", done, backlog, missing, missing)),
                BROKER,
                0,
                Optional.empty(),
                List.of(),
                0),
            new Partitions.Workers(600))
        .orElseThrow();
  }

  private static Backlog of(double[] done, double... backlog) {
    return partitions(done, backlog).total();
  }

  /**
   * A broker refreshes its counter of arrivals and its other series in turn; 100 items come in a
   * second.
   */
  private static Backlog refreshedEvery(int seconds, double droppedShare) {
    int points = 60;
    IntToDoubleFunction early = point -> Math.floorDiv(15 * point, seconds) * 100.0 * seconds;
    IntToDoubleFunction late =
        point -> Math.floorDiv(15 * point + seconds / 2, seconds) * 100.0 * seconds;
    Function<IntToDoubleFunction, double[]> column =
        value -> IntStream.range(0, points).mapToDouble(value).toArray();
    return new Backlog(
        new Steps(
            column.apply(point -> 15.0 * (point - points + 1)),
            column.apply(point ->
                (1 - droppedShare) * (early.applyAsDouble(point) - early.applyAsDouble(point - 1))),
            column.apply(point -> 500),
            column.apply(point -> 0),
            column.apply(point -> late.applyAsDouble(point) - late.applyAsDouble(point - 1))),
        15,
        false);
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 10, 30, 60})
  void seriesThatAreRefreshedAtDifferentTimesShowNoDrops(int seconds) {
    assertThat(refreshedEvery(seconds, 0).dropped(-900, 0)).isZero();
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.05, 0.6})
  void droppedItemsAreLateThoughTheyWaitedLittle(double share) {
    assertThat(refreshedEvery(5, share).late(300, 120))
        .isCloseTo(share * 30_000, withinPercentage(1));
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
    Partitions taken = partitions(new double[5], 0, 7, 0, 0, 0);

    assertThat(
            new QueueState(taken, maxWaitSeconds, 0.01, Capacity.Basis.LIMIT, 0, 100, false)
                .busy(10))
        .isEqualTo(busy);
  }

  @ParameterizedTest
  @CsvSource({"0, 7", "100, 1"})
  void itemsThatOutlastTheUsualOnesKeepTheirWorkers(double doneInAStep, int busy) {
    Partitions held = partitions(new double[] {0, doneInAStep, doneInAStep}, 7, 7, 7);

    assertThat(new QueueState(held, 600, 16, Capacity.Basis.LIMIT, 0.25, 100, false).busy(10))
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
    Partitions backlog =
        partitions(done, IntStream.range(0, done.length).mapToDouble(unfinished).toArray());
    return new QueueState(backlog, 600, 10, Capacity.Basis.LIMIT, 0.1, 100, false).busy(12);
  }
}
