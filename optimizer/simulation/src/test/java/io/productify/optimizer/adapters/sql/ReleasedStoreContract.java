package io.productify.optimizer.adapters.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.productify.optimizer.adapters.json.DecisionsResponse;
import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.headroom.HeadroomEstimator;
import io.productify.optimizer.learn.headroom.SloStatus;
import io.productify.optimizer.load.Allocation;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.pipeline.Decision;
import io.productify.optimizer.pipeline.RestoredState;
import io.productify.optimizer.plan.overload.CountedState;
import io.productify.optimizer.simulation.Run;
import io.productify.optimizer.simulation.Scenario;
import io.productify.optimizer.state.StateRecord;
import io.productify.optimizer.view.decisions.DecisionQuery;
import io.productify.optimizer.view.decisions.Decisions;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens the stores that the releases have written, in both databases. */
abstract class ReleasedStoreContract {

  private static final ObjectMapper JSON = new ObjectMapper();

  /** Returns a database with what a release has written. */
  abstract Database writtenBy(String release) throws SQLException;

  private static JsonNode listed(String release, Database database) {
    return ReleasedStore.listed(release, database.isSqlite() ? "sqlite" : "postgresql");
  }

  @ParameterizedTest
  @ValueSource(strings = {"dca8f1a", "eb7befb", "9951f2bf"})
  void allRowsAreReadBeforeAndAfterTheUpdate(String release) throws SQLException, IOException {
    Database database = writtenBy(release);
    assertRows(release, database);
    try (Store store = new Store(database)) {
      assertThat(StoreContract.facts(store, 10))
          .contains(
              new StateRecord.AskedCount(ScalingTarget.of("web", "blog", "server"), 7),
              new StateRecord.ReplicaSize("web", "", "server", new Allocation(500, 256 << 20)));
    }
    assertRows(release, database);
  }

  private static void assertRows(String release, Database database) throws IOException {
    SqlDecisionLog log = new SqlDecisionLog(database);
    String answer = JSON.writeValueAsString(DecisionsResponse.of(log.find(Decisions.all(100))));
    assertContains("", JSON.readTree(answer), listed(release, database));
    DecisionQuery ofBlog =
        new DecisionQuery(
            Optional.empty(),
            Optional.of("blog"),
            new DecisionQuery.Span(Optional.empty(), Optional.empty()),
            Optional.empty(),
            Optional.empty(),
            100);
    assertThat(log.find(ofBlog).decisions()).hasSize(2);
  }

  /** A later version may add fields. */
  private static void assertContains(String path, JsonNode actual, JsonNode released) {
    if (released.isObject()) {
      released.forEachEntry(
          (key, value) -> assertContains(path + "/" + key, actual.path(key), value));
    } else if (released.isArray()) {
      assertThat(actual.size()).as(path).isEqualTo(released.size());
      for (int i = 0; i < released.size(); i++) {
        assertContains(path + "/" + i, actual.path(i), released.get(i));
      }
    } else {
      assertThat(actual).as(path).isEqualTo(released);
    }
  }

  @Test
  void theErrorBudgetAndWhatWasLearnedAreWhole() throws SQLException {
    Database database = writtenBy("eb7befb");
    List<LastKnownTable.Known> known;
    try (Store store = new Store(database)) {
      known = store.facts(10);
    }
    List<StateRecord> saved = known.stream().map(LastKnownTable.Known::fact).toList();
    assertThat(saved)
        .hasAtLeastOneElementOfType(StateRecord.ResponseTime.class)
        .hasAtLeastOneElementOfType(StateRecord.Acted.class);
    String savedAt =
        known.stream()
            .filter(each -> each.fact() instanceof StateRecord.Document)
            .map(each -> Instant.ofEpochMilli(each.atMillis()).toString())
            .findAny()
            .orElseThrow();
    JsonNode then =
        listed("eb7befb", database)
            .get("decisions")
            .valueStream()
            .filter(decision -> decision.get("time").asText().equals(savedAt))
            .findAny()
            .orElseThrow();

    SloStatus slo = RestoredState.firstDecision(saved).slo().orElseThrow();

    assertThat(slo.served()).isCloseTo(then.at("/service_level/served").asDouble(), within(0.01));
    assertThat(slo.budgetLeft()).isNegative();
    assertThat(slo.learning()).isFalse();
  }

  /** The figures are the release's last answer for {@code bookshop}. */
  @Test
  void budgetHeadroomCapacityAndStartupTimeGoOnInARunningOptimizer() throws SQLException {
    String migrated;
    try (Store store = new Store(writtenBy("9951f2bf"))) {
      List<StateRecord> saved = StoreContract.facts(store, 10);
      assertThat(RestoredState.firstDecision(saved).slo().orElseThrow().served())
          .isCloseTo(27.408, within(0.01));
      migrated =
          saved.stream()
              .flatMap(
                  record ->
                      record instanceof StateRecord.Document document
                              && document.target().app().startsWith("bookshop")
                          ? Stream.of(document.text())
                          : Stream.empty())
              .findAny()
              .orElseThrow();
    }
    Run shop = new Scenario().start();
    shop.installation().store().edit(shop.installation().target(), none -> migrated);

    Decision first = shop.play("15s").lastDecision();

    SloStatus slo = first.slo().orElseThrow();
    assertThat(slo.served()).isCloseTo(99.790, within(0.001));
    assertThat(slo.measured().orElseThrow().lost()).isCloseTo(0.210, within(0.001));
    assertThat(slo.learning()).isFalse();
    assertThat(first.capacity().orElseThrow().requestsPerSecond()).isCloseTo(74.15, within(0.01));
    assertThat(first.parameters().startupDelaySteps() * first.stepSeconds()).isEqualTo(120);
    assertThat(savedAgain(migrated).lines())
        .containsAll(
            migrated
                .lines()
                .filter(
                    line ->
                        !line.matches("replica\\.(startup_seconds|probe_loss|background|trial).*"))
                .toList());
  }

  private static String savedAgain(String document) {
    Checkpoint read = Checkpoint.read(document);
    HeadroomEstimator headroom = new HeadroomEstimator();
    headroom.restore(read.part("headroom"));
    Checkpoint written = new Checkpoint();
    headroom.save(written.part("headroom"));
    CountedState.NONE.exchange(read).exchange(written);
    return written.text();
  }

  @Test
  void aStoreFromBeforeTheChangeOfMigration6GetsItsColumn() throws SQLException {
    Database database = writtenBy("eb7befb");
    ReleasedStore.execute(database, "alter table last_known drop column latency_limit");
    StateRecord limit = new StateRecord.LatencyLimit(0.3, ScalingTarget.of("web", "shop", ""), 80);
    try (Store store = new Store(database)) {
      store.write(List.of(), StoreContract.known(1, limit));
      assertThat(StoreContract.facts(store, 10)).hasAtLeastOneElementOfType(limit.getClass());
    }
  }
}
