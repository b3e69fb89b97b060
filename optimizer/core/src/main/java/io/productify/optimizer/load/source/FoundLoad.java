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
    Set<String> pods,
    Counter counter) {

  /**
   * Where the requests of a load are counted.
   *
   * @param seesOverload whether its source does, as a proxy
   * @param instances the replicas that count it themselves; 0 if none is known
   * @param proxyPods those of the proxy that counts it, as {@code NAMESPACE/NAME}; none for
   *     sidecars
   * @param ofAModel whether model servers count their first tokens
   */
  public record Counter(
      boolean seesOverload, int instances, Set<String> proxyPods, boolean ofAModel) {
    public static final Counter UNKNOWN = new Counter(false, 0);
    public static final Counter PROXY = new Counter(true, 0);

    public Counter(boolean seesOverload, int instances) {
      this(seesOverload, instances, Set.of(), false);
    }
  }

  public FoundLoad {
    matchers = List.copyOf(matchers);
    pods = Set.copyOf(pods);
  }

  /** Creates a load of whose counter nothing is known. */
  public FoundLoad(
      NamedLoad load,
      String namespace,
      List<LabelMatcher> matchers,
      double requestsPerSecond,
      OptionalInt scrapeIntervalSeconds,
      boolean isQueue) {
    this(
        load,
        namespace,
        matchers,
        requestsPerSecond,
        scrapeIntervalSeconds,
        isQueue,
        Set.of(),
        Counter.UNKNOWN);
  }

  public FoundLoad with(Set<String> itsPods) {
    return new FoundLoad(
        load,
        namespace,
        matchers,
        requestsPerSecond,
        scrapeIntervalSeconds,
        isQueue,
        itsPods,
        counter);
  }

  public FoundLoad with(Counter itsCounter) {
    return new FoundLoad(
        load,
        namespace,
        matchers,
        requestsPerSecond,
        scrapeIntervalSeconds,
        isQueue,
        pods,
        itsCounter);
  }

  public FoundLoad withRate(double perSecond) {
    return new FoundLoad(
        load, namespace, matchers, perSecond, scrapeIntervalSeconds, isQueue, pods, counter);
  }

  /** Returns the sum of two loads of one source, such as the routes of one workload. */
  public FoundLoad plus(FoundLoad other) {
    return named(load.name() + "," + other.load.name())
        .withRate(requestsPerSecond + other.requestsPerSecond);
  }

  public FoundLoad named(String name) {
    return new FoundLoad(
        new NamedLoad(load.source(), name),
        namespace,
        matchers,
        requestsPerSecond,
        scrapeIntervalSeconds,
        isQueue,
        pods,
        counter);
  }

  /**
   * Tells whether it is a load of requests whose source sees an overload. A mesh is a proxy too.
   */
  public boolean isCountedByProxy() {
    return !isQueue && counter.seesOverload();
  }

  /** Tells whether it is that of model servers. */
  public boolean isOfAModel() {
    return counter.ofAModel();
  }

  /** Tells whether it is a load of requests whose source sees no overload. */
  public boolean isCountedInside() {
    return !isQueue && !load.isCpu() && !isOfAModel() && !counter.seesOverload();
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
