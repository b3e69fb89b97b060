package io.productify.optimizer.load.source;

import java.time.Instant;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;

/**
 * A load that the store of metrics has now.
 *
 * @param load as a policy names it
 * @param namespace that of its workload; empty if its series do not tell it
 * @param matchers tell it from others of the same name; none if it is the only one
 * @param scrapeIntervalSeconds time between its samples; empty if it could not be read
 * @param isQueue whether its rate is that of the items which workers finish
 */
public record FoundLoad(
    NamedLoad load,
    String namespace,
    List<LabelMatcher> matchers,
    double requestsPerSecond,
    OptionalInt scrapeIntervalSeconds,
    boolean isQueue) {

  public FoundLoad {
    matchers = List.copyOf(matchers);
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
