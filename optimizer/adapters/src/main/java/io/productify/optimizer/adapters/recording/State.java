package io.productify.optimizer.adapters.recording;

import io.productify.optimizer.forecast.accuracy.AccuracyTracker;
import io.productify.optimizer.learn.headroom.HeadroomEstimator;
import io.productify.optimizer.plan.engine.reactive.ReactiveState;
import io.productify.optimizer.plan.learning.Learned;
import io.productify.optimizer.state.ApplicationState;
import io.productify.optimizer.state.Learners;
import io.productify.optimizer.state.Lease;
import io.productify.optimizer.state.Measurements;

/**
 * The state of an application before the first frame of a segment, with the parts that no restart
 * keeps.
 */
record State(
    Lease lease,
    Measurements measurements,
    ReactiveState reactive,
    HeadroomEstimator headroom,
    Learned learned) {
  static State of(ApplicationState state) {
    return new State(
        state.lease(),
        state.measurements(),
        state.reactive(),
        state.learners().headroom(),
        state.learned());
  }

  /** Tells whether nothing has changed the application since another state was taken. */
  boolean continues(State earlier) {
    return headroom.equals(earlier.headroom)
        && learned.equals(earlier.learned)
        && measurements.equals(earlier.measurements)
        && reactive.equals(earlier.reactive);
  }

  /** The accuracy acts only on forecasts, which are recorded. */
  ApplicationState resumed() {
    return new ApplicationState(
        lease,
        measurements,
        reactive,
        new Learners(new AccuracyTracker(), headroom, false),
        learned);
  }
}
