package io.productify.strategy.nomad;

import io.productify.control.Moment;
import io.productify.strategy.plan.Evaluation;
import io.productify.strategy.policy.StrategyConfig.CheckIdentity;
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
}
