package io.productify.optimizer.adapters.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.adapters.recording.FrameStore;
import io.productify.optimizer.adapters.sql.DecisionTable.Row;
import io.productify.optimizer.adapters.sql.WriterStatus.Eviction;
import io.productify.optimizer.load.Allocation;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.state.StateRecord;
import io.productify.optimizer.view.decisions.Decisions;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The store keeps its limits in both databases. Time is counted in seconds from a fixed noon. */
abstract class RetentionContract {

  private static final int HOUR = 3600;
  private static final int DAY = 24 * HOUR;
  private static final int WEEK = 7 * DAY;
  private static final ScalingTarget SHOP = ScalingTarget.of("web", "shop", "server");

  private final WriterStatus status = new WriterStatus(1);
  private Store store;

  abstract Database database();

  @BeforeEach
  void empty() throws SQLException {
    store = new Store(database());
    assertThat(store.facts(1)).isNotNull();
    try (Connection connection = database().openForWriting();
        Statement statement = connection.createStatement()) {
      for (String table :
          List.of("decisions", "decision_shadows", "last_known", "recorded_frames")) {
        statement.execute((database().isSqlite() ? "delete from " : "truncate ") + table);
      }
    }
  }

  @AfterEach
  void close() {
    store.close();
  }

  private Cleaner cleaner(OptionalInt megabytes, int stateDays) {
    Retention retention =
        new Retention(Duration.ofDays(7), Duration.ofDays(stateDays), megabytes, 200);
    return new Cleaner(store, new LogWriter.Settings(1, retention, 100, Duration.ZERO), status, 0);
  }

  private static long millis(int second) {
    return Decisions.NOON.plusSeconds(second).toEpochMilli();
  }

  private static void clean(Cleaner cleaner, int second) {
    int steps = 0;
    while (cleaner.step(millis(second), Duration.ofSeconds(second).toNanos())) {
      assertThat(++steps).as("steps of one round").isLessThan(1000);
    }
  }

  private void write(int count, IntFunction<DecisionSummary> decision) {
    store.write(IntStream.range(0, count).mapToObj(decision).map(Row::of).toList(), List.of());
  }

  private List<Integer> keptSeconds() {
    return new SqlDecisionLog(database())
        .find(Decisions.all(100_000)).decisions().stream()
            .map(each -> (int) Duration.between(Decisions.NOON, each.stamp().now()).toSeconds())
            .sorted()
            .toList();
  }

  private StoreSize size() {
    return status.size().orElseThrow();
  }

  @Test
  void whileThereIsRoomEveryDecisionStays() {
    write(2000, n -> Decisions.planned(15 * n, 5));

    clean(cleaner(OptionalInt.empty(), 400), DAY);

    assertThat(keptSeconds()).hasSize(2000);
    assertThat(size().bytes()).isBetween(1_000_000L, size().limitBytes());
  }

  @Test
  void theOldestUnchangedDecisionsMakeRoomAndEveryChangeStays() {
    write(4000, n -> Decisions.planned(15 * n, 5 + n / 100));

    clean(cleaner(OptionalInt.of(2), 400), 15 * 4000);

    assertThat(size().bytes()).isBetween(1_500_000L, 2_000_000L);
    assertThat(keptSeconds())
        .containsAll(IntStream.range(0, 40).mapToObj(change -> 1500 * change).toList())
        .containsAll(IntStream.range(3500, 4000).mapToObj(n -> 15 * n).toList())
        .doesNotContain(15);
    assertThat(status.evicted(Eviction.OLDEST)).isZero();
  }

  @Test
  void aDecisionIsKeptForItsPlanItsCountItsErrorItsOutcomeOrItsAge() {
    ScalingTarget blog = ScalingTarget.of("web", "blog", "server");
    List<DecisionSummary> decisions =
        List.of(
            Decisions.planned(0, 5),
            Decisions.of(1, blog, 9),
            Decisions.planned(2, 5),
            Decisions.running(5, Decisions.planned(3, 5)),
            Decisions.running(8, Decisions.planned(4, 5)),
            Decisions.running(8, Decisions.planned(5, 5)),
            Decisions.failed(6),
            Decisions.failed(7),
            Decisions.planned(8, 5),
            Decisions.planned(9, 5),
            Decisions.planned(608, 5),
            Decisions.planned(609, 5));
    write(decisions.size(), decisions::get);
    store.write(
        List.of(Row.of(Decisions.id(9), new DecisionSummary.Outcome(3, 5, 4, "no room"))),
        List.of());

    for (int pass = 0; pass < 2; pass++) {
      UnchangedDecisions unchanged = new UnchangedDecisions(10);
      for (int step = 0; step < decisions.size(); step++) {
        store.transaction(connection -> unchanged.thin(connection, millis(DAY), 2));
      }

      assertThat(keptSeconds()).containsExactly(0, 1, 4, 6, 8, 9, 609);
    }
  }

