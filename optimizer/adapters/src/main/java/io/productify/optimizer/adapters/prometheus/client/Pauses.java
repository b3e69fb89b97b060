package io.productify.optimizer.adapters.prometheus.client;

import io.productify.optimizer.time.Scheduler;
import java.time.Duration;

/**
 * The pauses of a store that has asked for fewer queries. It names their length, or they begin at a
 * second and double while it keeps asking. Thread-safe.
 */
final class Pauses {

  /** No count changes during a pause, so a longer one is cut short. */
  private static final int LONGEST_SECONDS = 60;

  /** Shorter than the usual time between two plans, so that each round of them tries again. */
  private static final int LONGEST_OWN_SECONDS = 4;

  private final Scheduler scheduler;
  private int running;
  private int nextSeconds = 1;

  Pauses(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  synchronized boolean isPaused() {
    return running > 0;
  }

  /**
   * @param retryAfter the header of that name; a date is not read
   */
  synchronized void refused(int status, String retryAfter) {
    if ((status == 429 || status == 503) && retryAfter.matches("0*[1-9][0-9]{0,8}")) {
      pause(Math.min(LONGEST_SECONDS, Long.parseLong(retryAfter)));
    } else if (status == 429 && running == 0) {
      pause(nextSeconds);
      nextSeconds = Math.min(LONGEST_OWN_SECONDS, 2 * nextSeconds);
    }
  }

  synchronized void answered() {
    nextSeconds = 1;
  }

  private void pause(long seconds) {
    running++;
    scheduler.schedule(Duration.ofSeconds(seconds), this::end);
  }

  private synchronized void end() {
    running--;
  }
}
