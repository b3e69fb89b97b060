package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.learn.resource.MeasuredCapacity;
import java.util.Optional;

/**
 * The circumstances of a plan.
 *
 * @param usualSeconds the usual response time of the last days
 * @param waitingSeconds the response time now, without those that no queue explains
 * @param patienceSeconds time in which new replicas become warm, and end a shortage
 * @param maxReplicas the highest count of the effective limits
 * @param refusalsAreOverload the cause of refusals by the policy; empty if a trial must tell
 * @param setsCapacity whether plans use the learned capacity; if not, only refusals get a trial
 * @param measuresRate whether the load and the count are known, and these replicas did all the work
 * @param seesOverload whether too high a rate would show
 * @param withoutLossMargin whether so few requests were lost that they ask for no margin
 * @param released whether the replicas were replaced shortly before
 * @param measured what the utilization of the replicas allows
 */
public record Conditions(
    Objective objective,
    double usualSeconds,
    double waitingSeconds,
    int patienceSeconds,
    int maxReplicas,
    Optional<Boolean> refusalsAreOverload,
    boolean setsCapacity,
    boolean measuresRate,
    boolean seesOverload,
    boolean withoutLossMargin,
    boolean released,
    MeasuredCapacity measured) {

  /** Time in which a queue builds up or drains, and a rate shows it. */
  public static final int SETTLING_SECONDS = 60;

  private static final int LEAST_COLD_SECONDS = 180;

  Conditions withoutARate() {
    return new Conditions(
        objective,
        usualSeconds,
        waitingSeconds,
        patienceSeconds,
        maxReplicas,
        refusalsAreOverload,
        setsCapacity,
        false,
        seesOverload,
        withoutLossMargin,
        released,
        measured);
  }

  Conditions blindToOverload() {
    return new Conditions(
        objective,
        usualSeconds,
        waitingSeconds,
        patienceSeconds,
        maxReplicas,
        refusalsAreOverload,
        setsCapacity,
        measuresRate,
        false,
        withoutLossMargin,
        released,
        measured);
  }

  /**
   * Returns the time for which new replicas may be cold, or work off the queue that this has left.
   */
  public int coldSeconds() {
    return Math.max(patienceSeconds, LEAST_COLD_SECONDS);
  }
}
