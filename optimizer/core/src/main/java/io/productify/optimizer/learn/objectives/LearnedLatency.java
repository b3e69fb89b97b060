package io.productify.optimizer.learn.objectives;

import io.productify.optimizer.load.LatencyObjective;
import java.time.Instant;

/**
 * The capacity within a latency, as the estimates so far have moved it. It is part of an
 * application's state.
 *
 * @param estimatedAt time of the newest of these estimates; each one moves it once
 */
public record LearnedLatency(
    LatencyObjective objective, LatencyCapacity capacity, Instant estimatedAt) {}
