package io.productify.swarm.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.productify.client.Json;
import io.productify.swarm.Made;
import io.productify.swarm.ScriptedOptimizer;
import io.productify.swarm.SimulatedSwarm;
import io.productify.swarm.drain.DeployRoom;
import io.productify.swarm.drain.Move;
import io.productify.swarm.drain.Mover;
import io.productify.swarm.metrics.Signals;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Cycles of a minute for a labelled service with ten replicas. */
class WatchLoopTest {

  private static final Duration INTERVAL = Duration.ofMinutes(1);

  @AutoClose private final ScriptedOptimizer optimizer = new ScriptedOptimizer();
  private final SimulatedSwarm swarm =
      new SimulatedSwarm(
          Made.service(0).with("Spec/Labels", Map.of("swarmctl.enable", "true")),
          "aaaabbbccc",
          Made.node("a").with("Spec/Labels/rack", "r1"),
          Made.node("b"),
          Made.node("c").with("Spec/Availability", "pause"));
  private WatchLoop loop = loop(false);

  private WatchLoop loop(boolean dryRun) {
    return new WatchLoop(
        new WatchLoop.Setup(swarm, () -> Signals.NONE, optimizer.client(), INTERVAL, dryRun, swarm),
        optimizer.log);
  }

  private void label(String name, String value) {
    swarm.deploy(swarm.service().spec().with("Labels/swarmctl." + name, value), "");
  }

  /** Runs a cycle in which the optimizer answers a count, and returns the count after it. */
  private int cycle(int answer) {
    return cycle("{desired:[" + answer + "]}");
  }

  private int cycle(String answer) {
    optimizer.answers.put("/optimize", answer.replace("{desired", "{step_seconds:60,desired"));
    loop.cycle();
    swarm.sleep(INTERVAL);
    return swarm.service().replicas();
  }

  private Json lastRequest() {
    List<Json> sent = optimizer.sent("/optimize");
    return sent.get(sent.size() - 1);
  }

  @Test
  void theAnswerIsAppliedOnlyToALabelledServiceAndNotInADryRun() {
    assertThat(cycle(12)).isEqualTo(12);
    loop = loop(true);
    assertThat(cycle(14)).isEqualTo(12);
    loop = loop(false);
    label("enable", "false");
    assertThat(cycle(14)).isEqualTo(12);
  }

  @Test
  void anExaminationAsksOnlyForItsServicesAndWaitsForAnswersThatOutlastTheCycle() {
    optimizer.statuses.put("/optimize", 500);
    loop =
        new WatchLoop(
            new WatchLoop.Setup(
                swarm, () -> Signals.NONE, optimizer.client(), Duration.ZERO, true, swarm),
            optimizer.log);

    loop.examine(any -> false);
    assertThat(optimizer.sent("/optimize")).isEmpty();

    loop.examine(any -> true);
    assertThat(loop.rows()).extracting(Row::why).singleElement().asString().contains("500");
  }

  @Test
  void theRoomForADeployStaysForItsHoldAndTheCountMayRise() {
    assertThat(cycle(10)).isEqualTo(10);
    DeployRoom.of(swarm.service(), swarm.now())
        .make(swarm.service(), Duration.ofMinutes(10), swarm, swarm);

    assertThat(cycle(10)).isEqualTo(11);
    assertThat(lastRequest().toString()).doesNotContain("deploy_room");
    assertThat(cycle(12)).isEqualTo(12);
    swarm.sleep(Duration.ofMinutes(10));
    assertThat(cycle(10)).isEqualTo(10);
  }

  @Test
  void theCountStaysWhileTheOptimizerOrDockerFails() {
    assertThat(cycle("<html>")).isEqualTo(10);
    assertThat(cycle(0)).isEqualTo(10);
    swarm.outage(Duration.ofSeconds(1));
    assertThatThrownBy(() -> cycle(1)).hasMessageContaining("leader");
    assertThat(swarm.service().replicas()).isEqualTo(10);
  }

