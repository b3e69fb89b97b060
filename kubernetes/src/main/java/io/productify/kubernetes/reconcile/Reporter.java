package io.productify.kubernetes.reconcile;

import io.productify.client.Decision;
import io.productify.client.Failure;
import io.productify.client.Json;
import io.productify.client.OptimizerClient;
import io.productify.control.Result;
import io.productify.kubernetes.cluster.Autoscaler;
import io.productify.kubernetes.cluster.Cluster;
import io.productify.kubernetes.cluster.Reference;
import io.productify.kubernetes.cluster.Workload;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Tells of one resource: in its status, in events, in the log and in the optimizer's decision log.
 * One thread uses it at a time.
 */
final class Reporter {

  private static final String LOAD_REASON = "loadReason";

  private final Controller.Setup setup;
  private final Counters counters;
  private volatile Json written;
  private String loadReason;
  private Optional<Order> open = Optional.empty();

  /** A scale whose outcome is not known yet. */
  private record Order(Decision decision, int before, int asked) {}

  Reporter(Json written, Controller.Setup setup, Counters counters) {
    this.written = written;
    this.loadReason = written.text(LOAD_REASON);
    this.setup = setup;
    this.counters = counters;
  }

  /** A missing plan counts against it, also where the condition leaves that out. */
  boolean isReady() {
    return written.list("conditions").stream()
        .anyMatch(one ->
            one.text("type").equals(Status.READY)
                && one.text("status").equals("True")
                && !NotReady.Reason.isMissingPlan(one.text("reason")));
  }

  /** Writes a status if it has changed, and makes an event of each warning that begins. */
  void publish(Autoscaler resource, Status strict, Instant now) {
    Status status = setup.readyWithoutPlan() ? strict.readyWithoutPlan() : strict;
    if (status.agreesWith(written, resource.followsLoad())
        && loadReason.equals(written.text(LOAD_REASON))
        && !Status.needsHeartbeat(written, now)) {
      return;
    }
    List<Status.Condition> warnings = status.newWarnings(written);
    Json fields = status.body(written, now);
    Json body = loadReason.isEmpty() ? fields : fields.with(LOAD_REASON, loadReason);
    setup.cluster().writeStatus(resource, body);
    written = body;
    counters.statusWrites().increment();
    for (Status.Condition warning : warnings) {
      tell(resource, new Cluster.Event(false, warning.reason(), warning.message()));
      // The optimizer knows of its own refusals.
      if (status.current().isEmpty() || !status.reason().details().isEmpty()) {
        record(resource, "hold", status.current().orElse(0), warning.message());
      }
    }
  }

  /**
   * @param decision empty if the follower has raised the count without a plan
   */
  void scaled(Pass pass, Result result, Optional<Decision> decision) {
    Workload from = pass.workload();
    String change = changed(pass, "Scaled", result.count(), result.briefReason());
    open.ifPresent(order -> close(order, from, "the count was changed again"));
    // A minimum is no order: the assisted autoscaler may keep more.
    open =
        decision
            .filter(any -> pass.assisted().isEmpty())
            .map(made -> new Order(made, from.replicas(), result.count()));
    if (decision.isEmpty()) {
      record(pass.resource(), "floor", from.running(), change);
    }
  }

  void restored(Pass pass, int count) {
    String why =
        pass.assisted()
            .map(scaler ->
                count > scaler.minimum().own()
                    ? "something else had lowered it; yours is " + scaler.minimum().own()
                    : "that is your own")
            .orElse("something else had lowered the count; leave replicas out of the manifest");
    record(
        pass.resource(),
        "restore",
        pass.workload().running(),
        changed(pass, "Restored", count, why));
  }

  void overwritten(Autoscaler resource, String text) {
    tell(resource, new Cluster.Event(false, "MinimumOverwritten", text));
  }

  /** Takes the reason for the load of a label, which the next status has. */
  void explainLoad(String reason) {
    loadReason = reason;
  }

  void paused(Pass pass, int count, Pause pause) {
    record(
        pass.resource(),
        "pause",
        pass.workload().running(),
        changed(pass, "Scaled", count, pause.message()));
  }

  /** Counts a write, and returns the message of its event. */
  private String changed(Pass pass, String reason, int count, String why) {
    counters.scales().increment();
    String text =
        "%s%s -> %s: %s"
            .formatted(
                pass.assisted().isPresent() ? "minimum " : "",
                pass.value(),
                pass.valueFor(count),
                why);
    tell(pass.resource(), new Cluster.Event(true, reason, text));
    return text;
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
    open.ifPresent(order -> {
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
    tell(setup, resource.reference(), event);
  }

  /** Logs an event and records it. Never fails. */
  static void tell(Controller.Setup setup, Reference about, Cluster.Event event) {
    String subject = about.namespace() + "/" + about.name();
    setup.log().info((event.normal() ? "" : "warning: ") + subject + ": " + event.message());
    recordEvent(setup, about, event);
  }

  /** Never fails. */
  static void recordEvent(Controller.Setup setup, Reference about, Cluster.Event event) {
    try {
      setup.cluster().record(about, event, setup.clock().instant());
    } catch (Failure e) {
      setup.log().warn("events", "one is not recorded: " + Failure.explain(e));
    }
  }
}
