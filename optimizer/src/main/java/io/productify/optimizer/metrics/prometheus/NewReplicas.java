package io.productify.optimizer.metrics.prometheus;

import io.productify.optimizer.metrics.BoundedMap;
import io.productify.optimizer.metrics.MetricsSource.MetricsQuery;
import io.productify.optimizer.metrics.MetricsWindow;
import io.productify.optimizer.metrics.ScalingTarget;
import io.productify.optimizer.metrics.Series;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Doubts a load that falls just when replicas start. A new replica takes requests at once, but has
 * a rate only after its second scrape. Thread-safe.
 */
final class NewReplicas {

  /** One scrape interval to be found, and two scrapes. */
  private static final int BLIND_STEPS = 3;

  /** A load of this share of the one before has not fallen. */
  private static final double STEADY = 0.9;

  private static final int MOST_TARGETS = 10_000;

  private final Map<ScalingTarget, Seen> seen = BoundedMap.leastRecentlyUsed(MOST_TARGETS);

  /** The last reading; while replicas are new, with the rate from before they came. */
  private record Seen(int replicas, int allocations, double rate, long blindUntil) {}

  /**
   * Returns why the newest rate of a window may be too low.
   *
   * @param allocations ids of the replicas, which change in a deploy; may be empty
   */
  synchronized Optional<String> doubt(
      MetricsQuery query, MetricsWindow window, Set<String> allocations) {
    double rate = window.median(Series.REQUEST_RATE, 1).orElse(0.0);
    long now = window.grid().endEpochSecond();
    int replicas = query.currentReplicas();
    Seen last =
        seen.getOrDefault(query.target(), new Seen(replicas, allocations.hashCode(), rate, 0));
    boolean replaced =
        replicas == last.replicas()
            && allocations.size() >= replicas
            && allocations.hashCode() != last.allocations()
            && last.allocations() != 0;
    long blindUntil =
        replicas > last.replicas() || replaced
            ? now + (long) BLIND_STEPS * window.grid().stepSeconds()
            : last.blindUntil();
    boolean doubted = now < blindUntil && rate < STEADY * last.rate();
    // The ids of removed replicas go a scrape later, which is no deploy.
    int ids = allocations.size() > replicas && !replaced ? 0 : allocations.hashCode();
    seen.put(query.target(), new Seen(replicas, ids, doubted ? last.rate() : rate, blindUntil));
    return doubted ? Optional.of("new replicas may not be measured yet") : Optional.empty();
  }
}
