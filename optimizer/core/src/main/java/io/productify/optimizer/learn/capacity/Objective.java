package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.load.LatencyObjective;
import java.util.Optional;

/**
 * The promise that a capacity must keep. Both objectives share one unit: a request that spends the
 * error budget. With equal percentages a slow request counts like a failed one.
 *
 * @param serviceLevel share of the requests that must not fail, percent
 * @param latency the second objective
 * @param windowDays days over which both are measured
 * @param ceiling the typed capacity, requests per second; infinite if there is none
 */
public record Objective(
    double serviceLevel, Optional<LatencyObjective> latency, int windowDays, double ceiling) {

  /** Returns the share of the requests that may be bad. */
  public double allowed() {
    return 1 - serviceLevel / 100;
  }

  /** Returns the failed requests that one slow request is worth. */
  public double slowWeight() {
    return allowed()
        / (1
            - latency.map(LatencyObjective::percent).orElse(LatencyObjective.DEFAULT_PERCENT)
                / 100);
  }

  /** Returns the requests without a bad one that show that a rate keeps the promise. */
  double proofRequests() {
    return 2 / allowed();
  }
}
