package io.productify.optimizer.headroom;

import io.productify.optimizer.forecast.ForecastTask;
import io.productify.optimizer.forecast.LoadWindow;

/**
 * The load of an application when a request comes, its forecast, and the terms of the plan.
 *
 * @param window recent load; the next step begins at its last point
 * @param past history and calendar
 * @param medians median forecast of the next steps, requests per second
 * @param startupSteps steps until a replica that is ordered now serves, at least 0
 * @param perReplica requests per second that one replica serves, above 0
 * @param answerSteps steps that the answer covers, at least 1
 * @param mostServed requests per second that the highest allowed count serves
 * @param running running replicas
 * @param serviceLevel promised share of the load, percent
 * @param windowDays days over which the share is measured
 * @param leastOffered requests per second that seem to be asked for, if more wait than are
 *     answered; else 0
 * @param certain whether the load is complete, so that rules may be judged by it
 */
public record HeadroomTask(
    LoadWindow window,
    ForecastTask.Past past,
    double[] medians,
    int startupSteps,
    double perReplica,
    int answerSteps,
    double mostServed,
    int running,
    double serviceLevel,
    int windowDays,
    double leastOffered,
    boolean certain) {

  /** Returns the same terms for another time of the load. */
  HeadroomTask at(LoadWindow other, double[] otherMedians, int otherStartupSteps) {
    return new HeadroomTask(
        other,
        past,
        otherMedians,
        otherStartupSteps,
        perReplica,
        1,
        mostServed,
        running,
        serviceLevel,
        windowDays,
        0,
        true);
  }

  /** Returns the smallest whole number of replicas that serves a load, at least 1. */
  int countFor(double requestsPerSecond) {
    double most = Math.ceil(mostServed / perReplica - ROUNDING);
    return (int) Math.max(1, Math.min(most, Math.ceil(requestsPerSecond / perReplica - ROUNDING)));
  }

  private static final double ROUNDING = 1e-9;
}
