package io.productify.optimizer.learn.capacity;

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
    return new ServingReplicas(all).since(epochSecond - spanSeconds);
  }

  /** The shares of the replicas that have just started, and just stopped. */
  public record Turnover(double started, double stopped) {

    /**
     * The queue of a cold replica makes its responses up to this many times as slow, and fails up
     * to half of them.
     */
    private static final double COLD = 10;

    /**
     * Returns a sample without the harm that these replicas may have done. A stop fails requests
     * for up to 15 s.
     */
    Sample excusing(Sample sample) {
      double dropping = stopped * Math.min(1, Conditions.SETTLING_SECONDS / 2.0 / sample.seconds());
      return sample
          .excusing((started + dropping) / 2)
          .in(sample.responseSeconds() / (1 + COLD * started));
    }
  }

  /** Returns the turnover of a sample, for which replicas are cold for some time. */
  public Turnover turnover(Sample sample, int coldSeconds) {
    long end = sample.endEpochSecond();
    ServingReplicas then =
        new ServingReplicas(
            counts.stream().filter(count -> count.sinceEpochSecond() <= end).toList());
    double replicas = then.since(end).most();
    // A count is seen at the end of a long step, and has served none of its requests if it rose.
    double serving = sample.seconds() < Conditions.SETTLING_SECONDS ? replicas : sample.replicas();
    return replicas == 0
        ? new Turnover(0, 0)
        : new Turnover(
            Math.max(0, 1 - then.since(end - coldSeconds).fewest() / serving),
            1
                - replicas
                    / then.since(end - Math.max(sample.seconds(), Conditions.SETTLING_SECONDS))
                        .most());
  }

  /** Drops the counts that had ended at a time. */
  public ServingReplicas since(long epochSecond) {
    int begun =
        (int) counts.stream().filter(count -> count.sinceEpochSecond() <= epochSecond).count();
    return new ServingReplicas(List.copyOf(counts.subList(Math.max(0, begun - 1), counts.size())));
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
