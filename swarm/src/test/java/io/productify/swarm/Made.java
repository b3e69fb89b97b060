package io.productify.swarm;

import io.productify.client.Decision;
import io.productify.client.Json;
import io.productify.client.PlanJson;
import io.productify.swarm.docker.Cluster;
import io.productify.swarm.docker.Node;
import io.productify.swarm.docker.Service;
import io.productify.swarm.docker.Task;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Services, tasks and nodes in the form in which Docker 20.10 returns them. */
public final class Made {

  public static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
  public static final String MEMORY = "Spec/TaskTemplate/Resources/Reservations/MemoryBytes";
  public static final String CONSTRAINTS = "Spec/TaskTemplate/Placement/Constraints";

  private Made() {}

  public static Json service(int replicas) {
    return Json.of(Map.of("ID", "web", "UpdatedAt", NOW.toString()))
        .with("Spec/Name", "shop_web")
        .with("Spec/Mode/Replicated/Replicas", replicas);
  }

  /** Returns a running task of the service. */
  public static Json task(int id, String node) {
    return Json.of(
        Map.of(
            "ID",
            "t" + id,
            "ServiceID",
            "web",
            "NodeID",
            node,
            "DesiredState",
            "running",
            "Status",
            Map.of("State", "running", "Timestamp", NOW.toString())));
  }

  /** Returns a worker of the pool {@code default} with 100 bytes of memory. */
  public static Json node(String name) {
    return Json.of(
            Map.of(
                "ID",
                name,
                "CreatedAt",
                NOW.minusSeconds(86_400).toString(),
                "Spec",
                Map.of(
                    "Role",
                    "worker",
                    "Availability",
                    "active",
                    "Labels",
                    Map.of("pool", "default"))))
        .with("Status/State", "ready")
        .with("Description/Hostname", name)
        .with("Description/Resources/MemoryBytes", 100);
  }

  public static Cluster cluster(Json service, List<Json> tasks, Json... nodes) {
    return new Cluster(
        List.of(Service.of(service)),
        tasks.stream().map(Task::of).toList(),
        Stream.of(nodes).map(Node::of).toList());
  }

  /** Returns a decision for one replica, with further fields. */
  public static Decision decision(Json fields) {
    Json answer = fields.with("desired", List.of(1)).with("step_seconds", 15);
    return new Decision(PlanJson.read(answer, 15), answer, "");
  }
}
