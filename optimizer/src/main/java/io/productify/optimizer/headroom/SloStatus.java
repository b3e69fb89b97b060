package io.productify.optimizer.headroom;

/**
 * The service level that was promised for an application, and how much of it was kept.
 *
 * @param serviceLevel share of the load that replicas must have the capacity to serve, percent,
 *     above 0 and below 100
 * @param windowDays days over which the share is measured
 * @param served share of the load of these days that replicas had the capacity to serve, percent;
 *     100 if there was none
 * @param budgetLeft share of the error budget that is left: 1 for all of it, 0 for none, less if it
 *     was overspent
 * @param learning whether less than two days of load are known, so that the headroom is a guess
 * @param loadRequests requests that came since this instance started; never falls
 * @param unservedRequests those of them that replicas lacked the capacity to serve; never falls
 */
public record SloStatus(
    double serviceLevel,
    int windowDays,
    double served,
    double budgetLeft,
    boolean learning,
    double loadRequests,
    double unservedRequests) {

  /** Creates a promise without the two counts of requests, as the decision log keeps it. */
  public SloStatus(
      double serviceLevel, int windowDays, double served, double budgetLeft, boolean learning) {
    this(serviceLevel, windowDays, served, budgetLeft, learning, 0, 0);
  }

  /** Returns this promise with no more than a share of its error budget left. */
  SloStatus withBudgetAtMost(double left) {
    return new SloStatus(
        serviceLevel,
        windowDays,
        served,
        Math.min(left, budgetLeft),
        learning,
        loadRequests,
        unservedRequests);
  }

  public SloStatus {
    if (!(serviceLevel > 0 && serviceLevel < 100)) {
      throw new IllegalArgumentException(
          "service_level must be above 0 and below 100 percent, was " + serviceLevel);
    }
  }
}
