package io.productify.optimizer.adapters.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.state.StateRecord;
import io.productify.optimizer.testing.Await;
import io.productify.optimizer.view.decisions.Decisions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The store on a small file system of its own, which only root can mount. */
@Tag("slow")
class FullVolumeTest {

  private static final StateRecord LEARNED =
      new StateRecord.Document(ScalingTarget.of("web", "shop", "server"), 0, 1, "learned");

  @TempDir private Path volume;

  @BeforeEach
  void mount() throws IOException, InterruptedException {
    run("mount", "-t", "tmpfs", "-o", "size=32m", "store", volume.toString());
  }

  @AfterEach
  void unmount() throws IOException, InterruptedException {
    run("umount", "--lazy", volume.toString());
  }

  private static void run(String... command) throws IOException, InterruptedException {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    assertThat(process.inputReader().lines()).as("output of " + command[0]).isEmpty();
    assertThat(process.waitFor()).isZero();
  }

  private Database database() {
    return new Database("jdbc:sqlite:" + volume.resolve("log.db"), Optional.empty());
  }

  private void writeMore(int first, int rows) {
    List<StateRecord> restored = new CopyOnWriteArrayList<>();
    try (LogWriter writer = Writers.writer(database(), rows)) {
      writer.start(restored::add);
      for (int n = 0; n < rows; n++) {
        writer.add(Writers.made(first + n));
      }
      Await.until("all are written", () -> writer.status().written() == rows);
    }
    assertThat(restored).singleElement().extracting("text").isEqualTo("learned");
  }

  @Test
  void aStoreThatHasFilledItsVolumeFreesRoomAndKeepsItsState() throws SQLException {
    int rows = Writers.fill(database(), LEARNED);

    writeMore(rows, 1000);

    assertThat(StoreSize.freeBytes(volume)).isGreaterThan(10_000_000);
    assertThat(new SqlDecisionLog(database()).decision(Decisions.id(rows - 1))).isPresent();
    writeMore(rows + 1000, 1);
  }

  @Test
  void soDoesOneWhoseWriteAheadLogTakesHalfOfTheVolume() throws IOException, InterruptedException {
    run("mount", "-o", "remount,size=8m", volume.toString());
    int rows = Writers.fill(database(), LEARNED);
    assertThat(Files.size(volume.resolve("log.db-wal"))).isGreaterThan(3_000_000);

    writeMore(rows, 10);
  }

  @Test
  void aVolumeThatOtherFilesHaveFilledIsNoReasonToRebuild() throws IOException {
    Files.write(volume.resolve("backup"), new byte[16 << 20]);
    int rows = Writers.fill(database(), LEARNED);

    FullVolume.rebuildIfFilled(database());

    assertThat(Writers.written(database())).isEqualTo(rows);
  }

  @Test
  void aFileThatAnotherInstanceHasOpenIsNotRebuilt() {
    int rows = Writers.fill(database(), LEARNED);

    try (Store other = new Store(database())) {
      assertThat(other.facts(1)).hasSize(1);
      assertThatThrownBy(() -> FullVolume.rebuildIfFilled(database()))
          .hasMessageContaining("its volume is full, so enlarge it");
    }

    assertThat(Writers.written(database())).isEqualTo(rows);
  }
}