  @Test
  void aSteadyCountKeepsADecisionAnHourAndDuringAnOutageEachTenMinutes() {
    write(100, minute -> Decisions.afterFailures(60 * minute, minute >= 5 && minute < 30 ? 1 : 0));

    store.transaction(connection -> new UnchangedDecisions(10).thin(connection, millis(DAY), 100));

    assertThat(keptSeconds()).containsExactly(0, 300, 900, 1500, 1800, 5400);
  }

  @Test
  void inTooSmallAStoreFramesGoBeforeChangesAndTheStateStays() {
    StateRecord learned = new StateRecord.Document(SHOP, 0, 1, "learned");
    store.write(List.of(), StoreContract.known(millis(0), learned));
    store.writeFrames(
        IntStream.range(0, 2000)
            .mapToObj(n ->
                new FrameStore.Row(
                    SHOP, Decisions.NOON.plusSeconds(n), "segment" + n, 0, new byte[1000]))
            .toList());
    write(700, n -> Decisions.planned(n, 1 + n % 2));

    clean(cleaner(OptionalInt.of(2), 400), DAY);
    assertThat(status.evicted(Eviction.FRAMES)).isPositive();
    assertThat(keptSeconds()).hasSize(700);

    write(3000, n -> Decisions.planned(700 + n, 1 + n % 2));
    clean(cleaner(OptionalInt.of(2), 400), DAY);
    assertThat(size().bytes()).isLessThanOrEqualTo(2_000_000);
    assertThat(keptSeconds()).doesNotContain(0).contains(3000, 3699);
    assertThat(store.facts(10)).hasSize(1);
  }

  @Test
  void stateThatAloneExceedsTheLimitStaysAndEndsTheRound() {
    StateRecord[] learned =
        IntStream.range(0, 1000)
            .mapToObj(n -> new StateRecord.Document(application(n), 0, 1, "1 ".repeat(600)))
            .toArray(StateRecord[]::new);
    store.write(List.of(), StoreContract.known(millis(0), learned));

    clean(cleaner(OptionalInt.of(1), 400), DAY);

    assertThat(size().bytes()).isGreaterThan(size().limitBytes());
    assertThat(store.facts(1000)).hasSize(1000);
  }

  @Test
  void stateExpiresOnlyWithoutRequestsHoweverOldItsValueIs() {
    StateRecord size = new StateRecord.ReplicaSize("web", "", "server", new Allocation(500, 64));
    StateRecord used = new StateRecord.AskedCount(SHOP, 5);
    StateRecord paused = new StateRecord.AskedCount(application(1), 5);
    store.write(List.of(), StoreContract.known(millis(0), size, used, paused));
    Cleaner cleaner = cleaner(OptionalInt.empty(), 400);

    planHourly(SHOP, 398, 401);
    clean(cleaner, 401 * DAY);
    assertThat(StoreContract.facts(store, 10)).containsExactlyInAnyOrder(size, used, paused);

    planHourly(ScalingTarget.of("db", "other", "server"), 798, 800);
    clean(cleaner, 800 * DAY);
    assertThat(StoreContract.facts(store, 10)).containsExactlyInAnyOrder(size, used);

    planHourly(ScalingTarget.of("db", "other", "server"), 800, 804);
    clean(cleaner, 804 * DAY);
    assertThat(store.facts(10)).isEmpty();
  }

  private void planHourly(ScalingTarget target, int fromDay, int toDay) {
    write(24 * (toDay - fromDay), n -> Decisions.of(fromDay * DAY + n * HOUR, target, 5));
  }

  @Test
  void decisionsExpireADayAfterTheirRetention() {
    planHourly(SHOP, 0, 10);

    clean(cleaner(OptionalInt.empty(), 400), 10 * DAY);

    assertThat(keptSeconds()).startsWith(2 * DAY).hasSize(8 * 24);
  }

  @ParameterizedTest
  @ValueSource(ints = {8, 30, 3 * 365})
  void aClockThatIsAheadDeletesNothing(int days) {
    store.write(
        List.of(), StoreContract.known(millis(0), new StateRecord.AskedCount(application(1), 5)));
    planHourly(SHOP, 0, 7);
    int wrong = (7 + days) * DAY;
    // For a day Prometheus has no samples for that time, and then its clock is wrong too.
    write(24, n -> Decisions.failed(wrong + n * HOUR));
    write(20, n -> Decisions.planned(wrong + DAY + n * HOUR, 5));

    clean(cleaner(OptionalInt.empty(), 400), wrong + 2 * DAY);

    assertThat(keptSeconds()).hasSize(7 * 24 + 44);
    assertThat(store.facts(10)).hasSize(1);
  }

