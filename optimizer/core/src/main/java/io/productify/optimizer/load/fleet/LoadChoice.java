package io.productify.optimizer.load.fleet;

import io.productify.optimizer.load.source.FoundLoad;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Chooses among the counters of the same replicas. A proxy sees an overload, so it wins unless the
 * replicas count clearly more. A rate that is not known counts as 0.
 *
 * @param loads queues and CPU among them are ignored
 */
public record LoadChoice(List<FoundLoad> loads) {

  /**
   * Health checks and scrapes pass no proxy. They give a replica up to this many requests a second.
   */
  private static final double CHECKS_PER_REPLICA = 0.5;

  /**
   * Counters of the same requests differ by up to this factor, as their scrapes have other times.
   */
  static final double SAME = 1.1;

  /**
   * Beyond this factor the load is too small to tell health checks from calls of other services.
   */
  private static final double CERTAIN = 1.5;

  /** A proxy that misses half of the requests is given up. The gap to the others keeps a choice. */
  static final double BYPASSED = 2;

  /** Returns the load to plan by; empty if there is no load of requests. */
  public Optional<FoundLoad> best() {
    return ofAModel()
        .or(() ->
            loads.stream()
                .filter(FoundLoad::isCountedByProxy)
                .filter(this::hasAllTraffic)
                .min(
                    Comparator.comparing((FoundLoad load) -> !load.load().isOfAMesh())
                        .thenComparingDouble(load -> -rate(load))))
        .or(this::inside)
        .or(this::proxy);
  }

  /** Returns the load to plan by after an earlier choice, which only a clear difference changes. */
  FoundLoad after(FoundLoad chosen) {
    if (ofAModel().isPresent()) {
      return chosen.isOfAModel() ? chosen : ofAModel().get();
    }
    if (chosen.isCountedByProxy()) {
      return isBypassed(chosen) ? best().orElse(chosen) : chosen;
    }
    return best()
        .filter(FoundLoad::isCountedByProxy)
        .filter(proxy -> insideRate() <= CERTAIN * rate(proxy))
        .orElse(chosen);
  }

  /** Returns the proxy that counts the most. */
  public Optional<FoundLoad> proxy() {
    return loads.stream()
        .filter(FoundLoad::isCountedByProxy)
        .max(Comparator.comparingDouble(LoadChoice::rate));
  }

  /** Tells whether a proxy has requests, and the replicas do not count clearly more. */
  public boolean hasAllTraffic(FoundLoad proxy) {
    return rate(proxy) > 0 && !missesTraffic(proxy);
  }

  /** Tells whether the replicas count clearly more than a proxy. */
  public boolean missesTraffic(FoundLoad proxy) {
    return insideRate() > SAME * rate(proxy) + checks();
  }

  /** Tells whether most requests do not pass a proxy whose rate is known. */
  boolean isBypassed(FoundLoad proxy) {
    return insideRate() > BYPASSED * proxy.requestsPerSecond() + checks();
  }

  /** Only a model server sees late first tokens, and the size of its prompts. */
  private Optional<FoundLoad> ofAModel() {
    return loads.stream()
        .filter(FoundLoad::isOfAModel)
        .max(Comparator.comparingDouble(LoadChoice::rate));
  }

  private Optional<FoundLoad> inside() {
    return loads.stream()
        .filter(FoundLoad::isCountedInside)
        .max(Comparator.comparingDouble(LoadChoice::rate));
  }

  private double insideRate() {
    return inside().map(LoadChoice::rate).orElse(0.0);
  }

  private double checks() {
    return CHECKS_PER_REPLICA
        * loads.stream()
            .mapToInt(load -> Math.max(load.pods().size(), load.counter().instances()))
            .reduce(1, Math::max);
  }

  static double rate(FoundLoad load) {
    return load.requestsPerSecond() > 0 ? load.requestsPerSecond() : 0;
  }
}
