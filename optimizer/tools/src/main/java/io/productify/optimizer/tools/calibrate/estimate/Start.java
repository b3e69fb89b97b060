package io.productify.optimizer.tools.calibrate.estimate;

/**
 * One increase of the desired count.
 *
 * @param epochSecond UTC time of the first point with the higher count
 * @param from desired count before
 * @param to desired count after
 * @param outcome whether the replicas became ready
 * @param delaySeconds time until they were ready, a multiple of the step; 0 unless {@code READY}
 */
public record Start(long epochSecond, int from, int to, Outcome outcome, int delaySeconds) {

  /** Result of an increase. */
  public enum Outcome {
    /** All replicas became ready. */
    READY,
    /** The desired count fell before they were ready. */
    WITHDRAWN,
    /** A count is missing in between, or the history ends. */
    UNSEEN,
    /** They were not ready within an hour. */
    NEVER
  }
}
