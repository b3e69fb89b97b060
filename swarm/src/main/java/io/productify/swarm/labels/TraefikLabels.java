package io.productify.swarm.labels;

import io.productify.swarm.docker.Service;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The labels {@code traefik.*} of a service, as far as they decide whether requests are lost. */
public final class TraefikLabels {

  private static final Pattern ROUTER =
      Pattern.compile("(?i)(traefik\\.http\\.routers\\.[^.]+)\\..*");

  /** Each replica that has stopped may use up an attempt. */
  private static final int ATTEMPTS = 10;

  private final Service service;
  private final TreeMap<String, String> labels = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

  public TraefikLabels(Service service) {
    this.service = service;
    labels.putAll(service.spec().texts("Labels"));
  }

  /** Returns why Traefik drops the service, with the remedy. */
  public Optional<String> fault() {
    List<String> balancers =
        Stream.of("traefik.docker.lbswarm", "traefik.swarm.lbswarm").filter(this::isTrue).toList();
    if (!balancers.isEmpty() && service.spec().text("EndpointSpec/Mode").equals("dnsrr")) {
      return Optional.of(
          "it finds no virtual IP with the endpoint mode dnsrr: remove "
              + String.join(" and ", balancers));
    }
    return Optional.of(
            "from 3.2 on it drops a service with labels of both traefik.docker and traefik.swarm: write all of them with traefik.docker")
        .filter(any -> hasAny("traefik.docker.") && hasAny("traefik.swarm."));
  }

  /**
   * Returns the labels that let each router try another replica, as {@code KEY=VALUE}; none if they
   * all do. Traefik polls Docker, so it also calls replicas that have stopped. Swarm's own balancer
   * prevents that too, but only under the prefix that every version reads.
   */
  public List<String> missingRetry() {
    String name = service.name().replace('.', '-') + "-retry";
    List<String> routers =
        labels.keySet().stream()
            .map(ROUTER::matcher)
            .filter(Matcher::matches)
            .map(key -> asWritten(key.group(1) + ".middlewares"))
            .distinct()
            .filter(key -> middlewares(key).noneMatch(this::retries))
            .map(key ->
                key
                    + "="
                    + Stream.concat(middlewares(key), Stream.of(name))
                        .collect(Collectors.joining(",")))
            .toList();
    return routers.isEmpty() || isTrue("traefik.docker.lbswarm")
        ? List.of()
        : Stream.concat(
                Stream.of("traefik.http.middlewares." + name + ".retry.attempts=" + ATTEMPTS),
                routers.stream())
            .toList();
  }

  /** Tells whether Traefik has the service, and its routers are defined elsewhere or by default. */
  public boolean hasUnknownRouters() {
    return hasAny("traefik.http.services.") && !hasAny("traefik.http.routers.");
  }

  /** Of a middleware that is defined elsewhere, only the name is known. */
  private boolean retries(String middleware) {
    String own =
        "traefik.http.middlewares." + middleware.replaceFirst("@(swarm|docker)$", "") + ".";
    return hasAny(own) ? hasAny(own + "retry.") : middleware.contains("retry");
  }

  private Stream<String> middlewares(String key) {
    return Stream.of(labels.getOrDefault(key, "").split(",", -1))
        .map(String::strip)
        .filter(name -> !name.isEmpty());
  }

  private String asWritten(String key) {
    return labels.keySet().stream().filter(key::equalsIgnoreCase).findAny().orElse(key);
  }

  private boolean hasAny(String prefix) {
    return !labels.subMap(prefix, prefix + Character.MAX_VALUE).isEmpty();
  }

  private boolean isTrue(String key) {
    return Boolean.parseBoolean(labels.get(key));
  }
}
