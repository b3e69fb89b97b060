package io.productify.optimizer.learn.headroom;

import io.productify.optimizer.load.LatencyObjective;
import java.util.Optional;

/**
 * The service level that was promised for an application, and how much of it was kept. Where it is
 * measured, a request is served if it was not bad; else if a replica had the capacity for it.
 *
 * @param serviceLevel share of the load that must be served, percent, above 0 and below 100
 * @param windowDays days over which the share is measured
 * @param served share of the load of these days that was served, percent; 100 if there was none,
 *     and {@code NaN} while it is not {@link #isKnown known}
 * @param budgetLeft share of the error budget that is left: 1 for all of it, 0 for none, less if it
 *     was overspent
 * @param learning whether less than two days of load are known, so that the headroom is a guess
 * @param loadRequests requests that came since this instance started; never falls
 * @param unservedRequests those of them that were not served; never falls
 * @param requestsLostAfterTests those of them that were lost after a scale-down test; never falls
 * @param windowRequests requests of the days over which the share is measured
 * @param coveredSeconds the part of these days that the share is known for; {@code NaN} in the
 *     decision log
 * @param measured empty if the served share is estimated
 */
public record SloStatus(
    double serviceLevel,
    int windowDays,
    double served,
    double budgetLeft,
    boolean learning,
    double loadRequests,
    double unservedRequests,
    double requestsLostAfterTests,
    double windowRequests,
    double coveredSeconds,
    Optional<Counted> measured) {

  /**
   * The figures that only counted requests give.
   *
   * @param lost share of the requests that were bad for lack of replicas, percent
   * @param lostAfterTests share of the requests that were lost after a scale-down test, percent. It
   *     is a part of {@code lost}, and {@code NaN} in the decision log
   * @param latency the second objective
   * @param withinLatency share of the requests that were not slower than it, percent
   * @param inside whether they are counted inside the replicas, where no waiting request shows
   * @param looksFull whether such replicas look full now
   */
  public record Counted(
      double lost,
      double lostAfterTests,
      Optional<LatencyObjective> latency,
      double withinLatency,
      boolean inside,
      boolean looksFull) {
    /** Creates the figures of a source that sees an overload. */
    public Counted(
        double lost,
        double lostAfterTests,
        Optional<LatencyObjective> latency,
        double withinLatency) {
      this(lost, lostAfterTests, latency, withinLatency, false, false);
    }
  }

  /** Creates an estimated promise without counts of requests, as the decision log keeps it. */
  public SloStatus(
      double serviceLevel, int windowDays, double served, double budgetLeft, boolean learning) {
    this(
        serviceLevel,
        windowDays,
        served,
        budgetLeft,
        learning,
        0,
        0,
        0,
        0,
        Double.NaN,
        Optional.empty());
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
        unservedRequests,
        requestsLostAfterTests,
        windowRequests,
        coveredSeconds,
        measured);
  }

  /**
   * Returns this promise without a served share, and with the error budget of others or {@code
   * NaN}.
   */
  SloStatus unknown(double left) {
    return new SloStatus(serviceLevel, windowDays, Double.NaN, left, learning);
  }

  /** Tells whether there is a served share. With a guessed capacity there is none. */
  public boolean isKnown() {
    return !Double.isNaN(served);
  }

  /**
   * Returns this promise as the replicas count it. While they look full, only a broken one is
   * known.
   */
  public SloStatus countedInside(boolean full) {
    boolean unknown = full && budgetLeft > 0;
    return new SloStatus(
        serviceLevel,
        windowDays,
        unknown ? Double.NaN : served,
        unknown ? Double.NaN : budgetLeft,
        learning,
        loadRequests,
        unservedRequests,
        requestsLostAfterTests,
        windowRequests,
        coveredSeconds,
        measured.map(own ->
            new Counted(own.lost, own.lostAfterTests, own.latency, own.withinLatency, true, full)));
  }

  public boolean isCountedInside() {
    return measured.filter(Counted::inside).isPresent();
  }

  public boolean looksFull() {
    return measured.filter(Counted::looksFull).isPresent();
  }

  /** Returns this promise as a measured one. */
  public SloStatus measuredAs(Counted figures) {
    return new SloStatus(
        serviceLevel,
        windowDays,
        served,
        budgetLeft,
        learning,
        loadRequests,
        unservedRequests,
        requestsLostAfterTests,
        windowRequests,
        coveredSeconds,
        Optional.of(figures));
  }

  public SloStatus {
    if (!(serviceLevel > 0 && serviceLevel < 100)) {
      throw new IllegalArgumentException(
          "service_level must be above 0 and below 100 percent, was " + serviceLevel);
    }
  }
}
