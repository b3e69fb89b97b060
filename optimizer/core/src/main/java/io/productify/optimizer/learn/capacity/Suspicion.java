package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.learn.Checkpoint;
import java.time.Duration;

/**
 * A rate of one replica at which more replicas have ended waiting or errors once. That may be a
 * coincidence, so the rate is tried again. It becomes a {@link Limit} if it fails before replicas
 * have served it well. Immutable.
 *
 * @param rate 0 if none is suspected
 * @param servedSeconds for how long replicas have since served that rate well
 * @param atAnyRate whether the trouble has also come far below that rate, so that no repetition
 *     confirms it
 */
record Suspicion(
    double rate, Symptom symptom, long epochSecond, int servedSeconds, boolean atAnyRate) {
  static final Suspicion NONE = new Suspicion(0, Symptom.FEW_ERRORS, 0, 0, false);

  /** Rates within this factor fail for the same reason. */
  static final double SAME_CAUSE = 1.25;

  /** A severe failure is remembered, and must be refuted, for this multiple of the time. */
  private static final int SEVERE_FACTOR = 7;

  /** The trouble of the requests. */
  enum Symptom {
    WAITING,
    FEW_ERRORS,
    MANY_ERRORS,
    /** Requests have both waited and failed. */
    SEVERE;

    static Symptom of(Sample sample, Knee knee) {
      if (knee.queues(sample)) {
        return WAITING;
      }
      return knee.excess(sample) < Unloaded.FEW_ERRORS ? FEW_ERRORS : MANY_ERRORS;
    }

    /** Tells whether the ordinary noise of a service looks like it. */
    boolean isMild() {
      return this == WAITING || this == FEW_ERRORS;
    }

    boolean waits() {
      return this == WAITING || this == SEVERE;
    }
  }

  /** Returns it after a further failure. */
  Suspicion at(double failedRate, Symptom seen, long now) {
    return new Suspicion(failedRate, seen, now, 0, atAnyRate);
  }

  boolean isOpen() {
    return rate > 0;
  }

  /**
   * Returns it after a healthy window. It ends at a far higher rate, after ten good minutes at its
   * own, or after a day.
   */
  Suspicion afterServing(Sample window) {
    int factor = symptom == Symptom.SEVERE ? SEVERE_FACTOR : 1;
    int served =
        servedSeconds + (ProvenRate.SAME_RATE * window.rate() >= rate ? window.seconds() : 0);
    long age = Math.abs(window.endEpochSecond() - epochSecond);
    return window.rate() > SAME_CAUSE * rate
            || served >= factor * Knee.LASTING_SECONDS
            || age > Duration.ofDays(factor).toSeconds()
        ? NONE
        : new Suspicion(rate, symptom, epochSecond, served, atAnyRate);
  }

  Suspicion exchange(Checkpoint state) {
    return new Suspicion(
        state.number("rate", rate),
        state.choice("symptom", symptom),
        state.whole("since", epochSecond),
        (int) state.whole("served_seconds", servedSeconds),
        state.flag("at_any_rate", atAnyRate));
  }
}
