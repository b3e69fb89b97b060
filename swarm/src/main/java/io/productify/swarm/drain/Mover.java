package io.productify.swarm.drain;

import io.productify.swarm.Failure;
import io.productify.swarm.Json;
import io.productify.swarm.Log;
import io.productify.swarm.docker.Cluster;
import io.productify.swarm.docker.Docker;
import io.productify.swarm.docker.Node;
import io.productify.swarm.docker.Service;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Runs one move: pauses the node, adds replicas, waits until they run, drains the node, and goes
 * back to the old counts. The note of the move has a lease, which runs out if this process dies.
 */
public final class Mover {

  private static final Duration LEASE = Duration.ofSeconds(10);
  private static final Duration POLL = Duration.ofMillis(300);
  private static final int TRIES = 3;

  private final Docker docker;
  private final Move move;
  private final Duration limit;
  private final Log log;
  private final String owner = Long.toHexString(new Random().nextLong());
  private final List<Move.Surge> raised = new ArrayList<>();
  private Instant renewAt = Instant.EPOCH;

  /** Prepares a move. The limit is the time for new replicas to start. */
  public Mover(Docker docker, Move move, Duration limit, Log log) {
    this.docker = docker;
    this.move = move;
    this.limit = limit;
    this.log = log;
  }

  /** Finishes each abandoned move whose node is drained, and undoes the others. */
  public static void recover(Docker docker, Cluster cluster, Duration limit, Log log) {
    for (Node node : cluster.nodes()) {
      Optional<Move> noted = Move.notedOn(node);
      if (noted.isPresent()
          && Json.parse(node.label(Move.LABEL)).number("until") < Instant.now().getEpochSecond()) {
        Mover mover = new Mover(docker, noted.get(), limit, log);
        docker.update(node, mover.noted(node));
        mover.raised.addAll(noted.get().surges());
        mover.goBack(node.isDrained());
        log.info(
            node.name() + ": an abandoned move was " + (node.isDrained() ? "finished" : "undone"));
      }
    }
  }

  /** Runs the move. If it fails, counts and node are put back as they were. */
  public void run() {
    Cluster cluster = docker.cluster();
    requireAlone(cluster, 0);
    Node node = cluster.requireNode(move.node());
    docker.update(
        node,
        move.drains() && !node.isDrained()
            ? noted(node).with("Availability", "pause")
            : noted(node));
    log.info((move.drains() ? "draining " + node.name() : "rebalancing") + ": " + move.text());
    boolean done = false;
    try {
      requireAlone(look(), 1);
      move.surges().forEach(this::raise);
      await("the additional replicas do not run", this::allRun);
      if (move.drains()) {
        drain();
      }
      done = true;
    } finally {
      goBack(done);
    }
  }

  private static void requireAlone(Cluster cluster, int own) {
    if (cluster.nodes().stream().flatMap(node -> Move.notedOn(node).stream()).count() > own) {
      throw new Failure("another drain or rebalance is under way");
    }
  }

  private void raise(Move.Surge surge) {
    Service service = unchanged(surge.service(), surge.wanted(), look());
    raised.add(surge);
    docker.scale(service, surge.raised());
  }

  private static Service unchanged(String name, int count, Cluster cluster) {
    Service service = cluster.requireService(name);
    if (service.replicas() != count || service.rollout(Instant.now()).isPresent()) {
      throw new Failure(name + " was changed meanwhile");
    }
    return service;
  }

  private boolean allRun(Cluster cluster) {
    boolean all = true;
    for (Move.Surge surge : move.surges()) {
      Service service = unchanged(surge.service(), surge.raised(), cluster);
      Optional<String> waiting = cluster.waiting(service);
      if (waiting.isPresent()) {
        throw new Failure("a replica of " + service.name() + " finds " + waiting.get());
      }
      all &= cluster.running(service) >= surge.raised();
    }
    return all;
  }

  private void drain() {
    Cluster cluster = look();
    Node node = cluster.requireNode(move.node());
    // A replica may have come to the node between the plan and the pause.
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
    change(current -> noted(current).with("Availability", "drain"));
    await(
        "the replicas on the node have not stopped",
        later ->
            !node.isReady()
                || later.tasks().stream()
                    .noneMatch(
                        task -> task.nodeId().equals(node.id()) && task.state().equals("running")));
  }

  private void goBack(boolean done) {
    waitFor(
        cluster ->
            raised.stream()
                .flatMap(surge -> cluster.service(surge.service()).stream())
                .noneMatch(cluster::starts));
    raised.forEach(this::lower);
    change(
        node -> {
          Json spec = node.withLabel(Move.LABEL, "");
          return move.drains() && !done ? spec.with("Availability", move.availability()) : spec;
        });
  }

  /** While a replica starts, Swarm might keep it and remove one that serves. */
  private void lower(Move.Surge surge) {
    Cluster cluster = look();
    Optional<Service> service =
        cluster.service(surge.service()).filter(found -> found.replicas() == surge.raised());
    if (service
        .filter(found -> cluster.starts(found) || found.rollout(Instant.now()).isPresent())
        .isPresent()) {
      log.warn(
          surge.service(),
          "it keeps its additional replicas, because some still start: scale it to "
              + surge.wanted()
              + " when all run");
    } else {
      service.ifPresent(found -> docker.scale(found, surge.wanted()));
    }
  }

  private void await(String otherwise, Predicate<Cluster> condition) {
    if (!waitFor(condition)) {
      throw new Failure(otherwise + " after " + limit.toSeconds() + " s");
    }
  }

  private boolean waitFor(Predicate<Cluster> condition) {
    long deadline = System.nanoTime() + limit.toNanos();
    while (!condition.test(look())) {
      if (System.nanoTime() - deadline > 0) {
        return false;
      }
      LockSupport.parkNanos(POLL.toNanos());
    }
    return true;
  }

  /** Reads the swarm, and renews the lease. */
  private Cluster look() {
    if (Instant.now().isAfter(renewAt)) {
      change(this::noted);
    }
    return docker.cluster();
  }

  private Json noted(Node node) {
    Instant now = Instant.now();
    renewAt = now.plus(LEASE.dividedBy(4));
    return node.withLabel(
        Move.LABEL,
        Json.of(move)
            .with("owner", owner)
            .with("until", now.plus(LEASE).getEpochSecond())
            .toString());
  }

  /**
   * Changes the node while the note is ours. Swarm writes to nodes too, so the version may be old.
   */
  private void change(Function<Node, Json> spec) {
    for (int tried = 1; ; tried++) {
      Node node =
          docker.nodes().stream()
              .filter(one -> Json.parse(one.label(Move.LABEL)).text("owner").equals(owner))
              .findAny()
              .orElseThrow(() -> new Failure("another process has taken over the move"));
      try {
        docker.update(node, spec.apply(node));
        return;
      } catch (Failure e) {
        if (tried == TRIES) {
          throw e;
        }
      }
    }
  }
}
