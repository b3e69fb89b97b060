package io.productify.swarm.labels;

import io.productify.swarm.docker.Constraint;
import io.productify.swarm.docker.Service;
import java.math.BigDecimal;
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

  private static final String PREFIX = "swarmctl.";
  private static final Set<String> OWN =
      Set.of("enable", "policy", "engine", "app", "rebalance", "load", "load_matchers", "query");
  private static final Pattern TRAEFIK_SERVICE =
      Pattern.compile("traefik\\.http\\.services\\.([^.]+)\\..*");
  private static final Pattern NUMBER = Pattern.compile("-?\\d{1,12}(\\.\\d{1,12})?");

  private final Service service;
  private final Map<String, String> all;
  private final Map<String, String> values = new TreeMap<>();

  public Labels(Service service) {
    this.service = service;
    this.all = service.spec().texts("Labels");
    all.forEach(
        (key, value) -> {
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

  public boolean enabled() {
    return has("enable");
  }

  /** Returns why labels that seem meant for swarmctl have no effect. */
  public Optional<String> mistake() {
    if (service.spec().texts("TaskTemplate/ContainerSpec/Labels").keySet().stream()
        .anyMatch(key -> key.startsWith(PREFIX))) {
      return Optional.of("labels on the container have no effect: move them under deploy.labels");
    }
    return get("enable")
        .filter(value -> !enabled() && !value.equalsIgnoreCase("false"))
        .map(
            value ->
                service.isReplicated()
                    ? "swarmctl.enable must be true or false, was " + value
                    : "only a replicated service can be scaled");
  }

  /**
   * Returns the name in the load series: the label, else Traefik's name for the service, else its
   * own.
   */
  public String app() {
    return get("app")
        .or(
            () ->
                all.keySet().stream()
                    .map(TRAEFIK_SERVICE::matcher)
                    .filter(Matcher::matches)
                    .map(key -> key.group(1) + "@swarm")
                    .findFirst())
        .orElse(service.name());
  }

  private Optional<String> namedPool() {
    return get("pool")
        .or(
            () ->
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