  @ParameterizedTest
  @CsvSource({
    "pool, default, 14",
    "max_replicas, 12, 12",
    "max_replicas, 5, 10",
    "min_replicas, 20, 20",
    "enabled, false, 10"
  })
  void withoutAPlanTheCountRisesToTheFloorsAsFarAsTheLabelsAllow(
      String name, String value, int count) {
    cycle("{desired:[10],floors:{start:'" + swarm.now() + "',step_seconds:120,counts:[10,14]}}");
    assertThat(cycle("<html>")).isEqualTo(10);
    label(name, value);

    assertThat(cycle("<html>")).isEqualTo(count);
    assertThat(loop.rows())
        .singleElement()
        .matches(row -> row.count() == count && row.decision().isEmpty());
  }

  @Test
  void whilePrometheusIsDownTheFloorsRaiseWhatTheReactiveRulesLeave() {
    String floors = "floors:{start:'" + swarm.now() + "',step_seconds:3600,counts:[14]";
    String standIn = "{desired:[10],no_change:true," + floors + ",without_load:true}}";

    assertThat(List.of(cycle("{desired:[10]," + floors + "}}"), cycle(standIn), cycle(standIn)))
        .containsExactly(10, 10, 14);
  }

  @Test
  void whileTheOptimizerObservesNeitherTheMinimumNorADeployIsActedOn() {
    label("min_replicas", "12");
    assertThat(cycle("{desired:[10],no_change:true}")).isEqualTo(10);

    swarm.deploy(
        swarm.service().withReplicas(1).spec().with("TaskTemplate/ForceUpdate", 1), "completed");

    assertThat(List.of(cycle("{desired:[1],no_change:true}"), cycle("<html>"))).containsOnly(1);
  }

  @Test
  void withoutAPlanADeployIsUndoneAndAChangeByHandIsNot() {
    cycle(10);
    swarm.deploy(
        swarm.service().withReplicas(1).spec().with("TaskTemplate/ForceUpdate", 1), "completed");
    assertThat(cycle("<html>")).isEqualTo(10);

    swarm.deploy(swarm.service().withReplicas(6).spec(), "");
    assertThat(cycle("<html>")).isEqualTo(6);
  }

  @ParameterizedTest
  @CsvSource({"10, updating, active_deployment", "0, '', scaled to 0 by hand"})
  void aHoldAsksForNoPlanAndIsInTheDecisionLog(int count, String update, String why) {
    swarm.deploy(swarm.service().withReplicas(count).spec(), update);

    assertThat(cycle(5)).isEqualTo(count);
    assertThat(optimizer.sent("/optimize")).isEmpty();
    assertThat(optimizer.events()).singleElement().asString().startsWith("hold: ").contains(why);
  }

  @Test
  void replicasWarmUpForAsLongAsTheOptimizerSays() {
    String answer = "{desired:[12],rules:{warm_up_seconds:150}}";
    for (int cycle = 0; cycle < 4; cycle++) {
      cycle(answer);
    }
    assertThat(lastRequest().number("signals/values/warming_up")).as("after 180 s").isEqualTo(2);
    cycle(answer);
    assertThat(lastRequest().has("signals/values/warming_up")).isFalse();
  }

  @Test
  void aServiceGrowsFromItsScaleUpUntilItsReplicasAreWarm() {
    List<Boolean> grows = new ArrayList<>();
    for (int count : new int[] {10, 12, 12, 12, 11}) {
      cycle("{desired:[" + count + "],rules:{warm_up_seconds:30}}");
      grows.add(loop.rows().get(0).grows());
    }

    assertThat(grows).containsExactly(false, true, true, false, false);
  }

  /** The worked example of the plugin's stabilizer. */
  @Test
  void toleranceAndWindowHoldTheCountAsOnNomad() {
    label("scale_down_tolerance_percent", "10");
    label("scale_down_stabilization", "5m");
    Instant start = swarm.now();

    assertThat(List.of(cycle(10), cycle(9), cycle(8), cycle(7), cycle(7), cycle(7)))
        .containsExactly(10, 10, 10, 10, 10, 7);
    assertThat(optimizer.events())
        .hasSize(4)
        .startsWith(
            "hold: held at 10 (9 is within scale_down_tolerance_percent)",
            "hold: held at 10 (until " + start.plusSeconds(300) + ", then 8)");
    assertThat(lastRequest().texts("overrides")).containsOnlyKeys("pool");
  }

