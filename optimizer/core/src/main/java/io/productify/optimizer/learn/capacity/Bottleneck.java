package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.learn.Checkpoint;
import java.time.Duration;

/**
 * A limit that no measured resource explains, such as a pool of connections. It is suspected when
 * more replicas have ended waiting or errors, which may be a coincidence. It is confirmed when that
 * happens again before replicas have served the same rate well. Immutable.
 *
 * @param rate the requests per second that a replica answered then; 0 if none is suspected
 * @param servedSeconds for how long replicas have since served that rate well
 */
record Bottleneck(double rate, boolean confirmed, long epochSecond, int servedSeconds) {
  static final Bottleneck NONE = new Bottleneck(0, false, 0, 0);

  /** Rates within this factor belong to the same bottleneck. */
  private static final double SAME_RATE = 1.25;

  boolean isSuspected() {
    return rate > 0;
  }

  /** Returns it after more replicas have ended waiting or errors at a rate. */
  Bottleneck afterRelief(double other, long now) {
    boolean again = isSuspected() && SAME_RATE * other > rate;
    return new Bottleneck(other, confirmed || again, now, 0);
  }

  /** Returns it after a healthy window. A mere suspicion also ends after a day. */
  Bottleneck afterServing(Sample window) {
    int served =
        servedSeconds + (ProvenRate.SAME_RATE * window.rate() >= rate ? window.seconds() : 0);
    boolean old = Math.abs(window.endEpochSecond() - epochSecond) > Duration.ofDays(1).toSeconds();
    return !isSuspected() || served >= Knee.LASTING_SECONDS || (old && !confirmed)
        ? NONE
        : new Bottleneck(rate, confirmed, epochSecond, served);
  }

  Bottleneck exchange(Checkpoint state) {
    return new Bottleneck(
        state.number("rate", rate),
        state.flag("confirmed", confirmed),
        state.whole("since", epochSecond),
        (int) state.whole("served_seconds", servedSeconds));
  }
}
