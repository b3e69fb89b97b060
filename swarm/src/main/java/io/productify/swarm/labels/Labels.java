package io.productify.swarm.labels;

import io.productify.client.Failure;
import io.productify.control.Limits;
import io.productify.swarm.docker.Constraint;
import io.productify.swarm.docker.Service;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The labels {@code swarmctl.*} of a service. All but a few go to the optimizer, which checks them.
 */
public final class Labels {

  /** The label that {@code prepare-deploy} writes. */
  public static final String DEPLOY_ROOM = "deploy_room";

  private static final String PREFIX = "swarmctl.";
  private static final Set<String> OWN =
      Set.of(
          "enable",
          "policy",
          "engine",
          "app",
          "rebalance",
          "load",
          "load_matchers",
          "query",
          "movable",
          DEPLOY_ROOM,
          "scale_up_tolerance_percent",
          "scale_down_tolerance_percent",
          "scale_up_stabilization",
          "scale_down_stabilization");
  private static final Pattern TRAEFIK_SERVICE =
      Pattern.compile("traefik\\.http\\.services\\.([^.]+)\\..*");
  private static final Pattern NUMBER = Pattern.compile("-?\\d{1,12}(\\.\\d{1,12})?");

  private final Service service;
  private final Map<String, String> all;
  private final Map<String, String> values = new TreeMap<>();

  public Labels(Service service) {
    this.service = service;
    this.all = service.spec().texts("Labels");
    all.forEach((key, value) -> {
      if (key.startsWith(PREFIX)) {
        values.put(key.substring(PREFIX.length()), value.strip());
      }
    });
  }

  /** Returns the value of a label, given its name without the prefix. */
  public Optional<String> get(String name) {
    return Optional.ofNullable(values.get(name));
  }

  /** Returns these labels without some. */
  public Labels without(Predicate<String> names) {
    Labels fewer = new Labels(service);
    fewer.values.keySet().removeIf(names);
    return fewer;
  }

  /** Tells whether a label is true on a service that has a count. */
  public boolean has(String flag) {
    return service.isReplicated() && "true".equalsIgnoreCase(values.get(flag));
  }

  /** Fails if a replica can write data that would stay on its node, unless a label allows that. */
  public void requireMovable() {
    Optional<String> mount = service.writableMount();
    if (mount.isPresent() && !"true".equalsIgnoreCase(values.get("movable"))) {
      throw new Failure(
          "%s can write to %s, and its data would stay behind: if it needs none, add the label swarmctl.movable=true"
              .formatted(service.name(), mount.get()));
    }
  }

  public boolean enabled() {
    return has("enable");
  }

  /** Returns why labels that seem meant for swarmctl have no effect. */
  public Optional<String> mistake() {
    if (service.spec().texts("TaskTemplate/ContainerSpec/Labels").keySet().stream()
        .anyMatch(key -> key.startsWith(PREFIX))) {
      return Optional.of("labels on the container have no effect: move them under deploy.labels");
    }
    if (!values.containsKey("enable")
        && !Set.of("rebalance", "movable", "pool").containsAll(values.keySet())) {
      return Optional.of(
          "the labels %s have no effect (did you mean swarmctl.enable=true?)"
              .formatted(values.keySet()));
    }
    return get("enable")
        .filter(value -> !enabled() && !value.equalsIgnoreCase("false"))
        .map(value ->
            service.isReplicated()
                ? "swarmctl.enable must be true or false, was " + value
                : "only a replicated service can be scaled");
  }

  /**
   * Returns the name in the load series: the label, else Traefik's name for the service, else its
   * own.
   */
  public String app() {
    return apps().get(0);
  }

  /** Returns all names in the load series: Traefik may have several services for one of Docker. */
  public List<String> apps() {
    List<String> ofTraefik =
        all.keySet().stream()
            .map(TRAEFIK_SERVICE::matcher)
            .filter(Matcher::matches)
            .map(key -> key.group(1) + "@swarm")
            .distinct()
            .toList();
    return get("app")
        .map(List::of)
        .orElse(ofTraefik.isEmpty() ? List.of(service.name()) : ofTraefik);
  }

  /**
   * Returns the name of the engine. Workers with a backlog are meant to be busy, and CPU as a load
   * has its own ceiling, so they get no reactive rules by default.
   */
  public String engine() {
    return get("engine").orElse(get("max_wait").isPresent() || scalesByCpu() ? "milp" : "hybrid");
  }

  public boolean scalesByCpu() {
    return get("load").filter("cpu"::equalsIgnoreCase).isPresent();
  }

  /** Tells whether the optimizer may plan no replica: by the nodes, or for an idle queue. */
  public boolean mayBeZero() {
    return followsNodes()
        || (get("max_wait").isPresent() && get("min_replicas").equals(Optional.of("0")));
  }

  /** Tells whether the count follows the nodes. */
  public boolean followsNodes() {
    return engine().equals("node-share");
  }

  /** Returns the limits that the labels name; none if they contradict each other. */
  public Limits limits() {
    int min = count("min_replicas").orElse(0);
    int max = count("max_replicas").filter(count -> count > 0).orElse(Limits.NO_MAX);
    return min <= max ? new Limits(min, max) : Limits.of(0, 0);
  }

  private Optional<Integer> count(String name) {
    return get(name).filter(text -> text.matches("\\d{1,5}")).map(Integer::valueOf);
  }

  /** Tells whether the optimizer is told to leave the count as it is. */
  public boolean switchedOff() {
    return get("enabled").filter("false"::equalsIgnoreCase).isPresent();
  }

  private Optional<String> namedPool() {
    return get("pool")
        .or(() ->
            service.constraints().stream()
                .filter(Constraint::namesPool)
                .map(Constraint::value)
                .findFirst());
  }

  /** Returns the pool: the label, else that of a constraint, else {@code default}. */
  public String pool() {
    return namedPool().orElse("default");
  }

  public boolean inStack() {
    return all.containsKey("com.docker.stack.namespace");
  }

  /** Returns the planning parameters and policy fields for the optimizer. */
  public Map<String, Object> overrides() {
    Map<String, Object> overrides = new TreeMap<>();
    values.forEach((key, value) -> overrides.put(key, typed(value)));
    overrides.keySet().removeAll(OWN);
    get("policy").ifPresent(template -> overrides.put("template", template));
    overrides.put("pool", pool());
    return overrides;
  }

  private static Object typed(String value) {
    if (value.equals("true") || value.equals("false")) {
      return Boolean.valueOf(value);
    }
    return NUMBER.matcher(value).matches() ? new BigDecimal(value) : value;
  }
}
