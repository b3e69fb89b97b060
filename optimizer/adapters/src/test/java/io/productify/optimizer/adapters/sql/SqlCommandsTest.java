package io.productify.optimizer.adapters.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.plan.request.Command;
import io.productify.optimizer.state.StateRecord;
import io.productify.optimizer.view.decisions.Decisions;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SqlCommandsTest {
  private static final ScalingTarget SHOP = ScalingTarget.of("web", "shop", "server");
  private static final StateRecord OF_SHOP = new StateRecord.AskedCount(SHOP, 4);
  private static final StateRecord OF_NAMESAKE =
      new StateRecord.AskedCount(ScalingTarget.of("test", "shop", "server"), 2);

  @TempDir private Path folder;

  private Database database() {
    return new Database("jdbc:sqlite:" + folder.resolve("log.db"), Optional.empty());
  }

  private static Command command(Command.Kind kind) {
    return new Command(
        kind,
        Command.Scope.of(SHOP),
        Command.Direction.BOTH,
        Decisions.NOON,
        Instant.MAX,
        "it's \"ours\"");
  }

  @Test
  void aPauseDoesNotExpireWithTheStateAndDoesNotCountAsState() {
    try (SqlCommands commands = new SqlCommands(Writers.writer(database(), 1));
        Store store = new Store(database())) {
      commands.add(command(Command.Kind.PAUSE), List.of());

      store.transaction(connection ->
          LastKnownTable.expire(connection, Decisions.NOON.toEpochMilli(), Duration.ofDays(1)));

      assertThat(commands.read().all()).containsExactly(command(Command.Kind.PAUSE));
      assertThat(store.takeFoundEmpty()).isTrue();
    }
  }

  @Test
  void forgettingDeletesTheStoredAndTheWaitingStateOfOneApplication() {
    LogWriter writer = Writers.writer(database(), 1);
    try (SqlCommands commands = new SqlCommands(writer);
        Store store = new Store(database())) {
      store.write(List.of(), StoreContract.known(1, OF_SHOP, OF_NAMESAKE));
      writer.remember(OF_SHOP, Decisions.NOON);

      commands.add(command(Command.Kind.FORGET), List.of(Decisions.planned(0, 5)));
      writer.start(_ -> {});
      writer.close();

      assertThat(StoreContract.facts(store, 10)).containsExactly(OF_NAMESAKE);
      assertThat(Writers.written(database())).isEqualTo(1);
    }
  }
}
