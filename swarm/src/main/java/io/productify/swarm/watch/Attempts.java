package io.productify.swarm.watch;

import io.productify.client.Failure;
import io.productify.client.Log;
import io.productify.client.RetryPause;
import io.productify.control.Moment;
import io.productify.swarm.Time;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Runs the work that each cycle repeats. Work that fails holds up no other, is reported once, and
 * gets a {@link RetryPause}. Thread-safe.
 */
final class Attempts {

  /** Longer than the longest cycle, so only the failures of what is gone get this old. */
  private static final Duration FORGOTTEN = Duration.ofHours(2);

  private final Time time;
  private final Log log;
  private final Map<String, RetryPause> pauses = new ConcurrentHashMap<>();

  Attempts(Time time, Log log) {
    this.time = time;
    this.log = log;
  }

  /**
   * @param subject names the work in the log, and tells it from other work
   */
  void run(String subject, Runnable work) {
    RetryPause pause = pauses.getOrDefault(subject, RetryPause.NONE);
    if (!pause.isOver(Moment.of(time.now()))) {
      return;
    }
    try {
      work.run();
      pauses.remove(subject);
      log.forget(subject);
    } catch (RuntimeException e) {
      Moment now = Moment.of(time.now());
      pauses.values().removeIf(old -> now.since(old.sinceNanos()).compareTo(FORGOTTEN) > 0);
      pauses.put(subject, pause.after(now));
      log.warn(subject, Failure.explain(e));
    }
  }
}
