package io.productify.optimizer.state;

import io.productify.optimizer.load.ScalingTarget;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** Port: the store in which state survives a restart, and through which instances share it. */
public interface StateStore {

  /** Stores nothing; there is only one instance. */
  StateStore NONE = (record, since) -> {};

  /**
   * Saves a record without waiting, unless the store has a later one with its key, or a document
   * that was not read.
   */
  void save(StateRecord record, Instant since);

  /**
   * Reads what other instances have saved of a target. Ends within a short time and never fails.
   *
   * @param restore takes each record, also one that comes too late
   * @return whether the store has answered
   */
  default CompletionStage<Boolean> load(ScalingTarget target, Consumer<StateRecord> restore) {
    return CompletableFuture.completedStage(true);
  }

  /** Does the same for the names of the applications with a load; an empty one stands for all. */
  default CompletionStage<Boolean> loadNames(String load, Consumer<StateRecord.Name> restore) {
    return CompletableFuture.completedStage(true);
  }

  /** Ends when the last change of the target's count is stored, or after a short time. */
  default CompletionStage<Void> flush(ScalingTarget target) {
    return CompletableFuture.completedStage(null);
  }

  /** Reports the names in a stored document whose values cannot be used. */
  default void damaged(ScalingTarget target, List<String> names) {}
}
