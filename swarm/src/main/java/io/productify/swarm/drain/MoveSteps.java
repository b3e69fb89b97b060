package io.productify.swarm.drain;

import io.productify.client.Failure;
import io.productify.swarm.docker.Cluster;
import io.productify.swarm.docker.Docker;
import io.productify.swarm.docker.Node;
import io.productify.swarm.docker.Service;
import io.productify.swarm.docker.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * The steps of one move: add replicas, wait until they run and the proxy knows them, drain the
 * node, and go back to the old counts.
 */
final class MoveSteps {

  private final Docker docker;
  private final Move move;
  private final Mover.Timing timing;
  private final Lease lease;

  /** The counts that may be raised. */
  private final Set<Move.Surge> raised = new LinkedHashSet<>();

  /** When each replica was first seen to serve, by the id of its task. */
  private final Map<String, Instant> servesSince = new HashMap<>();

  /** Whether Swarm may be replacing the tasks of the drained node. */
  private boolean replacing;

  MoveSteps(Docker docker, Move move, Mover.Timing timing) {
    this.docker = docker;
    this.move = move;
    this.timing = timing;
    this.lease = new Lease(docker, timing.time(), move);
  }

  void begin() {
    lease.begin();
  }

  /** Goes on with the move of another process. */
  void takeOver(Node node) {
    lease.takeOver(node);
    raised.addAll(move.surges());
    replacing = node.isDrained();
  }

  /** Runs the move up to its raised counts and its drained node, unless the process stops. */
  void forward(BooleanSupplier stopping) {
    lease.patiently(() -> lease.requireAlone(lease.look().nodes()));
    move.surges().forEach(surge -> lease.patiently(() -> raise(surge)));
    await(
        "the additional replicas do not run",
        timing.start().plus(timing.settle()),
        cluster -> {
          if (stopping.getAsBoolean()) {
            throw new Failure("swarmctl is stopping");
          }
          return move.surges().stream()
              .map(surge -> isServed(surge, cluster))
              .reduce(true, Boolean::logicalAnd);
        });
    if (move.drains()) {
      lease.patiently(() -> requireReplaced(lease.look()));
      replacing = true;
      lease.change(node -> node.withAvailability("drain"));
      await("the replicas on the node have not stopped", timing.start(), this::hasStopped);
    }
  }

  private void raise(Move.Surge surge) {
    Cluster cluster = lease.look();
    boolean applied =
        raised.contains(surge)
            && cluster.requireService(surge.service()).replicas() == surge.raised();
    if (!applied) {
      Service service = unchanged(surge.service(), surge.wanted(), cluster);
      raised.add(surge);
      docker.scale(service, surge.raised());
    }
  }

  private Service unchanged(String name, int count, Cluster cluster) {
    Service service = cluster.requireService(name);
    if (service.replicas() != count || service.rollout(timing.time().now()).isPresent()) {
      throw new Failure(name + " was changed meanwhile");
    }
    return service;
  }

  private boolean isServed(Move.Surge surge, Cluster cluster) {
    Service service = unchanged(surge.service(), surge.raised(), cluster);
    Optional<String> waiting = cluster.waiting(service);
    if (waiting.isPresent()) {
      throw new Failure("a replica of " + service.name() + " finds " + waiting.get());
    }
    return hasSettled(service, cluster) && cluster.running(service) >= surge.raised();
  }

  /** Tells whether a proxy that polls Docker has had the time to find every replica that serves. */
  private boolean hasSettled(Service service, Cluster cluster) {
    Instant now = timing.time().now();
    boolean settled = true;
    for (Task task : cluster.tasksOf(service).filter(Task::serves).toList()) {
      Instant since = servesSince.computeIfAbsent(task.id(), first -> now);
      settled &= !now.isBefore(since.plus(timing.settle()));
    }
    return settled;
  }

  /** A replica may have come to the node between the plan and the pause. */
  private void requireReplaced(Cluster cluster) {
    Node node = cluster.requireNode(move.node());
    for (Service service : cluster.services()) {
      int wanted =
          move.surges().stream()
              .filter(surge -> surge.service().equals(service.name()))
              .mapToInt(Move.Surge::wanted)
              .findAny()
              .orElse(service.replicas());
      int leaving = cluster.count(service, node);
      if (service.isReplicated() && leaving > 0 && cluster.running(service) - leaving < wanted) {
        throw new Failure(service.name() + " was changed meanwhile");
      }
    }
  }

  private boolean hasStopped(Cluster cluster) {
    Node node = cluster.requireNode(move.node());
    return !node.isReady()
        || cluster.tasks().stream()
            .noneMatch(task -> task.nodeId().equals(node.id()) && task.state().equals("running"));
  }

  /**
   * Goes back to the old counts. Fails if one must stay raised; the note then keeps the old one.
   *
   * @param done whether a drained node stays so
   * @param backOff whether the hooks must leave the node alone for a while
   */
  void back(boolean done, boolean backOff) {
    if (move.drains() && !done) {
      // First, because it may be the only node on which the additional replicas can start.
      lease.change(node -> node.withAvailability(move.availability()));
    }
    Instant late = timing.time().now().plus(replacing ? timing.start() : Duration.ZERO);
    lease.waitFor(
        timing.start().plus(timing.settle()),
        cluster -> {
          raised.removeIf(surge -> raisedIn(cluster, surge).isEmpty());
          raised.forEach(surge -> lower(surge, cluster, !timing.time().now().isBefore(late)));
          return raised.isEmpty();
        });
    boolean failed = backOff && move.drains();
    lease.end(
        List.copyOf(raised), node -> failed ? Backoff.after(node, timing.time().now()) : node);
    if (!raised.isEmpty()) {
      throw new Failure(stillRaised(List.copyOf(raised)));
    }
  }

  /** Tells whether the move has changed a count. */
  boolean hasRaised() {
    return !raised.isEmpty();
  }

  static String stillRaised(List<Move.Surge> surges) {
    return "Swarm might remove a replica that serves, so these counts go back when all replicas run: "
        + Move.text(surges)
        + "; see docker service ps, or scale them by hand";
  }

  /** Returns a service unless it is back at its count, or somebody has set another. */
  static Optional<Service> raisedIn(Cluster cluster, Move.Surge surge) {
    return cluster.service(surge.service()).filter(found -> found.replicas() == surge.raised());
  }

  /** Tells whether a count can go back without the loss of a replica that serves. */
  static boolean mayLower(Move.Surge surge, Cluster cluster, Instant now) {
    return raisedIn(cluster, surge).stream()
        .allMatch(service ->
            service.rollout(now).isEmpty() && cluster.keepsServing(service, surge.wanted()));
  }

  /**
   * A replica that starts now might run when Swarm chooses, and replace one that the proxy knows.
   *
   * @param late whether replicas that still start are given up
   */
  private void lower(Move.Surge surge, Cluster cluster, boolean late) {
    Service service = cluster.requireService(surge.service());
    boolean known = hasSettled(service, cluster) || cluster.running(service) <= surge.wanted();
    if (known
        && (late || !cluster.starts(service))
        && mayLower(surge, cluster, timing.time().now())) {
      // An earlier service may have used up the lease.
      lease.change(node -> node);
      docker.scale(service, surge.wanted());
    }
  }

  private void await(String otherwise, Duration limit, Predicate<Cluster> condition) {
    if (!lease.waitFor(limit, condition)) {
      throw new Failure(otherwise + " after " + timing.start().toSeconds() + " s");
    }
  }
}
