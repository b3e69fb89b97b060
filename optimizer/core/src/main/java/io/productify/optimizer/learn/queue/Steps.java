package io.productify.optimizer.learn.queue;

import io.productify.optimizer.load.QueueReading;
import io.productify.optimizer.load.TimeGrid;
import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * The samples of a partition, or of several together, without the missing ones. Each flow is that
 * since the sample before.
 *
 * @param times seconds after the newest sample, so the past is below 0
 * @param done the finished items; {@code NaN} where they are not counted
 * @param backlog the items that are not done
 * @param held those of them that workers have got; {@code NaN} if no series tells them
 * @param arrived the arrivals by the broker's count; {@code NaN} without one
 */
record Steps(double[] times, double[] done, double[] backlog, double[] held, double[] arrived) {

  /** A move of an offset is compared with so many moves on either side. */
  private static final int NEIGHBOURS = 4;

  /** An offset has jumped if it moved so many times further than they did. */
  private static final int JUMP = 3;

  /** RabbitMQ refreshes its statistics every 5 s, so two of them differ by up to twice that. */
  private static final int SKEW_SECONDS = 10;

  /** Operators of large brokers raise that interval up to this one. */
  private static final int SLOWEST_REFRESH_SECONDS = 60;

  /**
   * @param known the points of the grid that have a sample
   */
  static Steps of(QueueReading.Partition partition, TimeGrid grid, int[] known) {
    int newest = known[known.length - 1];
    return new Steps(
        each(known.length, i -> (double) (known[i] - newest) * grid.stepSeconds()),
        flow(partition.done(), known),
        each(known.length, i -> orZero(partition.backlog()[known[i]])),
        each(known.length, i -> partition.held()[known[i]]),
        flow(partition.arrived(), known));
  }

  private static double[] flow(double[] column, int[] known) {
    double[] flow = each(known.length, i -> Double.NaN);
    for (int i = 1; i < known.length; i++) {
      for (int point = known[i - 1] + 1; point <= known[i]; point++) {
        flow[i] = plus(flow[i], column[point]);
      }
    }
    return flow;
  }

  private static double[] each(int length, IntToDoubleFunction value) {
    double[] column = new double[length];
    Arrays.setAll(column, value);
    return column;
  }

  static double orZero(double items) {
    return items > 0 ? items : 0;
  }

  private static double plus(double one, double other) {
    return Double.isNaN(one) ? other : one + orZero(other);
  }

  int size() {
    return times.length;
  }

  Steps plus(Steps other) {
    return new Steps(
        times,
        each(size(), i -> plus(done[i], other.done[i])),
        each(size(), i -> backlog[i] + other.backlog[i]),
        each(size(), i -> plus(held[i], other.held[i])),
        each(size(), i -> plus(arrived[i], other.arrived[i])));
  }

  /** Returns the steps as if each held item came only when it is no longer held. */
  Steps withoutHeld() {
    return without(held);
  }

  /** Does the same for the items that were held some seconds ago. Those since then stay. */
  Steps withoutHeldSince(int seconds) {
    double[] old = held.clone();
    for (int i = 1; i < size(); i++) {
      old[i] = times[i] > -seconds ? Math.min(old[i - 1], old[i]) : old[i];
    }
    return without(old);
  }

  private Steps without(double[] items) {
    double[] less = each(size(), i -> Math.min(backlog[i], orZero(items[i])));
    return new Steps(
        times,
        done,
        each(size(), i -> backlog[i] - less[i]),
        each(size(), i -> held[i] - less[i]),
        each(size(), i -> i == 0 ? arrived[0] : arrived[i] - less[i] + less[i - 1]));
  }

  /** Returns the held items at the samples of the last seconds. */
  DoubleStream heldWithin(int seconds) {
    return IntStream.range(0, size())
        .filter(i -> times[i] >= -seconds)
        .mapToDouble(i -> orZero(held[i]));
  }

  /**
   * Tells whether an offset has passed a backlog in one step, far faster than before and after. So
   * it does when it is set by hand, or when retention has deleted its items.
   */
  boolean jumpsAt(int i) {
    return i > 0
        && done[i] >= WorkerCapacity.MIN_ITEMS
        && backlog[i - 1] >= done[i] / 2
        && done[i] > JUMP * furthestMove(i, -1)
        && done[i] > JUMP * furthestMove(i, 1);
  }

  private double furthestMove(int from, int direction) {
    double furthest = 0;
    int moves = 0;
    for (int i = from + direction; i >= 0 && i < size() && moves < NEIGHBOURS; i += direction) {
      moves += done[i] > 0 ? 1 : 0;
      furthest = Math.max(furthest, orZero(done[i]));
    }
    return furthest;
  }

  /**
   * Returns the steps in which the items of a jump have left without being done.
   *
   * @param mostItems what a worker is known to finish between two commits; a shorter jump may be
   *     work
   */
  Steps withoutSkipped(double mostItems) {
    IntPredicate skips = i -> done[i] > JUMP * mostItems && jumpsAt(i);
    return new Steps(
        times,
        each(size(), i -> skips.test(i) ? furthestMove(i, -1) : done[i]),
        backlog,
        held,
        each(size(), i -> skips.test(i) ? done[i] + backlog[i] - backlog[i - 1] : arrived[i]));
  }

  /** Returns for each move of an offset the seconds for which it had stood while items waited. */
  DoubleStream standstills() {
    DoubleStream.Builder all = DoubleStream.builder();
    double since = Double.NaN;
    for (int i = 1; i < size(); i++) {
      if (done[i] > 0 && !Double.isNaN(since)) {
        all.add(times[i] - since);
      }
      since = done[i] > 0 || backlog[i] == 0 ? times[i] : since;
    }
    return all.build();
  }

  /**
   * Returns the items of each step that have left without being done: the arrivals that are neither
   * finished nor in the backlog. A broker does not refresh these series at one moment. So drops
   * begin only with a difference that no refresh explains: one of twice the items of any recent
   * step, or one that has outlasted the slowest refresh.
   */
  double[] dropped() {
    double[] dropped = new double[size()];
    double[] missing = new double[size()];
    for (int i = 1; i < size(); i++) {
      if (!Double.isNaN(done[i])) {
        double most = 0;
        double all = 0;
        double lasting = Double.POSITIVE_INFINITY;
        int before = i;
        for (;
            before > 0 && (before == i || times[i] - times[before] <= SLOWEST_REFRESH_SECONDS);
            before--) {
          most = Math.max(most, moved(before));
          all += moved(before);
          lasting = Math.min(lasting, missing[before - 1]);
        }
        boolean counted = !Double.isNaN(arrived[i]);
        double balance =
            missing[i - 1] + orZero(arrived[i]) - done[i] - backlog[i] + backlog[i - 1];
        boolean drops =
            dropped[i - 1] > 0
                || balance > 2 * most
                || lasting > all * SKEW_SECONDS / (times[i] - times[before]);
        dropped[i] = drops && balance >= 1 ? balance : 0;
        missing[i] = Math.max(counted ? -2 * most : 0, balance - dropped[i]);
      }
    }
    return dropped;
  }

  /** Returns the larger of the items that have come and that were done in a step. */
  private double moved(int i) {
    return Math.max(orZero(done[i]), Math.max(backlog[i] - backlog[i - 1], orZero(arrived[i])));
  }
}
