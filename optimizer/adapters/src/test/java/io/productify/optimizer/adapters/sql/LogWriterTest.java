package io.productify.optimizer.adapters.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.productify.optimizer.load.Allocation;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.state.ApplicationRegistry;
import io.productify.optimizer.state.StateRecord;
import io.productify.optimizer.testing.Await;
import io.productify.optimizer.view.decisions.Decisions;
import io.productify.optimizer.view.decisions.LogUnavailableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every row is either written, even after an outage, or counted as dropped. */
class LogWriterTest {

  @TempDir private Path folder;

  private Database place() {
    return new Database("jdbc:sqlite:" + folder.resolve("log/log.db"), Optional.empty());
  }

  private static void start(LogWriter writer) {
    writer.start(facts -> {});
  }

  @Test
  void everyRowIsWrittenAndCounted() throws InterruptedException {
    try (LogWriter writer = Writers.writer(place(), 5000)) {
      start(writer);
      for (int n = 0; n < 2 * LogWriter.BATCH + 1; n++) {
        writer.add(Writers.made(n));
      }
      Await.until("all are written", () -> writer.status().written() == 2 * LogWriter.BATCH + 1);
      assertThat(writer.status().isUp()).isTrue();
      assertThat(writer.depth()).isZero();
      assertThat(lost(writer)).isZero();
    }
    assertThat(Writers.written(place())).isEqualTo(2 * LogWriter.BATCH + 1);
  }

  private static long lost(LogWriter writer) {
    return Arrays.stream(WriterStatus.Drop.values())
        .mapToLong(why -> writer.status().dropped(why))
        .sum();
  }

  @Test
  void theEndWaitsForWhatIsNotWrittenYet() {
    LogWriter writer = Writers.writer(place(), 5000);
    start(writer);
    for (int n = 0; n < 3000; n++) {
      writer.add(Writers.made(n));
    }
    writer.remember(new StateRecord.ResponseTime("shop", 0.5), Instant.now());
    writer.close();
    assertThat(Writers.written(place())).isEqualTo(3000);
    assertThat(lost(writer)).isZero();
    assertThat(restored(place())).containsExactly(new StateRecord.ResponseTime("shop", 0.5));
  }

  private static List<StateRecord> restored(Database place) {
    List<StateRecord> known = new CopyOnWriteArrayList<>();
    try (LogWriter next = Writers.writer(place, 10)) {
      next.start(known::add);
      assertThat(next.awaitRestored(Await.LIMIT)).isTrue();
    }
    return known;
  }

  @Test
  void ofAFactTheNewestOutlivesTheWriter() {
    ScalingTarget shop = ScalingTarget.of("web", "shop", "server");
    try (LogWriter writer = Writers.writer(place(), 10)) {
      start(writer);
      writer.remember(new StateRecord.AskedCount(shop, 3), Instant.now());
      writer.remember(
          new StateRecord.ReplicaSize("web", "", "server", new Allocation(500, 64)), Instant.now());
      writer.remember(new StateRecord.AskedCount(shop, 4), Instant.now());
    }
    assertThat(restored(place()))
        .containsExactlyInAnyOrder(
            new StateRecord.AskedCount(shop, 4),
            new StateRecord.ReplicaSize("web", "", "server", new Allocation(500, 64)));
  }

  @Test
  void whileTheStoreIsDownRowsWaitAndThoseBeyondTheBoundAreCounted() throws Exception {
    Path inTheWay = Files.writeString(folder.resolve("log"), "a file where a folder must be");
    try (LogWriter writer = Writers.writer(place(), 10)) {
      start(writer);
      for (int n = 0; n < 15; n++) {
        writer.add(Writers.made(n));
      }
      assertThat(writer.depth()).isEqualTo(10);
      assertThat(writer.status().dropped(WriterStatus.Drop.QUEUE_FULL)).isEqualTo(5);
      assertThat(writer.status().isUp()).isFalse();
      assertThat(writer.awaitRestored(Duration.ofMillis(1))).isFalse();
      Files.delete(inTheWay);
      Await.until("those within the bound are written", () -> writer.status().written() == 10);
      assertThat(writer.depth()).isZero();
      assertThat(writer.status().isUp()).isTrue();
    }
    assertThat(Writers.written(place())).isEqualTo(10);
  }

