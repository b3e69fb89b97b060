package io.productify.optimizer.adapters.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.productify.optimizer.adapters.recording.FrameStore;
import io.productify.optimizer.adapters.sql.DecisionTable.Row;
import io.productify.optimizer.adapters.sql.LastKnownTable.Known;
import io.productify.optimizer.load.Allocation;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.PluginSamples;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.load.source.Orchestrator;
import io.productify.optimizer.pipeline.Decision.Direction;
import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.pipeline.ShadowPlan;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.engine.reactive.ReactiveState;
import io.productify.optimizer.plan.engine.reactive.Trigger;
import io.productify.optimizer.plan.request.DecisionStamp;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.state.StateRecord;
import io.productify.optimizer.view.decisions.DecisionQuery;
import io.productify.optimizer.view.decisions.Decisions;
import io.productify.optimizer.view.decisions.LogUnavailableException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests for both databases of the decision log. */
abstract class StoreContract {

  private static final long NOW = Decisions.NOON.toEpochMilli();
  private static final DecisionQuery ALL = Decisions.all(100);

  abstract Database database();

  private SqlDecisionLog log() {
    return new SqlDecisionLog(database());
  }

  @BeforeEach
  void empty() throws SQLException {
    try (Connection connection = database().openForWriting();
        Statement statement = connection.createStatement()) {
      connection.setAutoCommit(false);
      Schema.bringUpToDate(connection, database().isSqlite());
      for (String table :
          List.of("decisions", "decision_shadows", "last_known", "recorded_frames")) {
        statement.execute("delete from " + table);
      }
      connection.commit();
    }
  }

  private void write(DecisionSummary... decisions) {
    List<Row> rows = new ArrayList<>();
    for (DecisionSummary decision : decisions) {
      rows.add(Row.of(decision));
    }
    write(rows);
  }

  private void write(List<Row> rows) {
    try (Store store = new Store(database())) {
      store.write(rows, List.of());
    }
  }

  @Test
  void namesakesKeepTheirOwnDecisionsAndFacts() {
    Identity identity =
        new Identity(
            "shop",
            "staging",
            "front",
            Optional.of(new NamedLoad("caddy", "shop:443")),
            LabelMatcher.parseAll("path!='/a,b'"));
    ScalingTarget staging = ScalingTarget.of("web", identity, "server");
    ScalingTarget plain = ScalingTarget.of("web", "shop", "server");
    write(Decisions.of(1, plain, 5), Decisions.of(2, staging, 2));
    StateRecord[] facts = {
      new StateRecord.ReplicaSize("web", plain.sizeOwner(), "server", new Allocation(500, 64)),
      new StateRecord.ReplicaSize("web", staging.sizeOwner(), "server", new Allocation(4000, 64)),
      new StateRecord.AskedCount(plain, 1),
      new StateRecord.AskedCount(staging, 2)
    };

    try (Store store = new Store(database())) {
      store.write(List.of(), known(NOW, facts));
      assertThat(facts(store, 10)).containsExactlyInAnyOrder(facts);
    }
    assertThat(log().find(ofApp(staging.app())).decisions())
        .extracting(decision -> decision.target().identity())
        .containsExactly(identity);
    assertThat(found(ofApp("shop"))).containsExactly(Decisions.id(2), Decisions.id(1));
  }

  private static DecisionQuery ofApp(String app) {
    return new DecisionQuery(
        Optional.empty(),
        Optional.of(app),
        DecisionQuery.Span.ALL,
        Optional.empty(),
        Optional.empty(),
        10);
  }

  private List<String> found(DecisionQuery query) {
    return ids(log().find(query));
  }

  private static List<String> ids(DecisionQuery.Page page) {
    return page.decisions().stream().map(decision -> decision.stamp().decisionId()).toList();
  }

  @Test
  void aDecisionComesBackAsItWentIn() {
    write(Decisions.planned(1, 5));
    assertThat(log().find(ALL).decisions()).containsExactly(Decisions.planned(1, 5));
    assertThat(log().decision(Decisions.id(1))).contains(Decisions.planned(1, 5));
  }

