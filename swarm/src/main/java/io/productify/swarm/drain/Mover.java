package io.productify.swarm.drain;

import io.productify.client.Failure;
import io.productify.client.Log;
import io.productify.swarm.Time;
import io.productify.swarm.docker.Cluster;
import io.productify.swarm.docker.Docker;
import io.productify.swarm.docker.Node;
import io.productify.swarm.optimizer.Event;
import io.productify.timeout.FixedTimeout;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * Runs the moves of this process, one at a time, and ends those that others have left. A move is
 * finished, undone or given up; until then its note keeps the old counts, and no other move begins.
 * Thread-safe.
 */
public final class Mover {

  /** The stack gives a process a minute to stop. */
  private static final Duration STOP_LIMIT = FixedTimeout.ofSeconds(55);

  /** A move whose counts cannot go back ends after this time. Its alert comes after half of it. */
  private static final Duration STUCK_LIMIT = Duration.ofHours(1);

  private final Docker docker;
  private final Timing timing;
  private final Log log;
  private final Consumer<Event> events;
  private final ReentrantLock moving = new ReentrantLock();
  private volatile boolean stopping;

  /**
   * The times of a move.
   *
   * @param start time for new replicas to start
   * @param settle time in which a proxy finds a new replica
   */
  public record Timing(Duration start, Duration settle, Time time) {}

  public Mover(Docker docker, Timing timing, Log log, Consumer<Event> events) {
    this.docker = docker;
    this.timing = timing;
    this.log = log;
    this.events = events;
  }

  /**
   * Runs a move. If it fails, counts and node are put back as they were, or the message says what
   * is left.
   *
   * @param node name of its node
   */
  public void run(Move move, String node) {
    if (stopping || !moving.tryLock()) {
      throw new Failure(
          stopping ? "swarmctl is stopping" : "another drain or rebalance is under way");
    }
    try {
      MoveSteps steps = new MoveSteps(docker, move, timing);
      steps.begin();
      log.info((move.drains() ? "draining " + node : "rebalancing") + ": " + move.text());
      try {
        finishOrUndo(steps);
      } catch (RuntimeException e) {
        ended(move, node, "failed: " + Failure.explain(e));
        throw e;
      }
      ended(move, node, "done: " + move.text());
    } finally {
      moving.unlock();
    }
  }

  private void finishOrUndo(MoveSteps steps) {
    try {
      steps.forward(() -> stopping);
    } catch (RuntimeException cause) {
      String left = "it is undone";
      try {
        steps.back(false, steps.hasRaised() && !stopping);
      } catch (Failure e) {
        left = notEnded(e);
      }
      throw new Failure(Failure.explain(cause) + "; " + left);
    }
    try {
      steps.back(true, false);
    } catch (Failure e) {
      throw new Failure(notEnded(e));
    }
  }

  private static String notEnded(Failure why) {
    return "the move is not over, and the daemon or the next drain or rebalance ends it: "
        + Failure.explain(why);
  }

  /** Finishes each abandoned move whose node is drained, and undoes the others. */
  public void recover(Cluster cluster) {
    cluster.nodes().forEach(node -> recover(node, cluster));
  }

  /** Does so for the move that is noted on one node, if there is any. */
  public void recover(Node node, Cluster cluster) {
    Move.notedOn(node)
        .filter(move -> Lease.hasRunOut(node, timing.time().now()))
        .ifPresent(move -> recover(move, node, cluster));
  }

  private void recover(Move move, Node node, Cluster cluster) {
    Instant now = timing.time().now();
    boolean paused =
        move.drains() && !node.isDrained() && !node.availability().equals(move.availability());
    if (!paused
        && !move.surges().isEmpty()
        && move.surges().stream().noneMatch(surge -> MoveSteps.mayLower(surge, cluster, now))) {
      waitOrGiveUp(move, node, now);
    } else if (!stopping && moving.tryLock()) {
      try {
        MoveSteps steps = new MoveSteps(docker, move, timing);
        steps.takeOver(node);
        steps.back(node.isDrained(), false);
        ended(
            move,
            node.name(),
            "an abandoned move was " + (node.isDrained() ? "finished" : "undone"));
      } finally {
        moving.unlock();
      }
    }
  }

  private void waitOrGiveUp(Move move, Node node, Instant now) {
    if (Lease.hasRunOut(node, now.minus(STUCK_LIMIT))) {
      docker.update(node, node.withLabel(Move.LABEL, "").spec());
      ended(
          move,
          node.name(),
          "given up after an hour, so these counts stay raised: "
              + move.text()
              + "; see docker service ps");
    } else {
      log.warn("move of " + node.name(), MoveSteps.stillRaised(move.surges()));
    }
  }

  private void ended(Move move, String node, String outcome) {
    log.info(node + ": " + outcome);
    events.accept(Event.of(move.drains() ? "drain" : "rebalance", node, outcome));
  }

  /** Undoes or finishes a running move before the process ends, and begins no other. */
  public void stop() {
    stopping = true;
    try {
      if (moving.tryLock(STOP_LIMIT.toSeconds(), TimeUnit.SECONDS)) {
        moving.unlock();
      } else {
        log.info(notEnded(new Failure("swarmctl is stopping")));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
