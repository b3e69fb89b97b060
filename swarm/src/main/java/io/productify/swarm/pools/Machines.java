package io.productify.swarm.pools;

import io.productify.client.Failure;
import io.productify.client.Json;
import io.productify.client.Log;
import io.productify.swarm.docker.Cluster;
import io.productify.swarm.docker.Docker;
import io.productify.swarm.docker.Node;
import io.productify.swarm.docker.Task;
import io.productify.swarm.drain.Backoff;
import io.productify.swarm.drain.Move;
import io.productify.swarm.drain.Mover;
import io.productify.swarm.metrics.Signals;
import io.productify.swarm.optimizer.Event;
import io.productify.swarm.optimizer.Optimizer;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Adds machines to pools, and takes them away after a drain. */
public record Machines(
    Map<String, Pool> pools, Docker docker, Optimizer optimizer, Mover mover, Log log) {

  /** Time in which cAdvisor starts on a new machine, and measures a new replica. */
  private static final Duration UNMEASURED = Duration.ofMinutes(2);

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
        .forEach(node ->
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
        manager
            .withLabel(
                pool.orderLabel(),
                Json.of(Map.of("at", now.toEpochMilli(), "tries", unanswered + 1)).toString())
            .spec());
    String again =
        unanswered > 0
            ? "; none has joined after the last request, so look at the events of the stack"
            : "";
    recorded(
        "order",
        name,
        () -> {
          int status = Pool.signal(pool.scaleOut());
          if (status / 100 != 2) {
            throw new Failure(
                "Heat responded with "
                    + status
                    + " to the request for a machine: check scale_out_url");
          }
          return "a machine is requested" + again;
        });
  }

  /** Runs a request to Heat, and puts its outcome into both logs. */
  private void recorded(String kind, String pool, Supplier<String> request) {
    try {
      String outcome = request.get();
      log.info("pool " + pool + ": " + outcome);
      optimizer.record(Event.of(kind, pool, outcome));
    } catch (Failure e) {
      optimizer.record(Event.of(kind, pool, "failed: " + Failure.explain(e)));
      throw e;
    }
  }

  /**
   * Copies the pool of a new machine from its engine into a node label, which a worker cannot set
   * itself. A machine that is back loses the note of its departure.
   */
  public void welcome(Node node, Cluster cluster) {
    Node back = Departure.forgotten(node);
    Optional<Pool> joined =
        Optional.ofNullable(pools.get(node.anyLabel("pool")))
            .filter(pool -> node.label("pool").isEmpty() && pool.members(cluster).contains(node));
    Node welcomed = joined.map(pool -> back.withLabel("pool", pool.name())).orElse(back);
    if (!welcomed.equals(node)) {
      docker.update(node, welcomed.spec());
    }
    joined.ifPresent(pool -> log.info("pool " + pool.name() + ": " + node.name() + " has joined"));
  }

  /** Warns of each member whose replicas no cAdvisor measures. */
  public void warnOfUnmeasured(Cluster cluster, Signals measured, Instant now) {
    for (Node node :
        pools.values().stream().flatMap(pool -> pool.members(cluster).stream()).toList()) {
      List<Task> old =
          cluster
              .tasksOn(node)
              .filter(task -> task.serves() && task.since().plus(UNMEASURED).isBefore(now))
              .toList();
      String subject = "cAdvisor on " + node.name();
      if (node.isReady()
          && !old.isEmpty()
          && old.stream().mapToDouble(measured::memoryBytes).allMatch(Double::isNaN)) {
        log.warn(
            subject,
            "no replica there is measured, so neither replicas nor machines of its pool are removed: new machines must be able to pull cAdvisor's image");
      } else {
        log.mended(subject);
      }
    }
  }

  /**
   * Gives a machine back: checks, victim, drain, and only then the signal. Fails with the reason if
   * the machine stays.
   *
   * @param growing names of the services that are being scaled up
   * @return the name of the node
   */
  public String scaleIn(String name, Signals measured, List<String> growing, Instant now) {
    Pool pool = pools.get(name);
    if (pool == null || pool.scaleIn().isEmpty()) {
      throw new Failure("the pools file has no scale_in_url for pool " + name);
    }
    Cluster cluster = docker.cluster();
    Node victim = RemovalChecks.victim(pool, cluster, now);
    RemovalChecks.requireNoGrowth(name, growing, cluster);
    RemovalChecks.requireNoData(victim, cluster);
    Backoff.requireOver(victim, now);
    Move move = Move.drain(victim, cluster, measured, now);
    Stream<Node> others = pool.members(cluster).stream().filter(Node::takesTasks);
    optimizer
        .client()
        .requireScaleIn(
            RemovalChecks.question(victim, others, cluster, measured).with("pool", name));
    mover.run(move, victim.name());
    recorded("scale-in", name, () -> giveBack(pool.scaleIn().orElseThrow(), victim, now));
    Departure.RETURNED.note(docker, victim);
    return victim.name();
  }

  /** Without a clear refusal the node stays drained, because Heat may remove it. */
  private String giveBack(URI url, Node victim, Instant now) {
    int status = 0;
    try {
      status = Pool.signal(url);
    } finally {
      if (status / 100 != 2) {
        Node drained = docker.cluster().requireNode(victim.id());
        Node left = status / 100 == 4 ? drained.withAvailability(victim.availability()) : drained;
        docker.update(drained, Backoff.after(left, now).spec());
      }
    }
    if (status / 100 != 2) {
      throw new Failure("Heat responded with " + status + ": check scale_in_url");
    }
    return "Heat is told to remove " + victim.name();
  }

  /**
   * Drains a machine that something else will remove. Fails with the reason if the nodes that may
   * run its replicas cannot carry them.
   */
  public void release(String name, Signals measured, Instant now) {
    Cluster cluster = docker.cluster();
    Node node = cluster.requireNode(name);
    if (node.isManager()) {
      throw new Failure(name + " is a manager: demote it first");
    }
    RemovalChecks.requireNoData(node, cluster);
    Move move = Move.drain(node, cluster, measured, now);
    if (!move.surges().isEmpty()) {
      Backoff.requireOver(node, now);
      Stream<Node> others =
          move.surges().stream()
              .flatMap(surge -> cluster.nodesFor(cluster.requireService(surge.service())).stream());
      optimizer
          .client()
          .requireScaleIn(
              RemovalChecks.question(node, others, cluster, measured).with("capacity_only", true));
    }
    try {
      mover.run(move, node.name());
    } finally {
      if (node.takesTasks()) {
        Departure.SHUTDOWN.note(docker, node);
      }
    }
  }

  /** Makes a machine active that was drained for its shutdown, and says what it has done. */
  public String reactivate(String name) {
    Node node = docker.cluster().requireNode(name);
    if (Move.notedOn(node).filter(Move::drains).isPresent()
        && !node.takesTasks()
        && !Departure.SHUTDOWN.isNotedOn(node)) {
      throw new Failure("the drain of " + node.name() + " has not ended");
    }
    if (!Departure.SHUTDOWN.isNotedOn(node)) {
      return node.name() + " keeps the availability " + node.availability();
    }
    docker.update(node, node.withAvailability("active").spec());
    return node.name() + " is active again";
  }
}
