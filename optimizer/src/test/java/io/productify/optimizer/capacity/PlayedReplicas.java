package io.productify.optimizer.capacity;

import io.productify.optimizer.metrics.LatencyObjective;
import io.productify.optimizer.simulation.service.ReplicaKind;
import io.productify.optimizer.simulation.service.ReplicaModel;
import java.util.Optional;

/** A learner beside replicas that queue, whose count follows it with one step of delay. */
final class PlayedReplicas {

  static final int STEP = 60;
  private static final double UTILIZATION = 0.9;

  final CapacityLearner learner = new CapacityLearner();
  final ReplicaKind kind;
  double load = 2000;
  double speed = 1;
  double dependencyFails;
  double ceiling = Double.POSITIVE_INFINITY;
  boolean budgetLeft = true;
  int replicas;
  int most;
  double lost;
  double bad;
  private int ordered;
  private long now = 1_800_000_000;

  PlayedReplicas(ReplicaKind kind, int replicas) {
    this.kind = kind;
    this.replicas = replicas;
    this.ordered = replicas;
  }

  private CapacityLearner.Conditions conditions(double seconds) {
    Optional<LatencyObjective> latency =
        kind.latencySeconds(100).stream()
            .mapToObj(limit -> new LatencyObjective(limit, 99.9))
            .findAny();
    return new CapacityLearner.Conditions(
        new Objective(99.9, latency, 7, ceiling), 0.15, seconds, 2 * STEP, budgetLeft);
  }

  Capacity capacity() {
    return learner.capacity(conditions(0), now).orElseThrow();
  }

  /** The load swings by 5 %. */
  void play(int minutes) {
    ReplicaModel model = new ReplicaModel(kind, 100 * speed, kind.latencySeconds(100));
    for (int minute = 0; minute < minutes; minute++) {
      now += STEP;
      double rate = load * (1 + 0.05 * Math.sin(now / 200.0));
      ReplicaModel.Answers own = model.at(rate, replicas);
      ReplicaModel.Answers seen = ReplicaModel.counted(own, rate * STEP, dependencyFails, now);
      Sample sample =
          new Sample(
              now,
              STEP,
              rate,
              replicas,
              replicas,
              seen.failedShare(),
              seen.slowShare(),
              seen.responseSeconds(),
              speed != 1);
      lost += rate * STEP * learner.observe(sample, conditions(seen.responseSeconds()));
      bad += rate * STEP * own.badShare();
      int wanted =
          Math.max(
              learner.trialReplicas(rate),
              (int) Math.ceil(load / UTILIZATION / capacity().requestsPerSecond()));
      replicas = Math.min(ordered, wanted);
      ordered = wanted;
      most = Math.max(most, replicas);
    }
  }

  /**
   * Returns the share of bad requests that the replicas have now, without those of a dependency.
   */
  double badShare() {
    return new ReplicaModel(kind, 100 * speed, kind.latencySeconds(100))
        .at(load, replicas)
        .badShare();
  }
}
