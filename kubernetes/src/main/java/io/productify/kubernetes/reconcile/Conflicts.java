package io.productify.kubernetes.reconcile;

import io.productify.kubernetes.cluster.ApiFailure;
import io.productify.timeout.FixedTimeout;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The conflicts that one task has met in a row. Most pass as soon as a watch has caught up, so they
 * are tried again quietly. One that lasts is a failure like any other. One thread uses it at a
 * time.
 */
final class Conflicts {

  static final Duration FIRST_WAIT = Duration.ofMillis(200);
  static final Duration QUIET_LIMIT = FixedTimeout.ofSeconds(10);

  private final Controller.Setup setup;
  private Optional<Instant> since = Optional.empty();

  Conflicts(Controller.Setup setup) {
    this.setup = setup;
  }

  /** Returns the wait after a failure, which doubles; nothing if the failure must be reported. */
  Optional<Duration> quietRetry(RuntimeException failure) {
    if (!(failure instanceof ApiFailure refusal && refusal.isConflict())) {
      end();
      return Optional.empty();
    }
    Instant now = setup.clock().instant();
    since = Optional.of(since.orElse(now));
    Duration lasted = Duration.between(since.get(), now).abs();
    Duration wait = Collections.max(List.of(FIRST_WAIT, lasted));
    return Optional.of(Collections.min(List.of(wait, setup.planner().interval())))
        .filter(any -> lasted.compareTo(QUIET_LIMIT) < 0);
  }

  void end() {
    since = Optional.empty();
  }
}
