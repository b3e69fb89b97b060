package io.productify.strategy.nomad;

import io.productify.control.Moment;
import io.productify.strategy.plan.Evaluation;
import io.productify.strategy.policy.StrategyConfig.CheckIdentity;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Port: the task group that a check scales. */
public interface TaskGroups {

  /** For an agent that passes on no address of Nomad. */
  TaskGroups UNKNOWN =
      (identity, evaluation, now) -> CompletableFuture.completedFuture(Optional.empty());

  /** Never blocks or fails. The result is empty if the group cannot be found or read. */
  CompletableFuture<Optional<GroupStatus>> statusOf(
      CheckIdentity identity, Evaluation evaluation, Moment now);

  /** Returns the policies in which {@link #statusOf} has last found a check. Never blocks. */
  default List<JobPolicy> policiesOf(Evaluation evaluation) {
    return List.of();
  }

  /** Tells whether Nomad has not yet listed its policies to this process. Never blocks. */
  default boolean isUnread() {
    return false;
  }

  /**
   * Tells whether Nomad says that it no longer has a check, or its job. Blocks, and never fails.
   */
  default boolean isRemoved(JobPolicy policy, Moment now) {
    return false;
  }
}