  @Test
  void aRequestWithoutAnAnswerComesBackAsItWentIn() {
    write(Decisions.failed(1));
    assertThat(log().decision(Decisions.id(1))).contains(Decisions.failed(1));
  }

  @Test
  void anUnknownKeyHasNoDecisionAndNoInputs() {
    assertThat(log().decision("never")).isEmpty();
  }

  @Test
  void newestComesFirstAndOfOneMomentTheHighestKey() {
    DecisionSummary first = Decisions.planned(2, 5);
    write(Decisions.planned(1, 5), first, Decisions.planned(3, 5));
    assertThat(found(ALL)).containsExactly(Decisions.id(3), Decisions.id(2), Decisions.id(1));
  }

  @Test
  void filtersByGroupAndApplication() {
    write(
        Decisions.of(1, ScalingTarget.of("web", "shop", "t"), 5),
        Decisions.of(2, ScalingTarget.of("web", "blog", "t"), 5),
        Decisions.of(3, ScalingTarget.of("", "shop", "t"), 5));
    assertThat(found(where(Optional.of("web"), Optional.empty())))
        .containsExactly(Decisions.id(2), Decisions.id(1));
    assertThat(found(where(Optional.empty(), Optional.of("shop"))))
        .containsExactly(Decisions.id(3), Decisions.id(1));
    assertThat(found(where(Optional.of(""), Optional.of("shop")))).containsExactly(Decisions.id(3));
    assertThat(found(where(Optional.of("' or 1=1 --"), Optional.empty()))).isEmpty();
  }

  private static DecisionQuery where(Optional<String> group, Optional<String> app) {
    return new DecisionQuery(
        group, app, DecisionQuery.Span.ALL, Optional.empty(), Optional.empty(), 100);
  }

  @Test
  void aSpanHoldsItsFirstMomentAndNotItsEnd() {
    write(Decisions.planned(1, 5), Decisions.planned(2, 5), Decisions.planned(3, 5));
    DecisionQuery.Span span =
        new DecisionQuery.Span(
            Optional.of(Decisions.NOON.plusSeconds(1)), Optional.of(Decisions.NOON.plusSeconds(3)));
    assertThat(
            found(
                new DecisionQuery(
                    Optional.empty(),
                    Optional.empty(),
                    span,
                    Optional.empty(),
                    Optional.empty(),
                    100)))
        .containsExactly(Decisions.id(2), Decisions.id(1));
  }

  @Test
  void aFailedRequestScaledNothing() {
    write(
        Decisions.planned(1, 5),
        Decisions.planned(2, 2),
        Decisions.planned(3, 3),
        Decisions.failed(4));
    assertThat(found(towards(Direction.UP))).containsExactly(Decisions.id(1));
    assertThat(found(towards(Direction.DOWN))).containsExactly(Decisions.id(2));
    assertThat(found(towards(Direction.NONE))).containsExactly(Decisions.id(4), Decisions.id(3));
  }

  private static DecisionQuery towards(Direction direction) {
    return new DecisionQuery(
        Optional.empty(),
        Optional.empty(),
        DecisionQuery.Span.ALL,
        Optional.of(direction),
        Optional.empty(),
        100);
  }

  @Test
  void pagesMeetWithoutGapOrOverlapAndTheLastHasNoNext() {
    write(Decisions.planned(1, 5), Decisions.planned(2, 5), Decisions.planned(3, 5));
    DecisionQuery.Page page = log().find(Decisions.all(2));
    assertThat(ids(page)).containsExactly(Decisions.id(3), Decisions.id(2));
    assertThat(page.next()).isPresent();
    DecisionQuery.Page last =
        log()
            .find(
                new DecisionQuery(
                    Optional.empty(),
                    Optional.empty(),
                    DecisionQuery.Span.ALL,
                    Optional.empty(),
                    page.next(),
                    1));
    assertThat(ids(last)).containsExactly(Decisions.id(1));
    assertThat(last.next()).isEmpty();
  }

