package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.load.Slowness;
import java.time.Duration;

/**
 * A limit that no measured resource explains, such as a pool of connections. It is suspected when
 * more replicas have ended waiting or errors, which may be a coincidence. It is confirmed when that
 * happens again before replicas have served the same rate well. Immutable.
 *
 * @param rate the requests per second that a replica answered then; 0 if none is suspected
 * @param servedSeconds for how long replicas have since served that rate well
 * @param ruledOut whether replicas have served well so near the target of a resource that no other
 *     limit is expected below it
 */
record Bottleneck(
    double rate, boolean confirmed, long epochSecond, int servedSeconds, boolean ruledOut) {
  static final Bottleneck NONE = new Bottleneck(0, false, 0, 0, false);

  /** Rates within this factor belong to the same bottleneck. */
  private static final double SAME_RATE = 1.25;

  boolean isSuspected() {
    return rate > 0;
  }

  /** Returns it after more replicas have ended waiting or errors at a rate. */
  Bottleneck afterRelief(double other, long now) {
    boolean again = isSuspected() && SAME_RATE * other > rate;
    return new Bottleneck(other, confirmed || again, now, 0, ruledOut && !again);
  }

  /**
   * Returns it after a healthy window. A mere suspicion also ends after a day.
   *
   * @param targetRate the rate up to which all resources have room; 0 if none is measured
   */
  Bottleneck afterServing(Sample window, double targetRate) {
    boolean near = targetRate > 0 && (ruledOut || window.rate() > Slowness.LIGHT_LOAD * targetRate);
    int served =
        servedSeconds + (ProvenRate.SAME_RATE * window.rate() >= rate ? window.seconds() : 0);
    boolean old = Math.abs(window.endEpochSecond() - epochSecond) > Duration.ofDays(1).toSeconds();
    return !isSuspected() || served >= Knee.LASTING_SECONDS || (old && !confirmed)
        ? new Bottleneck(0, false, 0, 0, near)
        : new Bottleneck(rate, confirmed, epochSecond, served, ruledOut);
  }

  Bottleneck exchange(Checkpoint state) {
    return new Bottleneck(
        state.number("rate", rate),
        state.flag("confirmed", confirmed),
        state.whole("since", epochSecond),
        (int) state.whole("served_seconds", servedSeconds),
        state.flag("ruled_out", ruledOut));
  }
}