  @Test
  void aDamagedFileIsLeftAloneUntilItIsMovedAway() throws Exception {
    Path file = folder.resolve("log/log.db");
    Files.createDirectories(file.getParent());
    Files.writeString(
        file, "this is no data base, and is longer than the header of one".repeat(99));
    byte[] before = Files.readAllBytes(file);
    try (LogWriter writer = Writers.writer(place(), 10)) {
      start(writer);
      writer.add(Writers.made(1));
      assertThat(writer.awaitRestored(Duration.ofMillis(300))).isFalse();
      assertThat(writer.status().isUp()).isFalse();
      assertThat(Files.readAllBytes(file)).isEqualTo(before);
      Files.move(file, folder.resolve("log/damaged.db"));
      Await.until("a new file is begun", () -> writer.status().written() == 1);
    }
  }

  @Test
  void aDamagedFileIsNamedWithTheRemedy() throws IOException {
    Path file = folder.resolve("log/log.db");
    Files.createDirectories(file.getParent());
    Files.writeString(
        file, "this is no data base, and is longer than the header of one".repeat(99));
    try (Store store = new Store(place())) {
      assertThatThrownBy(() -> store.facts(1))
          .isInstanceOf(LogUnavailableException.class)
          .hasMessageStartingWith(file + ": ")
          .hasMessageEndingWith("(move the file away, and a new one is created)");
    }
  }

  /** SQLite's limit for the size of a file causes the same error as a full disk: SQLITE_FULL. */
  @Test
  void aFullFileFreesRoomAndKeepsItsChangesAndItsState() {
    Database small = new Database(place().url() + "?max_page_count=300", Optional.empty());
    StateRecord learned =
        new StateRecord.Document(ScalingTarget.of("web", "shop", "server"), 0, 1, "learned");
    int rows = Writers.fill(small, learned);

    try (LogWriter writer = Writers.writer(small, 4000)) {
      start(writer);
      for (int n = rows; n < rows + 4000; n++) {
        writer.add(Writers.made(n));
      }
      Await.until("all are written", () -> writer.status().written() == 4000);

      assertThat(writer.status().evicted(WriterStatus.Eviction.OLDEST)).isZero();
      assertThat(lost(writer)).isZero();
    }
    assertThat(new SqlDecisionLog(place()).decision(Decisions.id(0))).isPresent();
    assertThat(restored(place())).singleElement().extracting("text").isEqualTo("learned");
  }

  private static boolean wasUp(LogWriter writer) {
    return writer.awaitRestored(Duration.ofMillis(1));
  }

  @Test
  void aFileThatMayOnlyBeReadCostsItsRowsAtTheEndAndNothingBefore() {
    try (LogWriter writer = Writers.writer(place(), 10)) {
      start(writer);
      writer.add(Writers.made(0));
    }
    Database readOnly =
        new Database(
            "jdbc:sqlite:file:" + folder.resolve("log/log.db") + "?mode=ro", Optional.empty());
    AtomicLong anHourALook = new AtomicLong();
    LogWriter writer =
        new LogWriter(
            readOnly,
            new LogWriter.Settings(10, Writers.FOR_EVER, 100, Await.LIMIT),
            InstantSource.system(),
            () -> anHourALook.addAndGet(Duration.ofHours(1).toNanos()));
    start(writer);
    writer.add(Writers.made(1));
    writer.add(Writers.made(2));
    Await.until("a write has failed", () -> wasUp(writer) && !writer.status().isUp());
    writer.close();
    assertThat(writer.status().dropped(WriterStatus.Drop.SHUTDOWN)).isEqualTo(2);
    assertThat(writer.status().isUp()).isFalse();
    assertThat(Writers.written(place())).isEqualTo(1);
  }

