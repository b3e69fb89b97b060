package io.productify.optimizer.tools.report.survey;

import io.productify.optimizer.learn.resource.Resource;
import io.productify.optimizer.load.fleet.Workload;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.reason.LimitAdvice;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * The counts of a replay for replicas that serve another rate. The replay is not played again: its
 * counts tell the capacity that the optimizer wants in each step.
 *
 * @param savings of the present size
 * @param offered the load of each step
 * @param hoursPerWeek the planned ones of the present size
 * @param scales whether the user has said so
 */
record RescaledReplay(
    Savings savings,
    IntToDoubleFunction offered,
    double hoursPerWeek,
    LoadUnit unit,
    boolean scales) {

  private static final int HOUR = ServiceHistory.DAY / 24;

  /**
   * The counts at one rate.
   *
   * @param lostShare the load beyond that rate
   */
  record Counts(int[] steps, double hoursPerWeek, Limits limits, double lostShare) {}

  ServiceHistory history() {
    return savings.history();
  }

  double servedRate() {
    return savings.replay().provenRate();
  }

  double budget() {
    return 1 - savings.replay().serviceLevel() / 100;
  }

  /**
   * @param lowerLimit the spec with a lower limit of the memory; empty if the limit stays
   */
  Counts at(double rate, Optional<Workload.Spec> lowerLimit) {
    LowerBounds bounds =
        lowerLimit.map(spec -> new LowerBounds(history(), spec, scales)).orElse(savings.bounds());
    Savings.Saving saving =
        new Savings(history(), savings.replay(), savings.played(), savings.capacity(), bounds)
            .proven(step -> (int) Math.ceil(wanted(step) / rate - 1e-9));
    int[] counts = saving.counts();
    Limits limits = savings.replay().limits();
    int min = Math.max(limits.min(), bounds.minimum());
    return new Counts(
        counts,
        history().hoursPerWeek(history()::ran) - saving.hoursPerWeek(),
        new Limits(
            min, Math.max(min, (int) Math.ceil(limits.max() * Math.max(1, servedRate() / rate)))),
        history().sum(step -> Math.max(0, offered.applyAsDouble(step) - counts[step] * rate))
            / history().sum(offered));
  }

  /**
   * Returns the load that the plan of a step has room for. Its count was rounded up by half a
   * replica in the mean. One at the minimum tells only a bound, below which the usual headroom
   * applies.
   */
  private double wanted(int step) {
    int played = savings.played()[step];
    return played > savings.replay().limits().min()
        ? (played - 0.5) * servedRate()
        : Math.min(
            played * servedRate(),
            LimitAdvice.HEADROOM
                * IntStream.range(Math.max(0, step - HOUR), step)
                    .mapToDouble(offered)
                    .filter(Double::isFinite)
                    .max()
                    .orElse(Double.POSITIVE_INFINITY));
  }

  /**
   * Returns the share of the CPU that would not have fitted into replicas of some cores, on a node
   * that has none to spare. The mean of a step leaves room for its minutes.
   *
   * @param idle the cores that each added replica uses by itself
   */
  double throttledShare(IntToDoubleFunction count, double cores, double idle) {
    ServiceHistory past = history();
    double beyond =
        past.sum(step -> {
          double replicas = count.applyAsDouble(step);
          double used = past.cores(step) + idle * (replicas - past.ready(step));
          double room = Resource.HIGHEST_UTILIZATION * replicas * cores;
          return used > room ? used - room : 0;
        });
    return beyond > 0 ? beyond / past.sum(step -> past.cores(step) > 0 ? past.cores(step) : 0) : 0;
  }
}
