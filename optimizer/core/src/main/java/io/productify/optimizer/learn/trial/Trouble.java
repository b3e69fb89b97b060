package io.productify.optimizer.learn.trial;

/**
 * All that a {@link ScaleUpTest} needs to know about the errors, the waiting or the saturation that
 * it tries to end.
 *
 * @param reading the newest one; without replicas if it cannot judge the round
 * @param settlingSeconds the time until a reading shows new replicas
 * @param patienceSeconds the time in which they must help
 */
public record Trouble(
    Trial.Reading reading, Course course, Loss loss, int settlingSeconds, int patienceSeconds) {

  /** The course of the trouble since the round began. */
  public enum Course {
    /** It has ended without the new replicas. */
    PASSED,
    /** It has ended while they were coming. */
    RELIEVED,
    FADING,
    LASTING,
    /** It lasts, and a rise of the load may have hidden the effect of the new replicas. */
    OVERTAKEN,
    /** A worse trouble has come, so the reading before the round is no measure for it. */
    REPLACED
  }

  /** Whether the new replicas have lowered the throughput. */
  public enum Loss {
    NONE,
    /** Cold replicas or a wave of timeouts may explain it, so only the end of the round tells. */
    LIKELY,
    CERTAIN
  }

  /** Returns a trouble at a time when the replicas of the round cannot be measured. */
  public static Trouble unmeasured(long epochSecond, Course course) {
    return new Trouble(new Trial.Reading(epochSecond, 0, 0, 1), course, Loss.NONE, 0, 0);
  }

  boolean lasts() {
    return course == Course.LASTING || course == Course.OVERTAKEN;
  }
}
