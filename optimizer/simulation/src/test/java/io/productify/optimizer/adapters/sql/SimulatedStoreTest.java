package io.productify.optimizer.adapters.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.simulation.SimulatedStore;
import io.productify.optimizer.simulation.fault.Events;
import io.productify.optimizer.state.StateRecord;
import io.productify.optimizer.time.VirtualScheduler;
import io.productify.optimizer.view.decisions.Decisions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The simulated store keeps the same documents as the real ones. */
class SimulatedStoreTest {

  @Test
  void likeSqlite(@TempDir Path folder) {
    assertTheSameDocuments(
        new Database("jdbc:sqlite:" + folder.resolve("log.db"), Optional.empty()));
  }

  @Test
  @Tag("real-postgresql")
  void likePostgresql() throws IOException, InterruptedException {
    RealPostgresql postgresql = RealPostgresql.started();
    try {
      assertTheSameDocuments(postgresql.database());
    } finally {
      postgresql.close();
    }
  }

  private static void assertTheSameDocuments(Database database) {
    ScalingTarget shop = ScalingTarget.of("web", "shop", "server");
    SimulatedStore simulated =
        new SimulatedStore(new Events(0, List.of()), new VirtualScheduler(Decisions.NOON));
    List<SimulatedStore.Connection> connections = List.of(simulated.connect(), simulated.connect());
    Random random = new Random(1);
    try (Store one = new Store(database);
        Store other = new Store(database)) {
      for (int i = 0; i < 100; i++) {
        int writer = random.nextInt(2);
        long read = Math.max(0, simulated.document(shop).version() + random.nextInt(-3, 2));
        StateRecord next = new StateRecord.Document(shop, read, random.nextInt(2), "text " + i);
        (writer == 0 ? one : other)
            .write(List.of(), StoreContract.known(Decisions.NOON.toEpochMilli(), next));
        connections.get(writer).save(next, Decisions.NOON);
        connections.get(writer).write();
        assertThat(StoreContract.facts(one, 10)).containsExactly(simulated.document(shop));
      }
    }
  }
}
