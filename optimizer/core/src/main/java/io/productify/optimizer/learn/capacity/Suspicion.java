package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.learn.Checkpoint;
import java.time.Duration;

/**
 * A rate of one replica at which more replicas have ended waiting or errors once. That may be a
 * coincidence, so the rate is tried again. It becomes a {@link Limit} if it fails before replicas
 * have served it well. Immutable.
 *
 * @param rate 0 if none is suspected
 * @param severe whether requests have both waited and failed
 * @param servedSeconds for how long replicas have since served that rate well
 */
record Suspicion(double rate, boolean severe, long epochSecond, int servedSeconds) {
  static final Suspicion NONE = new Suspicion(0, false, 0, 0);

  

  /** A severe failure is remembered, and must be refuted, for this multiple of the time. */
  private static final int SEVERE_FACTOR = 7;

  boolean isOpen() {
    return rate > 0;
  }

  

  /** Returns it after a healthy window. It ends after ten good minutes at its rate, or a day. */
  Suspicion afterServing(Sample window) {
    int factor = severe ? SEVERE_FACTOR : 1;
    int served =
        servedSeconds + (ProvenRate.SAME_RATE * window.rate() >= rate ? window.seconds() : 0);
    long age = Math.abs(window.endEpochSecond() - epochSecond);
    return served >= factor * Knee.LASTING_SECONDS || age > Duration.ofDays(factor).toSeconds()
        ? NONE
        : new Suspicion(rate, severe, epochSecond, served);
  }

  Suspicion exchange(Checkpoint state) {
    return new Suspicion(
        state.number("rate", rate),
        state.flag("severe", severe),
        state.whole("since", epochSecond),
        (int) state.whole("served_seconds", servedSeconds));
  }
}
