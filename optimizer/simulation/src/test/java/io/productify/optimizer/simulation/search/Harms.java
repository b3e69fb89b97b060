package io.productify.optimizer.simulation.search;

import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.search.Played.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The harm of a run that a count could have prevented.
 *
 * @param atMax the same world on its highest count
 * @param latencySeconds that of the policy
 */
record Harms(World world, Played run, Played atMax, Optional<Double> latencySeconds) {

  /** Harmful minutes with a shorter pause are one harm, unless an event lies between them. */
  private static final int PAUSE_SECONDS = 300;

  /** Requests that wait for this multiple of their work are harmed. */
  private static final double LONG_WAITING = 4;

  /** This is twice the share that the latency of a world allows. */
  private static final double MANY_LATE = 0.1;

  private static final double SATURATED = 0.95;
  private static final List<Double> BUCKET_BOUNDS = List.of(0.1, 0.3, 1.2, 5.0);

  /** Returns the requests of a minute that the highest count has not lost. */
  double avoidable(long minute) {
    return Played.lost(run.minute(minute)) - Played.lost(atMax.minute(minute));
  }

  boolean isHarm(long minute) {
    return (avoidable(minute) > 1 + 0.01 * Played.sent(run.minute(minute)) || isSlow(minute))
        && !world.isInAnOutage(minute)
        && isShown(minute);
  }

  boolean isSlow(long minute) {
    return latencySeconds
        .map(BUCKET_BOUNDS::indexOf)
        .map(bucket ->
            late(run.minute(minute), bucket) - late(atMax.minute(minute), bucket) > MANY_LATE)
        .orElseGet(
            () -> waiting(run.minute(minute)) > LONG_WAITING && waiting(atMax.minute(minute)) < 1);
  }

  private static double waiting(List<Moment> minute) {
    return Played.mean(minute, each -> each.step().traffic().waiting());
  }

  private static double late(List<Moment> minute, int bucket) {
    return 1
        - Played.mean(minute, each -> each.step().traffic().counted().within()[bucket])
            / Played.mean(minute, each -> each.step().traffic().counted().requests());
  }

  /**
   * CPU alone shows a harm while replicas are above their ceiling, or do all the work of their
   * usual pool.
   */
  boolean isShown(long minute) {
    return !world.byCpu()
        || Played.coresAbove(run.minute(minute)) > 0
        || (Played.mean(run.minute(minute), Moment::utilization) > SATURATED
            && !world.has(minute, Fault.SMALLER_POOL));
  }

  /** Returns the harmful steps of each harm. */
  List<List<Moment>> all() {
    List<List<Moment>> harms = new ArrayList<>();
    long end = Long.MIN_VALUE / 2;
    for (long minute : run.minutes().filter(this::isHarm).toArray()) {
      if (minute > end && (minute - end >= PAUSE_SECONDS || world.changes(end, minute + 60))) {
        harms.add(new ArrayList<>());
      }
      harms.get(harms.size() - 1).addAll(run.minute(minute));
      end = minute + 60;
    }
    return harms;
  }

  /**
   * Only causes from outside excuse the optimizer: its own deployments and its own solver do not.
   */
  boolean couldAct(Moment moment) {
    return !world.isHelpless(moment.second())
        && !(moment.refused() && world.has(moment.second(), Fault.ROLLOUT))
        && moment.step().ready() < world.max();
  }

  /**
   * Returns the seconds of a harm in which the optimizer could act, beyond those that a backlog
   * needs.
   */
  long clock(List<Moment> harm) {
    return harm.stream().filter(this::couldAct).mapToLong(moment -> moment.step().seconds()).sum()
        - harm.stream().mapToLong(this::backlogSeconds).max().orElse(0);
  }

  /** Returns the seconds that the most workers need for the backlog of a step. */
  private long backlogSeconds(Moment moment) {
    return world
        .queue()
        .map(queue ->
            Math.round(
                moment.step().traffic().counted().seconds()
                    / (world.max() * queue.throughput()
                        - world.load().applyAsDouble(moment.second()))))
        .orElse(0L);
  }
}
