package io.productify.swarm.pools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.productify.client.Failure;
import io.productify.client.Json;
import io.productify.swarm.Made;
import io.productify.swarm.ScriptedOptimizer;
import io.productify.swarm.SimulatedSwarm;
import io.productify.swarm.drain.Mover;
import io.productify.swarm.metrics.Measured;
import io.productify.swarm.metrics.Signals;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A pool of two workers with two cores each. Each runs a replica that uses 1.8 of them. */
class MachinesTest {

  private static final String QUESTION = "/hosts/scale-in-request";

  /** It answers for Heat too. */
  @AutoClose private final ScriptedOptimizer server = new ScriptedOptimizer();

  private final SimulatedSwarm swarm =
      new SimulatedSwarm(
          Made.service(0).with(Made.CONSTRAINTS, List.of("node.role==worker")),
          "ab",
          worker("a"),
          worker("b"),
          Made.node("m").with("Spec/Role", "manager").with("Spec/Labels", Map.of()));
  private final Signals measured = Measured.of(swarm.state().tasks(), 1.8);
  private final Machines machines =
      new Machines(
          Map.of(
              "default",
              new Pool(
                  "default",
                  server.url("/out"),
                  Optional.of(server.url("/in")),
                  Duration.ofMinutes(10))),
          swarm,
          server.client(),
          new Mover(
              swarm,
              new Mover.Timing(Duration.ofSeconds(120), Duration.ofSeconds(20), swarm),
              server.log,
              server.client()::record),
          server.log);

  private static Json worker(String name) {
    return Made.node(name).with("Description/Resources/NanoCPUs", 2_000_000_000);
  }

  private void hook(boolean alarm) {
    if (alarm) {
      machines.scaleIn("default", measured, List.of(), swarm.now());
    } else {
      machines.release("a", measured, swarm.now());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void bothHooksAskWhetherTheRestCanCarryCpuAndMemory(boolean alarm) {
    server.answers.put(QUESTION, "{approved:false,reason:'too full'}");

    assertThatThrownBy(() -> hook(alarm)).hasMessage("too full");

    Json question = server.sent(QUESTION).get(0);
    assertThat(question.at("nodes").fields()).containsOnlyKeys("a", "b");
    assertThat(question.at("nodes/b"))
        .isEqualTo(Json.parse("{used_cpus:1.8,total_cpus:2,used_bytes:1,total_bytes:100}"));
    assertThat(question.is("capacity_only")).isEqualTo(!alarm);
    assertThat(swarm.highestCount()).as("no count was set").isZero();
  }

  @Test
  void aMachineThatWasGivenBackIsInTheLogAndItsShutdownNeedsNoSecondYes() {
    server.answers.put(QUESTION, "{approved:true}");

    hook(true);
    hook(false);

    assertThat(server.sent(QUESTION)).hasSize(1);
    assertThat(server.events())
        .startsWith("drain: done: shop_web 2 -> 3 -> 2", "scale-in: Heat is told to remove a");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void afterAFailedDrainTheNextCallChangesNothing(boolean alarm) {
    server.answers.put(QUESTION, "{approved:true}");
    swarm.startsOn = node -> false;

    assertThatThrownBy(() -> hook(alarm)).hasMessageContaining("it is undone");
    swarm.sleep(Duration.ofMinutes(5));
    assertThatThrownBy(() -> hook(alarm)).hasMessageContaining("the last try with a failed");

    assertThat(swarm.service().replicas()).isEqualTo(2);
    assertThat(server.sent("/in")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void callsThatKeepComingNeverMultiplyReplicasThatCannotStart(boolean alarm) {
    server.answers.put(QUESTION, "{approved:true}");
    swarm.startsOn = node -> false;

    for (int call = 0; call < 4; call++) {
      assertThatThrownBy(() -> hook(alarm)).isInstanceOf(Failure.class);
      swarm.sleep(Duration.ofHours(2));
    }

    assertThat(swarm.highestCount()).as("the highest count").isEqualTo(3);
    assertThat(swarm.service().replicas()).isEqualTo(2);
  }

  @Test
  void aMachineStaysWhileAServiceOfItsPoolGrows() {
    server.answers.put(QUESTION, "{approved:true}");
    List<String> growing = List.of("shop_web");

    assertThatThrownBy(() -> machines.scaleIn("default", measured, growing, swarm.now()))
        .hasMessageContaining("shop_web is being scaled up");
    assertThat(server.sent(QUESTION)).as("a yes would begin a cooldown").isEmpty();

    swarm.deploy(swarm.service().spec().with("Labels/swarmctl.pool", "gpu"), "");
    assertThat(machines.scaleIn("default", measured, growing, swarm.now())).isEqualTo("a");
  }

  @Test
  void aMachineThatHeatRefusesToRemoveTakesReplicasAgainAndIsLeftAlone() {
    server.answers.put(QUESTION, "{approved:true}");
    server.statuses.put("/in", 403);

    assertThatThrownBy(() -> hook(true)).hasMessageContaining("Heat responded with 403");
    assertThat(swarm.node("a").takesTasks()).isTrue();
    assertThatThrownBy(() -> hook(true)).hasMessageContaining("the last try");
  }

  @Test
  void anOrderIsInTheDecisionLog() {
    machines.order("default", swarm.state(), swarm.now());

    assertThat(server.sent("/out")).hasSize(1);
    assertThat(server.events()).containsExactly("order: a machine is requested");
  }

  @Test
  void aMemberWithoutCadvisorGetsAWarning() {
    Signals ofA = Measured.of(swarm.state().tasks().subList(0, 1), 1);

    machines.warnOfUnmeasured(swarm.state(), ofA, Made.NOW.plusSeconds(120));
    assertThat(server.lines).isEmpty();
    machines.warnOfUnmeasured(swarm.state(), ofA, Made.NOW.plusSeconds(121));
    assertThat(server.lines).singleElement().asString().contains("cAdvisor on b", "pull");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aMachineWithTheDataOfAGlobalServiceStaysUnlessThatIsMovable(boolean alarm) {
    server.answers.put(QUESTION, "{approved:true}");
    Json store =
        swarm
            .service()
            .spec()
            .with("Mode", Map.of("Global", Map.of()))
            .with(
                "TaskTemplate/ContainerSpec/Mounts",
                List.of(Map.of("Type", "volume", "Target", "/data")));
    swarm.deploy(store, "");

    assertThatThrownBy(() -> hook(alarm)).hasMessageContainingAll("/data", "swarmctl.movable=true");
    assertThat(swarm.node("a").takesTasks()).isTrue();

    swarm.deploy(store.with("Labels/swarmctl.movable", "true"), "");
    hook(alarm);
    assertThat(swarm.node("a").isDrained()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aBootUndoesOnlyTheDrainOfAShutdown(boolean givenBack) {
    server.answers.put(QUESTION, "{approved:true}");
    hook(givenBack);
    hook(false);

    machines.reactivate("a");
    assertThat(swarm.node("a").isDrained()).isEqualTo(givenBack);

    machines.welcome(swarm.node("a"), swarm.state());
    swarm.update(swarm.node("a"), swarm.node("a").withAvailability("drain").spec());
    assertThat(machines.reactivate("a")).isEqualTo("a keeps the availability drain");
  }
}
