package io.productify.optimizer.adapters.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.productify.optimizer.adapters.documents.OldDocuments;
import io.productify.optimizer.adapters.json.DecisionsResponse;
import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.headroom.HeadroomEstimator;
import io.productify.optimizer.learn.headroom.SloStatus;
import io.productify.optimizer.load.Allocation;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.pipeline.Decision;
import io.productify.optimizer.pipeline.RestoredState;
import io.productify.optimizer.plan.learning.Learned;
import io.productify.optimizer.simulation.Run;
import io.productify.optimizer.simulation.Scenario;
import io.productify.optimizer.simulation.service.ServiceProfile;
import io.productify.optimizer.state.ApplicationRegistry;
import io.productify.optimizer.state.StateRecord;
import io.productify.optimizer.state.StateStore;
import io.productify.optimizer.view.decisions.DecisionQuery;
import io.productify.optimizer.view.decisions.Decisions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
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

  /** The scores of headroom rules that no longer exist, and the fit of the error curve. */
  private static final String REMOVED =
      "headroom\\.rule\\.(yesterday|three_days|last_week|two_weeks)_.*|replica\\.histogram\\.steepness .*";

  private static final ObjectMapper JSON = new ObjectMapper();

  /** Returns a database with what a release has written. */
  abstract Database writtenBy(String release) throws SQLException;

  private static JsonNode listed(String release, Database database) {
    return ReleasedStore.listed(release, database.isSqlite() ? "sqlite" : "postgresql");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"dca8f1a", "eb7befb", "9951f2bf", "ceeef472", "382c7073", "06ccf107", "65656c0d"})
  void allRowsAreReadAfterTheUpdate(String release) throws SQLException, IOException {
    Database database = writtenBy(release);
    try (Store store = new Store(database)) {
      assertThat(StoreContract.facts(store, 10))
          .contains(
              new StateRecord.AskedCount(ScalingTarget.of("web", "blog", "server"), 7),
              new StateRecord.ReplicaSize("web", "", "server", new Allocation(500, 256 << 20)));
    }
    assertRows(release, database);
  }

  @Test
  void withoutTheUpdateTheLastReleaseIsReadAndAnOlderOneNamesTheRemedy()
      throws SQLException, IOException {
    assertRows("65656c0d", writtenBy("65656c0d"));
    SqlDecisionLog old = new SqlDecisionLog(writtenBy("382c7073"));
    assertThatThrownBy(() -> old.find(Decisions.all(1)))
        .hasMessageContaining("start the optimizer on it once");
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
  void aRequestThatTellsItsJobFindsWhatWasLearnedWithoutIt() throws SQLException {
    ApplicationRegistry states = new ApplicationRegistry(10, StateStore.NONE);
    try (Store store = new Store(writtenBy("9951f2bf"))) {
      StoreContract.facts(store, 10).forEach(states::restore);
    }
    Optional<NamedLoad> load = Optional.of(new NamedLoad("http", "bookshop"));
    ScalingTarget stated =
        ScalingTarget.of("web", new Identity("bookshop", "", "", load, List.of()), "server")
            .at(new ScalingTarget.Placement("id", "prod", "bookshop", "web", "server"));

    ScalingTarget named =
        states.names().assign(stated, "load", Instant.EPOCH).toCompletableFuture().join();

    assertThat(named.app()).isEqualTo("bookshop~494cd9b3");
    assertThat(states.document(named)).contains("replica.highest_rate");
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
      migrated = documentOf("bookshop", saved);
    }

    Decision first = firstDecision(new Scenario(), migrated);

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
                .filter(line -> !line.matches(REMOVED))
                .filter(line ->
                    !line.matches(
                        "replica\\.(capacity|startup_seconds|probe_loss|background|trial).*"))
                .toList());
  }

  /** The figures are the release's last answer for {@code bookshop}. */
  @Test
  void theDocumentOfAServiceGoesOnInARunningOptimizer() throws SQLException {
    String document = documentOf("bookshop", "ceeef472");

    Decision first = firstDecision(new Scenario(), document);

    SloStatus slo = first.slo().orElseThrow();
    assertThat(slo.served()).isCloseTo(97.182, within(0.01));
    assertThat(slo.measured().orElseThrow().lost()).isCloseTo(2.818, within(0.01));
    assertThat(first.capacity().orElseThrow().requestsPerSecond())
        .as("with room below a rate that was tested")
        .isCloseTo(0.8 * 72.76, within(0.01));
    assertThat(first.parameters().startupDelaySteps() * first.stepSeconds()).isEqualTo(60);
    assertThat(savedAgain(document).lines()).containsAll(unmigrated(document));
  }

  /** The figures are the release's last answer for {@code mailer}. */
  @Test
  void theDocumentOfAQueueGoesOnInARunningOptimizer() throws SQLException {
    String document = documentOf("mailer", "ceeef472");

    Decision first = firstDecision(new Scenario().queue("1m").load(second -> 0.1), document);

    SloStatus slo = first.slo().orElseThrow();
    assertThat(slo.served()).isCloseTo(88.082, within(0.01));
    assertThat(slo.measured().orElseThrow().lost()).isCloseTo(11.918, within(0.01));
    assertThat(first.reason()).contains("of 22.1 items/s (learned");
    assertThat(savedAgain(document).lines()).containsAll(unmigrated(document));
  }

  /** The release has proven 35.8 requests/s, and these replicas serve 16. */
  @Test
  void withoutSightADocumentOpensWholeAndItsCapacityIsNotUsed() {
    String document =
        OldDocuments.converted(
            new String(ReleasedStore.bytes("382c7073", "learned.txt"), StandardCharsets.UTF_8));
    Decision inside =
        firstDecision(new Scenario().service(new ServiceProfile().countsInside()), document);

    assertThat(firstDecision(new Scenario(), document).capacity().orElseThrow().requestsPerSecond())
        .as("without the release's tenth on top, and with room")
        .isCloseTo(0.8 * 35.76 / 1.1, within(0.01));
    assertThat(inside.capacity().orElseThrow().requestsPerSecond()).isLessThan(16);
    assertThat(inside.slo().orElseThrow().served()).isCloseTo(99.9905, within(0.001));
    assertThat(savedAgain(document).lines()).containsAll(unmigrated(document));
  }

  /**
   * {@code OldDocumentsTest} and {@code ReleasedDocumentTest} show what becomes of the other lines.
   */
  private static List<String> unmigrated(String document) {
    return document
        .lines()
        .filter(line -> !line.matches(REMOVED))
        .filter(line ->
            !line.matches(
                "(replica\\.(outage|doubt|former_rate|former_stretch|suspect|cost|version|capacity|concurrency_limit|highest_rate|stretch|since|limit|probe\\.replicas)|outcomes\\.refused)[ .].*"))
        .toList();
  }

  private String documentOf(String app, String release) throws SQLException {
    try (Store store = new Store(writtenBy(release))) {
      return documentOf(app, StoreContract.facts(store, 10));
    }
  }

  private static String documentOf(String app, List<StateRecord> saved) {
    return saved.stream()
        .flatMap(record ->
            record instanceof StateRecord.Document document
                    && document.target().app().startsWith(app)
                ? Stream.of(document.text())
                : Stream.empty())
        .findAny()
        .orElseThrow();
  }

  private static Decision firstDecision(Scenario scenario, String document) {
    Run run = scenario.start();
    run.installation().store().edit(run.installation().target(), none -> document);
    return run.play("15s").lastDecision();
  }

  private static String savedAgain(String document) {
    Checkpoint read = Checkpoint.read(OldDocuments.converted(document));
    HeadroomEstimator headroom = new HeadroomEstimator();
    headroom.restore(read.part("headroom"));
    Checkpoint written = new Checkpoint();
    headroom.save(written.part("headroom"));
    Learned.NONE.load(read).save(written);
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
