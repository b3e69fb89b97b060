package io.productify.optimizer.tools.report.survey;

import io.productify.optimizer.learn.capacity.AllowedLoad;
import io.productify.optimizer.plan.reason.LimitAdvice;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * The two savings of a replay: the one that the history proves, and the likely one.
 *
 * @param played the replay's count in each step of the history, before the bounds
 */
record Savings(
    ServiceHistory history,
    ServiceReplay replay,
    int[] played,
    Optional<LikelyCapacity> capacity,
    LowerBounds bounds) {

  /**
   * A replay has neither trials nor the noise within a step, and the next week has another load. So
   * the counts above the minimum are paid with this share on top.
   */
  private static final double RESERVE = 0.05;

  /**
   * Some counts, and the replica-hours that they save.
   *
   * @param reserve the hours that have been taken off for the next week
   */
  record Saving(int[] counts, double hoursPerWeek, double reserve) {
    /** The reserve makes no cost of a saving, and a service that was short is promised none. */
    double stated(boolean wasShort) {
      return hoursPerWeek > 0 && !wasShort ? hoursPerWeek : Math.min(0, hoursPerWeek + reserve);
    }
  }

  /**
   * The headroom on a rate that is only a lower bound may exceed the count that has served the
   * whole load. An idle service needs none beyond that count.
   *
   * @param keptUp whether its replicas show no lack of capacity
   */
  Saving atLeast(boolean keptUp) {
    if (!(keptUp && isIdle())) {
      return proven(step -> played[step]);
    }
    int most = history.isAutoscaled() ? Integer.MAX_VALUE : mostThatRan();
    Saving capped = proven(step -> Math.min(played[step], most));
    return withoutCost(capped);
  }

  /** Returns the counts that ran in place of those that would cost more. */
  Saving withoutCost(Saving saving) {
    return saving.hoursPerWeek >= 0
        ? saving
        : new Saving(counts(step -> (int) Math.round(history.ran(step))), 0, 0);
  }

  private int mostThatRan() {
    return (int) Math.ceil(history.percentile(100, history::ran));
  }

  /** Tells whether no request waits, or the CPU of the replicas that ran has room for the plan. */
  private boolean isIdle() {
    return history.percentile(99, history::openRequests) < AllowedLoad.NEARLY_IDLE
        || capacity
            .map(LikelyCapacity::ofCpuAlone)
            .filter(
                cpu -> cpu.rate() > replay.provenRate() && replay.limits().min() <= mostThatRan())
            .filter(cpu -> history.sum(step -> at(cpu, step)) <= history.sum(history::ran))
            .isPresent();
  }

  /** Returns no less than the proven saving; empty without a capacity. */
  Optional<Saving> likely(Saving atLeast) {
    return capacity
        .map(known ->
            of(step -> Math.max(at(known, step), bounds.likelyAt(step)), replay.limits().min()))
        .map(estimated -> estimated.hoursPerWeek > atLeast.hoursPerWeek ? estimated : atLeast);
  }

  /** Returns the replica-hours that the replay would save at an advised rate. */
  double hoursPerWeekAt(LimitAdvice advice) {
    return proven(step -> advice.replicas(played[step] * replay.provenRate())).hoursPerWeek;
  }

  /** Returns the count for the load and the headroom of the replay, at another capacity. */
  private int at(LikelyCapacity other, int step) {
    return Math.min(played[step], other.replicas(played[step] * replay.provenRate()));
  }

  Saving proven(IntUnaryOperator planned) {
    return of(
        step -> Math.max(planned.applyAsInt(step), bounds.at(step)),
        Math.max(replay.limits().min(), bounds.minimum()));
  }

  private Saving of(IntUnaryOperator planned, int min) {
    int[] counts = counts(step -> Math.max(min, planned.applyAsInt(step)));
    double reserve = RESERVE * history.hoursPerWeek(step -> counts[step] > min ? counts[step] : 0);
    double paid = history.hoursPerWeek(step -> replay.paid(counts, step));
    return new Saving(counts, history.hoursPerWeek(history::ran) - paid - reserve, reserve);
  }

  private int[] counts(IntUnaryOperator count) {
    return IntStream.range(0, played.length).map(count).toArray();
  }
}
