package io.productify.swarm;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.locks.LockSupport;

/** Port: the clock. */
public interface Time {

  Time SYSTEM =
      new Time() {
        @Override
        public Instant now() {
          return Instant.now();
        }

        @Override
        public void sleep(Duration length) {
          LockSupport.parkNanos(length.toNanos());
        }
      };

  Instant now();

  /** Waits for at most a time. */
  void sleep(Duration length);
}