  @Test
  void rowsOfAThreadThatWasGivenUpCountOnceWhenItEnds() throws InterruptedException {
    CompletableFuture<Thread> stuck = new CompletableFuture<>();
    CompletableFuture<Long> afterTheDeadline = new CompletableFuture<>();
    Thread test = Thread.currentThread();
    LogWriter writer =
        new LogWriter(
            place(),
            new LogWriter.Settings(10, Writers.FOR_EVER, 100, Duration.ofMillis(1)),
            InstantSource.system(),
            () -> {
              if (Thread.currentThread().equals(test)) {
                return 0;
              }
              stuck.complete(Thread.currentThread());
              return afterTheDeadline.join();
            });
    start(writer);
    writer.add(Writers.made(0));

    writer.close();
    assertThat(lost(writer)).isOne();
    afterTheDeadline.complete(Duration.ofHours(1).toNanos());
    stuck.join().join();

    assertThat(lost(writer)).isOne();
  }

  @Test
  void twoInstancesShareAFile() throws InterruptedException {
    List<LogWriter> writers = new ArrayList<>();
    for (int instance = 0; instance < 2; instance++) {
      LogWriter writer = Writers.writer(place(), 5000);
      start(writer);
      writers.add(writer);
    }
    for (int n = 0; n < 4000; n++) {
      writers.get(n % 2).add(Writers.made(n));
    }
    writers.forEach(LogWriter::close);
    assertThat(writers).allSatisfy(writer -> assertThat(lost(writer)).isZero());
    assertThat(Writers.written(place())).isEqualTo(4000);
  }

  @Test
  void anInstanceWithNothingToWriteHoldsUpNoOther() throws InterruptedException {
    try (LogWriter idle = Writers.writer(place(), 10);
        LogWriter busy = Writers.writer(place(), 10)) {
      start(idle);
      idle.add(Writers.made(0));
      Await.until("the first has written", () -> idle.status().written() == 1);
      start(busy);
      busy.add(Writers.made(1));
      Await.until("the second has written", () -> busy.status().written() == 1);
      assertThat(busy.status().isUp()).isTrue();
    }
  }

  @Test
  void oldRowsAreForgottenAsTimePasses() throws InterruptedException {
    try (LogWriter earlier = Writers.writer(place(), 100)) {
      start(earlier);
      for (int hour = 0; hour < 50; hour++) {
        earlier.add(Decisions.planned(3600 * hour, 5));
      }
    }
    LogWriter.Settings aDay =
        new LogWriter.Settings(100, Writers.keeping(Duration.ofDays(1)), 100, Await.LIMIT);
    InstantSource later = InstantSource.fixed(Decisions.NOON.plus(Duration.ofHours(50)));
    try (LogWriter writer = new LogWriter(place(), aDay, later, System::nanoTime)) {

      start(writer);
      assertThat(writer.awaitRestored(Await.LIMIT)).isTrue();
      Await.until("the first two are gone", () -> Writers.written(place()) == 48);
    }
    SqlDecisionLog log = new SqlDecisionLog(place());
    assertThat(log.decision(Decisions.id(3600))).isEmpty();
    assertThat(log.decision(Decisions.id(7200))).isPresent();
  }