  @Test
  void shadowsAreJoinedWhetherTheyComeBeforeOrAfterTheirDecision() {
    ShadowPlan before = shadow("proportional", List.of(6, 6), "");
    ShadowPlan after = shadow("exact", List.of(), "too late");
    write(List.of(Row.of(before, NOW)));
    write(Decisions.planned(1, 5));
    write(List.of(Row.of(after, NOW)));
    assertThat(log().decision(Decisions.id(1)).orElseThrow().shadows())
        .containsExactly(after, before);
  }

  private static ShadowPlan shadow(String engine, List<Integer> planned, String failure) {
    return new ShadowPlan(
        Decisions.id(1),
        Decisions.planned(1, 5).target(),
        engine,
        planned.isEmpty() ? ShadowPlan.Outcome.FAILED : ShadowPlan.Outcome.PLANNED,
        planned,
        failure,
        1.5);
  }

  @Test
  void writingTwiceLeavesOneRowTheLater() {
    write(Decisions.planned(1, 5), Decisions.planned(1, 6));
    write(Decisions.planned(1, 6));
    assertThat(log().find(ALL).decisions()).containsExactly(Decisions.planned(1, 6));
  }

  static List<Known> known(long atMillis, StateRecord... facts) {
    return Stream.of(facts).map(fact -> new Known(fact, atMillis)).toList();
  }

  static List<StateRecord> facts(Store store, int limit) {
    return store.facts(limit).stream().map(Known::fact).toList();
  }

  @Test
  void ofTwoInstancesTheLaterChangeStaysWhoeverWritesLast() {
    ScalingTarget shop = ScalingTarget.of("web", "shop", "server");
    try (Store one = new Store(database());
        Store other = new Store(database())) {
      other.write(List.of(), known(NOW + 1, new StateRecord.AskedCount(shop, 8)));
      one.write(List.of(), known(NOW, new StateRecord.AskedCount(shop, 4)));
      assertThat(facts(one, 10)).containsExactly(new StateRecord.AskedCount(shop, 8));
    }
  }

  @Test
  void anInstanceIsToldWhatOthersWroteOfAnApplicationAndNothingElse() {
    ScalingTarget shop = ScalingTarget.of("web", "shop", "server");
    StateRecord.Acted acted =
        new StateRecord.Acted(shop, new ReactiveState.Acted(4, 7, Decisions.NOON), Set.of());
    StateRecord.ReplicaSize size =
        new StateRecord.ReplicaSize("web", "", "server", new Allocation(500, 64));
    StateRecord.ResponseTime responseTime = new StateRecord.ResponseTime("shop", 0.25);
    StateRecord limit = new StateRecord.LatencyLimit(0.3, shop, 80);
    try (Store one = new Store(database());
        Store other = new Store(database())) {
      one.write(
          List.of(),
          known(
              NOW,
              acted,
              size,
              responseTime,
              limit,
              new StateRecord.AskedCount(ScalingTarget.of("web", "blog", "server"), 9)));
      other.write(List.of(), known(NOW, new StateRecord.AskedCount(shop, 7)));

      assertThat(other.factsOfOthers(shop))
          .containsExactlyInAnyOrderElementsOf(known(NOW, acted, size, responseTime, limit));
      assertThat(one.another().factsOfOthers(shop))
          .containsExactlyElementsOf(known(NOW, new StateRecord.AskedCount(shop, 7)));
    }
  }

  @Test
  void aNameIsReadWholeByItsLoad() {
    ScalingTarget.Placement place = new ScalingTarget.Placement("id", "prod", "shop", "web", "");
    StateRecord name =
        new StateRecord.Name(
            new ScalingTarget("", "shop~1", "shop"),
            "load",
            new StateRecord.Name.Check(place, "check", "matchers", "web/shop~2"),
            "",
            true);
    try (Store one = new Store(database());
        Store other = new Store(database())) {
      one.write(List.of(), known(NOW, name));

      assertThat(other.namesOfOthers("load")).containsExactlyElementsOf(known(NOW, name));
      assertThat(other.namesOfOthers("another")).isEmpty();
      assertThat(one.facts(10)).containsExactlyElementsOf(known(NOW, name));
    }
  }

