package io.productify.optimizer.simulation;

import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.view.baseline.Autoscaler;
import io.productify.optimizer.view.baseline.Snapshot;
import java.util.OptionalInt;

/** Evaluates an autoscaler at an interval, and orders its counts. */
public final class Agent {

  private final Autoscaler autoscaler;
  private final Policy policy;
  private long nextEvaluation = Long.MIN_VALUE;
  private long cooldownEnds = Long.MIN_VALUE;

  /**
   * The agent's part of a scaling policy.
   *
   * @param countsStarting whether a count is compared with the desired one, and not with the
   *     running replicas
   */
  public record Policy(
      Limits limits,
      int evaluationSeconds,
      int cooldownSeconds,
      int cooldownOnScaleUpSeconds,
      boolean countsStarting) {}

  public Agent(Autoscaler autoscaler, Policy policy) {
    this.autoscaler = autoscaler;
    this.policy = policy;
  }

  public Autoscaler autoscaler() {
    return autoscaler;
  }

  /**
   * Returns the change of the desired count. During a cooldown the autoscaler's count is dropped.
   */
  int act(Snapshot snapshot, Cluster cluster) {
    long now = snapshot.epochSecond();
    if (now < nextEvaluation) {
      return 0;
    }
    nextEvaluation = now + policy.evaluationSeconds();
    OptionalInt wanted = autoscaler.decide(snapshot);
    if (wanted.isEmpty() || now < cooldownEnds) {
      return 0;
    }
    int count = policy.limits().clamp(wanted.getAsInt());
    int current = policy.countsStarting() ? snapshot.asked() : snapshot.running();
    int change = count == current ? 0 : cluster.order(count, now);
    if (change != 0) {
      cooldownEnds =
          now + (change > 0 ? policy.cooldownOnScaleUpSeconds() : policy.cooldownSeconds());
    }
    return change;
  }
}