  @Test
  void aWindowDelaysNeitherTheUndoingOfADeployNorAnythingIfItIsMistyped() {
    label("scale_up_stabilization", "1h");
    cycle(10);
    swarm.deploy(
        swarm.service().withReplicas(1).spec().with("TaskTemplate/ForceUpdate", 1), "completed");
    assertThat(cycle(10)).isEqualTo(10);

    label("scale_up_stabilization", "soon");
    assertThat(List.of(cycle(10), cycle(11))).endsWith(11);
    assertThat(optimizer.lines)
        .filteredOn(line -> line.contains("soon: the label is ignored"))
        .hasSize(1);
  }

  @Test
  void theShareOfNodesGetsTheNodesAndGoesToZeroAndBack() {
    label("engine", "node-share");

    assertThat(List.of(cycle(0), cycle(2))).containsExactly(0, 2);
    assertThat(lastRequest().number("min_replicas")).isZero();
    assertThat(lastRequest().at("nodes/a").toString())
        .contains("\"schedulable\":true", "\"rack\":\"r1\"");
    assertThat(lastRequest().is("nodes/c/schedulable")).isFalse();
  }

  @Test
  void aThresholdForConnectionsThatNothingCountsIsIgnoredWithAWarning() {
    label("scale_down_connections", "5");
    cycle(10);

    assertThat(lastRequest().texts("overrides")).containsOnlyKeys("pool");
    assertThat(optimizer.lines)
        .singleElement()
        .asString()
        .contains("scale_down_connections", "Traefik 2");
  }

  @Test
  void aStuckMoveLetsTheCountRiseButNotFall() {
    swarm.startsOn = "a"::equals;
    Mover mover =
        new Mover(
            swarm, new Mover.Timing(INTERVAL, Duration.ZERO, swarm), optimizer.log, event -> {});
    Move drain = Move.drain(swarm.node("a"), swarm.state(), Signals.NONE, swarm.now());
    assertThatThrownBy(() -> mover.run(drain, "a")).hasMessageContaining("not over");

    assertThat(List.of(cycle(5), cycle(20))).containsExactly(14, 20);
  }

  @Test
  void theWorkersOfAQueueGetNoReactiveRulesAndGoToZeroAndBack() {
    label("max_wait", "2m");
    label("min_replicas", "0");

    assertThat(List.of(cycle(0), cycle(2))).containsExactly(0, 2);
    assertThat(lastRequest().text("overrides/max_wait")).isEqualTo("2m");
    assertThat(lastRequest().text("engine")).isEqualTo("milp");
  }

  @Test
  void aLastingConflictIsReportedOnceAndTriedEverMoreRarely() {
    List<Integer> tries = new ArrayList<>();
    swarm.beforeCall = call -> label("pool", "default");
    optimizer.answers.put("/optimize", "{step_seconds:60,desired:[12],decision_id:d}");

    for (int second = 0; second < 400; second += 20) {
      int calls = swarm.calls();
      loop.cycle();
      if (swarm.calls() > calls + 1) {
        tries.add(second);
      }
      swarm.sleep(Duration.ofSeconds(20));
    }

    assertThat(tries).containsExactly(0, 20, 40, 80, 160, 280);
    assertThat(optimizer.lines).singleElement().asString().contains("out of sequence");
    assertThat(loop.rows().get(0).why()).contains("out of sequence");
    swarm.beforeCall = call -> {};
    assertThat(cycle(12)).isEqualTo(12);
    assertThat(optimizer.lines).last().isEqualTo("shop_web: recovered");
  }

  @Test
  void aServiceThatIsNoLongerWatchedLeavesNoRowAndNoWarningBehind() {
    cycle("<html>");
    label("enable", "false");
    cycle(10);
    assertThat(loop.rows()).isEmpty();

    label("enable", "true");
    cycle("<html>");
    assertThat(optimizer.lines).filteredOn(line -> line.contains("not scaled")).hasSize(2);
  }
}
