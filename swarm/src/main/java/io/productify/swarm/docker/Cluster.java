package io.productify.swarm.docker;

import io.productify.client.Failure;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The swarm at one moment. */
public record Cluster(List<Service> services, List<Task> tasks, List<Node> nodes) {

  /** Of up to so many tasks, Swarm's sorting keeps the order of equal ones. */
  private static final int STABLY_SORTED = 6;

  /** Returns the service with a name or an id. */
  public Optional<Service> service(String name) {
    return services.stream()
        .filter(service -> service.id().equals(name) || service.name().equals(name))
        .findAny();
  }

  public Service requireService(String name) {
    return service(name)
        .orElseThrow(() -> new Failure("there is no service " + name + ": see docker service ls"));
  }

  /**
   * Returns the node with a name or an id. A machine that has joined again leaves a dead node of
   * the same name.
   */
  public Node requireNode(String name) {
    List<Node> named =
        nodes.stream().filter(node -> node.id().equals(name) || node.name().equals(name)).toList();
    List<Node> meant = named.size() > 1 ? named.stream().filter(Node::isReady).toList() : named;
    if (meant.size() != 1) {
      throw new Failure(
          named.size() + " nodes are named " + name + ": see docker node ls, and use an id");
    }
    return meant.get(0);
  }

  public Stream<Task> tasksOf(Service service) {
    return tasks.stream().filter(task -> task.serviceId().equals(service.id()));
  }

  /** Returns the tasks that Swarm wants on a node. */
  public Stream<Task> tasksOn(Node node) {
    return tasks.stream().filter(task -> task.wanted() && task.nodeId().equals(node.id()));
  }

  public int running(Service service) {
    return (int) tasksOf(service).filter(Task::serves).count();
  }

  public int count(Service service, Node node) {
    return (int) tasksOn(node).filter(task -> task.serviceId().equals(service.id())).count();
  }

  /**
   * Tells whether a replica is on its way: it does not serve yet, and is not known to lack a node.
   */
  public boolean starts(Service service) {
    return tasksOf(service).anyMatch(task -> task.wanted() && !task.serves() && !task.waits());
  }

  /**
   * Tells whether a lower count would leave as many replicas serving as it can. Swarm keeps the
   * first task of each node, then the second, and so on, and only among these prefers the running
   * ones.
   */
  public boolean keepsServing(Service service, int count) {
    List<Task> wanted =
        Stream.concat(tasksOf(service).filter(Task::wanted), givenUp(service))
            .sorted(Comparator.comparing(task -> !task.serves()))
            .toList();
    Map<String, Integer> onNode = new HashMap<>();
    Map<Task, Integer> place = new HashMap<>();
    for (Task task : wanted) {
      place.put(
          task,
          task.nodeId().isEmpty()
              ? Integer.MAX_VALUE
              : onNode.merge(task.nodeId(), 1, Integer::sum));
    }
    boolean stable = wanted.size() <= STABLY_SORTED;
    long kept =
        wanted.stream()
            .sorted(
                Comparator.<Task>comparingInt(task -> place.getOrDefault(task, 0))
                    .thenComparing(task -> task.serves() != stable))
            .limit(count)
            .filter(Task::serves)
            .count();
    // Swarm may have yet to create tasks, or to replace those of a drained node.
    return wanted.size() == service.replicas()
        && nodes.stream().noneMatch(node -> node.isDrained() && onNode.containsKey(node.id()))
        && kept >= Math.min(count, running(service));
  }

  /** Returns the last task of each slot that has used up its restarts. Swarm still counts it. */
  private Stream<Task> givenUp(Service service) {
    if (tasksOf(service).filter(Task::wanted).count() >= service.replicas()) {
      return Stream.empty();
    }
    return tasksOf(service).collect(Collectors.groupingBy(Task::slot)).values().stream()
        .filter(slot -> slot.stream().noneMatch(Task::wanted))
        .map(slot -> Collections.max(slot, Comparator.comparing(Task::since)))
        .filter(Task::failed);
  }

  /** Returns the reason of a task that no node can take. */
  public Optional<String> waiting(Service service) {
    return tasksOf(service).filter(Task::waits).map(Task::error).findAny();
  }

  /** Returns the nodes that take tasks and can run those of a service. */
  public List<Node> nodesFor(Service service) {
    List<Constraint> constraints = service.constraints();
    return nodes.stream()
        .filter(node ->
            node.takesTasks()
                && service.runsOn(node)
                && constraints.stream().allMatch(constraint -> constraint.allows(node)))
        .toList();
  }

  /** Returns how many more replicas of a size fit on a node. */
  public long room(Service service, Node node, Resources size) {
    Resources free = node.size();
    for (Task task : tasksOn(node).toList()) {
      free = free.minus(task.reservation());
    }
    return Math.max(0, Math.min(free.roomFor(size), service.mostPerNode() - count(service, node)));
  }

  /** Returns how many more replicas fit on all nodes. */
  public long room(Service service) {
    return nodesFor(service).stream()
        .mapToLong(node -> room(service, node, service.reservation()))
        .sum();
  }

  /**
   * Tells whether a new machine of a pool could run a replica. It is taken to be like the pool's
   * nodes; for a pool without nodes, like any node, but of unknown size.
   */
  public boolean machineWouldHelp(Service service, String pool) {
    List<Node> members = nodes.stream().filter(node -> node.anyLabel("pool").equals(pool)).toList();
    List<Constraint> constraints = service.constraints();
    return (members.isEmpty() ? nodes : members)
        .stream()
            .filter(service::runsOn)
            .filter(node -> members.isEmpty() || node.size().roomFor(service.reservation()) > 0)
            .anyMatch(node ->
                constraints.stream()
                    .allMatch(one ->
                        one.namesPool() ? one.value().equals(pool) : one.allowsTwinOf(node)));
  }

  /** Returns the tasks that wait for room which a new machine of a pool would give. */
  public long queued(Service service, String pool) {
    long waiting = tasksOf(service).filter(Task::lacksRoom).count();
    return waiting > 0 && machineWouldHelp(service, pool) && !hasEmptyMember(pool) ? waiting : 0;
  }

  /**
   * If a task waits beside a machine without replicas, another such machine would not take it
   * either.
   */
  private boolean hasEmptyMember(String pool) {
    return nodes.stream()
        .filter(
            node -> node.takesTasks() && !node.isManager() && node.anyLabel("pool").equals(pool))
        .anyMatch(node ->
            tasksOn(node)
                .flatMap(task -> service(task.serviceId()).stream())
                .allMatch(service -> service.spec().has("Mode/Global")));
  }
}
