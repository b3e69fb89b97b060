package io.productify.swarm.optimizer;

import io.productify.client.CallFailure;
import io.productify.client.Decision;
import io.productify.client.Failure;
import io.productify.client.Json;
import io.productify.client.Log;
import io.productify.client.OptimizerClient;
import io.productify.swarm.docker.Cluster;
import io.productify.swarm.docker.Node;
import io.productify.swarm.docker.Service;
import io.productify.swarm.labels.Labels;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** Asks the optimizer about the services of a swarm. Thread-safe. */
public final class Optimizer {

  /** The optimizer names wrong fields first, and an unknown engine after them. */
  private static final int TRIES = 3;

  private static final int MAX_REFUSED = 1000;

  private final OptimizerClient client;
  private final Log log;

  /** The labels that the optimizer has refused, each with its service and value, and why. */
  private final Map<String, String> refused = new ConcurrentHashMap<>();

  /**
   * A request for the count of a service.
   *
   * @param countReset whether a deploy has lowered the count
   * @param dryRun whether the optimizer must not record it
   */
  public record Question(
      Service service,
      Cluster cluster,
      Map<String, Double> signals,
      boolean countReset,
      Duration interval,
      boolean dryRun) {

    /** Returns this question for the service with other labels. */
    public Question about(Service other) {
      return new Question(other, cluster, signals, countReset, interval, dryRun);
    }

    public Json body(Labels labels) {
      int current = Math.min(cluster.running(service), service.replicas());
      long memory = Math.max(service.limit().memoryBytes(), service.reservation().memoryBytes());
      Map<String, Object> body = new LinkedHashMap<>();
      Map<String, String> check = subject(service, labels);
      check.putAll(Map.of("name", "swarmctl", "source", "swarm"));
      body.put("check", check);
      body.put("current_replicas", current);
      body.put("pending_replicas", service.replicas() - current);
      // Labels and the policy file narrow these limits.
      body.put("min_replicas", labels.mayBeZero() ? 0 : 1);
      body.put("max_replicas", 0);
      body.put("cache_size", interval.toSeconds());
      body.put("engine", labels.engine());
      body.put("overrides", labels.overrides());
      body.put("signals", Map.of("values", signals));
      double cpus = labels.scalesByCpu() ? service.reservedCpus() : service.cpus();
      if (cpus > 0) {
        body.put("allocation", Map.of("cpus", cpus, "memory_bytes", memory));
      }
      body.put("count_reset", countReset);
      if (labels.followsNodes()) {
        body.put("nodes", nodes());
      }
      return Json.of(body);
    }

    private Map<String, Object> nodes() {
      List<Node> allowed = cluster.nodesFor(service);
      Map<String, Object> nodes = new TreeMap<>();
      for (Node node : cluster.nodes()) {
        nodes.put(
            node.id(),
            Map.of(
                "schedulable",
                allowed.contains(node),
                "node_class",
                node.anyLabel("class"),
                "node_pool",
                node.labels().getOrDefault("pool", "default"),
                "datacenter",
                node.anyLabel("datacenter"),
                "meta",
                node.labels()));
      }
      return nodes;
    }

    /** Returns the fields of a check that name a service and its load. */
    static Map<String, String> subject(Service service, Labels labels) {
      Map<String, String> check = new TreeMap<>(Map.of("group", service.name()));
      if (labels.apps().size() > 1) {
        check.put("load", "traefik:" + String.join(",", labels.apps()));
      }
      check.put("metric_app_name", labels.app());
      for (String name : List.of("load", "load_matchers", "query")) {
        labels.get(name).ifPresent(value -> check.put(name, value));
      }
      return check;
    }
  }

  public Optimizer(OptimizerClient client, Log log) {
    this.client = client;
    this.log = log;
  }

  /**
   * Asks for a count. A label that the optimizer refuses is left out from then on, with one
   * warning.
   */
  public Decision decide(Question question) {
    Service service = question.service();
    if (refused.size() > MAX_REFUSED) {
      refused.clear();
    }
    for (int tried = 1; ; tried++) {
      Labels labels = accepted(service);
      try {
        return client.plan(question.body(labels), question.interval(), question.dryRun());
      } catch (CallFailure refusal) {
        Map<String, String> wrong = wrongLabels(refusal, labels);
        if (wrong.isEmpty() || tried == TRIES) {
          throw refusal;
        }
        wrong.forEach((label, why) -> {
          String cause = why.split(", known are", 2)[0];
          refused.put(named(service, label), cause);
          log.warn(named(service, label), "the label is ignored: it " + cause);
        });
      }
    }
  }

  private static String named(Service service, String label) {
    return service.name() + ": swarmctl." + label + "=" + new Labels(service).get(label).orElse("");
  }

  /** Returns the labels of a service that are left out, each with the cause. */
  public Map<String, String> ignored(Service service) {
    Map<String, String> ignored = new TreeMap<>();
    for (String key : service.spec().texts("Labels").keySet()) {
      Optional.ofNullable(refused.get(named(service, key.replaceFirst("^swarmctl\\.", ""))))
          .ifPresent(cause -> ignored.put(key, cause));
    }
    return ignored;
  }

  private Labels accepted(Service service) {
    return new Labels(service).without(label -> refused.containsKey(named(service, label)));
  }

  private static Map<String, String> wrongLabels(CallFailure refusal, Labels labels) {
    Map<String, String> wrong = new TreeMap<>();
    refusal.violations().forEach((field, why) -> wrong.put(labelOf(field), why));
    wrong.keySet().removeIf(label -> labels.get(label).isEmpty());
    return wrong;
  }

  /** Returns the label, without its prefix, that sets a field of a request. */
  public static String labelOf(String field) {
    return field
        .replace("overrides.", "")
        .replace("check.metric_app_name", "app")
        .replace("check.", "");
  }

  /** Returns the client, for calls that need no labels. */
  public OptimizerClient client() {
    return client;
  }

  /** Adds to the log why a service keeps its count. Never fails. */
  public void recordHold(Service service, int running, String why) {
    record(Event.hold(service, accepted(service), running, why));
  }

  /** Adds an event to the log. Never fails, because no move may depend on the optimizer. */
  public void record(Event event) {
    try {
      client.record(event.check(), event.running(), event.text());
    } catch (Failure e) {
      log.warn("decision log", "it lacks a " + event.kind() + ": " + Failure.explain(e));
    }
  }
}
