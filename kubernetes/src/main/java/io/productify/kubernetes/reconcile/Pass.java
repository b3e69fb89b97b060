package io.productify.kubernetes.reconcile;

import io.productify.control.Follower;
import io.productify.control.Moment;
import io.productify.kubernetes.cluster.Autoscaler;
import io.productify.kubernetes.cluster.Workload;
import java.util.Optional;

/**
 * The inputs of one reconciliation.
 *
 * @param pause empty in observe mode, where no annotation changes a count
 */
record Pass(
    Autoscaler resource, Follower follower, Workload workload, Optional<Pause> pause, Moment now) {

  io.productify.control.Workload seen() {
    return FollowerInput.workload(resource, workload);
  }

  /**
   * Tells whether no plan is followed. The optimizer is still asked, so that it goes on learning.
   */
  boolean standsBy() {
    return resource.observes() || pause.isPresent();
  }

  PlanRequest request(Optional<Observation> observation) {
    return new PlanRequest(resource, workload, now.time(), standsBy(), observation);
  }
}
