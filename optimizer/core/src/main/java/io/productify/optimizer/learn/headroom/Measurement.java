package io.productify.optimizer.learn.headroom;

import io.productify.optimizer.load.LatencyObjective;
import java.util.Optional;
import java.util.function.DoubleUnaryOperator;

/**
 * What is measured of a promise, where the load's source counts errors.
 *
 * @param booking the outcomes since the last request; empty if they could not be read
 * @param badShare share of a step's requests that is bad for lack of replicas, by the load divided
 *     by the capacity; empty if only the load above the capacity is
 * @param queued whether a queue holds the load until new replicas have started
 * @param usedShare the capacity as a share of what a replica may serve; the rest counts as margin
 * @param latency the second objective
 */
public record Measurement(
    Optional<Booking> booking,
    Optional<DoubleUnaryOperator> badShare,
    boolean queued,
    double usedShare,
    Optional<LatencyObjective> latency) {}
