package io.productify.kubernetes.reconcile;

import io.productify.client.CallFailure;
import io.productify.client.Decision;
import io.productify.client.Failure;
import io.productify.client.Json;
import io.productify.client.Log;
import io.productify.client.OptimizerClient;
import io.productify.control.Plan;
import io.productify.kubernetes.cluster.Autoscaler;
import io.productify.kubernetes.cluster.Links;
import io.productify.kubernetes.cluster.Node;
import io.productify.kubernetes.cluster.Target;
import io.productify.kubernetes.reconcile.NotReady.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Asks the optimizer for counts, and says why there is none. Thread-safe. */
public final class Planner {

  /**
   * After a request without an answer, others fail at once for this long. Otherwise a hanging
   * optimizer would keep all threads from restoring counts.
   */
  private static final Duration BACKOFF = Duration.ofSeconds(2);

  private static final Map<String, String> FIELDS_OF_THE_CHECK =
      Map.of(
          "check.load", "load.name",
          "check.load_matchers", "load.matchers",
          "check.query", "load.query");

  private final OptimizerClient client;
  private final Duration interval;
  private final boolean allowsQueries;
  private final Log log;
  private volatile Optional<Outage> outage = Optional.empty();

  private record Outage(long sinceNanos, String message) {}

  /**
   * @param interval time between two requests for a resource
   * @param allowsQueries whether a resource may run its own PromQL, which can read all namespaces
   */
  public Planner(OptimizerClient client, Duration interval, boolean allowsQueries, Log log) {
    this.client = client;
    this.interval = interval;
    this.allowsQueries = allowsQueries;
    this.log = log;
  }

  Duration interval() {
    return interval;
  }

  /** Returns the count for a workload, or fails with {@link NotReady}. */
  Decision plan(PlanRequest request, Supplier<List<Node>> nodes) {
    Autoscaler resource = request.resource();
    if (resource.spec().has("load/query") && !allowsQueries) {
      throw new NotReady(
          Reason.INVALID_SPEC,
          "load.query can read the metrics of all namespaces: use load.name, or start the controller with --allow-queries");
    }
    // The schema cannot look into the parameters.
    for (String parameter : resource.spec().at("load/parameters").fields().keySet()) {
      String field = fieldOf("overrides." + parameter);
      if (!field.equals("load.parameters." + parameter)) {
        throw new NotReady(
            Reason.INVALID_SPEC, "set %s, not load.parameters.%s".formatted(field, parameter));
      }
    }
    Decision decision = ask(request.body(interval, nodes), false);
    Plan plan = decision.plan();
    int count = plan.desired().get(0);
    if (!plan.noChange()
        && !plan.isBlind()
        && count != request.workload().replicas()
        && (count < request.limits().min() || count > request.limits().max())) {
      throw new NotReady(
          Reason.NO_PLAN, "the optimizer's count " + count + " is outside the limits");
    }
    return decision;
  }

  /**
   * Tells whether the optimizer would raise a workload to its minimum: it neither observes, nor has
   * the application switched off. The engine {@code hold} answers that without metrics.
   */
  boolean wouldRaise(PlanRequest request) {
    try {
      Plan plan = ask(request.body(interval, List::of).with("engine", "hold"), true).plan();
      return !plan.noChange() && !plan.fallback();
    } catch (NotReady unknown) {
      return false;
    }
  }

  /**
   * Returns the load of a workload, or fails with {@link NotReady}.
   *
   * @param chosen the load so far; empty without one
   */
  Json loadOf(Target target, String chosen, Optional<Target> canary, Links links) {
    try {
      return client.loadOf(
          Map.of(
              "namespace",
              target.namespace(),
              "kind",
              target.kind(),
              "name",
              target.name(),
              "chosen",
              chosen,
              "canary",
              canary.map(Target::name).orElse(""),
              "links",
              links));
    } catch (Failure failure) {
      throw explained(failure);
    }
  }

  /** Returns the measured pods of a Deployment, the least busy first. */
  List<String> leastBusyPods(Target deployment) {
    return recentOutage().isPresent()
        ? List.of()
        : client.leastBusyPods(deployment.namespace(), deployment.name());
  }

  private Decision ask(Json request, boolean dryRun) {
    Optional<Outage> recent = recentOutage();
    if (recent.isPresent()) {
      throw new NotReady(Reason.OPTIMIZER_UNAVAILABLE, recent.get().message());
    }
    try {
      return client.plan(request, interval, dryRun);
    } catch (Failure failure) {
      if (failure instanceof CallFailure call && call.isUnanswered()) {
        outage = Optional.of(new Outage(System.nanoTime(), Failure.explain(failure)));
      }
      throw explained(failure);
    }
  }

  private Optional<Outage> recentOutage() {
    return outage.filter(last -> System.nanoTime() - last.sinceNanos() < BACKOFF.toNanos());
  }

  /** Names wrong fields as the spec does. */
  static NotReady explained(Failure failure) {
    if (!(failure instanceof CallFailure refusal)
        || refusal.isUnanswered()
        || refusal.kind() == CallFailure.Kind.UNUSABLE_ANSWER) {
      return new NotReady(Reason.OPTIMIZER_UNAVAILABLE, Failure.explain(failure));
    }
    if (refusal.violations().isEmpty()) {
      return refusal.error().has("message")
          ? new NotReady(Reason.NO_PLAN, refusal.error().text("message"))
          : new NotReady(Reason.NO_PLAN, Failure.explain(refusal));
    }
    return new NotReady(
        Reason.INVALID_SPEC,
        refusal.violations().entrySet().stream()
            .map(wrong ->
                fieldOf(wrong.getKey()) + " " + wrong.getValue().split(", known are", 2)[0])
            .collect(Collectors.joining("; ")));
  }

  static String fieldOf(String ofTheRequest) {
    String own = PlanRequest.OWN_FIELDS.getOrDefault(ofTheRequest.replace("overrides.", ""), "");
    return own.startsWith("load/")
        ? own.replace('/', '.')
        : FIELDS_OF_THE_CHECK.getOrDefault(
            ofTheRequest, ofTheRequest.replace("overrides.", "load.parameters."));
  }

  /** Writes to the decision log. Never fails, because no count may depend on it. */
  void note(Consumer<OptimizerClient> write) {
    try {
      if (recentOutage().isEmpty()) {
        write.accept(client);
      }
    } catch (Failure e) {
      log.warn("decision log", "it lacks a row: " + Failure.explain(e));
    }
  }
}
