package io.productify.optimizer.simulation.service;

import io.productify.optimizer.view.baseline.Snapshot;
import java.util.List;

/** A simulated service with its clients. */
public interface SimulatedService {

  /** Plays the next seconds on the replicas that are ready. */
  Traffic play(long epochSecond, int seconds, int ready);

  /** Returns the state that a reactive autoscaler sees before the next step. */
  Snapshot snapshot(long epochSecond, int ready, int asked);

  /** Returns the CPU of each serving replica in the last step; none if it has no profile. */
  default List<CpuProfile.Use> cpu() {
    return List.of();
  }

  default Vitals vitals() {
    return Vitals.UNKNOWN;
  }

  /** Returns the finite bounds of the histogram of response times, seconds; none without one. */
  double[] bucketBounds();
}
