package io.productify.optimizer.adapters.json;

import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;

/** Turns an absent number into the null that JSON has for it. */
public final class Nullables {

  private Nullables() {}

  public static @Nullable Double orNull(OptionalDouble value) {
    return value.isPresent() ? (Double) value.getAsDouble() : null;
  }
}
