package io.productify.swarm.drain;

import io.productify.client.Failure;
import io.productify.client.Json;
import io.productify.swarm.docker.Cluster;
import io.productify.swarm.docker.Node;
import io.productify.swarm.docker.Service;
import io.productify.swarm.docker.Task;
import io.productify.swarm.labels.Labels;
import io.productify.swarm.metrics.Signals;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The plan of a drain or a rebalance. While it runs it stands in a label of a node, so that another
 * process can end it.
 *
 * @param node id of the node that is drained, or that gets replicas
 * @param drains whether the node is drained
 * @param availability that of the node before
 * @param surges the services that get additional replicas for a while
 */
public record Move(String node, boolean drains, String availability, List<Surge> surges) {

  static final String LABEL = "swarmctl.move";

  /** A service with its count before and during a move. */
  public record Surge(String service, int wanted, int raised) {}

  /**
   * Plans a drain. Fails if the other nodes lack the room, by reservations and by the memory that
   * is measured.
   */
  public static Move drain(Node node, Cluster cluster, Signals measured, Instant now) {
    for (Service service : cluster.services()) {
      if (!service.isReplicated()
          && !service.spec().has("Mode/Global")
          && cluster.count(service, node) > 0) {
        throw new Failure("the job " + service.name() + " runs on " + node.name());
      }
    }
    List<Service> moved =
        cluster.services().stream()
            .filter(service -> service.isReplicated() && cluster.count(service, node) > 0)
            .toList();
    List<Task> tasks = new ArrayList<>();
    cluster
        .tasks()
        .forEach(task -> tasks.add(task.placed(task.nodeId(), bytes(task, node, measured))));
    Cluster after =
        new Cluster(
            moved, tasks, cluster.nodes().stream().filter(other -> !other.equals(node)).toList());
    List<Task> largestFirst =
        after
            .tasksOn(node)
            .sorted(Comparator.comparingLong(task -> -task.reservation().memoryBytes()))
            .toList();
    for (Task task : largestFirst) {
      after
          .service(task.serviceId())
          .ifPresent(service -> tasks.add(task.placed(placeFor(task, service, after).id(), 0)));
    }
    return new Move(
        node.id(),
        true,
        node.availability(),
        moved.stream()
            .map(service -> surge(service, cluster.count(service, node), cluster, now))
            .toList());
  }

  /**
   * Returns the memory that a task uses; 0 leaves it to the reservation. Swarm replaces a drained
   * task once more before the count goes back, and only a reservation keeps that replica from a
   * full node.
   */
  private static long bytes(Task task, Node drained, Signals measured) {
    double used = measured.memoryBytes(task);
    boolean twice = task.nodeId().equals(drained.id()) && used > task.reservation().memoryBytes();
    return Double.isNaN(used) ? 0 : (long) (twice ? 2 * used : used);
  }

  private static Node placeFor(Task task, Service service, Cluster cluster) {
    return cluster.nodesFor(service).stream()
        .filter(node -> cluster.room(service, node, task.reservation()) > 0)
        .min(Comparator.comparingInt(node -> cluster.count(service, node)))
        .orElseThrow(
            () -> new Failure("no other node has room for a replica of " + service.name()));
  }

  /**
   * Plans a rebalance; empty if the replicas are spread as evenly as the room allows. Swarm puts
   * new replicas on the nodes with the fewest, and removes them from those with the most. A
   * placement preference asks for another spread, so such a service is left alone.
   */
  public static Optional<Move> rebalance(Service service, Cluster cluster, Instant now) {
    if (service.hasPlacementPreference()) {
      return Optional.empty();
    }
    Map<Node, Integer> counts = new HashMap<>();
    cluster.nodesFor(service).forEach(node -> counts.put(node, cluster.count(service, node)));
    List<Node> receivers = new ArrayList<>();
    while (true) {
      Optional<Map.Entry<Node, Integer>> fullest =
          counts.entrySet().stream().max(Map.Entry.comparingByValue());
      Optional<Map.Entry<Node, Integer>> emptiest =
          counts.entrySet().stream()
              .filter(entry ->
                  Collections.frequency(receivers, entry.getKey())
                      < cluster.room(service, entry.getKey(), service.reservation()))
              .min(Map.Entry.comparingByValue());
      if (emptiest.isEmpty() || fullest.orElseThrow().getValue() - emptiest.get().getValue() < 2) {
        return receivers.stream()
            .findFirst()
            .map(node ->
                new Move(
                    node.id(),
                    false,
                    node.availability(),
                    List.of(surge(service, receivers.size(), cluster, now))));
      }
      counts.merge(fullest.get().getKey(), -1, Integer::sum);
      counts.merge(emptiest.get().getKey(), 1, Integer::sum);
      receivers.add(emptiest.get().getKey());
    }
  }

  private static Surge surge(Service service, int more, Cluster cluster, Instant now) {
    new Labels(service).requireMovable();
    if (!service.restarts()) {
      throw new Failure(
          service.name() + " has the restart condition none, so Swarm would not replace a replica");
    }
    if (service.rollout(now).isEmpty() && cluster.running(service) < service.replicas()) {
      throw new Failure(
          "only %d of %d replicas of %s run: see docker service ps"
              .formatted(cluster.running(service), service.replicas(), service.name()));
    }
    if (service.rollout(now).isPresent()) {
      throw new Failure(service.name() + " has an unfinished update");
    }
    return new Surge(service.name(), service.replicas(), service.replicas() + more);
  }

  /** Returns the move that is noted on a node. */
  public static Optional<Move> notedOn(Node node) {
    Json note = Json.parse(node.label(LABEL));
    List<Surge> surges =
        note.list("surges").stream()
            .map(one ->
                new Surge(
                    one.text("service"), (int) one.number("wanted"), (int) one.number("raised")))
            .toList();
    return Optional.of(new Move(node.id(), note.is("drains"), note.text("availability"), surges))
        .filter(move -> note.has("node"));
  }

  /** Tells whether a move has raised the count of a service, which nobody else may then lower. */
  public static boolean concerns(Service service, Cluster cluster) {
    return concerns(service, cluster.nodes().stream());
  }

  private static boolean concerns(Service service, Stream<Node> nodes) {
    return nodes
        .flatMap(node -> notedOn(node).stream())
        .flatMap(move -> move.surges.stream())
        .anyMatch(surge -> surge.service.equals(service.name()));
  }

  /**
   * Tells whether a process still works on a move of a service, so that its count must not rise
   * either.
   */
  public static boolean isUnderWay(Service service, Cluster cluster, Instant now) {
    return concerns(service, cluster.nodes().stream().filter(node -> !Lease.hasRunOut(node, now)));
  }

  /** Returns the counts in words. */
  public String text() {
    return text(surges);
  }

  static String text(List<Surge> surges) {
    return surges.isEmpty()
        ? "no replica has to move"
        : surges.stream()
            .map(surge ->
                surge.service + " " + surge.wanted + " -> " + surge.raised + " -> " + surge.wanted)
            .collect(Collectors.joining(", "));
  }
}
