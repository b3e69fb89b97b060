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
 * @param canary the workload of which Flagger has made this one; else empty
 */
public record WorkloadLoad(String namespace, String kind, String name, String canary) {

  /**
   * Health checks and scrapes alone give a pod fewer requests per second than this, and no first
   * tokens.
   */
  private static final double BUSY_RATE = 1;

  public WorkloadLoad(String namespace, String kind, String name) {
    this(namespace, kind, name, "");
  }

  /**
   * Returns that of its loads to plan by; empty if none has requests.
   *
   * @param chosen the load so far, as a policy names it. It stays unless another is clearly better
   */
  static Optional<FoundLoad> among(List<FoundLoad> own, String chosen) {
    boolean busy =
        own.stream()
            .anyMatch(load ->
                load.isOfAModel() || load.requestsPerSecond() > BUSY_RATE * load.pods().size());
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
      return isNamedBy(load, name)
          || (!canary.isEmpty() && !load.load().isOfAMesh() && isNamedBy(load, canary));
    }
    Predicate<String> isOwn = isAPodOf(name);
    // Of a model, a plan reads only the pods of its workload.
    return load.pods().stream().anyMatch(isOwn)
        && (load.isOfAModel()
            || load.pods().stream()
                .allMatch(canary.isEmpty() ? isOwn : isOwn.or(isAPodOf(canary))));
  }

  private Predicate<String> isAPodOf(String workload) {
    return Pattern.compile(
            Pattern.quote(namespace + "/") + new PodNames(kind, workload).regex(Pattern::quote))
        .asMatchPredicate();
  }

  /** Traefik names the backend of an Ingress by its namespace, its Service and its port. */
  private boolean isNamedBy(FoundLoad load, String service) {
    String given = load.load().name();
    return (load.namespace().equals(namespace) && given.equals(service))
        || given.matches(Pattern.quote(namespace + "-" + service) + "-(\\d+|https?)@kubernetes");
  }
}