  @Test
  void factsReplaceEachOtherByTheirKeyAndTheNewestAreRead() {
    ScalingTarget shop = ScalingTarget.of("web", "shop", "server");
    try (Store store = new Store(database())) {
      store.write(
          List.of(),
          known(
              NOW,
              new StateRecord.ReplicaSize("web", "", "server", new Allocation(1, 2)),
              new StateRecord.ResponseTime("shop", 0.25),
              new StateRecord.AskedCount(shop, 4)));
      store.write(
          List.of(),
          known(NOW, new StateRecord.ReplicaSize("web", "", "server", new Allocation(500, 64))));
      store.write(
          List.of(),
          known(NOW + 1, new StateRecord.ReplicaSize("new", "", "server", new Allocation(7, 8))));
      assertThat(facts(store, 10))
          .containsExactlyInAnyOrder(
              new StateRecord.ReplicaSize("web", "", "server", new Allocation(500, 64)),
              new StateRecord.ReplicaSize("new", "", "server", new Allocation(7, 8)),
              new StateRecord.ResponseTime("shop", 0.25),
              new StateRecord.AskedCount(shop, 4));
      assertThat(facts(store, 1))
          .contains(new StateRecord.ReplicaSize("new", "", "server", new Allocation(7, 8)))
          .hasSize(3);
    }
  }

  @Test
  void theLastChangeOfACountComesBackAsItWentIn() {
    ScalingTarget shop = ScalingTarget.of("web", "shop", "server");
    StateRecord.Acted first =
        new StateRecord.Acted(
            shop, new ReactiveState.Acted(9, 7, Decisions.NOON.minusMillis(7)), Set.of());
    StateRecord.Acted last =
        new StateRecord.Acted(
            shop,
            new ReactiveState.Acted(4, 7, Decisions.NOON),
            Set.of(Trigger.MAX_CPU, Trigger.THROTTLE));
    try (Store store = new Store(database())) {
      store.write(List.of(), known(NOW, first, new StateRecord.AskedCount(shop, 7)));
      assertThat(facts(store, 10)).contains(first, new StateRecord.AskedCount(shop, 7));
      store.write(List.of(), known(NOW + 1, last));
      assertThat(facts(store, 10))
          .containsExactlyInAnyOrder(last, new StateRecord.AskedCount(shop, 7));
    }
  }

  @Test
  void aDocumentIsWrittenOnlyOverTheVersionThatItsAuthorReadOrWrote() {
    ScalingTarget shop = ScalingTarget.of("web", "shop", "server");
    try (Store one = new Store(database());
        Store other = new Store(database())) {
      one.write(List.of(), known(NOW, new StateRecord.Document(shop, 0, 1, "first")));
      one.write(List.of(), known(NOW, new StateRecord.Document(shop, 0, 1, "second")));
      StateRecord second = new StateRecord.Document(shop, 2, 1, "second");

      other.write(List.of(), known(NOW + 9, new StateRecord.Document(shop, 1, 1, "stale")));
      one.write(List.of(), known(NOW + 9, new StateRecord.Document(shop, 0, 2, "forgotten")));
      assertThat(other.takeConflicts()).containsExactly(second);
      assertThat(one.takeConflicts()).containsExactly(second);
      assertThat(other.factsOfOthers(shop)).isEqualTo(known(NOW, second));

      other.write(List.of(), known(NOW - 9, new StateRecord.Document(shop, 2, 1, "third")));
      one.write(List.of(), known(NOW + 9, new StateRecord.Document(shop, 0, 1, "overtaken")));
      assertThat(facts(one, 10)).containsExactly(new StateRecord.Document(shop, 3, 1, "third"));
    }
  }

