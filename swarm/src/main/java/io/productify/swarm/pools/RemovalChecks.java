package io.productify.swarm.pools;

import io.productify.client.Failure;
import io.productify.client.Json;
import io.productify.swarm.docker.Cluster;
import io.productify.swarm.docker.Node;
import io.productify.swarm.docker.Service;
import io.productify.swarm.docker.Task;
import io.productify.swarm.labels.Labels;
import io.productify.swarm.metrics.Signals;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The checks before a machine is drained for its removal. Each fails with the reason why it stays.
 */
final class RemovalChecks {

  private RemovalChecks() {}

  /** Returns the machine that Heat will remove: a failed one first, else the oldest. */
  static Node victim(Pool pool, Cluster cluster, Instant now) {
    for (Service service : cluster.services()) {
      if (cluster.queued(service, pool.name()) > 0) {
        throw new Failure("a replica of " + service.name() + " waits for room");
      }
    }
    if (pool.justGrew(cluster, now)) {
      throw new Failure(
          "the pool has just grown: its cooldown is " + pool.cooldown().toSeconds() + " s");
    }
    if (cluster.nodes().stream()
        .anyMatch(node -> node.isManager() && node.anyLabel("pool").equals(pool.name()))) {
      throw new Failure("a machine of the pool is a manager, and Heat might remove it: demote it");
    }
    List<Node> members =
        pool.members(cluster).stream()
            .filter(node -> node.isReady() || !Departure.RETURNED.isNotedOn(node))
            .toList();
    for (Node node : members) {
      if (!node.isReady()) {
        throw new Failure(
            node.name() + " is down, so it is not known which machine Heat would remove");
      }
    }
    return members.stream()
        .findFirst()
        .orElseThrow(() -> new Failure("no worker has the label pool=" + pool.name()));
  }

  /** Aodh repeats its alarm for some minutes after the load is back. */
  static void requireNoGrowth(String pool, List<String> growing, Cluster cluster) {
    for (Service service : cluster.services()) {
      if (growing.contains(service.name()) && new Labels(service).pool().equals(pool)) {
        throw new Failure(service.name() + " is being scaled up, or its replicas warm up");
      }
    }
  }

  /**
   * A drain moves no task of a global service. Its data is on the node also after it has stopped.
   */
  static void requireNoData(Node node, Cluster cluster) {
    cluster.services().stream()
        .filter(service -> service.spec().has("Mode/Global"))
        .filter(
            service -> cluster.tasksOf(service).anyMatch(task -> task.nodeId().equals(node.id())))
        .forEach(service -> new Labels(service).requireMovable());
  }

  /** Returns the question to the optimizer whether the other nodes can carry the load. */
  static Json question(Node leaving, Stream<Node> others, Cluster cluster, Signals measured) {
    Map<String, Map<String, Double>> nodes = new TreeMap<>();
    Stream.concat(Stream.of(leaving), others)
        .forEach(node -> nodes.put(node.name(), usage(node, cluster, measured)));
    return Json.of(Map.of("node", leaving.name(), "nodes", nodes));
  }

  /** Leaves out the values that are not measured. */
  private static Map<String, Double> usage(Node node, Cluster cluster, Signals measured) {
    List<Task> serving = cluster.tasksOn(node).filter(Task::serves).toList();
    Map<String, Double> usage = new TreeMap<>();
    usage.put("used_bytes", serving.stream().mapToDouble(measured::memoryBytes).sum());
    usage.put("total_bytes", (double) node.size().memoryBytes());
    usage.put("used_cpus", serving.stream().mapToDouble(measured::cpus).sum());
    usage.put("total_cpus", node.size().nanoCpus() / 1e9);
    usage.values().removeIf(value -> !Double.isFinite(value));
    return usage;
  }
}
