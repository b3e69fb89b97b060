package io.productify.timeout;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * A timeout without a setting of its own. Tests raise all of these with one variable of the
 * environment, which the programs that they start inherit.
 */
public final class FixedTimeout {

  private static final String VARIABLE = "PRODUCTIFY_TEST_TIMEOUT_SECONDS";

  private FixedTimeout() {}

  public static Duration ofSeconds(int usual) {
    return of(Duration.ofSeconds(usual));
  }

  public static Duration of(Duration usual) {
    return of(usual, System.getenv().getOrDefault(VARIABLE, ""));
  }

  static Duration of(Duration usual, String testSeconds) {
    if (!testSeconds.matches("([12]\\d\\d|300)?")) {
      throw new IllegalArgumentException(
          VARIABLE + " must be unset, or 100 to 300 seconds, was " + testSeconds);
    }
    return testSeconds.isEmpty()
        ? usual
        : Collections.max(List.of(usual, Duration.ofSeconds(Integer.parseInt(testSeconds))));
  }
}
