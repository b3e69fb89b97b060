package io.productify.optimizer.learn.queue;

import io.productify.optimizer.learn.capacity.Capacity;
import io.productify.optimizer.load.Slowness;
import java.util.function.DoubleUnaryOperator;
import java.util.function.IntPredicate;

/**
 * A queue and its workers, as a plan finds them.
 *
 * @param capacity items per second of one worker
 * @param itemSeconds the time of an item that waits for no worker
 * @param maxWorkers the most that are worth ordering
 * @param inVain whether more workers were lately tried, and did not help
 */
public record QueueState(
    Partitions partitions,
    int maxWaitSeconds,
    double capacity,
    Capacity.Basis basis,
    double itemSeconds,
    int maxWorkers,
    boolean inVain) {

  /**
   * The plan leaves this share of the allowed wait for a worker that fails, and for its own errors.
   */
  private static final double RESERVE = 0.5;

  /** The figures that an operator sees. */
  public record Figures(
      long backlog, long waitSeconds, int maxWaitSeconds, int partitions, Capacity.Basis basis) {}

  public Figures figures() {
    return new Figures(
        Math.round(backlog().items()),
        Math.round(partitions.waitSeconds()),
        maxWaitSeconds,
        partitions.broker().partitions(),
        basis);
  }

  public Backlog backlog() {
    return partitions.total();
  }

  /** Returns the items per second that some workers keep up with. */
  double rate(int workers) {
    return capacity * partitions.assignment().effective(workers);
  }

  /** Returns the fewest workers that keep up with some items per second, up to a limit. */
  int covering(double itemsPerSecond, int most) {
    return fewest(workers -> rate(workers) >= itemsPerSecond, most);
  }

  /** Returns the lowest count from 1 on that passes a test, up to a limit. */
  int fewest(IntPredicate passes, int most) {
    int low = 1;
    int high = Math.min(partitions.assignment().maxWorkers(), most);
    while (low < high) {
      int middle = (low + high) / 2;
      if (passes.test(middle)) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }

  /** Returns the time within which the plan wants an item done. */
  double plannedSeconds() {
    return maxWaitSeconds - RESERVE * Math.max(0, maxWaitSeconds - itemSeconds);
  }

  /**
   * Returns the workers that are busy: those that the newest items have kept so, or that the
   * unfinished ones fill. Prefetch hides who holds an item, so the items that a worker has in
   * progress follow from its capacity and their recent time. A few long items among many short ones
   * thus count too.
   */
  public int busy(int running) {
    Backlog backlog = backlog();
    int step = backlog.stepSeconds();
    double byRate =
        Math.min(backlog.arrived(-2 * step, 0), backlog.done(-2 * step, 0)) / (2 * step * capacity);
    double seconds = Math.max(itemSeconds, Math.min(step, backlog.shortestResponseSeconds()));
    double byBacklog =
        (backlog.items() + backlog.taken(maxWaitSeconds)) / Math.max(1, capacity * seconds);
    return (int)
        Math.min(
            running, Math.round(Math.max(Math.max(byRate, byBacklog), withLongItems(running))));
  }

  /**
   * The capacity says nothing of items that take far longer than usual. They count at the pace that
   * workers have had since, so each may hold a worker of its own.
   */
  private double withLongItems(int running) {
    Backlog backlog = backlog();
    double seconds = Math.max(backlog.stepSeconds(), Slowness.FACTOR * itemSeconds);
    return backlog.itemsUntil(-seconds)
        / Math.max(1, backlog.done(-seconds, 0) / Math.max(1, running));
  }

  /**
   * Returns the share of the items that is late, by the load divided by the capacity of the
   * workers. Until others can serve, the wait grows by the excess; the items that come after it has
   * reached the promise are late. Half of the reserve goes to the time in which the backlog is
   * worked off.
   */
  public DoubleUnaryOperator lateShare(int reactionSeconds) {
    double slack = Math.max(0, maxWaitSeconds - plannedSeconds()) / 2;
    return load -> load > 1 ? Math.max(0, 1 - slack / ((load - 1) * reactionSeconds)) : 0;
  }
}
