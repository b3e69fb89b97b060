package io.productify.optimizer.plan.learning;

import io.productify.optimizer.learn.resource.Queueing;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.ResourceUse;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.Slowness;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the resources of a replica beside its CPU, as far as their limit is known.
 *
 * @param load the window of the requests
 * @param stated the setting {@code concurrency_per_replica}
 * @param seesWaiting whether the response times include the wait for a worker
 */
record Pools(
    MetricsWindow load,
    List<ResourceUse> exported,
    Optional<Integer> stated,
    int replicas,
    boolean seesWaiting) {

  /** The pool of workers is learned under this name, whatever its server calls it. */
  static final String WORKERS = "workers";

  /** A limit is judged by the use of so many points. */
  private static final int POINTS = 20;

  /** More replicas do not help one that is far slower than the others. */
  private static final double MAX_IMBALANCE = 1.6;

  private static final int IMBALANCE_SECONDS = 600;

  static String keyOf(ResourceUse pool) {
    return pool.holdsRequests() ? WORKERS : pool.name();
  }

  /** Returns the pool of workers first, if its size is known. */
  List<ResourceUse> all() {
    return Stream.concat(
            workers().stream(),
            exported.stream().filter(each -> !each.holdsRequests() && each.limit() > 0))
        .toList();
  }

  /**
   * Returns the pool that a request holds from its beginning to its end. A gauge of its busy
   * workers comes before the response times, since a response may wait without a worker.
   */
  Optional<ResourceUse> workers() {
    Optional<ResourceUse> own =
        exported.stream()
            .filter(each -> each.holdsRequests() && fits(each))
            .findAny()
            .or(() ->
                load.level(Series.POOL_SIZE)
                    .flatMap(size -> byResponseTimes("threads", size))
                    .filter(Pools::fits));
    if (stated.isEmpty()) {
      return own;
    }
    double size = stated.get();
    // In a larger pool, the requests beyond the stated ones wait for something else.
    boolean larger = own.filter(pool -> pool.limit() > size).isPresent();
    return own.or(() -> exported.stream().filter(ResourceUse::holdsRequests).findAny())
        .map(pool -> sized(pool, size, larger))
        .or(() -> byResponseTimes(WORKERS, size).map(pool -> sized(pool, size, seesWaiting)));
  }

  /** A server that always works on far more requests than it has workers has some other limit. */
  private static boolean fits(ResourceUse pool) {
    return pool.limit() >= 1
        && Arrays.stream(pool.busy()).anyMatch(busy -> busy < Slowness.KNEE * pool.limit());
  }

  private static ResourceUse sized(ResourceUse pool, double size, boolean withWaiting) {
    Queueing queue = new Queueing(size);
    return new ResourceUse(
        pool.name(),
        size,
        Arrays.stream(pool.busy())
            .map(each -> withWaiting && each > 0 ? size * queue.utilizationAt(each) : each)
            .toArray(),
        true);
  }

  private Optional<ResourceUse> byResponseTimes(String name, double size) {
    double[] rates = load.column(Series.REQUEST_RATE).orElseThrow();
    return load.column(Series.RESPONSE_TIME)
        .map(seconds ->
            IntStream.range(Math.max(0, rates.length - POINTS), rates.length)
                .mapToDouble(i -> rates[i] == 0 ? 0 : rates[i] * seconds[i] / Math.max(1, replicas))
                .toArray())
        .map(busy -> new ResourceUse(name, size, busy, true));
  }

  /** Returns the work of the busiest replica, as a multiple of the mean. */
  double imbalance() {
    int points = Math.max(1, IMBALANCE_SECONDS / load.grid().stepSeconds());
    return Math.clamp(load.median(Series.IMBALANCE, points).orElse(1.0), 1, MAX_IMBALANCE);
  }
}
