package io.productify.optimizer.plan.overload;

import io.productify.optimizer.learn.capacity.Capacity;
import io.productify.optimizer.learn.headroom.Measurement;
import io.productify.optimizer.learn.queue.QueueState;
import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.plan.engine.Plan;
import java.util.List;
import java.util.Optional;

/**
 * The conclusion from the response time, or from the outcomes of requests where they are counted.
 *
 * @param note remark for the operator; empty if answers are as usual
 * @param minReplicas 0 if the load alone decides
 * @param quality saturated if more requests may be waiting than are answered
 * @param next the state for the next request
 * @param measured empty if no outcomes are counted
 */
public record Overload(
    Optional<Plan.Note> note,
    int minReplicas,
    DataQuality quality,
    OverloadState next,
    Optional<Findings> measured) {

  /** Creates a conclusion without outcomes. */
  public Overload(
      Optional<Plan.Note> note, int minReplicas, DataQuality quality, OverloadState next) {
    this(note, minReplicas, quality, next, Optional.empty());
  }

  /**
   * What counted requests have shown.
   *
   * @param capacity empty if it is not learned, or not yet
   * @param knownGood the fewest replicas by the counts that served well; 0 if no failure calls for
   *     them
   * @param probe the count that a probe wants; 0 without one
   * @param next the state for the next request
   * @param remarks what the counts cannot tell, or leave out, for the reason
   * @param queue empty unless the load is a queue
   */
  public record Findings(
      Optional<Capacity> capacity,
      Measurement measurement,
      int knownGood,
      int probe,
      CountedState next,
      List<String> remarks,
      Optional<QueueState> queue) {}

  public Optional<QueueState> queue() {
    return measured.flatMap(Findings::queue);
  }

  /** Returns the learned capacity of a replica. */
  public Optional<Capacity> capacity() {
    return measured.flatMap(Findings::capacity);
  }
}
