package io.productify.optimizer.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.load.NodeSource;
import io.productify.optimizer.load.NodeSource.ClusterNode;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Signal;
import io.productify.optimizer.load.SignalReading;
import io.productify.optimizer.load.SignalSource;
import io.productify.optimizer.pipeline.Decision.Mode;
import io.productify.optimizer.pipeline.nodes.NodeDemand;
import io.productify.optimizer.pipeline.nodes.NodeShare;
import io.productify.optimizer.pipeline.nodes.NodeShareEngine;
import io.productify.optimizer.pipeline.nodes.PoolRules;
import io.productify.optimizer.plan.engine.Engine;
import io.productify.optimizer.plan.engine.Hold;
import io.productify.optimizer.plan.engine.Hybrid;
import io.productify.optimizer.plan.engine.Proportional;
import io.productify.optimizer.plan.engine.Reactive;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.engine.policy.PolicyCatalog;
import io.productify.optimizer.plan.engine.reactive.ReactiveState;
import io.productify.optimizer.plan.limits.PolicyResolver;
import io.productify.optimizer.plan.request.DecisionStamp;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.request.StageTimer;
import io.productify.optimizer.state.ApplicationRegistry;
import io.productify.optimizer.state.StateRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What is read for which engine, and what an answer says where it cannot be read. */
class EngineNeedsTest {

  private static final MetricsSource NO_LOAD =
      query ->
          CompletableFuture.failedFuture(
              new MetricsUnavailableException("down", List.of("pfy_total_requests")));
  private static final NodeSource NO_NODES =
      now ->
          CompletableFuture.failedFuture(new MetricsUnavailableException("down", List.of("nodes")));

  private final Map<Signal, Double> signals = new EnumMap<>(Signal.class);
  private final List<String> warnings = new ArrayList<>();
  private final List<String> newPools = new ArrayList<>();
  private final List<StateRecord> saved = new ArrayList<>();
  private ApplicationRegistry memory = memory();
  private final NodeDemand hosts =
      new NodeDemand(PoolRules.DEFAULT, (book, pool) -> newPools.add(pool));
  private PolicyCatalog book =
      new PolicyCatalog(Map.of("scale_up_duration", 30), Map.of(), Map.of());
  private NodeSource nodes = NO_NODES;
  private int signalReads;
  private Mode mode = Mode.SERVE;

  @BeforeEach
  void idle() {
    signals.put(Signal.AVERAGE_CPU, 10.0);
    signals.put(Signal.MAX_CPU, 20.0);
    signals.put(Signal.MEASURED, 10.0);
    signals.put(Signal.AVERAGE_LIMIT_MEMORY, 20.0);
    signals.put(Signal.MAX_LIMIT_MEMORY, 25.0);
    signals.put(Signal.FAILED, 0.0);
  }

  private Decision ask(Engine engine, int current, int second) {
    return ask(engine, NO_LOAD, current, second);
  }

  private Decision ask(Engine engine, MetricsSource load, int current, int second) {
    SignalSource reader =
        (target, now) -> {
          signalReads++;
          Map<Signal, SignalReading.Sample> samples = new EnumMap<>(Signal.class);
          signals.forEach((signal, value) ->
              samples.put(signal, new SignalReading.Sample(value, now.getEpochSecond())));
          return CompletableFuture.completedFuture(new SignalReading(samples));
        };
    SignalCollector clusterSignals =
        new SignalCollector(
            reader,
            new NodeShare(now -> nodes.nodes(now), warnings::add),
            new PolicyResolver(() -> book, warnings::add));
    PlanningPipeline pipeline =
        Pipelines.pipeline(
            Pipelines.sources(load, Pipelines.NO_HISTORY, app -> LocalCalendar.UTC, clusterSignals),
            Pipelines.deciders(List.of(engine), engine, new Committer(mode, hosts, memory)));
    PlanRequest request =
        Pipelines.request(
            current,
            new Limits(1, 10),
            new PlanRequest.Options(60, Optional.of(engine.name()), Map.of()));
    Instant now = Pipelines.NOW.plusSeconds(second);
    return Recorder.NONE
        .plan(
            pipeline,
            pipeline
                .settings()
                .context(
                    request, new DecisionStamp("id", now), new StageTimer(() -> 0, 0, 3_600_000)))
        .toCompletableFuture()
        .join();
  }

