package io.productify.optimizer.learn.headroom;

import io.productify.optimizer.load.LatencyObjective;
import java.util.Optional;
import java.util.function.DoubleUnaryOperator;

/**
 * What is measured of a promise, where the load's source counts errors.
 *
 * @param requests the outcomes since the last request; empty if they could not be read
 * @param backfill the outcomes of an earlier span that nobody has booked
 * @param badShare share of a step's requests that is bad for lack of replicas, by the load divided
 *     by the capacity; empty if only the load above the capacity is
 * @param atKnee whether the capacity is learned without a typed one, which may have no margin
 * @param latency the second objective
 */
public record Measurement(
    Optional<Requests> requests,
    Optional<Requests> backfill,
    Optional<DoubleUnaryOperator> badShare,
    boolean atKnee,
    Optional<LatencyObjective> latency) {

  /**
   * While the headroom is a guess, the load uses this share of a learned capacity, whose knee is a
   * margin already.
   */
  public static final double LEARNING_UTILIZATION = 0.9;

  /**
   * The requests of a span.
   *
   * @param ageSeconds time since its end
   * @param failed the bad ones
   * @param slow those that took longer than the latency
   * @param lost those that were bad for lack of replicas, in the units of the error budget. It may
   *     include earlier requests whose cause is known only now
   */
  public record Requests(long ageSeconds, double all, double failed, double slow, double lost) {}
}
