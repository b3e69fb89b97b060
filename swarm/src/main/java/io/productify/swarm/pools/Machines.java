package io.productify.swarm.pools;

import io.productify.swarm.Failure;
import io.productify.swarm.Json;
import io.productify.swarm.Log;
import io.productify.swarm.docker.Cluster;
import io.productify.swarm.docker.Docker;
import io.productify.swarm.docker.Node;
import io.productify.swarm.docker.Service;
import io.productify.swarm.docker.Task;
import io.productify.swarm.drain.Move;
import io.productify.swarm.drain.Mover;
import io.productify.swarm.metrics.Signals;
import io.productify.swarm.optimizer.Optimizer;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Adds machines to pools, and takes them away after a drain. */
public record Machines(Map<String, Pool> pools, Docker docker, Optimizer optimizer, Log log) {

  /** Orders one machine, unless the last one may still come. */
  public void order(String name, Cluster cluster, Instant now) {
    Pool pool = pools.get(name);
    if (pool == null) {
      log.warn(
          "pool " + name,
          "it needs another machine, and is not in the pools file: add a node by hand");
      return;
    }
    if (!pool.mayOrder(cluster, now)) {
      return;
    }
    pool.members(cluster).stream()
        .filter(node -> node.isReady() && node.isDrained())
        .forEach(
            node ->
                log.warn(
                    node.name(),
                    "it is drained while its pool needs room: make it active if it is to stay"));
    long unanswered = pool.unanswered(cluster);
    // Noted first, and with the version that was read: two daemons then order one machine.
    Node manager =
        cluster.nodes().stream()
            .filter(Node::isManager)
            .min(Comparator.comparing(Node::id))
            .orElseThrow();
    docker.update(
        manager,
        manager.withLabel(
            pool.orderLabel(),
            Json.of(Map.of("at", now.toEpochMilli(), "tries", unanswered + 1)).toString()));
    int status = Pool.signal(pool.scaleOut());
    if (status / 100 != 2) {
      throw new Failure(
          "Heat answered " + status + " to the order of a machine: check scale_out_url");
    }
    log.info(
        "pool "
            + name
            + ": a machine is ordered"
            + (unanswered > 0
                ? "; none has joined after the last order, so look at the events of the stack"
                : ""));
  }

  /**
   * Copies the pool of a new machine from its engine into a node label, which a worker cannot set
   * itself.
   */
  public void welcome(Cluster cluster) {
    for (Pool pool : pools.values()) {
      for (Node node : pool.members(cluster)) {
        if (node.label("pool").isEmpty()) {
          docker.update(node, node.withLabel("pool", pool.name()));
          log.info("pool " + pool.name() + ": " + node.name() + " has joined");
        }
      }
    }
  }

  /**
   * Gives a machine back: checks, victim, drain, and only then the signal. Fails with the reason if
   * the machine stays.
   *
   * @param limit time for the moved replicas to start
   * @return the name of the node
   */
  public String scaleIn(String name, Signals measured, Duration limit) {
    Pool pool = pools.get(name);
    if (pool == null || pool.scaleIn().isEmpty()) {
      throw new Failure("the pools file has no scale_in_url for pool " + name);
    }
    Cluster cluster = docker.cluster();
    Node victim = victim(pool, cluster, Instant.now());
    Move move = Move.drain(victim, cluster, measured, Instant.now());
    Map<String, Map<String, Double>> memory = new TreeMap<>();
    pool.members(cluster).stream()
        .filter(node -> node.takesTasks() || node.equals(victim))
        .forEach(node -> memory.put(node.name(), memory(node, cluster, measured)));
    optimizer.requireScaleIn(Json.of(Map.of("pool", name, "node", victim.name(), "nodes", memory)));
    new Mover(docker, move, limit, log).run();
    // Without a clear refusal the node stays drained, because Heat may remove it.
    int status = Pool.signal(pool.scaleIn().get());
    if (status / 100 == 4) {
      Node drained = docker.cluster().requireNode(victim.id());
      docker.update(drained, drained.spec().with("Availability", victim.availability()));
    }
    if (status / 100 != 2) {
      throw new Failure("Heat answered " + status + ": check scale_in_url");
    }
    return victim.name();
  }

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
    // A drained node that is down was given back before.
    List<Node> members =
        pool.members(cluster).stream().filter(node -> node.isReady() || !node.isDrained()).toList();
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

  private static Map<String, Double> memory(Node node, Cluster cluster, Signals measured) {
    double used =
        cluster.tasksOn(node).filter(Task::serves).mapToDouble(measured::memoryBytes).sum();
    return Double.isNaN(used)
        ? Map.of()
        : Map.of("used_bytes", used, "total_bytes", (double) node.size().memoryBytes());
  }
}
