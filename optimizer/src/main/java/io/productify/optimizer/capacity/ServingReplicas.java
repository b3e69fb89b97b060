package io.productify.optimizer.capacity;

import java.util.ArrayList;
import java.util.List;

/**
 * The last counts of serving replicas, to tell the rate of one replica in an interval. Immutable.
 *
 * @param counts the newest last
 */
public record ServingReplicas(List<Count> counts) {

  /** Before the first request. */
  public static final ServingReplicas UNKNOWN = new ServingReplicas(List.of());

  /** A count, and the first request that told it. */
  public record Count(int replicas, long sinceEpochSecond) {}

  /** Adds the count of a request, and drops those that had ended a span before it. */
  public ServingReplicas with(int replicas, long epochSecond, int spanSeconds) {
    List<Count> all = new ArrayList<>(counts);
    all.removeIf(count -> count.sinceEpochSecond() > epochSecond);
    if (all.isEmpty() || all.get(all.size() - 1).replicas() != replicas) {
      all.add(new Count(replicas, epochSecond));
    }
    while (all.size() > 1 && all.get(1).sinceEpochSecond() <= epochSecond - spanSeconds) {
      all.remove(0);
    }
    return new ServingReplicas(List.copyOf(all));
  }

  public int fewest() {
    return counts.stream().mapToInt(Count::replicas).min().orElse(0);
  }

  public int most() {
    return counts.stream().mapToInt(Count::replicas).max().orElse(0);
  }

  /** Tells whether all counts since a time are known. */
  public boolean areKnownSince(long epochSecond) {
    return !counts.isEmpty() && counts.get(0).sinceEpochSecond() <= epochSecond;
  }
}