  private static NodeSource nodes(int count) {
    ClusterNode node =
        new ClusterNode("n", true, new ClusterNode.Place("", "default", "dc1"), Optional.empty());
    return now -> CompletableFuture.completedFuture(Collections.nCopies(count, node));
  }

  @Test
  void nodeShareWorksForAServiceWithoutTrafficMetrics() {
    nodes = nodes(13);
    book = new PolicyCatalog(Map.of("node_percentage", 50), Map.of(), Map.of());
    Decision answer = ask(new NodeShareEngine(), 4, 0);
    assertThat(answer.desired()).containsOnly(6);
    assertThat(answer.reason()).isEqualTo("node share: 50 % of 13 eligible nodes is 6");
    assertThat(ShortReason.of(answer)).endsWith("node share: 50 % of 13 eligible nodes");
    assertThat(answer.fallback()).isFalse();
    assertThat(signalReads).isZero();
  }

  @Test
  void nodesThatCannotBeReadHoldTheCount() {
    book = new PolicyCatalog(Map.of("node_percentage", 50), Map.of(), Map.of());
    Decision answer = ask(new NodeShareEngine(), 4, 0);
    assertThat(answer.desired()).containsOnly(4);
    assertThat(answer.fallback()).isTrue();
    assertThat(answer.reason()).contains("the nodes cannot be read");
    assertThat(ShortReason.of(answer)).contains("no plan, as the nodes cannot be read");
  }

  @Test
  void aStaticCountNeedsNoNodes() {
    book = new PolicyCatalog(Map.of("node_static_servers", 5), Map.of(), Map.of());
    assertThat(ask(new NodeShareEngine(), 4, 0).desired()).containsOnly(5);
  }

  @Test
  void aShareThatMakesNoSenseIsWarnedOfAndHolds() {
    nodes = nodes(13);
    book = new PolicyCatalog(Map.of("node_percentage", 500), Map.of(), Map.of());
    assertThat(ask(new NodeShareEngine(), 4, 0).desired()).containsOnly(4);
    assertThat(warnings).containsExactly("node share: percentage must be 1 to 100, was 500");
  }

  @Test
  void anEngineThatNeedsNoSignalsReadsNone() {
    ask(new Hold(), 4, 0);
    ask(new Proportional(), Pipelines.source(Pipelines.window(250)), 3, 0);
    assertThat(signalReads).isZero();
  }

  @Test
  void reactiveScalesDownAfterFiveIdleMinutesAndThenCoolsDown() {
    Engine reactive = new Reactive();
    assertThat(ask(reactive, 5, 0).desired()).containsOnly(5);
    assertThat(ask(reactive, 5, 299).desired()).containsOnly(5);
    Decision removed = ask(reactive, 5, 300);
    assertThat(removed.desired()).containsOnly(3);
    assertThat(removed.reason())
        .startsWith("reactive: -2: idle: average cpu 10.0, average memory 20.0");
    Decision after = ask(reactive, 3, 301);
    assertThat(after.desired()).containsOnly(3);
    assertThat(after.reason())
        .isEqualTo(
            "reactive: no change (blocked by cooldown_down): cooldown: 1 of 300 s since replicas"
                + " were removed");
  }

  @Test
  void reactiveHoldsWhereNothingCanBeRead() {
    signals.clear();
    Decision answer = ask(new Reactive(), 5, 0);
    assertThat(answer.desired()).containsOnly(5);
    assertThat(answer.fallback()).isFalse();
    assertThat(answer.reason())
        .isEqualTo(
            "reactive: no change (blocked by missing_signal): there is no average cpu: no removal");
  }

  @Test
  void aCountRaisedByHandIsAdoptedAndSaidSo() {
    Engine reactive = new Reactive();
    signals.put(Signal.AVERAGE_CPU, 50.0);
    ask(reactive, 5, 0);
    Decision answer = ask(reactive, 8, 30);
    assertThat(answer.desired()).containsOnly(8);
    assertThat(answer.reason()).endsWith("raised by hand from 5 to 8: adopted");
    assertThat(ask(reactive, 8, 60).reason()).doesNotContain("by hand");
  }

