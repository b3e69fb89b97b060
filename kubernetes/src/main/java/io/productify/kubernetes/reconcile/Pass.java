package io.productify.kubernetes.reconcile;

import io.productify.control.Follower;
import io.productify.control.Moment;
import io.productify.kubernetes.cluster.Autoscaler;
import io.productify.kubernetes.cluster.PodAutoscaler;
import io.productify.kubernetes.cluster.Workload;
import java.util.Optional;

/**
 * The inputs of one reconciliation.
 *
 * @param assisted in assist mode, the autoscaler whose minimum stands for the count
 * @param pause empty in observe mode, where no annotation changes a count
 */
record Pass(
    Autoscaler resource,
    Follower follower,
    Workload workload,
    Optional<PodAutoscaler> assisted,
    Optional<Pause> pause,
    Moment now) {

  /** Returns the count that the controller writes, as it is now. */
  int count() {
    return assisted
        .map(scaler -> Math.max(fewestPlanned(), scaler.minimum().current()))
        .orElse(workload.replicas());
  }

  /** Returns the count at which the controller leaves no trace on the assisted autoscaler. */
  int ownMinimum() {
    return Math.max(fewestPlanned(), assisted.orElseThrow().minimum().own());
  }

  /** Returns the field that the controller writes, as it is now. */
  int value() {
    return assisted.map(scaler -> scaler.minimum().current()).orElse(workload.replicas());
  }

  /** Returns the value of that field which stands for a count. */
  int valueFor(int count) {
    return assisted
        .filter(any -> count <= ownMinimum())
        .map(scaler -> scaler.minimum().own())
        .orElse(count);
  }

  /** CPU never plans less than one pod. As a minimum, that one would keep KEDA from its zero. */
  private int fewestPlanned() {
    return resource.followsCpu() ? 1 : 0;
  }

  io.productify.control.Workload seen() {
    return FollowerInput.workload(resource, workload, count());
  }

  /**
   * Tells whether no plan is followed. The optimizer is still asked, so that it goes on learning.
   */
  boolean standsBy() {
    return resource.observes() || pause.isPresent();
  }

  PlanRequest request(Optional<Observation> observation, Optional<Assistance> assistance) {
    return new PlanRequest(resource, workload, now.time(), standsBy(), observation, assistance);
  }
}
