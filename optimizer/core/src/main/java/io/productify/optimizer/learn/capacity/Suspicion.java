package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.learn.Checkpoint;
import java.time.Duration;

/**
 * A rate of one replica at which more replicas have ended waiting or errors once. That may be a
 * coincidence, so the rate is tried again. It becomes a {@link Limit} if it fails before replicas
 * have served it well. Immutable.
 *
 * @param rate 0 if none is suspected
 * @param waited whether requests have waited
 * @param severe whether requests have both waited and failed
 * @param servedSeconds for how long replicas have since served that rate well
 * @param atAnyRate whether the trouble has also come far below that rate, so that no repetition
 *     confirms it
 */
record Suspicion(
    double rate, boolean waited, boolean severe, long epochSecond, int servedSeconds, boolean atAnyRate) {
  static final Suspicion NONE = new Suspicion(0, false, false, 0, 0, false);

  /** Rates within this factor fail for the same reason. */
  static final double SAME_CAUSE = 1.25;

  /** A severe failure is remembered, and must be refuted, for this multiple of the time. */
  private static final int SEVERE_FACTOR = 7;

  /** Returns it after a further failure. */
  Suspicion at(double failedRate, boolean waits, boolean isSevere, long now) {
    return new Suspicion(failedRate, waits || isSevere, isSevere, now, 0, atAnyRate);
  }

  boolean isOpen() {
    return rate > 0;
  }

  /**
   * Returns it after a healthy window. It ends at a far higher rate, after ten good minutes at its
   * own, or after a day.
   */
  Suspicion afterServing(Sample window) {
    int factor = severe ? SEVERE_FACTOR : 1;
    int served =
        servedSeconds + (ProvenRate.SAME_RATE * window.rate() >= rate ? window.seconds() : 0);
    long age = Math.abs(window.endEpochSecond() - epochSecond);
    return window.rate() > SAME_CAUSE * rate
            || served >= factor * Knee.LASTING_SECONDS
            || age > Duration.ofDays(factor).toSeconds()
        ? NONE
        : new Suspicion(rate, waited, severe, epochSecond, served, atAnyRate);
  }

  Suspicion exchange(Checkpoint state) {
    return new Suspicion(
        state.number("rate", rate),
        state.flag("waited", waited),
        state.flag("severe", severe),
        state.whole("since", epochSecond),
        (int) state.whole("served_seconds", servedSeconds),
        state.flag("at_any_rate", atAnyRate));
  }
}
