package io.productify.optimizer.plan.engine.policy;

/**
 * The lowest and highest allowed replica count.
 *
 * @param min lowest count, at least 0
 * @param max highest count; 0 for no limit
 */
public record Limits(int min, int max) {

  /** The highest count that a request can name. */
  public static final int MAX_REPLICAS = 100_000;

  /** Allows every count. */
  public static final Limits NONE = new Limits(0, 0);

  public Limits {
    if (min < 0 || max < 0 || (max > 0 && min > max)) {
      throw new IllegalArgumentException(
          "limits must hold 0 <= min <= max (max 0 = no ceiling), were %d and %d"
              .formatted(min, max));
    }
  }

  /** Returns the highest allowed count; without a limit, the highest that a request can name. */
  public int ceiling() {
    return max == 0 ? Math.max(min, MAX_REPLICAS) : max;
  }

  /** Returns the allowed count nearest to {@code count}. */
  public int clamp(int count) {
    return Math.max(min, Math.min(count, ceiling()));
  }
}
