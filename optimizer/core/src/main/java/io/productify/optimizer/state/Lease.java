package io.productify.optimizer.state;

import io.productify.optimizer.load.DataQuality;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A series of requests for one application without a pause as long as a cooldown. During a longer
 * pause another instance may have changed the count.
 *
 * @param synced whether the store has told the decisions of other instances since it began
 */
public record Lease(Instant began, Instant renewed, boolean synced) {

  static final Lease NONE = new Lease(Instant.EPOCH, Instant.EPOCH, false);

  /** The longest cooldown of the built-in policy. */
  private static final Duration COOLDOWN = Duration.ofMinutes(5);

  /**
   * @param planned the time for which the caller follows an answer; twice that is no pause
   */
  Lease renew(Instant now, Duration planned, boolean storeAnswers) {
    Duration pause = Duration.between(renewed, now);
    return pause.compareTo(COOLDOWN) >= 0 && pause.compareTo(planned.multipliedBy(2)) > 0
        ? new Lease(now, now, storeAnswers)
        : new Lease(now.isBefore(began) ? now : began, now, synced || storeAnswers);
  }

  /** Without the store, replicas are removed only after a whole cooldown of this instance. */
  public DataQuality quality() {
    return synced || Duration.between(began, renewed).compareTo(COOLDOWN) >= 0
        ? DataQuality.COMPLETE
        : DataQuality.ofInput(
            Optional.of("the decisions of the other instances could not be read"));
  }
}
