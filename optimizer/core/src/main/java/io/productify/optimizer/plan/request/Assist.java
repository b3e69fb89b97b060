package io.productify.optimizer.plan.request;

import java.time.Instant;
import java.util.List;
import java.util.OptionalDouble;

/**
 * The facts of a caller that makes each answer the minimum of another autoscaler.
 *
 * @param minimum the minimum in force
 * @param heldBy the plan, the user's minimum or the target, as the caller has seen it last; empty
 *     if it has not
 * @param surplus the caller's account of the replicas that the plan has not needed
 */
public record Assist(int minimum, String heldBy, List<Surplus> surplus) {

  /** An HPA follows a new minimum at its next evaluation, by default within this time. */
  public static final int SYNC_PERIOD_SECONDS = 15;

  /**
   * The cost of one setting of that autoscaler.
   *
   * @param advised the value that would free the replicas; empty if no safe one would
   */
  public record Surplus(
      String setting, double value, OptionalDouble advised, double replicaHours, Instant since) {}

  public Assist {
    surplus = List.copyOf(surplus);
  }
}
