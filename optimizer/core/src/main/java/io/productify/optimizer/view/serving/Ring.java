package io.productify.optimizer.view.serving;

import io.productify.optimizer.forecast.ShortFloat;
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
    return at(indexOf(slot));
  }

  /** Returns where a slot is kept. It divides, so a scan of many slots calls it only once. */
  int indexOf(long slot) {
    return Math.floorMod(slot, values.length);
  }

  /** Returns where the slot after the one at an index is kept. */
  int next(int index) {
    return index + 1 == values.length ? 0 : index + 1;
  }

  double at(int index) {
    return ShortFloat.unpack(values[index]);
  }

  void set(long slot, double value) {
    values[indexOf(slot)] = ShortFloat.pack(value);
  }
}
