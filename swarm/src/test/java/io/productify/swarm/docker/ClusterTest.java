package io.productify.swarm.docker;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.client.Json;
import io.productify.swarm.Made;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterTest {

  /**
   * The reasons are those of a real swarm. Swarm names only the first filter that refuses a node,
   * so a typo can hide.
   */
  @ParameterizedTest
  @CsvSource({
    "insufficient resources on 3 nodes; 1 node not available for new tasks, node.role==worker, 100, default, 1",
    "insufficient resources on 3 nodes, node.role==worker, 101, default, 0",
    "insufficient resources on 3 nodes, node.labels.zoen==a, 1, default, 0",
    "insufficient resources on 1 node, node.hostname == a, 1, default, 0",
    "insufficient resources on 1 node, node.labels.ssd==true, 1, default, 0",
    "insufficient resources on 1 node, node.role==manager, 1, default, 0",
    "max replicas per node limit exceed, node.hostname!=b, 0, default, 1",
    "host-mode port already in use on 3 nodes, node.role==worker, 0, default, 1",
    "scheduling constraints not satisfied on 3 nodes, node.labels.pool==gpu, 500, gpu, 1",
    "scheduling constraints not satisfied on 3 nodes, node.labels.pool==gpu, 0, default, 0",
    "missing plugin on 3 nodes, node.role==worker, 0, default, 0",
    "insufficient resources on 2 nodes; missing plugin on 1 node, node.role==worker, 0, default, 1",
    "insufficient resources on 2 nodes; unsupported platform on 1 node, node.role==worker, 0, default, 1"
  })
  void aTaskIsQueuedOnlyIfAMachineOfThePoolWouldRunIt(
      String reason, String constraint, int bytes, String pool, long queued) {
    Json service =
        Made.service(1).with(Made.CONSTRAINTS, List.of(constraint)).with(Made.MEMORY, bytes);
    Json task =
        Made.task(1, "")
            .with("Status/State", "pending")
            .with("Status/Err", "no suitable node (" + reason + ")");

    assertThat(
            Made.cluster(
                    service,
                    List.of(task, Made.task(2, "a")),
                    Made.node("a").with("Spec/Labels/ssd", "true"))
                .queued(Service.of(service), pool))
        .isEqualTo(queued);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Placement/Platforms | [{Architecture:amd64,OS:linux}] | true",
        "Placement/Platforms | [{Architecture:arm64,OS:linux}] | false",
        "LogDriver | {Name:loki} | true",
        "LogDriver | {Name:splunk} | false",
        "ContainerSpec/Mounts | [{Type:volume}] | true",
        "ContainerSpec/Mounts | [{Type:volume,VolumeOptions:{DriverConfig:{Name:nfs}}}] | false"
      })
  void aMachineHelpsOnlyIfTheMembersOfItsPoolHaveThePlatformAndThePlugins(
      String part, String needs, boolean helps) {
    Json service = Made.service(1).with("Spec/TaskTemplate/" + part, Json.parse(needs).tree());
    Json node =
        Made.node("a")
            .with("Description/Platform", Map.of("Architecture", "x86_64", "OS", "linux"))
            .with(
                "Description/Engine/Plugins",
                List.of(Map.of("Type", "Log", "Name", "loki:latest")));

    assertThat(
            Made.cluster(service, List.of(), node).machineWouldHelp(Service.of(service), "default"))
        .isEqualTo(helps);
  }

  @ParameterizedTest
  @CsvSource({
    "node.ip==10.0.0.0/24, true",
    "node.ip!=10.0.0.0/24, false",
    "node.ip==10.0.0.128/25, false",
    "node.ip==10.0.0.7, true",
    "node.ip!=fd00::/8, true",
    "node.ip!=shop, false",
    "Node.Role==Worker, true",
    "NODE.LABELS.pool==default, true",
    "node.labels.POOL==default, false"
  })
  void aConstraintMeansWhatItMeansToSwarm(String constraint, boolean allows) {
    assertThat(
            Constraint.parse(constraint)
                .allows(Node.of(Made.node("a").with("Status/Addr", "10.0.0.7"))))
        .isEqualTo(allows);
  }

  @Test
  void theRoomIsWhatReservationsLeaveOnActiveNodes() {
    Json service = Made.service(1).with(Made.MEMORY, 30);
    Json task = Made.task(1, "a").with("Spec/Resources/Reservations/MemoryBytes", 41);

    Cluster cluster =
        Made.cluster(
            service,
            List.of(task),
            Made.node("a"),
            Made.node("b"),
            Made.node("c").with("Spec/Availability", "pause"));

    assertThat(cluster.room(Service.of(service))).isEqualTo(1 + 3);
  }

  @ParameterizedTest
  @CsvSource({
    "updating, 99, true",
    "paused, 99, true",
    "rollback_started, 99, true",
    "rollback_paused, 99, true",
    "completed, -1, false",
    "rollback_completed, -1, false",
    "'', -1, true",
    "'', 0, false"
  })
  void anUpdateCountsUntilItIsCompletedAndBeforeSwarmMarksIt(
      String state, int secondsOverdue, boolean unfinished) {
    Json service =
        Made.service(1)
            .with("PreviousSpec/Name", "shop_web")
            .with(Made.MEMORY, 1)
            .with("UpdateStatus/State", state);

    Instant markIsDue = Made.NOW.plusSeconds(5);

    assertThat(Service.of(service).rollout(markIsDue.plusSeconds(secondsOverdue)).isPresent())
        .isEqualTo(unfinished);
  }

  @Test
  void aNewCountKeepsUnknownFieldsAndEveryDigit() {
    String spec =
        "{\"New\":[null,9007199254740993,\"<a>\"],\"Mode\":{\"Replicated\":{\"Replicas\":%d}}}";
    Service service =
        new Service("id", 1, Json.parse(spec.formatted(1)), Json.parse(""), "", Made.NOW);

    assertThat(service.withReplicas(7).spec()).hasToString(spec.formatted(7));
  }

  @Test
  void aTaskThatWaitsBesideAnEmptyMachineIsNotQueued() {
    Json task =
        Made.task(1, "")
            .with("Status/State", "pending")
            .with("Status/Err", "insufficient resources");

    assertThat(
            Made.cluster(Made.service(1), List.of(task), Made.node("a"))
                .queued(Service.of(Made.service(1)), "default"))
        .isZero();
  }
}
