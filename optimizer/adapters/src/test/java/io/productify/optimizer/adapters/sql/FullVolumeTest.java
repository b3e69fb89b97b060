package io.productify.optimizer.adapters.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.state.StateRecord;
import io.productify.optimizer.testing.Await;
import io.productify.optimizer.view.decisions.Decisions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The store on a small file system of its own, which only root can mount. */
@Tag("slow")
class FullVolumeTest {

  private static final StateRecord LEARNED =
      new StateRecord.Document(ScalingTarget.of("web", "shop", "server"), 0, 1, "learned");

  @TempDir private Path volume;

  @AutoClose private SmallVolume mounted;

  @BeforeEach
  void mount() {
    mounted = new SmallVolume(volume, 16);
  }

  private Database database() {
    return at(volume.resolve("log.db"));
  }

  @Test
  void aStoreThatHasFilledItsVolumeStaysWholeAndGoesOnWithMoreRoom() {
    int rows = Writers.fill(database(), LEARNED);
    List<StateRecord> restored = new CopyOnWriteArrayList<>();

    try (LogWriter writer = Writers.writer(database(), 1000)) {
      writer.start(restored::add);
      assertThat(writer.awaitRestored(Await.LIMIT)).isTrue();
      IntStream.range(rows, rows + 1000).forEach(n -> writer.add(Writers.made(n)));
      mounted.resize(36_000_000);
      Await.until("all are written", () -> writer.status().written() == 1000);
    }

    assertThat(restored).singleElement().extracting("text").isEqualTo("learned");
    assertThat(new SqlDecisionLog(database()).decision(Decisions.id(0))).isPresent();
    assertThat(new SqlDecisionLog(database()).decision(Decisions.id(rows - 1))).isPresent();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"dca8f1a", "eb7befb", "9951f2bf", "ceeef472", "382c7073", "06ccf107", "65656c0d"})
  void aReleasedStoreWithoutAnyRoomGivesItsStateAndIsMigratedLater(
      String release, @TempDir Path roomy) throws IOException {
    List<StateRecord> expected;
    Database migrated = at(ReleasedStore.copy(release, roomy));
    try (Store store = new Store(migrated)) {
      expected = StoreContract.facts(store, 100);
    }
    Path file = ReleasedStore.copy(release, volume);
    int rows = Writers.written(migrated);
    mounted.resize(Files.size(file));
    List<StateRecord> restored = new CopyOnWriteArrayList<>();

    try (LogWriter writer = Writers.writer(at(file), 10)) {
      writer.start(restored::add);
      assertThat(writer.awaitRestored(Await.LIMIT)).isTrue();
      assertThat(restored).containsExactlyInAnyOrderElementsOf(expected);
      assertThat(writer.status().isUp()).isFalse();
      assertThat(Files.readAllBytes(file)).isEqualTo(ReleasedStore.bytes(release, "decisions.db"));

      writer.add(Writers.made(0));
      mounted.resize(16_000_000);
      Await.until("the row is written", () -> writer.status().written() == 1);
    }
    assertThat(Writers.written(at(file))).isEqualTo(rows + 1);
  }

  private static Database at(Path file) {
    return new Database("jdbc:sqlite:" + file, Optional.empty());
  }
}
