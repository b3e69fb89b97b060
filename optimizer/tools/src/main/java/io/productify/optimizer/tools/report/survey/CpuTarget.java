package io.productify.optimizer.tools.report.survey;

import io.productify.optimizer.learn.resource.Resource;
import io.productify.optimizer.load.Slowness;
import io.productify.optimizer.tools.report.size.CpuUse;
import java.util.OptionalDouble;
import java.util.function.IntToDoubleFunction;
import java.util.stream.DoubleStream;

/**
 * The target of an HPA on CPU for replicas of another size. Targets are the cores that one replica
 * uses.
 *
 * @param presentCores those that a replica requests today
 * @param today the target of its HPA; {@code NaN} without one
 */
record CpuTarget(RescaledReplay replay, CpuUse replica, double presentCores, double today) {

  /**
   * A rule whose target is nearer to the idle use than this factor would never remove a replica.
   */
  static final double ABOVE_IDLE = 1.5;

  /** Each try lowers the target to this share, down to a quarter of the highest. */
  private static final double STEP = 0.95;

  /** Returns the highest target for a rate. It keeps today's distance to the rate of a replica. */
  double highest(double rate) {
    double usual =
        Resource.USUAL_TARGET
            / Slowness.SAFE_UTILIZATION
            * replica.atMost(rate, replay.servedRate());
    double moved = replica.fixed() + (today - replica.fixed()) * rate / replay.servedRate();
    return Math.max(Math.min(moved, usual), Math.min(today, ABOVE_IDLE * replica.idle()));
  }

  /**
   * Returns the target of the HPA. A smaller replica has less room for the rises that an HPA
   * follows late, so it is lowered until they do no more harm than today.
   */
  OptionalDouble ofTheHpa(double rate, double cores) {
    if (cores == presentCores && rate == replay.servedRate()) {
      return OptionalDouble.of(today);
    }
    double harm =
        Math.max(replay.budget(), replay.throttledShare(counts(today), presentCores, idle()));
    double highest = Math.min(highest(rate), Slowness.SAFE_UTILIZATION * cores);
    return DoubleStream.iterate(
            highest,
            target -> target >= ABOVE_IDLE * idle() && target > highest / 4,
            target -> STEP * target)
        .filter(target -> replay.throttledShare(counts(target), cores, idle()) <= harm)
        .findFirst();
  }

  /** Returns the replicas of the HPA at a target, as a multiple of today's. */
  double moreReplicas(double target) {
    return replicas(target) / replicas(today);
  }

  /** Returns the factor on its maximum that keeps room for as much load as today. */
  double moreAtMost(double target) {
    return (today - idle()) / (target - idle());
  }

  private double replicas(double target) {
    return replay.history().steps().mapToDouble(counts(target)).filter(Double::isFinite).sum();
  }

  /**
   * Returns the counts of an HPA that sees each step only when it has ended. A real one is faster,
   * so they serve only to compare two settings.
   */
  private IntToDoubleFunction counts(double target) {
    ServiceHistory past = replay.history();
    return step -> {
      double work = past.cores(step - 1) - idle() * past.ready(step - 1);
      return Math.max(
          replay.savings().replay().limits().min(), Math.ceil(work / (target - idle())));
    };
  }

  /** An HPA that works has its target well above the idle use. */
  private double idle() {
    return Math.min(replica.fixed(), today / ABOVE_IDLE);
  }
}
