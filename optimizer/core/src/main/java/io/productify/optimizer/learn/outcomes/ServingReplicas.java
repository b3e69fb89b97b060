package io.productify.optimizer.learn.outcomes;

import java.util.ArrayList;
import java.util.List;

/**
 * The last counts of serving replicas, to tell the rate of one replica in an interval. Immutable.
 *
 * @param counts the newest last
 * @param rollout the last one that the caller has told of, which no count shows
 */
public record ServingReplicas(List<Count> counts, Rollout rollout) {

  /** Before the first request. */
  public static final ServingReplicas UNKNOWN = new ServingReplicas(List.of(), new Rollout(0, 0));

  /** The first and the last request of a rollout. */
  public record Rollout(long sinceEpochSecond, long untilEpochSecond) {

    public long seconds() {
      return Math.abs(untilEpochSecond - sinceEpochSecond);
    }
  }

  /** A count, and the first request that told it. */
  public record Count(int replicas, long sinceEpochSecond) {}

  /** Adds the count of a request, and drops those that had ended a span before it. */
  public ServingReplicas with(int replicas, long epochSecond, int spanSeconds) {
    List<Count> all = new ArrayList<>(counts);
    all.removeIf(count -> count.sinceEpochSecond() > epochSecond);
    if (all.isEmpty() || all.getLast().replicas() != replicas) {
      all.add(new Count(replicas, epochSecond));
    }
    return new ServingReplicas(all, rollout).since(epochSecond - spanSeconds);
  }

  /** Tells whether a rollout may have replaced replicas within some time. */
  public boolean wereRolledOut(long epochSecond, int seconds) {
    return rollout.untilEpochSecond > 0
        && Math.abs(epochSecond - rollout.untilEpochSecond) <= seconds;
  }

  /**
   * Returns the share of the running replicas that has begun to serve within some time.
   *
   * @param running also those that take requests, and are not yet known to serve
   */
  public double startedShare(int running, long epochSecond, int seconds) {
    return running == 0 || counts.isEmpty()
        ? 0
        : Math.max(0, 1 - (double) since(epochSecond - seconds).fewest() / running);
  }

  /** Returns the share of the replicas that has stopped within some time. */
  public double stoppedShare(long epochSecond, int seconds) {
    int most = since(epochSecond - seconds).most();
    return most == 0 ? 0 : 1 - (double) since(epochSecond).most() / most;
  }

  /** Drops the counts that had ended at a time. */
  public ServingReplicas since(long epochSecond) {
    int begun =
        (int) counts.stream().filter(count -> count.sinceEpochSecond() <= epochSecond).count();
    return new ServingReplicas(
        List.copyOf(counts.subList(Math.max(0, begun - 1), counts.size())), rollout);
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
