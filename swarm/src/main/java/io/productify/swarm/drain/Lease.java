package io.productify.swarm.drain;

import io.productify.client.Failure;
import io.productify.client.Json;
import io.productify.swarm.Time;
import io.productify.swarm.docker.Cluster;
import io.productify.swarm.docker.Docker;
import io.productify.swarm.docker.DockerFailure;
import io.productify.swarm.docker.Node;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * This process's hold on the note of one move. It runs out if the process dies, and another then
 * ends the move. Every step is tried again while Docker is away.
 */
final class Lease {

  static final Duration POLL = Duration.ofMillis(500);

  private static final Duration LENGTH = Duration.ofSeconds(10);

  /** What is left must outlast a call to Docker. */
  private static final Duration SHORTEST_REST = Duration.ofSeconds(7);

  /** Longest outage of Docker that a step waits for. */
  private static final Duration OUTAGE = Duration.ofMinutes(1);

  private final Docker docker;
  private final Time time;
  private final Move move;
  private final String owner = Long.toHexString(new Random().nextLong());

  Lease(Docker docker, Time time, Move move) {
    this.docker = docker;
    this.time = time;
    this.move = move;
  }

  /** Tells whether the note on a node has no living owner. */
  static boolean hasRunOut(Node node, Instant now) {
    return note(node).number("until") < now.getEpochSecond();
  }

  private static Json note(Node node) {
    return Json.parse(node.label(Move.LABEL));
  }

  /** Notes a new move, and pauses a node that is to be drained. */
  void begin() {
    patiently(() -> {
      List<Node> nodes = docker.nodes();
      Node node = of(nodes);
      if (!isOurs(node)) {
        requireAlone(nodes);
        Node noted = renewed(node);
        write(node, move.drains() && !node.isDrained() ? noted.withAvailability("pause") : noted);
      }
    });
  }

  /** Takes over a note that has run out. Fails if another process has done so since it was read. */
  void takeOver(Node node) {
    write(node, renewed(node));
  }

  /** Fails if there is the note of another move. */
  void requireAlone(List<Node> nodes) {
    for (Node node : nodes) {
      Move.notedOn(node)
          .filter(other -> !isOurs(node))
          .ifPresent(other -> {
            throw new Failure(
                "another drain or rebalance is under way, or not undone: " + other.text());
          });
    }
  }

  /** Reads the swarm, and renews the lease. Fails if the note is no longer ours. */
  Cluster look() {
    Cluster cluster = docker.cluster();
    Node node = ours(cluster.nodes());
    if (hasRunOut(node, time.now().plus(SHORTEST_REST))) {
      write(node, renewed(node));
    }
    return cluster;
  }

  /** Tests the swarm until a condition holds; false if it does not within a time. */
  boolean waitFor(Duration limit, Predicate<Cluster> condition) {
    Instant deadline = time.now().plus(limit);
    boolean[] met = {false};
    while (true) {
      patiently(() -> met[0] = condition.test(look()));
      if (met[0] || time.now().isAfter(deadline)) {
        return met[0];
      }
      time.sleep(POLL);
    }
  }

  void change(UnaryOperator<Node> change) {
    patiently(() -> {
      Node node = ours(docker.nodes());
      write(node, change.apply(renewed(node)));
    });
  }

  /** Removes the note, or leaves it to any process with the counts that are still raised. */
  void end(List<Move.Surge> left, UnaryOperator<Node> change) {
    String note =
        left.isEmpty()
            ? ""
            : Json.of(new Move(move.node(), move.drains(), move.availability(), left))
                .with("until", time.now().getEpochSecond() - 1)
                .toString();
    patiently(() -> {
      Node node = of(docker.nodes());
      // It is no longer ours after a write that only seemed to fail.
      if (isOurs(node)) {
        write(node, change.apply(node.withLabel(Move.LABEL, note)));
      }
    });
  }

  /** Repeats a step, which reads before it writes, until Docker takes it. */
  void patiently(Runnable step) {
    Instant deadline = time.now().plus(OUTAGE);
    while (true) {
      try {
        step.run();
        return;
      } catch (DockerFailure e) {
        if (time.now().isAfter(deadline)) {
          // A step around this one must not wait as long again.
          throw new Failure(Failure.explain(e));
        }
        time.sleep(POLL);
      }
    }
  }

  private void write(Node read, Node changed) {
    docker.update(read, changed.spec());
  }

  private Node renewed(Node node) {
    long until = time.now().plus(LENGTH).getEpochSecond();
    return node.withLabel(
        Move.LABEL, Json.of(move).with("owner", owner).with("until", until).toString());
  }

  private boolean isOurs(Node node) {
    return note(node).text("owner").equals(owner);
  }

  private Node ours(List<Node> nodes) {
    Node node = of(nodes);
    if (!isOurs(node)) {
      throw new Failure("another process has taken over the move");
    }
    return node;
  }

  private Node of(List<Node> nodes) {
    return nodes.stream()
        .filter(node -> node.id().equals(move.node()))
        .findAny()
        .orElseThrow(() -> new Failure("the node has left the swarm"));
  }
}
