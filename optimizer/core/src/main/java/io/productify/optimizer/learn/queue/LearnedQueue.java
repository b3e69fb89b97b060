package io.productify.optimizer.learn.queue;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.trial.Backoff;
import java.util.Objects;

/**
 * All that is learned of a queue and its workers.
 *
 * @param consumersEach the consumers of one worker, each of which takes partitions of its own
 * @param overflow holds after the broker has dropped items of a backlog
 * @param untold the time in which the series could not tell the late share
 * @param slope the trial of workers whose finished items are not counted; not saved
 */
public record LearnedQueue(
    WorkerCapacity workers, int consumersEach, Backoff overflow, Untold untold, SlopeTrial slope) {

  /** Before the first plan. */
  public static final LearnedQueue NONE =
      new LearnedQueue(new WorkerCapacity(), 1, Backoff.NONE, Untold.NONE, SlopeTrial.NONE);

  /** Returns a number that changes whenever the state is worth saving again. */
  public int revision() {
    return Objects.hash(
        workers.revision(), consumersEach, overflow, Long.highestOneBit(untold.seconds()));
  }

  /** Saves the state, or returns the saved one. An application without a queue has none. */
  public LearnedQueue exchange(Checkpoint state) {
    WorkerCapacity capacity = workers.exchange(state);
    if (revision() == NONE.revision() && !state.has("consumers")) {
      return new LearnedQueue(capacity, consumersEach, overflow, untold, slope);
    }
    return new LearnedQueue(
        capacity,
        (int) Math.max(1, state.whole("consumers", consumersEach)),
        overflow.exchange(state.part("overflow")),
        untold.exchange(state.part("untold")),
        slope);
  }
}
