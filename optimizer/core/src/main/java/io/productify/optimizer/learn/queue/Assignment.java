package io.productify.optimizer.learn.queue;

import java.util.Collection;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * The way in which partitions fall to consumers. One consumer serves a partition, so the busiest
 * consumer sets the need. Which partitions it has is not known. Immutable.
 */
public final class Assignment {

  /** The shares of the partitions in the arrivals are those of this time. */
  static final int SHARE_SECONDS = 120;

  private final Collection<List<Backlog>> topics;
  private final int partitions;
  private final int consumersEach;
  private final Map<Backlog, Double> shares;

  /**
   * @param partitions those of the largest topic; 0 if all workers share one line
   * @param consumersEach the consumers of one worker
   */
  Assignment(Collection<List<Backlog>> topics, int partitions, int consumersEach) {
    this.topics = topics;
    this.partitions = partitions;
    this.consumersEach = consumersEach;
    this.shares = shares();
  }

  boolean isDivided() {
    return partitions > 0;
  }

  /** A partition differs from the mean of its topic only as far as chance does not explain it. */
  private Map<Backlog, Double> shares() {
    Map<Backlog, Double> items = new HashMap<>();
    ToDoubleFunction<Backlog> came = one -> 1 + one.arrived(-SHARE_SECONDS, 0);
    for (List<Backlog> topic : topics) {
      double mean = topic.stream().mapToDouble(came).average().orElseThrow();
      for (Backlog one : topic) {
        double own = came.applyAsDouble(one);
        double surplus = Math.signum(own - mean) * Math.max(0, Math.abs(own - mean) - chance(mean));
        items.put(one, mean + surplus);
      }
    }
    double all = backlogs().mapToDouble(one -> items.getOrDefault(one, 0.0)).sum();
    items.replaceAll((one, own) -> own / all);
    return items;
  }

  /** Returns three times the standard deviation of a count of items. */
  static double chance(double items) {
    return 3 * Math.sqrt(items);
  }

  Stream<Backlog> backlogs() {
    return topics.stream().flatMap(List::stream);
  }

  /** Returns the most workers that get any partition. */
  public int maxWorkers() {
    return isDivided() ? (partitions - 1) / consumersEach + 1 : Integer.MAX_VALUE;
  }

  /**
   * Returns the part of an amount that falls to the busiest consumer of some workers. In each topic
   * it has the largest partition, and its further ones are average.
   */
  double busiest(int count, ToDoubleFunction<Backlog> amount) {
    double part = 0;
    for (List<Backlog> topic : topics) {
      DoubleSummaryStatistics all = topic.stream().mapToDouble(amount).summaryStatistics();
      part +=
          all.getMax()
              + further(count, topic)
                  * (all.getSum() - all.getMax())
                  / Math.max(1, topic.size() - 1);
    }
    return part;
  }

  /** Returns the partitions of a topic that the busiest consumer has beside its first one. */
  private int further(int count, List<Backlog> topic) {
    return (topic.size() - 1) / (Math.max(1, count) * consumersEach);
  }

  /** Returns the share of the arrivals that falls to the busiest consumer; 1 without partitions. */
  double busiestShare(int count) {
    return busiest(count, one -> shares.getOrDefault(one, 0.0));
  }

  /** Returns the workers that a count is worth: 7 of 12 even partitions do the work of 6. */
  double effective(int count) {
    return !isDivided() || count == 0 ? count : 1 / (busiestShare(count) * consumersEach);
  }

  /**
   * Returns the items that some workers would finish if all consumers were as busy as that of a
   * partition. Its further partitions get no more of it than this one.
   */
  double allLike(Backlog partition, double count, ToDoubleFunction<Backlog> done) {
    double own = done.applyAsDouble(partition);
    List<Backlog> topic =
        topics.stream().filter(all -> all.contains(partition)).findAny().orElseThrow();
    double others = (topic.stream().mapToDouble(done).sum() - own) / Math.max(1, topic.size() - 1);
    return count
        * consumersEach
        * (own + further((int) Math.round(count), topic) * Math.min(own, others));
  }
}
