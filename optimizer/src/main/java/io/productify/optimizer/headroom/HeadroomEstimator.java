package io.productify.optimizer.headroom;

import java.util.Optional;
import java.util.OptionalDouble;

/**
 * The headroom of one application. Its learner is made at the first need, because most applications
 * may have no service level. Thread-safe.
 */
public final class HeadroomEstimator {

  private Optional<HeadroomLearner> known = Optional.empty();

  /** Takes over a checkpoint, unless it is older than the known state or of another version. */
  public synchronized void restore(String checkpoint) {
    known = known.or(() -> Optional.of(new HeadroomLearner()));
    known.orElseThrow().restore(checkpoint);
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
    learner.observe(task);
    return learner.serve(task, teamBudgetLeft.orElse(1));
  }

  /** Returns the headroom by what is known, and leaves no trace. */
  public synchronized Headroom preview(HeadroomTask asked, OptionalDouble teamBudgetLeft) {
    HeadroomTask task = asked.inWholeDays();
    HeadroomLearner learner = learnerFor(task);
    if (learner.isNew()) {
      learner = learner.copy();
      learner.observe(task);
    }
    return learner.preview(task, teamBudgetLeft.orElse(1));
  }

  /** Tells whether the requests that were lost for lack of replicas have left some budget. */
  public synchronized boolean hasBudgetLeft(double serviceLevel, int windowDays) {
    return known
        .map(learner -> learner.budget().hasSomeLeft(serviceLevel, windowDays))
        .orElse(true);
  }

  private HeadroomLearner learnerFor(HeadroomTask task) {
    return known.filter(learner -> !learner.isAheadOf(task)).orElseGet(HeadroomLearner::new);
  }

  /** Returns a checkpoint once an hour. */
  public synchronized Optional<String> dueCheckpoint() {
    return known.filter(learner -> !learner.isNew()).flatMap(HeadroomLearner::dueCheckpoint);
  }

  /** Returns a checkpoint now; empty if nothing was learned since the last one was restored. */
  public synchronized Optional<String> checkpoint() {
    return known.filter(learner -> !learner.isNew()).map(learner -> learner.checkpoint().text());
  }
}
