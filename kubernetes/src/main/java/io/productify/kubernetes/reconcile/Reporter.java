package io.productify.kubernetes.reconcile;

import io.productify.client.Decision;
import io.productify.client.Failure;
import io.productify.client.Json;
import io.productify.client.OptimizerClient;
import io.productify.control.Result;
import io.productify.kubernetes.cluster.Autoscaler;
import io.productify.kubernetes.cluster.Cluster;
import io.productify.kubernetes.cluster.Workload;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Tells of one resource: in its status, in events, in the log and in the optimizer's decision log.
 * One thread uses it at a time.
 */
final class Reporter {

  private final Controller.Setup setup;
  private final Counters counters;
  private volatile Json written;
  private Optional<Order> open = Optional.empty();

  /** A scale whose outcome is not known yet. */
  private record Order(Decision decision, int before, int asked) {}

  Reporter(Json written, Controller.Setup setup, Counters counters) {
    this.written = written;
    this.setup = setup;
    this.counters = counters;
  }

  boolean isReady() {
    return written.list("conditions").stream()
        .anyMatch(
            one -> one.text("type").equals(Status.READY) && one.text("status").equals("True"));
  }

  /** Writes a status if it has changed, and makes an event of each warning that begins. */
  void publish(Autoscaler resource, Status status, Instant now) {
    if (status.agreesWith(written, resource.followsLoad())
        && !Status.needsHeartbeat(written, now)) {
      return;
    }
    List<Status.Condition> warnings = status.newWarnings(written);
    Json body = status.body(written, now);
    setup.cluster().writeStatus(resource, body);
    written = body;
    counters.statusWrites().increment();
    for (Status.Condition warning : warnings) {
      tell(resource, new Cluster.Event(false, warning.reason(), warning.message()));
      // The optimizer knows of its own refusals.
      if (status.current().isEmpty() || !status.reason().isEmpty()) {
        record(resource, "hold", status.current().orElse(0), warning.message());
      }
    }
  }

  /**
   * @param decision empty if the follower has raised the count without a plan
   */
  void scaled(Autoscaler resource, Workload from, Result result, Optional<Decision> decision) {
    counters.scales().increment();
    String change = from.replicas() + " -> " + result.count() + ": " + result.reason();
    tell(resource, new Cluster.Event(true, "Scaled", change));
    open.ifPresent(order -> close(order, from, "the count was changed again"));
    open = decision.map(made -> new Order(made, from.replicas(), result.count()));
    if (decision.isEmpty()) {
      record(resource, "floor", from.running(), change);
    }
  }

  void restored(Autoscaler resource, Workload from, int count) {
    counters.scales().increment();
    String text =
        "%s -> %s: something else had lowered the count; leave replicas out of the manifest"
            .formatted(from.replicas(), count);
    tell(resource, new Cluster.Event(true, "Restored", text));
    record(resource, "restore", from.running(), text);
  }

  void paused(Autoscaler resource, Workload from, Pause pause) {
    counters.scales().increment();
    String text =
        "%s -> %s: %s".formatted(from.replicas(), pause.replicas().orElseThrow(), pause.message());
    tell(resource, new Cluster.Event(true, "Scaled", text));
    record(resource, "pause", from.running(), text);
  }

  void stopped(Autoscaler resource) {
    try {
      setup.cluster().writeStatus(resource, Statuses.stopped(written, setup.clock().instant()));
    } catch (Failure e) {
      setup.log().warn("stop", "a status does not tell of it: " + Failure.explain(e));
    }
  }

  /** Reports the outcome of the last scale, as soon as it is known. */
  void follow(Workload workload) {
    open.ifPresent(
        order -> {
          if (workload.replicas() != order.asked()) {
            close(order, workload, "the count was changed again");
          } else if (workload.running() == workload.replicas()) {
            close(order, workload, "");
          } else {
            workload.pods().obstacle().ifPresent(cause -> close(order, workload, cause.message()));
          }
        });
  }

  private void close(Order order, Workload workload, String error) {
    open = Optional.empty();
    OptimizerClient.Outcome outcome =
        new OptimizerClient.Outcome(order.before(), order.asked(), workload.running(), error);
    setup.planner().note(client -> client.report(order.decision(), outcome));
  }

  private void record(Autoscaler resource, String kind, int running, String text) {
    setup.planner().note(client -> client.record(PlanRequest.check(resource, kind), running, text));
  }

  private void tell(Autoscaler resource, Cluster.Event event) {
    setup
        .log()
        .info((event.normal() ? "" : "warning: ") + resource.name() + ": " + event.message());
    try {
      setup.cluster().record(resource, event, setup.clock().instant());
    } catch (Failure e) {
      setup.log().warn("events", "one is not recorded: " + Failure.explain(e));
    }
  }
}
