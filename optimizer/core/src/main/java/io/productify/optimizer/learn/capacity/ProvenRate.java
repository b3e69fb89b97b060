package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.learn.Checkpoint;

/**
 * The work that one replica is known to do well. By Little's law:
 *
 * <pre>
 * proven rate = concurrency limit / unloaded response time
 * </pre>
 *
 * <p>Each method takes that time, in seconds. Immutable.
 *
 * @param highest faster responses restore at most this rate, because the time saved may not be a
 *     worker's
 * @param planned the capacity at the response time of the highest rate
 * @param stretch the response time near the proven rate, as a multiple of the unloaded one
 * @param limit a higher rate that was too much
 */
record ProvenRate(
    double highest,
    double concurrencyLimit,
    double planned,
    double stretch,
    long sinceEpochSecond,
    Limit limit) {

  static final ProvenRate NONE = new ProvenRate(0, 0, 0, 1, 0, Limit.NONE);

  /** Rates within this factor are the same: it is the noise of a thousand requests. */
  static final double SAME_RATE = 1.03;

  /** The share by which the capacity, and a probe, may go beyond the proven rate. */
  static final double MARGIN = 0.1;

  /**
   * One window raises the proven rate to at most this multiple of the capacity, unless utilization
   * shows more room.
   */
  static final double MAX_RISE = 1.25;

  /** A replica serves well at this share of what it answered when it was full. */
  static final double SAFE_UTILIZATION = 0.8;

  double rate(double seconds) {
    return highest > 0 ? Math.min(highest, concurrencyLimit / seconds) : 0;
  }

  double capacity(double seconds) {
    return Math.max(rate(seconds), planned * speed(seconds));
  }

  /** Returns the share of the capacity that slower responses have left. */
  private double speed(double seconds) {
    return rate(seconds) > 0 ? Math.min(1, (1 + MARGIN) * rate(seconds) / highest) : 1;
  }

  /** Sets the capacity, at most halfway to the limit. */
  ProvenRate withCapacity(double rate, double seconds) {
    double halfway = Math.max(rate(seconds), (rate(seconds) + limit.throughput()) / 2);
    return new ProvenRate(
        highest,
        concurrencyLimit,
        Math.min(rate, halfway) / speed(seconds),
        stretch,
        sinceEpochSecond,
        limit);
  }

  /** Adds a rate that was served well. No proof lowers an earlier one. */
  ProvenRate proving(double rate, double seconds, long epochSecond) {
    return rate > rate(seconds)
        ? new ProvenRate(
            Math.max(highest, rate),
            Math.max(concurrencyLimit, rate * seconds),
            planned,
            stretch,
            epochSecond,
            limit)
        : this;
  }

  /** Lowers the rate. Faster responses will still raise it in proportion. */
  ProvenRate lowered(double rate, double seconds, long epochSecond) {
    double lower = Math.min(rate, rate(seconds));
    return new ProvenRate(
            highest * lower / rate(seconds), lower * seconds, planned, 1, epochSecond, limit)
        .withCapacity(lower, seconds);
  }

  ProvenRate atMost(double rate, double concurrency) {
    return new ProvenRate(
        Math.min(highest, rate),
        Math.min(concurrencyLimit, concurrency),
        planned,
        stretch,
        sinceEpochSecond,
        limit);
  }

  /** Keeps the highest rate at a longer response time. */
  ProvenRate keptAt(double seconds) {
    return new ProvenRate(
        highest,
        Math.max(concurrencyLimit, highest * seconds),
        planned,
        stretch,
        sinceEpochSecond,
        limit);
  }

  ProvenRate withStretch(double other) {
    return new ProvenRate(
        highest, concurrencyLimit, planned, Math.max(1, other), sinceEpochSecond, limit);
  }

  ProvenRate with(Limit other) {
    return new ProvenRate(highest, concurrencyLimit, planned, stretch, sinceEpochSecond, other);
  }

  ProvenRate exchange(Checkpoint state) {
    return new ProvenRate(
        state.number("highest_rate", highest),
        state.number("concurrency_limit", concurrencyLimit),
        state.number("capacity", planned),
        state.number("stretch", stretch),
        state.whole("since", sinceEpochSecond),
        limit.exchange(state.part("limit")));
  }
}
