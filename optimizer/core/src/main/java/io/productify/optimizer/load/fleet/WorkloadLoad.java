package io.productify.optimizer.load.fleet;

import io.productify.optimizer.load.source.FoundLoad;
import io.productify.optimizer.load.source.PodNames;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Finds the request load of a workload on Kubernetes. Nobody confirms the choice, so a similar name
 * is not enough.
 *
 * @param kind in lower case
 */
public record WorkloadLoad(String namespace, String kind, String name) {

  /** Health checks and scrapes alone give a pod fewer requests per second than this. */
  private static final double BUSY_RATE = 1;

  /** The ways in which a load belongs to a workload. The first sees the most of its requests. */
  private enum Tie {
    MESH,
    OWN_PODS,
    PROXY
  }

  /**
   * Returns the load to plan by; empty if none belongs to the workload.
   *
   * @param chosen the load so far, as a policy names it. It stays for as long as it has series
   */
  public Optional<FoundLoad> among(List<FoundLoad> loads, String chosen) {
    List<FoundLoad> own = loads.stream().filter(load -> tie(load).isPresent()).toList();
    return own.stream()
        .filter(load -> load.load().text().equals(chosen))
        .findFirst()
        .or(
            () ->
                own.stream()
                    .filter(load -> load.requestsPerSecond() > BUSY_RATE * load.pods().size())
                    .min(
                        Comparator.comparing((FoundLoad load) -> tie(load).orElseThrow())
                            .thenComparing(load -> -load.requestsPerSecond())));
  }

  private Optional<Tie> tie(FoundLoad load) {
    if (load.isQueue()) {
      return Optional.empty();
    }
    if (!load.pods().isEmpty()) {
      Predicate<String> isOwn =
          Pattern.compile(
                  Pattern.quote(namespace + "/") + new PodNames(kind, name).regex(Pattern::quote))
              .asMatchPredicate();
      return Optional.of(load.load().isOfAMesh() ? Tie.MESH : Tie.OWN_PODS)
          .filter(any -> load.pods().stream().allMatch(isOwn));
    }
    return Optional.of(load.load().isOfAMesh() ? Tie.MESH : Tie.PROXY)
        .filter(any -> isNamedBy(load));
  }

  /** Traefik names the backend of an Ingress by its namespace, its Service and its port. */
  private boolean isNamedBy(FoundLoad load) {
    String given = load.load().name();
    return (load.namespace().equals(namespace) && given.equals(name))
        || given.matches(Pattern.quote(namespace + "-" + name) + "-(\\d+|https?)@kubernetes");
  }
}
