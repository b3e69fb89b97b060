package io.productify.swarm.watch;

import io.productify.client.Failure;
import io.productify.client.Log;
import io.productify.swarm.Time;
import io.productify.swarm.docker.Cluster;
import io.productify.swarm.docker.Docker;
import io.productify.swarm.docker.Node;
import io.productify.swarm.docker.Service;
import io.productify.swarm.drain.Move;
import io.productify.swarm.labels.Labels;
import io.productify.swarm.metrics.Signals;
import io.productify.swarm.pools.Machines;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;

/**
 * The work on nodes after each cycle. Each kind runs beside the cycles, and only once at a time.
 */
public final class NodeReconciler {

  private final Machines machines;

  private final int deadCycles;
  private final Docker docker;
  private final Log log;
  private final Time time;
  private final Executor threads;
  private final Attempts attempts;
  private final Set<String> running = ConcurrentHashMap.newKeySet();
  private final Map<String, Integer> cyclesDown = new HashMap<>();
  private Set<String> balancedOver = Set.of();

  /**
   * Prepares the work.
   *
   * @param deadCycles cycles in a row after which an ephemeral node that is down is removed
   */
  public NodeReconciler(Machines machines, int deadCycles, Time time, Executor threads) {
    this.time = time;
    this.threads = threads;
    this.machines = machines;

    this.deadCycles = deadCycles;
    this.docker = machines.docker();
    this.log = machines.log();
    this.attempts = new Attempts(time, log);
  }

  /** Starts the work that a cycle has found. */
  public void after(Cluster cluster, List<Row> rows, Signals measured) {
    rows.stream()
        .flatMap(row -> row.machinesFor().stream())
        .distinct()
        .forEach(pool ->
            start("order for pool " + pool, () -> machines.order(pool, cluster, time.now())));
    start(
        "nodes",
        () -> {
          machines.warnOfUnmeasured(cluster, measured, time.now());
          for (Node node : cluster.nodes()) {
            attempts.run("labels of node " + named(node), () -> machines.welcome(node, cluster));
          }
          removeDead(cluster);
        });
    start(
        "moves",
        () -> {
          for (Node node : cluster.nodes()) {
            attempts.run(
                "abandoned move of " + named(node), () -> machines.mover().recover(node, cluster));
          }
          rebalance(cluster);
        });
  }

  /** A machine that has joined again leaves a dead node of the same name. */
  private static String named(Node node) {
    return node.name() + " (" + node.id() + ")";
  }

  private void start(String name, Runnable work) {
    if (running.add(name)) {
      threads.execute(() -> {
        try {
          attempts.run(name, work);
        } finally {
          running.remove(name);
        }
      });
    }
  }

  private void removeDead(Cluster cluster) {
    List<Node> dead =
        cluster.nodes().stream()
            .filter(node ->
                node.state().equals("down")
                    && !node.isManager()
                    // Its note holds counts that are not restored yet.
                    && Move.notedOn(node).isEmpty()
                    && node.anyLabel("lifecycle").equals("ephemeral"))
            .toList();
    cyclesDown.keySet().retainAll(dead.stream().map(Node::id).toList());
    for (Node node : dead) {
      if (cyclesDown.merge(node.id(), 1, Integer::sum) >= deadCycles) {
        attempts.run("removal of " + named(node), () -> remove(node));
      }
    }
  }

  private void remove(Node node) {
    docker.remove(node);
    log.info(
        node.name()
            + ": removed, because it is ephemeral and was down for "
            + deadCycles
            + " cycles");
  }

  /**
   * Rebalances the services that ask for it, once for each node that begins to take tasks or enters
   * a pool.
   */
  private void rebalance(Cluster cluster) {
    Set<String> nodes =
        cluster.nodes().stream()
            .filter(Node::takesTasks)
            .map(node -> node.id() + node.label("pool"))
            .collect(Collectors.toSet());
    boolean joined = !balancedOver.isEmpty() && !balancedOver.containsAll(nodes);
    balancedOver = nodes;
    for (Service service : cluster.services()) {
      if (joined && new Labels(service).has("rebalance")) {
        try {
          Cluster current = docker.cluster();
          Move.rebalance(current.requireService(service.id()), current, time.now())
              .ifPresent(
                  move -> machines.mover().run(move, current.requireNode(move.node()).name()));
        } catch (RuntimeException e) {
          log.info(service.name() + ": not rebalanced: " + Failure.explain(e));
        }
      }
    }
  }
}
