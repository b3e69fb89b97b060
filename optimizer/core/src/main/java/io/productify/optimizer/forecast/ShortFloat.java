package io.productify.optimizer.forecast;

/**
 * A rate or a count in two bytes: 6 bits of exponent and 10 of fraction. Whole numbers up to 2048
 * are exact, and others from 1e-6 to 1e13 to 0.05 %. Numbers beyond that range become 0 or the
 * largest one.
 */
public final class ShortFloat {
  private static final int DROPPED_BITS = 13;

  /** The bits of 2^-20, which stands for 0. */
  private static final int ZERO = Float.floatToIntBits(0x1p-20f) >> DROPPED_BITS;

  private static final char MISSING = Character.MAX_VALUE;

  private ShortFloat() {}

  /** Rounds a number; {@code NaN} stays missing. */
  public static char pack(double value) {
    int rounded = (Float.floatToIntBits((float) value) + (1 << (DROPPED_BITS - 1))) >> DROPPED_BITS;
    return Double.isNaN(value)
        ? MISSING
        : (char) Math.max(0, Math.min(MISSING - 1, rounded - ZERO));
  }

  public static double unpack(char packed) {
    if (packed == MISSING) {
      return Double.NaN;
    }
    return packed == 0 ? 0 : Float.intBitsToFloat((packed + ZERO) << DROPPED_BITS);
  }

  /** Returns the highest number of a range; {@code NaN} if all are missing. */
  public static double highest(char[] packed, int from, int until) {
    int highest = -1;
    for (int i = from; i < until; i++) {
      highest = packed[i] == MISSING ? highest : Math.max(highest, packed[i]);
    }
    return highest < 0 ? Double.NaN : unpack((char) highest);
  }
}
