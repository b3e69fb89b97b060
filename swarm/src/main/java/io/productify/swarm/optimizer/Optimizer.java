package io.productify.swarm.optimizer;

import io.productify.swarm.Failure;
import io.productify.swarm.Http;
import io.productify.swarm.Json;
import io.productify.swarm.Log;
import io.productify.swarm.docker.Cluster;
import io.productify.swarm.docker.Node;
import io.productify.swarm.docker.Service;
import io.productify.swarm.labels.Labels;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * The optimizer's API. Every call has a time limit, and fails with {@link Failure}. Thread-safe.
 */
public final class Optimizer {

  private static final Duration LIMIT = Duration.ofSeconds(5);
  private static final Pattern COUNT = Pattern.compile("0|[1-9]\\d{0,5}");

  /** The optimizer names wrong fields first, and an unknown engine after them. */
  private static final int TRIES = 3;

  private static final int MOST_REFUSED = 1000;

  private final URI url;
  private final Supplier<String> token;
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

    Json body(Labels labels) {
      int current = Math.min(cluster.running(service), service.replicas());
      long memory = Math.max(service.limit().memoryBytes(), service.reservation().memoryBytes());
      Map<String, Object> body = new LinkedHashMap<>();
      Map<String, String> check = subject(service, labels);
      check.putAll(Map.of("name", "swarmctl", "source", "swarm"));
      body.put("check", check);
      body.put("current_replicas", current);
      body.put("pending_replicas", service.replicas() - current);
      // Labels and the policy file narrow these limits.
      body.put("min_replicas", labels.followsNodes() ? 0 : 1);
      body.put("max_replicas", 0);
      body.put("cache_size", interval.toSeconds());
      body.put("engine", labels.engine());
      body.put("overrides", labels.overrides());
      body.put("signals", Map.of("values", signals));
      body.put("allocation", Map.of("cpus", service.cpus(), "memory_bytes", memory));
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

  /**
   * The optimizer's answer.
   *
   * @param id its key in the decision log
   * @param count the count to apply
   * @param forecast whether it was planned from the load in Prometheus
   * @param machinesFor the pool that needs another machine for this service, if any
   * @param rules the warm-up of a replica, and what blocks a scale-down; missing for an engine
   *     without signals
   */
  public record Decision(
      String id,
      int count,
      String reason,
      boolean forecast,
      Optional<String> machinesFor,
      Json rules) {

    /** Returns the decision with the count kept, and why. */
    public Decision heldAt(int kept, String why) {
      return new Decision(id, kept, reason + "; " + why, forecast, machinesFor, rules);
    }

    static Decision of(Json answer, int wanted, boolean mayBeZero) {
      if (answer.is("no_change")) {
        return of(wanted, answer);
      }
      int count =
          answer.list("desired").stream()
              .findFirst()
              .map(Json::text)
              .filter(COUNT.asMatchPredicate())
              .map(Integer::valueOf)
              .filter(found -> mayBeZero || found > 0)
              .orElseThrow(() -> new Failure("the optimizer's answer has no count above 0"));
      // These answers hold the running count, which would cancel the replicas that are starting.
      boolean holds = answer.is("fallback") || answer.text("engine").equals("hold");
      return of(holds ? Math.max(wanted, count) : count, answer);
    }

    private static Decision of(int count, Json answer) {
      return new Decision(
          answer.text("decision_id"),
          count,
          answer.text("reason"),
          answer.has("cost_breakdown"),
          Optional.of(answer.text("hosts/pool")).filter(pool -> !pool.isEmpty()),
          answer.at("rules"));
    }
  }

  /** Opens no connection yet. The token is read for each request, so that it can be renewed. */
  public Optimizer(URI url, Supplier<String> token, Log log) {
    this.url = url;
    this.token = token;
    this.log = log;
  }

  /**
   * Asks for a count. A label that the optimizer refuses is left out from then on, with one
   * warning.
   */
  public Decision decide(Question question) {
    Service service = question.service();
    if (refused.size() > MOST_REFUSED) {
      refused.clear();
    }
    for (int tried = 1; ; tried++) {
      Labels labels = accepted(service);
      Http.Answer answer = post("/optimize?dry_run=" + question.dryRun(), question.body(labels));
      Map<String, String> wrong = wrongLabels(answer.body());
      wrong.keySet().removeIf(label -> labels.get(label).isEmpty());
      if (wrong.isEmpty() || tried == TRIES) {
        return Decision.of(bodyOf(answer), service.replicas(), labels.followsNodes());
      }
      wrong.forEach(
          (label, why) -> {
            String cause = why.split(", known are", 2)[0];
            refused.put(named(service, label), cause);
            log.warn(named(service, label), "the label is ignored: it " + cause);
          });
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

  private static Map<String, String> wrongLabels(Json error) {
    Map<String, String> wrong = new TreeMap<>();
    for (Json violation : error.list("violations")) {
      wrong.put(
          violation
              .text("field")
              .replace("overrides.", "")
              .replace("check.metric_app_name", "app")
              .replace("check.", ""),
          violation.text("message"));
    }
    if (error.text("error").equals("unknown_engine")) {
      wrong.put("engine", "must be one of " + error.at("known"));
    }
    return wrong;
  }

  /** Adds the outcome of a decision to the log. */
  public void report(Decision decision, Json outcome) {
    bodyOf(
        post(
            "/decisions/" + URLEncoder.encode(decision.id(), StandardCharsets.UTF_8) + "/outcome",
            outcome));
  }

  /** Adds to the log why a service keeps its count. Never fails. */
  public void recordHold(Service service, int running, String why) {
    record(Event.hold(service, accepted(service), running, why));
  }

  /** Adds an event to the log. Never fails, because no move may depend on the optimizer. */
  public void record(Event event) {
    try {
      bodyOf(post("/events", event.body()));
    } catch (Failure e) {
      log.warn("decision log", "it lacks a " + event.kind() + ": " + Failure.explain(e));
    }
  }

  /** Asks whether a node may leave its pool, and fails with the reason if it may not. */
  public void requireScaleIn(Json question) {
    Json answer = bodyOf(post("/hosts/scale-in-request", question));
    if (!answer.is("approved")) {
      throw new Failure(answer.text("reason"));
    }
  }

  private Http.Answer post(String path, Json body) {
    try {
      return Http.post(
          URI.create(url + path),
          Map.of("Authorization", "Bearer " + token.get()),
          body.toString(),
          LIMIT);
    } catch (IOException e) {
      throw new Failure("the optimizer at " + url + " does not answer", e);
    }
  }

  private static Json bodyOf(Http.Answer answer) {
    if (answer.status() == 401) {
      throw new Failure("the optimizer refuses the token: both need the same one");
    }
    if (!answer.succeeded()) {
      throw new Failure("the optimizer answered " + answer.status() + " " + answer.body());
    }
    return answer.body();
  }
}
