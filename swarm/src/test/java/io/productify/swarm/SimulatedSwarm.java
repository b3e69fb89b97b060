package io.productify.swarm;

import io.productify.client.Json;
import io.productify.swarm.docker.Cluster;
import io.productify.swarm.docker.Docker;
import io.productify.swarm.docker.DockerFailure;
import io.productify.swarm.docker.Node;
import io.productify.swarm.docker.Service;
import io.productify.swarm.docker.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A swarm with one service and a clock of its own, for faults at moments that a real one does not
 * let a test choose. It places and removes tasks as Swarm does; a task starts in two seconds. Its
 * proxy looks for replicas every 15 s.
 */
public final class SimulatedSwarm implements Docker, Time {

  /** Receives the number of each call before it is served, and after it; it may throw. */
  public IntConsumer beforeCall = call -> {};

  public IntConsumer afterCall = call -> {};

  /** Tells whether a task can start on a node, by its name. */
  public Predicate<String> startsOn = node -> true;

  /** Receives the id of each node that is about to be updated or removed; it may throw. */
  public Consumer<String> beforeWriting = node -> {};

  private final Map<String, Node> nodes = new LinkedHashMap<>();
  private final List<Task> tasks = new ArrayList<>();
  private Service service;
  private Instant now = Made.NOW.plusSeconds(3600);
  private Instant outageEnds = Instant.EPOCH;
  private Instant refresh = Instant.EPOCH;
  private Set<String> known = Set.of();
  private int calls;
  private int made;
  private int highestCount;
  private long fewestKnown = Long.MAX_VALUE;

  /** Creates nodes a, b and c, unless others are given. Each letter is a replica on that node. */
  public SimulatedSwarm(Json service, String places, Json... given) {
    this.service = Service.of(service).withReplicas(places.length());
    for (Json node :
        given.length > 0
            ? List.of(given)
            : List.of(Made.node("a"), Made.node("b"), Made.node("c"))) {
      nodes.put(node.text("ID"), Node.of(node));
    }
    places.chars().forEach(node -> tasks.add(Task.of(Made.task(made++, Character.toString(node)))));
    react();
  }

  public synchronized Service service() {
    return service;
  }

  public synchronized Node node(String name) {
    return state().requireNode(name);
  }

  /** Returns the swarm without a call. */
  public synchronized Cluster state() {
    return new Cluster(List.of(service), List.copyOf(tasks), List.copyOf(nodes.values()));
  }

  public synchronized int calls() {
    return calls;
  }

  public synchronized int highestCount() {
    return highestCount;
  }

  /** Returns the fewest replicas that ever served and were known to the proxy. */
  public synchronized long fewestKnown() {
    return fewestKnown;
  }

  /** Lets every call fail for a time. */
  public synchronized void outage(Duration length) {
    outageEnds = now.plus(length);
  }

  /** Changes the service as an operator or a deploy does. */
  public synchronized void deploy(Json spec, String updateState) {
    service =
        new Service(
            service.id(), service.version() + 1, spec, service.spec(), updateState, Made.NOW);
    highestCount = Math.max(highestCount, service.replicas());
  }

  private void call(Runnable work) {
    int call = calls++;
    beforeCall.accept(call);
    if (now.isBefore(outageEnds)) {
      throw new DockerFailure("Docker refused: the swarm does not have a leader");
    }
    work.run();
    afterCall.accept(call);
  }

  @Override
  public synchronized Cluster cluster() {
    call(() -> {});
    return state();
  }

  @Override
  public List<Node> nodes() {
    return cluster().nodes();
  }

  @Override
  public synchronized void scale(Service read, int replicas) {
    call(() -> {
      requireVersion(read.version(), service.version());
      deploy(read.withReplicas(replicas).spec(), "");
    });
  }

  @Override
  public synchronized void update(Node read, Json spec) {
    call(() -> {
      beforeWriting.accept(read.id());
      requireVersion(read.version(), node(read.id()).version());
      Node written =
          new Node(
              read.id(),
              read.version() + 1,
              spec,
              read.state(),
              read.joinedAt(),
              read.size(),
              read.facts(),
              read.plugins());
      nodes.put(read.id(), written.withAvailability(written.availability()));
    });
  }

  private static void requireVersion(long read, long current) {
    if (read != current) {
      throw new DockerFailure("Docker refused: update out of sequence");
    }
  }

  @Override
  public synchronized void remove(Node node) {
    beforeWriting.accept(node.id());
    call(() -> nodes.remove(node.id()));
  }

  @Override
  public synchronized Instant now() {
    return now;
  }

  @Override
  public synchronized void sleep(Duration length) {
    for (Instant end = now.plus(length); now.isBefore(end); ) {
      now = now.plusMillis(500);
      react();
    }
  }

  private void react() {
    for (Node node : nodes.values()) {
      if (node.isDrained()) {
        tasks.removeIf(task -> task.nodeId().equals(node.id()));
      }
    }
    removeSurplus();
    tasks.replaceAll(this::started);
    while (tasks.size() < service.replicas()) {
      tasks.add(task(placeForOneMore(), "preparing"));
    }
    Set<String> serving =
        tasks.stream().filter(Task::serves).map(Task::id).collect(Collectors.toSet());
    if (!now.isBefore(refresh)) {
      known = serving;
      refresh = now.plusSeconds(15);
    }
    fewestKnown = Math.min(fewestKnown, serving.stream().filter(known::contains).count());
  }

  /**
   * Swarm keeps the first task of each node, then the second; of equal ones the newest may stay.
   */
  private void removeSurplus() {
    if (tasks.size() > service.replicas()) {
      List<Task> order = new ArrayList<>(tasks);
      order.sort(
          Comparator.comparing((Task task) -> !task.serves())
              .thenComparing(Task::since, Comparator.reverseOrder()));
      Map<String, Integer> onNode = new HashMap<>();
      Map<Task, Integer> place = new HashMap<>();
      order.forEach(task -> place.put(task, onNode.merge(task.nodeId(), 1, Integer::sum)));
      order.sort(Comparator.comparing(task -> place.getOrDefault(task, 0)));
      tasks.retainAll(order.subList(0, service.replicas()));
    }
  }

  private Task started(Task task) {
    if (task.serves()
        || now.isBefore(task.since().plusSeconds(2))
        || !startsOn.test(task.nodeId())) {
      return task;
    }
    return new Task(
        task.id(),
        task.serviceId(),
        task.slot(),
        task.nodeId(),
        true,
        "running",
        "",
        now,
        task.reservation());
  }

  private Task task(String node, String state) {
    return new Task(
        "t" + made++, service.id(), made, node, true, state, "", now, service.reservation());
  }

  private String placeForOneMore() {
    Cluster cluster = state();
    return cluster.nodesFor(service).stream()
        .min(Comparator.comparingInt(node -> cluster.count(service, node)))
        .orElseThrow()
        .id();
  }
}
