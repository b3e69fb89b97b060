package io.productify.optimizer.load.fleet;

import io.productify.optimizer.load.source.FoundLoad;
import io.productify.optimizer.load.source.PodNames;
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

  /**
   * Returns the load to plan by; empty if none belongs to the workload.
   *
   * @param chosen the load so far, as a policy names it. It stays unless another is clearly better
   */
  Optional<FoundLoad> among(List<FoundLoad> loads, String chosen) {
    List<FoundLoad> own = loads.stream().filter(this::owns).toList();
    boolean busy =
        own.stream().anyMatch(load -> load.requestsPerSecond() > BUSY_RATE * load.pods().size());
    LoadChoice choice = new LoadChoice(own);
    return own.stream()
        .filter(load -> load.load().text().equals(chosen))
        .findFirst()
        .map(choice::after)
        .or(() -> choice.best().filter(any -> busy));
  }

  boolean owns(FoundLoad load) {
    if (load.isQueue()) {
      return false;
    }
    if (load.pods().isEmpty()) {
      return isNamedBy(load);
    }
    Predicate<String> isOwn =
        Pattern.compile(
                Pattern.quote(namespace + "/") + new PodNames(kind, name).regex(Pattern::quote))
            .asMatchPredicate();
    return load.pods().stream().allMatch(isOwn);
  }

  /** Traefik names the backend of an Ingress by its namespace, its Service and its port. */
  private boolean isNamedBy(FoundLoad load) {
    String given = load.load().name();
    return (load.namespace().equals(namespace) && given.equals(name))
        || given.matches(Pattern.quote(namespace + "-" + name) + "-(\\d+|https?)@kubernetes");
  }
}
