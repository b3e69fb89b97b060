package io.productify.optimizer.serving;

import io.productify.optimizer.metrics.ShortFloat;
import java.util.Arrays;

/** The values of the newest slots of time, each as a {@link ShortFloat}. Not thread-safe. */
final class Ring {

  private final char[] values;

  Ring(int slots) {
    values = new char[slots];
    Arrays.fill(values, ShortFloat.pack(Double.NaN));
  }

  /** Returns the value of a slot; {@code NaN} if it is unknown. */
  double get(long slot) {
    return ShortFloat.unpack(values[Math.floorMod(slot, values.length)]);
  }

  void set(long slot, double value) {
    values[Math.floorMod(slot, values.length)] = ShortFloat.pack(value);
  }
}
