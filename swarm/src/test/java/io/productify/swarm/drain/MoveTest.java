package io.productify.swarm.drain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.productify.client.Json;
import io.productify.swarm.Made;
import io.productify.swarm.docker.Cluster;
import io.productify.swarm.metrics.Signals;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MoveTest {

  /** Nodes a, b and c with 100 bytes each; each letter is a replica on that node. */
  private static Cluster cluster(String places, int bytes) {
    List<Json> tasks =
        IntStream.range(0, places.length())
            .mapToObj(i ->
                Made.task(i, places.substring(i, i + 1))
                    .with("Spec/Resources/Reservations/MemoryBytes", bytes))
            .toList();
    return Made.cluster(
        Made.service(tasks.size()).with(Made.MEMORY, bytes),
        tasks,
        Made.node("a"),
        Made.node("b"),
        Made.node("c"));
  }

  private static Move drain(Cluster cluster) {
    return Move.drain(cluster.requireNode("a"), cluster, Signals.NONE, Made.NOW);
  }

  @Test
  void aDrainAddsAsManyReplicasAsTheNodeHoldsIfAllOfThemFit() {
    assertThat(drain(cluster("aabc", 50)).surges())
        .containsExactly(new Move.Surge("shop_web", 4, 6));
    assertThatThrownBy(() -> drain(cluster("aabbc", 50))).hasMessageContaining("room");
  }

  @ParameterizedTest
  @CsvSource({
    "aaabbb, 0, 2",
    "aaaaaaa, 0, 4",
    "aaabc, 0, 1",
    "aabbc, 0, 0",
    "a, 0, 0",
    "aaaaaa, 100, 2"
  })
  void aRebalanceMovesReplicasUntilNodesDifferByOneOrAreFull(String places, int bytes, int moved) {
    Cluster cluster = cluster(places, bytes);

    Optional<Move> move = Move.rebalance(cluster.services().get(0), cluster, Made.NOW);

    assertThat(move.map(found -> found.surges().get(0).raised() - places.length()).orElse(0))
        .isEqualTo(moved);
  }

  private static Cluster twoOnA(Json service) {
    return Made.cluster(
        service, List.of(Made.task(1, "a"), Made.task(2, "a")), Made.node("a"), Made.node("b"));
  }

  @ParameterizedTest
  @CsvSource({
    "volume, false, , false",
    "bind, false, , false",
    "volume, false, false, false",
    "volume, false, true, true",
    "bind, true, , true",
    "tmpfs, false, , true"
  })
  void aReplicaThatCanWriteToAMountMovesOnlyIfALabelAllowsIt(
      String type, boolean readOnly, String label, boolean moves) {
    Cluster cluster =
        twoOnA(
            Made.service(2)
                .with("Spec/Labels", label == null ? Map.of() : Map.of("swarmctl.movable", label))
                .with(
                    "Spec/TaskTemplate/ContainerSpec/Mounts",
                    List.of(Map.of("Type", type, "ReadOnly", readOnly, "Target", "/data"))));

    if (moves) {
      assertThat(drain(cluster).surges()).hasSize(1);
    } else {
      assertThatThrownBy(() -> drain(cluster)).hasMessageContainingAll("/data", "swarmctl.movable");
      assertThatThrownBy(() -> Move.rebalance(cluster.services().get(0), cluster, Made.NOW))
          .hasMessageContaining("/data");
    }
  }

  @Test
  void aServiceWhoseTasksAreNeverReplacedIsNotMoved() {
    Cluster cluster =
        twoOnA(Made.service(2).with("Spec/TaskTemplate/RestartPolicy/Condition", "none"));

    assertThatThrownBy(() -> drain(cluster)).hasMessageContaining("restart condition none");
  }

  @Test
  void aServiceWithAPlacementPreferenceIsNotRebalanced() {
    Cluster cluster =
        twoOnA(
            Made.service(2)
                .with(
                    "Spec/TaskTemplate/Placement/Preferences",
                    List.of(Map.of("Spread", Map.of("SpreadDescriptor", "node.labels.zone")))));

    assertThat(Move.rebalance(cluster.services().get(0), cluster, Made.NOW)).isEmpty();
  }

  @Test
  void aNodeWithARunningJobIsNotDrained() {
    Json job = Made.service(1).with("Spec/Mode", Map.of("ReplicatedJob", Map.of()));
    Json task = Made.task(1, "a").with("DesiredState", "complete");

    assertThatThrownBy(() -> drain(Made.cluster(job, List.of(task), Made.node("a"))))
        .hasMessageContaining("job");
    assertThat(
            drain(Made.cluster(job, List.of(task.with("Status/State", "complete")), Made.node("a")))
                .surges())
        .isEmpty();
  }
}
