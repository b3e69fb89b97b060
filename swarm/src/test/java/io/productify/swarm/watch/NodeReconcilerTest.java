package io.productify.swarm.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.client.Json;
import io.productify.swarm.Made;
import io.productify.swarm.ScriptedOptimizer;
import io.productify.swarm.SimulatedSwarm;
import io.productify.swarm.docker.DockerFailure;
import io.productify.swarm.docker.Node;
import io.productify.swarm.drain.Move;
import io.productify.swarm.drain.Mover;
import io.productify.swarm.metrics.Signals;
import io.productify.swarm.pools.Machines;
import io.productify.swarm.pools.Pool;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Two nodes have joined, two are dead and two have an abandoned move. */
class NodeReconcilerTest {

  @AutoClose private final ScriptedOptimizer server = new ScriptedOptimizer();
  private final SimulatedSwarm swarm =
      new SimulatedSwarm(
          Made.service(0),
          "",
          joined("new1"),
          joined("new2"),
          dead("dead1"),
          dead("dead2"),
          abandoned("left1"),
          abandoned("left2"));
  private final Pool pool =
      new Pool("default", server.url("/out"), Optional.empty(), Duration.ofMinutes(10));
  private final Mover mover =
      new Mover(
          swarm, new Mover.Timing(Duration.ZERO, Duration.ZERO, swarm), server.log, event -> {});
  private final NodeReconciler nodes =
      new NodeReconciler(
          new Machines(Map.of("default", pool), swarm, server.client(), mover, server.log),
          1,
          swarm,
          Runnable::run);
  private final List<String> refused = new ArrayList<>();

  private static Json joined(String name) {
    return Made.node(name)
        .with("Spec/Labels", Map.of())
        .with("Description/Engine/Labels/pool", "default");
  }

  private static Json dead(String name) {
    return Made.node(name).with("Status/State", "down").with("Spec/Labels/lifecycle", "ephemeral");
  }

  private static Json abandoned(String name) {
    return Made.node(name).with("Spec/Labels/swarmctl.move", "{node:" + name + "}");
  }

  private void refuseTheFirstOfEachKind() {
    swarm.beforeWriting =
        node -> {
          if (node.endsWith("1")) {
            refused.add(node);
            throw new DockerFailure("Docker refused: update out of sequence");
          }
        };
  }

  private void cycles(int count) {
    for (int cycle = 0; cycle < count; cycle++) {
      nodes.after(swarm.state(), List.of(), Signals.NONE);
      swarm.sleep(Duration.ofSeconds(20));
    }
  }

  @Test
  void aNodeThatCannotBeWrittenHoldsUpNoOther() {
    refuseTheFirstOfEachKind();

    cycles(1);

    assertThat(swarm.node("new2").label("pool")).isEqualTo("default");
    assertThat(swarm.state().nodes()).extracting(Node::id).doesNotContain("dead2");
    assertThat(Move.notedOn(swarm.node("left2"))).isEmpty();
  }

  @Test
  void itIsNamedOnceAndTriedEverMoreRarelyUntilItIsWritten() {
    refuseTheFirstOfEachKind();

    cycles(20);

    for (String node : List.of("new1", "dead1", "left1")) {
      // After 0, 20, 40, 80, 160 and 280 s.
      assertThat(refused).filteredOn(node::equals).hasSize(6);
      assertThat(server.lines)
          .filteredOn(line -> line.contains(node))
          .singleElement()
          .asString()
          .contains("out of sequence");
    }
    swarm.beforeWriting = node -> {};
    cycles(1);
    assertThat(swarm.node("new1").label("pool")).isEqualTo("default");
    assertThat(swarm.state().nodes()).extracting(Node::id).doesNotContain("dead1");
    assertThat(Move.notedOn(swarm.node("left1"))).isEmpty();
  }

  @Test
  void aFailureThatComesBackIsNamedAgain() {
    for (int round = 0; round < 2; round++) {
      refuseTheFirstOfEachKind();
      cycles(1);
      swarm.beforeWriting = node -> {};
      cycles(1);
      swarm.update(swarm.node("new1"), swarm.node("new1").withLabel("pool", "").spec());
    }

    assertThat(server.lines)
        .filteredOn(line -> line.startsWith("warning") && line.contains("new1"))
        .hasSize(2);
  }
}
