package io.productify.optimizer.adapters.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.adapters.sql.DecisionTable.Row;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.state.StateRecord;
import io.productify.optimizer.view.decisions.Decisions;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A process migrates, saves and cleans on a small volume while its clock jumps, and is killed. */
@Tag("slow")
class KilledStoreTest {

  private static final ScalingTarget COUNTER = ScalingTarget.of("web", "counter", "server");
  private static final int KILLS = 4;

  @TempDir private Path folder;
  @TempDir private Path temporary;
  private SmallVolume volume;

  @BeforeEach
  void mount() {
    volume = new SmallVolume(folder, 4);
  }

  @AfterEach
  void unmount() {
    volume.close();
  }

  @ParameterizedTest
  @CsvSource({"1, eb7befb", "2, 9951f2bf", "3, ceeef472", "4, 06ccf107"})
  void noKillLosesStateOrDamagesTheFile(int seed, String release) throws Exception {
    Random random = new Random(seed);
    Map<Object, StateRecord> released = saved(database(ReleasedStore.copy(release, temporary)));
    Path file = ReleasedStore.copy(release, folder);

    for (int kill = 0; kill < KILLS; kill++) {
      int confirmed = killAfter(kill == 0 ? 0 : random.nextInt(40), file, 1000 * kill, random);

      Map<Object, StateRecord> found = saved(database(file));
      assertThat(found).containsAllEntriesOf(released);
      if (kill > 0) {
        assertThat(found.get(new StateRecord.AskedCount(COUNTER, 0).key()))
            .isInstanceOfSatisfying(
                StateRecord.AskedCount.class,
                saved -> assertThat(saved.count()).isGreaterThanOrEqualTo(confirmed));
      }
      assertThat(integrity(database(file))).isEqualTo("ok");
    }
  }

  /** Returns the last count that the process has confirmed as saved. */
  private int killAfter(int steps, Path file, int first, Random random)
      throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(
                ProcessHandle.current().info().command().orElseThrow(),
                "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + temporary,
                "-cp",
                System.getProperty("java.class.path"),
                Writer.class.getName(),
                file.toString(),
                Integer.toString(first),
                Long.toString(random.nextLong()))
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try (BufferedReader lines = process.inputReader()) {
      String last = lines.readLine();
      for (int step = 0; step < steps + Math.signum(first); step++) {
        last = lines.readLine();
      }
      // This only varies the moment. The assertions hold for each.
      LockSupport.parkNanos(random.nextInt(30_000_000));
      assertThat(process.isAlive()).isTrue();
      return Integer.parseInt(last);
    } finally {
      process.destroyForcibly().waitFor();
    }
  }

  private static Database database(Path file) {
    return new Database("jdbc:sqlite:" + file, Optional.empty());
  }

  private static Map<Object, StateRecord> saved(Database database) {
    try (Store store = new Store(database)) {
      return StoreContract.facts(store, 100).stream()
          .collect(Collectors.toMap(StateRecord::key, fact -> fact));
    }
  }

  private static String integrity(Database database) throws SQLException {
    try (var connection = database.openForReading();
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("pragma integrity_check")) {
      row.next();
      return row.getString(1);
    }
  }

  /** Prints each count that it has saved, after a first line that precedes the migration. */
  static final class Writer {
    private static final int YEAR = 365 * 86_400;
    private static final int ROWS = 30;

    public static void main(String[] arguments) throws SQLException {
      Database database = database(Path.of(arguments[0]));
      Random random = new Random(Long.parseLong(arguments[2]));
      AtomicLong clock = new AtomicLong(Decisions.NOON.toEpochMilli());
      Store store = new Store(database, () -> Instant.ofEpochMilli(clock.get()));
      Retention retention =
          new Retention(Duration.ofDays(7), Duration.ofDays(400), OptionalInt.of(1), 1);
      LogWriter.Settings settings = new LogWriter.Settings(1, retention, 100, Duration.ZERO);
      Cleaner cleaner = new Cleaner(store, settings, new WriterStatus(1), 0);
      // The driver takes far longer to load than a migration to run.
      database.openForReading().close();
      System.out.println(0);
      for (int count = Integer.parseInt(arguments[1]) + 1; ; count++) {
        int jump = random.nextInt(5) == 0 ? 3 * YEAR * (random.nextBoolean() ? 1 : -1) : 0;
        int second = jump + 90 * count;
        clock.set(Decisions.NOON.plusSeconds(second).toEpochMilli());
        store.write(
            IntStream.range(second, second + ROWS)
                .mapToObj(
                    n -> Row.of(jump == 0 ? Decisions.planned(n, 1 + n % 2) : Decisions.failed(n)))
                .toList(),
            StoreContract.known(clock.get(), new StateRecord.AskedCount(COUNTER, count)));
        System.out.println(count);
        boolean more = true;
        while (more) {
          store.isLogBlocked(100_000);
          more = cleaner.step(clock.get(), Duration.ofHours(count).toNanos());
        }
      }
    }
  }
}
