package io.productify.optimizer.learn.resource;

import io.productify.optimizer.learn.Checkpoint;

/**
 * The utilization at which first tokens are on time. It follows each estimate slowly, because that
 * changes with the prompts within minutes, and jumps where the SLO goes out of reach. Immutable.
 *
 * @param epochSecond the time of the last estimate; 0 before the first
 */
public record FirstTokenTarget(double utilization, long epochSecond) {

  static final FirstTokenTarget UNKNOWN = new FirstTokenTarget(0, 0);

  /**
   * It goes about two thirds of the way in this time, which is longer than any start of a replica.
   */
  private static final double FOLLOWING_SECONDS = 3600;

  FirstTokenTarget toward(double estimate, long now) {
    double kept = Math.exp(-Math.abs(now - epochSecond) / FOLLOWING_SECONDS);
    return new FirstTokenTarget(estimate + kept * (utilization - estimate), now);
  }

  FirstTokenTarget exchange(Checkpoint state) {
    return new FirstTokenTarget(
        state.number("target", utilization), state.whole("target_at", epochSecond));
  }
}
