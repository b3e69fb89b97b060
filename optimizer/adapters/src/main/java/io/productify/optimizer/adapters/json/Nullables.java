package io.productify.optimizer.adapters.json;

import java.util.OptionalDouble;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** Turns an absent number into the null that JSON and SQL have for it. */
public final class Nullables {

  private Nullables() {}

  public static @Nullable Double orNull(OptionalDouble value) {
    return value.isPresent() ? (Double) value.getAsDouble() : null;
  }

  public static @Nullable Integer orNull(OptionalInt value) {
    return value.isPresent() ? (Integer) value.getAsInt() : null;
  }

  /** Returns null for {@code NaN} and infinity. */
  public static @Nullable Double finite(double value) {
    return Double.isFinite(value) ? (Double) value : null;
  }
}
