package io.productify.optimizer.learn.headroom;

import io.productify.optimizer.learn.Checkpoint;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * The headroom of one application. Its learner is made at the first need, because most applications
 * may have no service level. Thread-safe.
 */
public final class HeadroomEstimator {

  private Optional<HeadroomLearner> known = Optional.empty();

  /** The days of a demo that pass in one day of the clock. */
  private int speed = 1;

  /** Takes over the headroom and the budget of a checkpoint, if it has them. */
  public synchronized void restore(Checkpoint state) {
    if (state.has("newest")) {
      known = known.or(() -> Optional.of(new HeadroomLearner()));
      known.orElseThrow().restore(state);
    }
  }

  /**
   * Learns from the steps since the last request, and returns the headroom for the next ones.
   *
   * @param teamBudgetLeft share of the error budget that is left by the team's own records; it
   *     counts if it is lower
   */
  public synchronized Headroom estimate(HeadroomTask asked, OptionalDouble teamBudgetLeft) {
    HeadroomTask task = asked.inWholeDays();
    HeadroomLearner learner = learnerFor(task);
    known = Optional.of(learner);
    speed = asked.past().calendar().speed();
    learner.observe(task);
    return learner.serve(task, teamBudgetLeft.orElse(1), speed);
  }

  /** Returns the headroom by what is known, and leaves no trace. */
  public synchronized Headroom preview(HeadroomTask asked, OptionalDouble teamBudgetLeft) {
    HeadroomTask task = asked.inWholeDays();
    HeadroomLearner learner = learnerFor(task);
    if (learner.isNew()) {
      learner = learner.copy();
      learner.observe(task);
    }
    return learner.preview(task, teamBudgetLeft.orElse(1), asked.past().calendar().speed());
  }

  /** Tells whether the requests that were lost for lack of replicas have left some budget. */
  public synchronized boolean hasBudgetLeft(double serviceLevel, int windowDays) {
    return known
        .map(learner -> learner.budget().hasSomeLeft(serviceLevel, windowDays))
        .orElse(true);
  }

  /** Tells whether lost requests ask for a margin. */
  public synchronized boolean hasLossMargin(double serviceLevel, int windowDays) {
    return known
        .filter(learner -> learner.budget().losses(windowDays).at(serviceLevel, 0) > 0)
        .isPresent();
  }

  private HeadroomLearner learnerFor(HeadroomTask task) {
    return known.filter(learner -> !learner.isAheadOf(task)).orElseGet(HeadroomLearner::new);
  }

  /** Adds counted requests to the error budget. */
  public synchronized void book(Booking booking) {
    known.ifPresent(learner -> learner.book(booking, speed));
  }

  /** Tells whether there is anything to save. */
  public synchronized boolean isKnown() {
    return known.isPresent();
  }

  /** Returns a number that changes whenever the budget is worth saving again. */
  public synchronized long revision() {
    return known.map(learner -> learner.budget().revision()).orElse(0L);
  }

  /** Adds headroom and budget to a checkpoint. */
  public synchronized void save(Checkpoint state) {
    known.ifPresent(learner -> learner.exchange(state));
  }
}
