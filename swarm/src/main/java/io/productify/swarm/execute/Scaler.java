package io.productify.swarm.execute;

import io.productify.client.Decision;
import io.productify.client.Failure;
import io.productify.client.Log;
import io.productify.client.OptimizerClient;
import io.productify.client.RetryPause;
import io.productify.control.Moment;
import io.productify.control.Reasons;
import io.productify.swarm.docker.Cluster;
import io.productify.swarm.docker.Docker;
import io.productify.swarm.docker.Service;
import io.productify.swarm.docker.Task;
import io.productify.swarm.labels.Labels;
import io.productify.swarm.optimizer.Optimizer;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Scales one service. It never waits and never tries again: later cycles look at the replicas, and
 * ask for a new count. If Docker keeps refusing, their orders get a {@link RetryPause}. One thread
 * uses it at a time.
 */
public final class Scaler {

  /** After this time, replicas that do not run yet are reported as missing. */
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private final Docker docker;
  private final Optimizer optimizer;
  private final Log log;

  /** The service after the last decision. */
  private Service settled;

  /**
   * The count that the last deploy set. While it is unknown, any lower count may be that of the
   * stack file.
   */
  private OptionalInt deployed;

  private final long firstVersion;

  private Optional<Change> open = Optional.empty();
  private RetryPause pause = RetryPause.NONE;
  private String refusal = "";

  /**
   * A count to apply.
   *
   * @param decision the one that hears of the outcome; empty without a plan
   */
  public record Order(int count, String reason, Optional<Decision> decision) {}

  private record Change(Order order, int before, int asked, Instant at) {}

  /**
   * Begins with a service as it is first seen. Its last update may have come while no daemon ran.
   */
  public Scaler(Service service, Docker docker, Optimizer optimizer, Log log) {
    this.docker = docker;
    this.optimizer = optimizer;
    this.log = log;
    this.settled = service.before();
    this.deployed =
        service.previous().has("Name") ? OptionalInt.empty() : OptionalInt.of(service.replicas());
    this.firstVersion = service.version();
  }

  /**
   * Tells whether a deploy has lowered the count since the last decision. A stack that is deployed
   * unchanged leaves no trace but the count of its file.
   */
  public boolean wasReset(Service service) {
    return service.replicas() < settled.replicas()
        && (wasChanged(service)
            || (new Labels(service).inStack()
                && deployed.stream().allMatch(count -> count == service.replicas())));
  }

  private boolean wasChanged(Service service) {
    return !service.spec().equals(settled.withReplicas(service.replicas()).spec());
  }

  /** Applies a count. Fails if Docker refuses it, for example because a deploy came first. */
  public void apply(Order order, Service service, int running, Instant now) {
    int before = service.replicas();
    boolean deploy =
        wasChanged(service) && (before != settled.replicas() || !new Labels(settled).enabled());
    // The first version may be a scale-down by the daemon before this one.
    if (deploy || (wasReset(service) && service.version() != firstVersion)) {
      deployed = OptionalInt.of(before);
    }
    if (order.count() == before) {
      // Without a running replica the optimizer changes nothing, so a reset is still to be undone.
      settled = running > 0 ? service : settled;
      pause = RetryPause.NONE;
      return;
    }
    try {
      scale(service, order.count(), Moment.of(now));
    } catch (Failure e) {
      record(new Change(order, before, before, now), running, Failure.explain(e));
      throw e;
    }
    log.info(
        service.name()
            + ": "
            + before
            + " -> "
            + order.count()
            + ": "
            + Reasons.withoutAction(order.reason()));
    settled = service.withReplicas(order.count());
    open.ifPresent(last -> report(last, running, "the count was changed again"));
    open = Optional.of(new Change(order, before, order.count(), now));
  }

  private void scale(Service service, int count, Moment now) {
    if (!pause.isOver(now)) {
      throw new Failure(refusal);
    }
    try {
      docker.scale(service, count);
      pause = RetryPause.NONE;
    } catch (Failure e) {
      pause = pause.after(now);
      refusal = Failure.explain(e);
      throw e;
    }
  }

  /** Reports the outcome of the last change, as soon as it is known. */
  public void verify(Service service, Cluster cluster, Instant now) {
    open.ifPresent(change ->
        ended(change, service, cluster, now)
            .ifPresent(error -> {
              open = Optional.empty();
              report(change, cluster.running(service), error);
            }));
  }

  /**
   * Returns why a change has ended short, an empty text if it is done, and nothing while it goes
   * on.
   */
  private static Optional<String> ended(
      Change change, Service service, Cluster cluster, Instant now) {
    if (cluster.running(service) == change.asked()) {
      return Optional.of("");
    }
    if (service.replicas() != change.asked()) {
      return Optional.of("the count was changed again");
    }

    return cluster
        .tasksOf(service)
        .filter(task -> task.failed() && task.since().isAfter(change.at()))
        .map(Task::error)
        .findAny()
        .or(() -> cluster.waiting(service).filter(reason -> !cluster.starts(service)))
        .or(() ->
            Optional.of("not running after two minutes")
                .filter(late -> now.isAfter(change.at().plus(PATIENCE))));
  }

  private void report(Change change, int running, String error) {
    if (!error.isEmpty()) {
      log.info(
          settled.name()
              + ": "
              + running
              + " of "
              + change.order().count()
              + " replicas run: "
              + error);
    }
    record(change, running, error);
  }

  private void record(Change change, int running, String error) {
    OptimizerClient.Outcome outcome =
        new OptimizerClient.Outcome(change.before(), change.asked(), running, error);
    try {
      change.order().decision().ifPresent(decision -> optimizer.client().report(decision, outcome));
    } catch (Failure e) {
      log.info(settled.name() + ": the outcome is not in the decision log: " + Failure.explain(e));
    }
  }
}