  @Test
  void whatIsOldIsForgottenInSmallBatchesAndNothingElse() {
    List<Row> rows = new ArrayList<>();
    for (int n = 0; n < DecisionTable.DELETED + 2; n++) {
      rows.add(Row.of(Decisions.planned(n, 5)));
    }
    rows.add(Row.of(shadow("exact", List.of(5), ""), NOW));
    long newest = NOW + 1000L * (DecisionTable.DELETED + 1);
    try (Store store = new Store(database())) {
      store.write(rows, List.of());
      assertThat(store.deleteBefore(newest, DecisionTable.DELETED))
          .isEqualTo(DecisionTable.DELETED);
      assertThat(store.deleteBefore(newest, DecisionTable.DELETED)).isOne();
    }
    assertThat(found(ALL)).containsExactly(Decisions.id(DecisionTable.DELETED + 1));
    assertThat(count("decision_shadows")).isZero();
  }

  private long count(String table) {
    try (Connection connection = database().openForReading();
        Statement statement = connection.createStatement();
        var result = statement.executeQuery("select count(*) from " + table)) {
      result.next();
      return result.getLong(1);
    } catch (SQLException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void aStoreOfANewerVersionIsLeftAlone() throws Exception {
    try (Connection connection = database().openForWriting();
        Statement statement = connection.createStatement()) {
      statement.execute("insert into decision_log_version (version) values (99)");
    }
    try {
      assertThat(catchThrowable(() -> write(Decisions.planned(1, 5))))
          .isInstanceOf(LogUnavailableException.class)
          .hasMessageContaining("version 99")
          .hasMessageContaining("newer optimizer");
    } finally {
      try (Connection connection = database().openForWriting();
          Statement statement = connection.createStatement()) {
        statement.execute("delete from decision_log_version where version = 99");
      }
    }
  }

  @Test
  void aLatencyLimitReachesOtherInstances() {
    ScalingTarget shop = ScalingTarget.of("web", "shop", "server");
    StateRecord limit = new StateRecord.LatencyLimit(0.2, shop, 40.5);
    try (Store one = new Store(database());
        Store other = new Store(database())) {
      one.write(List.of(), known(NOW, limit));
      assertThat(other.factsOfOthers(shop)).isEqualTo(known(NOW, limit));
    }
  }

  private List<Integer> framesOfEachSegment(ScalingTarget target) {
    List<Integer> sizes = new ArrayList<>();
    new FrameTable(database())
        .read(target, Decisions.NOON.plusSeconds(60), bodies -> sizes.add(bodies.size()));
    return sizes;
  }

  /** Each row counts as 1,000 bytes. */
  @Test
  void aSegmentEndsAtAMissingFrameAndTheOldestFramesMakeRoom() {
    ScalingTarget shop = ScalingTarget.of("web", "shop", "server");
    try (Store store = new Store(database())) {
      store.writeFrames(
          IntStream.of(0, 1, 2, 10, 11, 13, 20)
              .mapToObj(second ->
                  new FrameStore.Row(
                      shop,
                      Decisions.NOON.plusSeconds(second),
                      "segment" + second / 10,
                      second % 10,
                      new byte[800]))
              .toList());

      store.trimFrames(0, 7000);
      assertThat(framesOfEachSegment(shop)).containsExactly(1, 2, 3);
      store.trimFrames(0, 4000);
      assertThat(framesOfEachSegment(shop)).containsExactly(1, 2);
      store.trimFrames(NOW + 15_000, 4000);
      assertThat(framesOfEachSegment(shop)).containsExactly(1);
    }
  }

  @Test
  void aDecisionOnCpuIsReadAsOne() {
    ScalingTarget cpu =
        ScalingTarget.of(
            "prod",
            new Identity(
                "shop",
                "prod",
                "deployment",
                Optional.of(NamedLoad.cpu(Orchestrator.KUBERNETES)),
                List.of()),
            "");
    write(
        DecisionSummary.ofEvent(
            new DecisionStamp("a", Decisions.NOON),
            cpu,
            new PlanRequest.Check("load", "kubernetes", new PluginSamples("", List.of())),
            new PlanRequest.Counts(1, 0, new Limits(1, 2)),
            "held"));

    assertThat(log().decision("a").orElseThrow().target().identity()).isEqualTo(cpu.identity());
  }
}
