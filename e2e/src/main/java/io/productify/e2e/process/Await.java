package io.productify.e2e.process;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits for a condition by checking it every 50 ms. */
public final class Await {
  /** The limit of every wait in a test. It ends one that has failed, and measures nothing. */
  public static final Duration LIMIT = Duration.ofMinutes(5);

  private static final Duration POLL = Duration.ofMillis(50);

  private Await() {}

  /** Returns when the condition holds; throws after {@link #LIMIT}. */
  public static void until(String what, BooleanSupplier condition) {
    until(what, LIMIT, condition);
  }

  /** Returns when the condition holds; throws after the limit. */
  public static void until(String what, Duration limit, BooleanSupplier condition) {
    long deadline = System.nanoTime() + limit.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - deadline > 0) {
        throw new NotInTimeException(what + " did not happen within " + limit.toMillis() + " ms");
      }
      if (Thread.interrupted()) {
        Thread.currentThread().interrupt();
        throw new NotInTimeException("interrupted while waiting for " + what);
      }
      LockSupport.parkNanos(POLL.toNanos());
    }
  }
}
