package io.productify.optimizer.capacity;

/**
 * The requests of an interval, and the replicas that served them.
 *
 * @param endEpochSecond end of the interval
 * @param seconds its length, above 0
 * @param requestsPerSecond the load of all replicas, above 0
 * @param requests those that were counted, above 0
 * @param fewest fewest replicas that served in it, at least 1
 * @param most most replicas that may have served in it
 * @param failedShare share of the requests with an error
 * @param slowShare share of the requests that were slow
 * @param responseSeconds mean response time; 0 if it is not known
 * @param released whether the replicas were replaced shortly before
 */
public record Sample(
    long endEpochSecond,
    int seconds,
    double requestsPerSecond,
    double requests,
    int fewest,
    int most,
    double failedShare,
    double slowShare,
    double responseSeconds,
    boolean released) {

  /** Counts that differ by less tell the rate of one replica well enough. */
  private static final double EXACT = 1.05;

  /** Returns the highest rate that one replica may have had, requests per second. */
  double rate() {
    return requestsPerSecond / fewest;
  }

  /** Returns the lowest such rate. */
  double leastRate() {
    return requestsPerSecond / most;
  }

  boolean isExact() {
    return most <= EXACT * fewest;
  }

  /** Returns the share of bad requests, in the unit of an objective. */
  double badShare(Objective objective) {
    return Math.min(1, failedShare + objective.slowWeight() * slowShare);
  }

  /** Returns the variance of the number of bad requests, if each comes by chance. */
  double variance(Objective objective) {
    return requests() * (failedShare + objective.slowWeight() * objective.slowWeight() * slowShare);
  }

  Sample withSlowShare(double share) {
    return new Sample(
        endEpochSecond,
        seconds,
        requestsPerSecond,
        requests,
        fewest,
        most,
        failedShare,
        share,
        responseSeconds,
        released);
  }
}
