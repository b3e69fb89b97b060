package io.productify.optimizer.adapters.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.plan.engine.reactive.ReactiveState;
import io.productify.optimizer.state.StateRecord;
import io.productify.optimizer.view.decisions.Decisions;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Updates the database of an earlier version. */
class SchemaTest {

  private static final ScalingTarget SHOP = ScalingTarget.of("web", "shop", "server");

  @TempDir private Path folder;

  private String place() {
    return "jdbc:sqlite:" + folder.resolve("log.db");
  }

  private void madeByTheFirstVersion() throws IOException, SQLException {
    try (InputStream file = Schema.class.getResourceAsStream("/decisions/1.sql");
        Connection connection = DriverManager.getConnection(place());
        Statement statement = connection.createStatement()) {
      String sql = new String(file.readAllBytes(), StandardCharsets.UTF_8);
      statement.executeUpdate(sql);
      statement.executeUpdate(
          "create table decision_log_version (version integer primary key);"
              + " insert into decision_log_version (version) values (1);"
              + " insert into last_known (kind, task_group, app, task, at_millis, asked_count)"
              + " values ('asked_count', 'web', 'shop', 'server', 1, 4);"
              + " insert into decisions (id, at_millis, task_group, app, task, check_name,"
              + " check_source, engine, route, mode, parameters_hash, current_replicas,"
              + " pending_replicas, min_replicas, max_replicas, direction, reason, limits, regime,"
              + " stage_millis) values ('old', 1, 'web', 'shop', 'server', 'load', 'prometheus',"
              + " 'milp', 'configuration', 'serve', '', 3, 0, 1, 20, 'none', 'a reason', '',"
              + " 'steady', '')");
    }
  }

  @Test
  void isBroughtUpToDateAndKeepsWhatItHas() throws Exception {
    madeByTheFirstVersion();
    StateRecord.Acted acted =
        new StateRecord.Acted(SHOP, new ReactiveState.Acted(4, 7, Decisions.NOON), Set.of());
    Database settings = new Database(place(), Optional.empty());
    try (Store store = new Store(settings)) {
      assertThat(StoreContract.facts(store, 10))
          .containsExactly(new StateRecord.AskedCount(SHOP, 4));
      store.write(List.of(), StoreContract.known(2, acted));
      assertThat(StoreContract.facts(store, 10))
          .containsExactlyInAnyOrder(acted, new StateRecord.AskedCount(SHOP, 4));
    }
    DecisionSummary old = new SqlDecisionLog(settings).decision("old").orElseThrow();
    assertThat(old.load()).isPresent();
    assertThat(old.slo()).as("older than any promise").isEmpty();
  }
}
