package io.productify.optimizer.plan.safety;

import io.productify.optimizer.learn.outcomes.Interval;

/**
 * The newest outcomes, as the safety shell sees them.
 *
 * @param spanSeconds the time that they cover
 * @param waitingSeconds the response time without those that no queue explains, such as of closing
 *     streams; 0 while replicas may be cold
 * @param serving the most replicas that served them; 0 if that or the load is not known
 * @param ordered the replicas that run or start now
 * @param serviceLevel percent
 * @param learns whether a failure corrects the capacity
 */
public record Observation(
    Interval requests,
    int spanSeconds,
    double waitingSeconds,
    int serving,
    int ordered,
    double serviceLevel,
    boolean learns) {

  long epochSecond() {
    return requests.endEpochSecond();
  }

  int seconds() {
    return requests.seconds();
  }

  double load() {
    return requests.offered();
  }

  double responseSeconds() {
    return requests.responseSeconds();
  }

  double failedShare() {
    return requests.badShare();
  }

  /**
   * Returns the failed share less two standard deviations, so that a few errors of a small load
   * count as none.
   */
  double surelyFailedShare() {
    double all = load() * seconds();
    double failed = all * failedShare();
    return failed > 0 ? Math.max(0, failed - 2 * Math.sqrt(failed)) / all : 0;
  }
}
