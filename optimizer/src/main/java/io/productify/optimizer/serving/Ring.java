package io.productify.optimizer.serving;

import java.util.Arrays;

/**
 * The values of the newest slots of time, in two bytes each: 6 bits of exponent and 10 of fraction.
 * Whole numbers up to 2048 are exact, others to 0.05 %. Not thread-safe.
 */
final class Ring {

  private static final int DROPPED_BITS = 13;

  /** The bits of 2^-20, which stands for 0. */
  private static final int ZERO = Float.floatToIntBits(0x1p-20f) >> DROPPED_BITS;

  private static final char UNKNOWN = Character.MAX_VALUE;

  private final char[] values;

  Ring(int slots) {
    values = new char[slots];
    Arrays.fill(values, UNKNOWN);
  }

  /** Returns the value of a slot; {@code NaN} if it is unknown. */
  double get(long slot) {
    char value = values[Math.floorMod(slot, values.length)];
    if (value == UNKNOWN) {
      return Double.NaN;
    }
    return value == 0 ? 0 : Float.intBitsToFloat((value + ZERO) << DROPPED_BITS);
  }

  void set(long slot, double value) {
    int rounded = (Float.floatToIntBits((float) value) + (1 << (DROPPED_BITS - 1))) >> DROPPED_BITS;
    values[Math.floorMod(slot, values.length)] =
        Double.isNaN(value) ? UNKNOWN : (char) Math.max(0, Math.min(UNKNOWN - 1, rounded - ZERO));
  }
}
