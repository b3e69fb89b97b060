package io.productify.optimizer.tools.report.survey;

import io.productify.optimizer.load.Slowness;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The two savings of a replay: the one that the history proves, and the likely one.
 *
 * @param proven the replay's count in each step of the history
 */
record Savings(
    ServiceHistory history,
    ServiceReplay replay,
    int[] proven,
    CpuEstimate estimate,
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
   * @param keptUp whether its replicas have lost no more requests than the promise allows
   */
  Saving atLeast(boolean keptUp) {
    boolean idle =
        keptUp
            && (history.percentile(99, history::openRequests) < Slowness.MIN_IN_PROGRESS
                || (estimate.rate() > replay.provenRate()
                    && history.hoursPerWeek(step -> byCpu(proven[step]))
                        <= history.hoursPerWeek(history::ran)));
    if (!idle) {
      return of(proven);
    }
    double most =
        history.isAutoscaled() ? Integer.MAX_VALUE : history.percentile(100, history::ran);
    Saving capped =
        of(Arrays.stream(proven).map(count -> (int) Math.min(count, Math.ceil(most))).toArray());
    return capped.hoursPerWeek >= 0
        ? capped
        : new Saving(
            IntStream.range(0, proven.length)
                .map(step -> (int) Math.round(history.ran(step)))
                .toArray(),
            0,
            0);
  }

  /** Returns no less than the proven saving; empty if the estimate is withheld. */
  Optional<Saving> likely(Saving atLeast) {
    Saving estimated = of(Arrays.stream(proven).map(this::byCpu).toArray());
    return Optional.of(estimated.hoursPerWeek > atLeast.hoursPerWeek ? estimated : atLeast)
        .filter(any -> estimate.withheld().isEmpty());
  }

  /** Returns the count for the same load and headroom, if a replica served the estimated rate. */
  private int byCpu(int count) {
    double factor =
        estimate.rate() > replay.provenRate() ? replay.provenRate() / estimate.rate() : 1;
    return Math.max(replay.limits().min(), (int) Math.ceil(factor * count));
  }

  private Saving of(int[] planned) {
    int[] counts =
        IntStream.range(0, planned.length)
            .map(step -> Math.max(planned[step], bounds.at(step)))
            .toArray();
    double reserve =
        RESERVE
            * history.hoursPerWeek(step -> counts[step] > replay.limits().min() ? counts[step] : 0);
    double paid = history.hoursPerWeek(step -> replay.paid(counts, step));
    return new Saving(counts, history.hoursPerWeek(history::ran) - paid - reserve, reserve);
  }
}