  @Test
  void aValueFromTheFutureIsReplacedAndANewerOneIsNot() {
    try (Store corrected = new Store(database(), InstantSource.fixed(Decisions.NOON))) {
      corrected.write(
          List.of(), StoreContract.known(millis(1000 * DAY), new StateRecord.AskedCount(SHOP, 8)));
      corrected.write(
          List.of(), StoreContract.known(millis(0), new StateRecord.AskedCount(SHOP, 6)));
      corrected.write(
          List.of(), StoreContract.known(millis(-HOUR), new StateRecord.AskedCount(SHOP, 4)));
    }

    assertThat(StoreContract.facts(store, 10)).containsExactly(new StateRecord.AskedCount(SHOP, 6));
  }

  @Test
  void stateThatWasSavedWhileTheClockWasBehindDoesNotExpire() {
    Instant past = Decisions.NOON.minus(Duration.ofDays(1000));
    for (Instant now : List.of(Decisions.NOON, past)) {
      store.write(
          List.of(),
          StoreContract.known(
              now.toEpochMilli(), new StateRecord.Document(application(1), 0, 1, "learned")));
    }
    store.write(
        List.of(),
        StoreContract.known(past.toEpochMilli(), new StateRecord.AskedCount(application(1), 6)));
    planHourly(SHOP, 0, 2);

    clean(cleaner(OptionalInt.empty(), 400), 2 * DAY);

    assertThat(store.facts(10)).hasSize(2);
  }

  @Test
  void aStoreAboveTheDefaultLimitKeepsItsRowsForTheRetentionAndIsThenLimited() {
    write(4000, n -> Decisions.planned(15 * n, 5));
    Retention retention =
        new Retention(Duration.ofDays(7), Duration.ofDays(400), OptionalInt.empty(), 200, 1);
    Cleaner cleaner =
        new Cleaner(store, new LogWriter.Settings(1, retention, 100, Duration.ZERO), status, 0);

    clean(cleaner, WEEK - HOUR);
    assertThat(keptSeconds()).hasSize(4000);

    clean(cleaner, WEEK);
    assertThat(size().bytes()).isLessThanOrEqualTo(size().limitBytes());
    assertThat(size().limitBytes()).isEqualTo(1_000_000);
  }

  @Test
  void afterALongDowntimeApplicationsHaveAnHourToAskAgain() {
    store.write(List.of(), StoreContract.known(millis(0), new StateRecord.AskedCount(SHOP, 5)));

    assertThat(cleaner(OptionalInt.empty(), 400).step(millis(900 * DAY), 0)).isFalse();

    assertThat(store.facts(10)).hasSize(1);
  }

  private static ScalingTarget application(int number) {
    return ScalingTarget.of("web", "app" + number, "server");
  }

  /** Ten applications plan every hour, and one of them is replaced each week. */
  @Test
  @Tag("slow")
  void overAYearTheSizeStaysLevel() throws SQLException {
    Cleaner cleaner = cleaner(OptionalInt.of(1), 28);
    List<Long> fileBytes = new ArrayList<>();
    for (int day = 0; day < 365; day++) {
      int first = day / 7;
      int midnight = day * DAY;
      write(240, n -> Decisions.of(midnight + 360 * n, application(first + n % 10), 5 + n / 120));
      store.write(
          List.of(),
          StoreContract.known(
              millis(midnight),
              IntStream.range(first, first + 10)
                  .mapToObj(n -> new StateRecord.Document(application(n), 0, 1, "1 ".repeat(500)))
                  .toArray(StateRecord[]::new)));

      clean(cleaner, midnight + DAY);

      assertThat(size().bytes()).isLessThanOrEqualTo(1_000_000);
      assertThat(store.facts(100)).hasSizeBetween(10, 15);
      if (midnight % WEEK == 0) {
        fileBytes.add(bytesOnDisk());
      }
    }

    assertThat(status.evicted(Eviction.OLDEST) + status.evicted(Eviction.UNCHANGED)).isPositive();
    assertThat((double) fileBytes.get(52)).isLessThan(1.2 * fileBytes.get(13));
  }

  /** Returns the size of the files, after the upkeep that the database does by itself. */
  abstract long bytesOnDisk() throws SQLException;
}
