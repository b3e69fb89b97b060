package io.productify.optimizer.safety;

import io.productify.optimizer.metrics.Outcomes;

/**
 * The newest outcomes, as the safety shell sees them.
 *
 * @param epochSecond their end
 * @param seconds the time that they add to the known ones
 * @param waitingSeconds the response time without those that no queue explains, such as of closing
 *     streams
 * @param serving the most replicas that served them; 0 if that or the load is not known
 * @param ordered the replicas that run or start now
 * @param serviceLevel percent
 */
public record Observation(
    long epochSecond,
    int seconds,
    Outcomes outcomes,
    double waitingSeconds,
    int serving,
    int ordered,
    double serviceLevel) {

  double load() {
    return outcomes.requestsPerSecond();
  }

  double responseSeconds() {
    return outcomes.responseSeconds().orElse(0);
  }

  /**
   * Returns the failed share less two standard deviations, so that a few errors of a small load
   * count as none.
   */
  double surelyFailedShare() {
    double requests = load() * outcomes.spanSeconds();
    double failed = requests * outcomes.failedShare();
    return failed > 0 ? Math.max(0, failed - 2 * Math.sqrt(failed)) / requests : 0;
  }
}
