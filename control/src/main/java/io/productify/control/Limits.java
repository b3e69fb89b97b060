package io.productify.control;

/**
 * The lowest and the highest count of a workload.
 *
 * @param min at least 0
 * @param max at least {@code min}; {@link #NO_MAX} for none
 */
public record Limits(int min, int max) {

  /** The highest count that a setting, a plan or a request may have. */
  public static final int MAX_COUNT = 100_000;

  public static final int NO_MAX = Integer.MAX_VALUE;

  public Limits {
    if (min < 0 || min > max) {
      throw new IllegalArgumentException("min must be 0 to max, was " + min + " with max " + max);
    }
  }

  /** Returns the limits of settings in which a {@code max} of 0 means none. */
  public static Limits of(int min, int maxOrZero) {
    return new Limits(min, maxOrZero == 0 ? NO_MAX : maxOrZero);
  }

  /** Returns the highest count, or 0 for none. */
  public int maxOrZero() {
    return max == NO_MAX ? 0 : max;
  }
}