  @Test
  void anOpenQueryHoldsBackTheRowsButNotTheState() throws SQLException {
    Retention small =
        new Retention(Duration.ofDays(10_000), Duration.ofDays(10_000), OptionalInt.of(5), 1);
    StateRecord asked = new StateRecord.AskedCount(ScalingTarget.of("web", "shop", "server"), 3);
    try (LogWriter writer =
        Writers.writer(place(), new LogWriter.Settings(2000, small, 100, Await.LIMIT))) {
      start(writer);
      writer.add(Writers.made(0));
      writer.add(Writers.made(1));
      Await.until("two rows are written", () -> writer.status().written() == 2);

      try (Connection reader = place().openForReading();
          Statement statement = reader.createStatement();
          ResultSet row = statement.executeQuery("select * from decisions")) {
        assertThat(row.next()).isTrue();
        IntStream.range(2, 2000).forEach(n -> writer.add(Writers.made(n)));
        Await.until("the rows wait", () -> !writer.status().isUp());
        writer.remember(asked, Instant.now());
        Await.until("the state is saved", writer.written(asked.key())::isDone);

        assertThat(writer.depth()).isGreaterThan(1000);
        assertThat(writer.status().size().orElseThrow().logBytes()).isBetween(250_000L, 1_000_000L);
      }
      Await.until("all are written", () -> writer.status().written() == 2000);
    }
    assertThat(Writers.written(place())).isEqualTo(2000);
    assertThat(restored(place())).containsExactly(asked);
  }

  @Test
  void aFileThatReplacesARemovedOneGetsAllStateInMemory() throws IOException {
    ScalingTarget idle = ScalingTarget.of("web", "idle", "server");
    List<StateRecord> known =
        List.of(
            new StateRecord.AskedCount(idle, 3),
            new StateRecord.ResponseTime("idle", 0.5),
            new StateRecord.ReplicaSize("web", "", "server", new Allocation(500, 64)),
            new StateRecord.LatencyLimit(0.2, idle, 80),
            new StateRecord.Document(idle, 1, 1, "replica.startup_seconds 90\n"));
    try (LogWriter writer = Writers.writer(place(), 10)) {
      ApplicationRegistry states = new ApplicationRegistry(10, writer::remember);
      writer.whenEmpty(() -> states.saveAgain(Instant.now()));
      writer.start(states::restore);
      writer.add(Writers.made(0));
      Await.until("the first row is written", () -> writer.status().written() == 1);
      known.forEach(states::restore);

      Files.move(folder.resolve("log"), folder.resolve("removed"));
      writer.add(Writers.made(1));
    }

    assertThat(restored(place()))
        .hasSize(known.size())
        .containsAll(known.subList(0, 4))
        .anyMatch(fact ->
            fact instanceof StateRecord.Document learned
                && learned.text().contains("replica.startup_seconds 90"));
  }

  @Test
  void aDamagedTableOfDecisionsKeepsNoStateFromBeingSaved() throws SQLException {
    StateRecord asked = new StateRecord.AskedCount(ScalingTarget.of("web", "shop", "server"), 3);
    assertThat(restored(place())).isEmpty();
    ReleasedStore.execute(place(), "drop table decisions");

    try (LogWriter writer =
        Writers.writer(
            place(), new LogWriter.Settings(10, Writers.FOR_EVER, 100, Duration.ofMillis(1)))) {
      writer.add(Writers.made(0));
      writer.remember(asked, Instant.now());
      start(writer);
      Await.until("the state is saved", writer.written(asked.key())::isDone);
    }

    assertThat(restored(place())).containsExactly(asked);
  }

  @Test
  void onlyItsOwnerCanReadANewFileOrAnOldOne() throws IOException {
    assertThat(restored(place())).isEmpty();
    assertThat(permissions("log")).isEqualTo("rwx------");
    assertThat(permissions("log/log.db")).isEqualTo("rw-------");
    Files.setPosixFilePermissions(place().file(), PosixFilePermissions.fromString("rw-r--r--"));

    try (Store store = new Store(place())) {
      assertThat(store.facts(1)).isEmpty();
      for (String suffix : List.of("", "-wal", "-shm")) {
        assertThat(permissions("log/log.db" + suffix)).isEqualTo("rw-------");
      }
    }
  }

  private String permissions(String name) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve(name)));
  }
}