  /** The agent tells what runs: a group that crashes has 0, whatever is wanted of it. */
  @Test
  void aGroupOfWhichNothingRunsIsLeftAloneBelowTheLowestCountToo() {
    signals.put(Signal.MAX_CPU, 99.0);
    Decision answer = ask(new Reactive(), 0, 0);
    assertThat(answer.desired()).containsOnly(0);
    assertThat(answer.noChange()).isTrue();
    assertThat(answer.plan().corrections()).isEmpty();
  }

  @Test
  void aCrashIsNobodysHandAndTheTargetIsThatOfBefore() {
    Engine reactive = new Reactive();
    signals.put(Signal.AVERAGE_CPU, 50.0);
    ask(reactive, 5, 0);
    assertThat(ask(reactive, 0, 10).reason()).doesNotContain("by hand");
    assertThat(ask(reactive, 5, 20).reason()).doesNotContain("by hand");
    ask(reactive, 0, 30);
    assertThat(ask(reactive, 3, 40).reason()).endsWith("lowered by hand from 5 to 3: adopted");
  }

  @Test
  void aCountThatNothingAsksToChangeIsLeftAsItIs() {
    signals.put(Signal.AVERAGE_CPU, 50.0);
    assertThat(ask(new Reactive(), 10, 0).noChange()).isTrue();
    signals.put(Signal.MAX_CPU, 99.0);
    assertThat(ask(new Reactive(), 9, 60).noChange()).isFalse();
  }

  @Test
  void aCountAboveTheHighestIsNotLeft() {
    signals.put(Signal.AVERAGE_CPU, 50.0);
    Decision answer = ask(new Reactive(), 11, 0);
    assertThat(answer.desired()).containsOnly(10);
    assertThat(answer.noChange()).isFalse();
  }

  @Test
  void whatObserveModeDoesNotServeStartsNoCooldown() {
    mode = Mode.OBSERVE;
    Engine reactive = new Reactive();
    ask(reactive, 5, 0);
    assertThat(ask(reactive, 5, 300).reason())
        .startsWith("observe mode: would have set 3; reactive: -2");
    assertThat(ask(reactive, 5, 301).reason())
        .startsWith("observe mode: would have set 3; reactive: -2");
  }

  @Test
  void aChangeOfOursThatIsUnderWayIsNobodysHand() {
    Engine reactive = new Reactive();
    signals.put(Signal.MAX_CPU, 99.0);
    assertThat(ask(reactive, 5, 0).desired()).containsOnly(8);
    signals.put(Signal.MAX_CPU, 50.0);
    assertThat(ask(reactive, 5, 15).reason()).doesNotContain("lowered");
  }

  private ApplicationRegistry memory() {
    return new ApplicationRegistry(10, (record, since) -> saved.add(record));
  }

  private void restart() {
    memory = memory();
    saved.forEach(memory::restore);
  }

  @Test
  void aRestartWithinTheCooldownDoesNotActASecondTime() {
    Engine reactive = new Reactive();
    ask(reactive, 5, 0);
    assertThat(ask(reactive, 5, 300).desired()).containsOnly(3);
    restart();
    ask(reactive, 3, 310);
    assertThat(ask(reactive, 3, 599).reason())
        .contains("blocked by cooldown_down", "cooldown: 299 of 300 s");
    memory = memory();
    ask(reactive, 3, 0);
    assertThat(ask(reactive, 3, 599).desired()).as("with nothing kept").containsOnly(2);
  }

  @Test
  void anOrderWhoseAnswerWasLostIsGivenAgainAndOneThatWasHeardIsNot() {
    Engine reactive = new Reactive();
    signals.put(Signal.AVERAGE_CPU, 71.0);
    ask(reactive, 5, 0);
    assertThat(ask(reactive, 5, 30).desired()).containsOnly(6);
    assertThat(ask(reactive, 5, 32).desired()).containsOnly(6);
    assertThat(ask(reactive, 6, 34).reason())
        .contains("blocked by cooldown_up", "cooldown: 2 of 120 s");
  }

