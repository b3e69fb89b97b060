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
 * @param approach how plans reach the allowed load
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
    Approach approach,
    boolean measuresRate,
    boolean seesOverload,
    boolean withoutLossMargin,
    boolean released,
    MeasuredCapacity measured) {

  private static final int LEAST_COLD_SECONDS = 180;

  /** The way to the allowed load. */
  public enum Approach {
    /** An overload would show, so scale-down tests check each step. */
    TESTED,
    /**
     * Requests may wait unseen, so there are no tests, and plans leave room below a stated rate.
     */
    UNTESTED,
    /** Plans use a configured capacity as it is, until replicas are overloaded below it. */
    CONFIGURED
  }

  /** Returns them without a measured rate, or without the sight of an overload. */
  Conditions without(boolean rate, boolean sight) {
    return new Conditions(
        objective,
        usualSeconds,
        waitingSeconds,
        patienceSeconds,
        maxReplicas,
        refusalsAreOverload,
        approach,
        measuresRate && !rate,
        seesOverload && !sight,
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
