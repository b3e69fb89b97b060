package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.resource.Work;

/**
 * The highest load that one replica is known to serve well. Immutable.
 *
 * @param stretch the response time near that load, as a multiple of the unloaded one
 * @param byATest whether only the two minutes of a scale-down test have shown it
 */
record ProvenRate(ReplicaLoad load, double stretch, long sinceEpochSecond, boolean byATest) {
  static final ProvenRate NONE = new ProvenRate(ReplicaLoad.NONE, 1, 0, false);

  /** Rates within this factor are the same: it is the noise of a thousand requests. */
  static final double SAME_RATE = 1.03;

  /** A rate within this share of the proven one is near it. */
  static final double MARGIN = 0.1;

  /** One window raises the proven rate to at most this multiple of the capacity. */
  static final double MAX_RISE = 1.25;

  /** Adds a rate that was served well. No proof lowers an earlier one. */
  ProvenRate proving(double rate, Work request, long epochSecond, boolean inATest) {
    return new ProvenRate(load.max(ReplicaLoad.of(rate, request)), stretch, epochSecond, inATest);
  }

  /** Returns a share of it. Lighter requests will still raise its rate in proportion. */
  ProvenRate lowered(double share, long epochSecond) {
    return new ProvenRate(load.times(share), 1, epochSecond, byATest && share >= 1);
  }

  ProvenRate with(ReplicaLoad other) {
    return new ProvenRate(other, stretch, sinceEpochSecond, byATest);
  }

  ProvenRate withStretch(double other) {
    return new ProvenRate(load, Math.max(1, other), sinceEpochSecond, byATest);
  }

  ProvenRate exchange(Checkpoint state) {
    return new ProvenRate(
        load.exchange(state),
        state.number("stretch", stretch),
        state.whole("since", sinceEpochSecond),
        state.flag("by_a_test", byATest));
  }
}