  @Test
  void aTriggerThatActedBeforeARestartIsMutedAfterIt() {
    Engine reactive = new Reactive();
    signals.put(Signal.AVERAGE_CPU, 71.0);
    ask(reactive, 5, 0);
    assertThat(ask(reactive, 5, 30).desired()).containsOnly(6);
    restart();
    ask(reactive, 6, 130);
    // The cooldown of 120 s is over, and that of the trigger, 180 s, is not.
    assertThat(ask(reactive, 6, 209).reason()).contains("trigger_cooldown");
    assertThat(ask(reactive, 6, 210).desired()).containsOnly(7);
  }

  @Test
  void whatAnotherInstanceDecidedMeanwhileCountsAndWhatItDecidedBeforeDoesNot() {
    Engine reactive = new Reactive();
    ScalingTarget shop = ScalingTarget.of("web", "shop", "server");
    signals.put(Signal.MAX_CPU, 99.0);
    assertThat(ask(reactive, 5, 0).desired()).containsOnly(8);
    signals.put(Signal.MAX_CPU, 50.0);
    memory.restore(
        new StateRecord.Acted(
            shop, new ReactiveState.Acted(8, 7, Pipelines.NOW.minusSeconds(1)), Set.of()));
    assertThat(ask(reactive, 8, 10).reason()).contains("blocked by cooldown_up");
    memory.restore(
        new StateRecord.Acted(
            shop, new ReactiveState.Acted(8, 7, Pipelines.NOW.plusSeconds(20)), Set.of()));
    assertThat(ask(reactive, 7, 30).reason()).contains("blocked by cooldown_down");
    memory = memory();
    memory.restore(new StateRecord.AskedCount(shop, 4));
    assertThat(ask(reactive, 5, 40).reason()).contains("raised by hand from 4 to 5: adopted");
  }

  @Test
  void atTheHighestCountAPoolWantsHosts() {
    signals.put(Signal.MAX_CPU, 99.0);
    ask(new Reactive(), 10, 0);
    assertThat(hosts.wanted("default", Pipelines.NOW)).isTrue();
    assertThat(hosts.shortfallReplicas("default", Pipelines.NOW)).isEqualTo(3);
    assertThat(newPools).containsExactly("default");
    assertThat(hosts.wanted("gpu", Pipelines.NOW)).isFalse();
  }

  @Test
  void anApplicationOfThePoolGpuThatIsStuckGrowsThatPoolAlone() {
    book = new PolicyCatalog(Map.of("pool", "gpu"), Map.of(), Map.of());
    signals.put(Signal.AVERAGE_CPU, 50.0);
    signals.put(Signal.QUEUED, 2.0);
    Engine reactive = new Reactive();
    // Stuck from the 61st second, and wanted from the third evaluation in a row on.
    for (int second : new int[] {0, 61, 71}) {
      ask(reactive, 5, second);
      assertThat(hosts.wanted("gpu", Pipelines.NOW.plusSeconds(second))).isFalse();
    }
    ask(reactive, 5, 81);
    assertThat(hosts.wanted("gpu", Pipelines.NOW.plusSeconds(81))).isTrue();
    assertThat(hosts.shortfallReplicas("gpu", Pipelines.NOW.plusSeconds(81))).isEqualTo(2);
    assertThat(hosts.wanted("default", Pipelines.NOW.plusSeconds(81))).isFalse();
  }

  @Test
  void hybridIsRaisedByAnEmergencyAndHeldWhereTheRulesHold() {
    Engine hybrid = new Hybrid(new Proportional());
    MetricsSource load = Pipelines.source(Pipelines.window(100));
    signals.put(Signal.MAX_CPU, 99.0);
    assertThat(ask(hybrid, load, 4, 0).desired()[0]).isEqualTo(7);
    signals.clear();
    Decision held = ask(hybrid, load, 7, 250);
    assertThat(held.desired()).containsOnly(7);
    assertThat(held.reason()).contains("requests/s").contains("missing_signal");
  }
}
