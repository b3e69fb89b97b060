package io.productify.optimizer.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.latency.LatencyBaseline;
import io.productify.optimizer.load.Allocation;
import io.productify.optimizer.load.MetricsSource.MetricsReading;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.quality.LoadImputation;
import io.productify.optimizer.plan.engine.reactive.MemoryByCount;
import io.productify.optimizer.plan.learning.Learned;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ApplicationRegistryTest {

  private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
  private static final ScalingTarget SHOP = new ScalingTarget("web", "shop", "server");
  private static final Allocation SIZE = new Allocation(500, 256);

  private final List<StateRecord> saved = new ArrayList<>();
  private final ApplicationRegistry states =
      new ApplicationRegistry(2, (record, since) -> saved.add(record));

  private Measurements measurements(ScalingTarget target) {
    return states
        .load(target, NOW, Duration.ZERO, true)
        .toCompletableFuture()
        .join()
        .measurements();
  }

  private Optional<Double> baseline(ScalingTarget target) {
    return measurements(target).baseline().map(LatencyBaseline::seconds);
  }

  /** Commits a reading of ten requests a second, at the ten points until a second. */
  private void read(double responseSeconds, int second, Optional<Allocation> size) {
    double[] rates = new double[10];
    Arrays.fill(rates, 10);
    double[] times = new double[10];
    Arrays.fill(times, responseSeconds);
    MetricsWindow window =
        new MetricsWindow(
            TimeGrid.endingAt(NOW.plusSeconds(second), 15, 10),
            Map.of(Series.REQUEST_RATE, rates, Series.RESPONSE_TIME, times));
    Measurements next =
        measurements(SHOP).after(new MetricsReading(window, size), LoadImputation.NEW);
    states.commit(
        SHOP,
        new StateChanges(
            Optional.empty(),
            Optional.of(next),
            timers -> timers,
            OptionalInt.empty(),
            Optional.empty()),
        NOW);
  }

  @Test
  void sizeAndResponseTimeStayThroughSilence() {
    read(0.25, 0, Optional.of(SIZE));
    read(Double.NaN, 150, Optional.empty());
    assertThat(baseline(SHOP)).hasValue(0.25);
    assertThat(measurements(SHOP).size()).hasValue(SIZE);
  }

  @Test
  void aSizeBelongsToGroupAndTaskAndAResponseTimeToTheApplication() {
    read(0.25, 0, Optional.of(SIZE));
    assertThat(measurements(new ScalingTarget("web", "other", "server")).size()).hasValue(SIZE);
    assertThat(measurements(new ScalingTarget("db", "shop", "server")).size()).isEmpty();
    assertThat(measurements(new ScalingTarget("web", "shop", "proxy")).size()).isEmpty();
    assertThat(baseline(new ScalingTarget("db", "shop", "proxy"))).hasValue(0.25);
    assertThat(baseline(new ScalingTarget("web", "other", "server"))).isEmpty();
  }

  @Test
  void onlyWhatHasChangedIsSaved() {
    read(0.25, 0, Optional.of(SIZE));
    read(0.25, 0, Optional.of(SIZE));
    states.commit(SHOP, StateChanges.ofAnswer(3), NOW);
    states.commit(SHOP, StateChanges.ofAnswer(3), NOW);
    read(0.25, 0, Optional.of(new Allocation(1, 2)));
    assertThat(saved)
        .containsExactly(
            new StateRecord.ReplicaSize("web", "", "server", SIZE),
            new StateRecord.ResponseTime("shop", 0.25),
            new StateRecord.AskedCount(SHOP, 3),
            new StateRecord.ReplicaSize("web", "", "server", new Allocation(1, 2)));
  }

  @Test
  void restoredRecordsCountAndAreNotSavedAgain() {
    StateRecord.LatencyLimit limit = new StateRecord.LatencyLimit(0.2, SHOP, 80);
    states.restore(new StateRecord.ReplicaSize("web", "", "server", SIZE));
    states.restore(new StateRecord.AskedCount(SHOP, 4));
    states.restore(limit);
    read(Double.NaN, 0, Optional.empty());
    assertThat(measurements(SHOP).size()).hasValue(SIZE);
    assertThat(measurements(SHOP).latencyLimit()).hasValue(limit);
    assertThat(states.lastAnswer(SHOP)).hasValue(4);
    assertThat(saved).isEmpty();
  }

  /** Earlier versions saved the response time of the moment, which could be 0. */
  @Test
  void theFirstRestoredResponseTimeAboveZeroCounts() {
    for (double seconds : new double[] {0, 0.25, 0.5}) {
      states.restore(new StateRecord.ResponseTime("shop", seconds));
    }
    assertThat(baseline(SHOP)).hasValue(0.25);
  }

  @Test
  void theLeastRecentlyUsedApplicationIsForgotten() {
    ScalingTarget blog = new ScalingTarget("web", "blog", "server");
    states.commit(SHOP, StateChanges.ofAnswer(1), NOW);
    states.commit(blog, StateChanges.ofAnswer(2), NOW);
    states.commit(SHOP, StateChanges.ofAnswer(1), NOW);
    states.commit(new ScalingTarget("web", "wiki", "server"), StateChanges.ofAnswer(3), NOW);
    assertThat(states.lastAnswer(blog)).isEmpty();
    assertThat(states.lastAnswer(SHOP)).hasValue(1);
  }

  /**
   * Ten applications ask daily, and one is replaced each week. Returns those in memory each week.
   */
  private static List<Long> playAYear(ApplicationRegistry registry) {
    List<ScalingTarget> all =
        IntStream.range(0, 62)
            .mapToObj(n -> new ScalingTarget("web", "app" + n, "server"))
            .toList();
    List<Long> inMemory = new ArrayList<>();
    for (int day = 0; day < 364; day++) {
      for (ScalingTarget target : all.subList(day / 7, day / 7 + 10)) {
        registry.commit(target, StateChanges.ofAnswer(3), NOW.plus(Duration.ofDays(day)));
      }
      if (day % 7 == 6) {
        inMemory.add(all.stream().filter(one -> registry.lastAnswer(one).isPresent()).count());
      }
    }
    return inMemory;
  }

  @Test
  void overAYearTheApplicationsInMemoryStayLevel() {
    List<Long> weeks = playAYear(new ApplicationRegistry(10_000, (record, since) -> {}));

    assertThat(weeks.subList(5, 52)).as("ten, and those of the last five weeks").containsOnly(15L);
  }

  @Test
  void withoutAStoreNoIdleApplicationIsForgotten() {
    assertThat(playAYear(new ApplicationRegistry(10_000, StateStore.NONE))).endsWith(61L);
  }

  @Test
  void aRestoredApplicationThatNeverAsksLeavesTheMemoryAfterFiveWeeks() {
    ScalingTarget blog = new ScalingTarget("web", "blog", "server");
    states.restore(new StateRecord.AskedCount(blog, 2));
    for (int day = 0; day < 36; day++) {
      states.commit(SHOP, StateChanges.ofAnswer(1), NOW.plus(Duration.ofDays(day)));
    }
    assertThat(states.lastAnswer(blog)).hasValue(2);

    states.commit(SHOP, StateChanges.ofAnswer(1), NOW.plus(Duration.ofDays(36)));
    assertThat(states.lastAnswer(blog)).isEmpty();
  }

  @Test
  void aJumpOfTheClockRemovesNoApplication() {
    ScalingTarget blog = new ScalingTarget("web", "blog", "server");
    states.commit(blog, StateChanges.ofAnswer(2), NOW);
    states.commit(SHOP, StateChanges.ofAnswer(1), NOW.plus(Duration.ofDays(1000)));

    assertThat(states.lastAnswer(blog)).hasValue(2);
  }

  @Test
  void holdsAtLeastOneApplication() {
    assertThatThrownBy(() -> new ApplicationRegistry(0, StateStore.NONE))
        .hasMessage("optimizer.serving-capacity must be at least 1, was 0");
  }

  private Learned learned() {
    return states.load(SHOP, NOW, Duration.ZERO, false).toCompletableFuture().join().learned();
  }

  @Test
  void aDocumentThatComesDuringARequestIsNotReplacedByWhatThatRequestLearned() {
    Learned blank = learned();
    states.restore(
        new StateRecord.Document(SHOP, 4, 1, "replica.startup_seconds 90\nheadroom.newest 100\n"));

    states.commit(
        SHOP,
        new StateChanges(
            Optional.empty(),
            Optional.of(measurements(SHOP)),
            timers -> timers,
            OptionalInt.empty(),
            Optional.of(
                new StateChanges.Learning(
                    blank, blank.load(Checkpoint.read("replica.capacity 12")), Optional.empty()))),
        NOW);
    states.saveAll();

    assertThat(saved)
        .singleElement()
        .isInstanceOfSatisfying(
            StateRecord.Document.class,
            document -> {
              assertThat(document.version()).isEqualTo(4);
              assertThat(document.text()).contains("replica.startup_seconds 90");
            });
  }

  @Test
  void aDocumentThatWasOvertakenIsIgnored() {
    states.restore(new StateRecord.Document(SHOP, 4, 1, "replica.startup_seconds 90"));
    states.restore(new StateRecord.Document(SHOP, 3, 1, "replica.startup_seconds 30"));

    assertThat(learned().startup().learnedSeconds()).hasValue(90);
  }

  @Test
  void theMemoryAtTwoCountsSurvivesARestartAlsoWithoutALoad() {
    MemoryByCount heap =
        new MemoryByCount(
            Optional.of(new MemoryByCount.Reading(2, 70)),
            Optional.of(new MemoryByCount.Reading(6, 69.5)));
    states.commit(
        SHOP,
        new StateChanges(
            Optional.empty(),
            Optional.empty(),
            timers -> timers.restored(heap),
            OptionalInt.empty(),
            Optional.empty()),
        NOW);
    ApplicationRegistry restarted = new ApplicationRegistry(1, (record, since) -> {});

    restarted.restore(
        new StateRecord.Document(SHOP, 1, 0, ((StateRecord.Document) saved.get(0)).text()));

    assertThat(
            restarted
                .load(SHOP, NOW, Duration.ZERO, true)
                .toCompletableFuture()
                .join()
                .reactive()
                .since()
                .memory())
        .isEqualTo(heap);
  }
}
