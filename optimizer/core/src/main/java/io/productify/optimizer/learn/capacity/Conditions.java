package io.productify.optimizer.learn.capacity;

/**
 * The circumstances of a plan.
 *
 * @param usualSeconds the usual response time of the last days
 * @param waitingSeconds the response time now, without those that no queue explains
 * @param patienceSeconds time in which new replicas become warm, and end a shortage
 * @param seesOverload whether too high a rate would show
 * @param budgetLeft whether the lack of replicas has left some of the error budget
 * @param released whether the replicas were replaced shortly before
 */
public record Conditions(
    Objective objective,
    double usualSeconds,
    double waitingSeconds,
    int patienceSeconds,
    boolean seesOverload,
    boolean budgetLeft,
    boolean released) {

  /** Time in which a queue builds up or drains, and a rate shows it. */
  public static final int SETTLING_SECONDS = 60;

  boolean mayProbe() {
    return seesOverload && budgetLeft;
  }

  /**
   * Returns the time for which new replicas may be cold, or work off the queue that this has left.
   */
  public int coldSeconds() {
    return Math.max(patienceSeconds, 3 * SETTLING_SECONDS);
  }
}
