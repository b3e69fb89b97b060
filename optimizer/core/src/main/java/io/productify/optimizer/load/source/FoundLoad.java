package io.productify.optimizer.load.source;

import java.time.Instant;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * A load that the store of metrics has now.
 *
 * @param load as a policy names it
 * @param namespace that of its workload; empty if its series do not tell it
 * @param matchers tell it from others of the same name; none if it is the only one
 * @param scrapeIntervalSeconds time between its samples; empty if it could not be read
 * @param isQueue whether its rate is that of the items which workers finish
 * @param pods those that count it themselves, as {@code NAMESPACE/NAME}; none if a proxy counts
 */
public record FoundLoad(
    NamedLoad load,
    String namespace,
    List<LabelMatcher> matchers,
    double requestsPerSecond,
    OptionalInt scrapeIntervalSeconds,
    boolean isQueue,
    Set<String> pods) {

  public FoundLoad {
    matchers = List.copyOf(matchers);
    pods = Set.copyOf(pods);
  }

  /** Creates a load that names no pods. */
  public FoundLoad(
      NamedLoad load,
      String namespace,
      List<LabelMatcher> matchers,
      double requestsPerSecond,
      OptionalInt scrapeIntervalSeconds,
      boolean isQueue) {
    this(load, namespace, matchers, requestsPerSecond, scrapeIntervalSeconds, isQueue, Set.of());
  }

  public FoundLoad with(Set<String> itsPods) {
    return new FoundLoad(
        load, namespace, matchers, requestsPerSecond, scrapeIntervalSeconds, isQueue, itsPods);
  }

  /**
   * Returns its name in options and reports: the load, after a namespace or what else tells it from
   * namesakes.
   */
  public String id() {
    String scope = matchers.isEmpty() ? namespace : matchers.get(0).value();
    return scope.isEmpty() ? load.text() : scope + "/" + load.text();
  }

  /** Port: finds the loads of all sources. */
  @FunctionalInterface
  public interface Finder {

    /**
     * Returns the loads, the highest first. The stage fails with a {@code
     * MetricsUnavailableException} if the store cannot be read.
     */
    CompletionStage<List<FoundLoad>> find(Instant now);
  }
}
