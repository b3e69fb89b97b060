package io.productify.kubernetes.reconcile;

import io.productify.client.Json;
import io.productify.control.Limits;
import io.productify.kubernetes.cluster.Autoscaler;
import io.productify.kubernetes.cluster.Node;
import io.productify.kubernetes.cluster.Target;
import io.productify.kubernetes.cluster.Workload;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The request to the optimizer for a resource.
 *
 * @param observes whether the controller will not follow the plan
 */
record PlanRequest(
    Autoscaler resource,
    Workload workload,
    Instant now,
    boolean observes,
    Optional<Observation> observation,
    Optional<Assistance> assistance) {

  /** The optimizer's parameters that have a field of their own in a spec, with its path. */
  static final Map<String, String> OWN_FIELDS =
      Map.of(
          "service_level", "load/serviceLevel",
          "max_wait", "load/maxWait",
          "max_cpu_utilization", "load/maxCpuUtilization",
          "node_static_servers", "static/numServers",
          "node_percentage", "nodeShare/percentageOfNodesToUse",
          "node_min_servers", "nodeShare/minServers");

  /** A share of the nodes and a static count jump to their target. */
  private static final int NO_RAMP = 10_000;

  /**
   * Returns the fields that name the application. Its identity has the resource's namespace, which
   * no spec can change, so that state and error budget are never those of another namespace.
   */
  static Map<String, String> check(Autoscaler resource, String name) {
    Target target = resource.target();
    Map<String, String> check = new TreeMap<>();
    check.putAll(Map.of("name", name, "source", "kubernetes", "app", target.name()));
    check.putAll(Map.of("group", target.namespace(), "namespace", target.namespace()));
    check.put("job", target.kind().toLowerCase(Locale.ROOT));
    Json load = resource.spec().at("load");
    if (resource.followsLoad()) {
      check.put("load", load.has("query") ? "query" : load.text("name"));
      check.put("query", load.text("query"));
      check.put("load_matchers", load.text("matchers"));
    }
    return check;
  }

  Limits limits() {
    return FollowerInput.limits(resource, assistance.map(Assistance::scaler));
  }

  /**
   * @param interval time until the next request
   */
  Json body(Duration interval, Supplier<List<Node>> nodes) {
    Map<String, Object> body = new LinkedHashMap<>();
    body.put("check", check(resource, "controller"));
    body.put("current_replicas", workload.running());
    body.put("pending_replicas", workload.replicas() - workload.running());
    body.put("min_replicas", limits().min());
    body.put(
        "max_replicas",
        assistance.isPresent() ? limits().max() : resource.spec().number("maxReplicas"));
    body.put("plan_interval_seconds", interval.toSeconds());
    body.put("engine", resource.followsLoad() ? "milp" : "node-share");
    body.put("overrides", overrides());
    body.put("observe", observes);
    observation.ifPresent(account -> body.put("observation", account.inRequest()));
    assistance.ifPresent(state -> body.put("assist", state.inRequest()));
    if (resource.followsLoad()) {
      // Without a size, the optimizer would look for that of a Nomad allocation. But CPU as a load
      // is measured against the request, so there none is made up.
      if (workload.size().cpus() > 0 || !resource.followsCpu()) {
        double cpus = workload.size().cpus() > 0 ? workload.size().cpus() : 1;
        body.put("allocation", Map.of("cpus", cpus, "memory_bytes", workload.size().memoryBytes()));
      }
      body.put("order_interval_seconds", interval.toSeconds());
      body.put(
          "order_refused",
          workload.pods().obstacle().filter(cause -> cause.refusesOrder(now)).isPresent());
      if (workload.rollingOut()) {
        body.put("rolling_out", true);
      }
    }
    if (resource.followsNodes()) {
      Map<String, Object> eligible = new TreeMap<>();
      nodes
          .get()
          .forEach(node ->
              eligible.put(
                  node.name(),
                  Map.of("schedulable", resource.selects(node) && workload.pods().tolerate(node))));
      body.put("nodes", eligible);
    }
    return Json.of(body);
  }

  private Map<String, Object> overrides() {
    Json spec = resource.spec();
    Map<String, Object> overrides = new TreeMap<>();
    spec.at("load/parameters").fields().forEach((key, value) -> overrides.put(key, value.tree()));
    OWN_FIELDS.forEach((key, path) -> {
      if (spec.has(path)) {
        overrides.put(key, spec.at(path).tree());
      }
    });
    if (!resource.followsLoad()) {
      overrides.putAll(Map.of("max_scale_up", NO_RAMP, "max_scale_down", NO_RAMP));
    }
    return overrides;
  }
}
