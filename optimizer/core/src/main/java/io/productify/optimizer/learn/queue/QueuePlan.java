package io.productify.optimizer.learn.queue;

import io.productify.optimizer.learn.headroom.Headroom;
import io.productify.optimizer.learn.headroom.Margin;
import java.util.Arrays;
import java.util.function.DoubleUnaryOperator;
import java.util.function.IntPredicate;
import org.apache.commons.math3.stat.StatUtils;
import org.apache.commons.math3.util.MathArrays;

/**
 * Finds the fewest workers that finish each item in time, if items come as the headroom says. It
 * plays the queue ahead: added workers serve after their startup, removed ones stop at once, and a
 * rebalance stops all. Items that a later order can still serve in time are left to it, so a long
 * promise rides out a short peak.
 *
 * @param ceiling the highest count of the policy
 */
public record QueuePlan(QueueState queue, Timing timing, int running, int pending, int ceiling) {

  /**
   * The delays of a plan, seconds.
   *
   * @param reactionSeconds the time until the workers of the next plan would serve
   */
  public record Timing(int stepSeconds, int startupSeconds, int reactionSeconds) {}

  private record Need(int workers, String grounds) {}

  /**
   * Returns the room that the workers must have, in place of that for the arrivals. The steps that
   * no order of this plan reaches show the expected arrivals.
   *
   * @param expected items per second in each step
   */
  public Headroom applyTo(Headroom arrivals, double[] expected) {
    double share = queue.partitions().servedShare();
    Need need =
        need(
            MathArrays.scale(share, arrivals.requestsPerSecond()), share * StatUtils.max(expected));
    int reached = timing.reactionSeconds() / timing.stepSeconds();
    double[] room = new double[expected.length];
    Arrays.setAll(
        room,
        step ->
            queue.capacity()
                * (step <= reached || need.workers() == 0
                    ? need.workers()
                    : Math.min(queue.maxWorkers(), covering(share * expected[step]))));
    return arrivals.with(room, need.grounds());
  }

  private Need need(double[] arrivals, double peak) {
    if (queue.backlog().items() + queue.partitions().dueLater() == 0
        && queue.busy(running) == 0
        && Arrays.stream(arrivals).allMatch(rate -> rate == 0)) {
      return whileIdle();
    }
    // The running count needs no rebalance, so it may be enough where a higher one is not.
    boolean keepsUp = running > 0 && isInTime(running, arrivals);
    int enough = fewest(workers -> (keepsUp && workers >= running) || isInTime(workers, arrivals));
    // A scale-down that the next minutes may undo would cost two rebalances.
    int kept =
        Math.max(
            covering(queue.busy(running) * queue.capacity()),
            queue.partitions().broker().rebalanceSeconds() > 0
                ? covering(peak * (1 + Margin.LEAST_WHILE_LEARNING))
                : 0);
    int wanted = Math.max(enough, Math.min(running, kept));
    if (wanted > queue.maxWorkers()) {
      return new Need(
          queue.maxWorkers(),
          queue.inVain()
              ? "more workers did not help, so scaling cannot restore the SLO"
              : "no more until the throughput of these is measured");
    }
    if (wanted > enough) {
      return new Need(
          wanted,
          wanted > queue.busy(running)
              ? "a rebalance would not pay"
              : "that many may hold an unfinished item");
    }
    return new Need(
        wanted,
        wanted == queue.partitions().assignment().maxWorkers()
            ? (wanted == queue.partitions().broker().partitions()
                ? "one for each partition"
                : "their consumers take all partitions")
            : queue.partitions().broker().partitions() > 0
                ? "a count that divides %d partitions well"
                    .formatted(queue.partitions().broker().partitions())
                : "for the backlog and the items to come");
  }

  private Need whileIdle() {
    if (!queue.partitions().broker().outlivesWorkers()) {
      return new Need(
          1,
          "one stays in an idle queue, because without a worker no series would show the next item");
    }
    return timing.reactionSeconds() + queue.itemSeconds() < queue.maxWaitSeconds()
        ? new Need(0, "no item for 15 minutes")
        : new Need(
            1,
            "one stays in an idle queue, because a new one takes %d s from the first item until it runs"
                .formatted(timing.reactionSeconds()));
  }

  private int covering(double itemsPerSecond) {
    return queue.covering(itemsPerSecond, 2 * ceiling);
  }

  /** The count may exceed the ceiling, so that the reason can name the need. */
  private int fewest(IntPredicate passes) {
    return queue.fewest(passes, 2 * ceiling);
  }

  /**
   * Plays the busiest consumer, in the items that there would be if all were like it. Items that
   * are late before added workers can help must be done by the end of the time that is played.
   */
  private boolean isInTime(int workers, double[] arrivals) {
    int step = timing.stepSeconds();
    double planned = queue.plannedSeconds();
    int helped = timing.startupSeconds() + timing.reactionSeconds();
    double[] came = new double[1 + (int) Math.ceil(Math.max(planned, helped) / step)];
    Partitions partitions = queue.partitions();
    double share = partitions.assignment().busiestShare(workers);
    came[0] = partitions.assignment().busiest(workers, Backlog::items) / share;
    DoubleUnaryOperator work = work(workers);
    double done = 0;
    for (int i = 1; i < came.length; i++) {
      came[i] = came[i - 1] + step * arrivals[Math.min(i, arrivals.length) - 1];
      done =
          Math.min(
              came[i], done + work.applyAsDouble(i * step) - work.applyAsDouble((i - 1) * step));
      double dueStep = i - planned / step;
      int whole = (int) dueStep;
      double due =
          dueStep <= 0
              ? partitions.assignment().busiest(workers, one -> one.itemsUntil(dueStep * step))
                  / share
              : came[whole] + (dueStep - whole) * (came[whole + 1] - came[whole]);
      if (due > done && (workers < running || i * step >= helped)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns the items that a count can finish within some seconds. Pending workers are half started
   * on average.
   */
  private DoubleUnaryOperator work(int workers) {
    int startup = timing.startupSeconds();
    double now = queue.rate(Math.min(workers, running));
    double soon = queue.rate(Math.min(workers, running + pending));
    double then = queue.rate(workers);
    int rebalance = workers == running ? 0 : queue.partitions().broker().rebalanceSeconds();
    return seconds ->
        now * seconds
            + (soon - now) * Math.max(0, seconds - startup / 2.0)
            + (then - soon) * Math.max(0, seconds - startup)
            - then * Math.max(0, Math.min(rebalance, seconds - (workers > running ? startup : 0)));
  }
}
