package io.productify.optimizer.testing;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits for other threads and processes. */
public final class Await {

  /** The limit of every wait in a test. It ends one that has failed, and measures nothing. */
  public static final long LIMIT_SECONDS = 300;

  public static final Duration LIMIT = Duration.ofSeconds(LIMIT_SECONDS);

  public static final int LIMIT_MILLIS = (int) LIMIT.toMillis();

  private Await() {}

  /** Returns when the condition holds, and fails after the limit. */
  public static void until(String what, BooleanSupplier condition) {
    long deadline = System.nanoTime() + LIMIT.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - deadline > 0) {
        throw new AssertionError("waited in vain: " + what);
      }
      LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
    }
  }
}
