package io.productify.optimizer.headroom;

import io.productify.optimizer.metrics.BoundedMap;
import io.productify.optimizer.metrics.ScalingTarget;
import java.util.Map;
import java.util.OptionalDouble;

/**
 * The headroom of every application with a promised service level. Kept in memory; when it is full,
 * the least recently served application is dropped. Thread-safe.
 */
public final class HeadroomEstimator {

  private final Map<ScalingTarget, HeadroomLearner> learners;
  private final Keeper keeper;

  /** Port: saves what was learned, so that it can be restored after a restart. */
  @FunctionalInterface
  public interface Keeper {

    /** Saves nothing. */
    Keeper NONE = (target, state) -> {};

    /**
     * Saves the state of an application without waiting; called at most once an hour for each.
     *
     * @param state for {@link HeadroomEstimator#restore}
     */
    void keep(ScalingTarget target, String state);
  }

  /**
   * Creates a book that begins anew after a restart.
   *
   * @param capacity largest number of applications, at least 1
   */
  public HeadroomEstimator(int capacity) {
    this(capacity, Keeper.NONE);
  }

  /**
   * @param capacity largest number of applications, at least 1
   * @param keeper saves what was learned
   */
  public HeadroomEstimator(int capacity, Keeper keeper) {
    this.keeper = keeper;
    this.learners = BoundedMap.leastRecentlyUsed(capacity);
  }

  /**
   * Restores what was learned of an application before a restart, or by another instance. A state
   * of another version is ignored.
   */
  public void restore(ScalingTarget target, String state) {
    HeadroomLearner learner;
    synchronized (learners) {
      learner = learners.computeIfAbsent(target, unknown -> new HeadroomLearner());
    }
    synchronized (learner) {
      learner.restore(state);
    }
  }

  /**
   * Learns from the steps since the last request, and returns the headroom for the next ones.
   *
   * @param teamBudgetLeft share of the error budget that is left by the team's own records; it
   *     counts if it is lower
   * @param preview whether this must leave no trace
   */
  public Headroom headroom(
      ScalingTarget target, HeadroomTask asked, OptionalDouble teamBudgetLeft, boolean preview) {
    HeadroomTask task = asked.inWholeDays();
    double teamLeft = teamBudgetLeft.orElse(1);
    HeadroomLearner learner;
    synchronized (learners) {
      HeadroomLearner known = learners.get(target);
      learner = known == null || known.isAheadOf(task) ? new HeadroomLearner() : known;
      if (!preview) {
        learners.put(target, learner);
      }
    }
    synchronized (learner) {
      if (preview) {
        HeadroomLearner shown = learner.isNew() ? learner.copy() : learner;
        if (shown.isNew()) {
          shown.observe(task);
        }
        return shown.preview(task, teamLeft);
      }
      learner.observe(task);
      learner.due().ifPresent(state -> keeper.keep(target, state));
      return learner.serve(task, teamLeft);
    }
  }
}
