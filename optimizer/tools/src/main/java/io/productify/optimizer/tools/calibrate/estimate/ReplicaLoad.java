package io.productify.optimizer.tools.calibrate.estimate;

import java.util.List;
import java.util.OptionalDouble;

/**
 * Capacity of one replica.
 *
 * @param requestsPerSecond its load at {@code utilization}, above 0
 * @param utilization target utilization, or that of the highest level below the knee
 * @param knee utilization from which responses were slow; empty if they never were
 * @param line fitted line of requests per second over utilization
 * @param levels number of levels that the line was fitted to
 * @param typicalError median distance of the stretches from the line, as a share of {@code
 *     requestsPerSecond}
 * @param quarters {@code requestsPerSecond} estimated from each quarter of the history; {@code NaN}
 *     if it had too few busy stretches
 * @param responseSeconds median response time below the knee; empty if unknown
 */
public record ReplicaLoad(
    double requestsPerSecond,
    double utilization,
    OptionalDouble knee,
    RobustLine line,
    int levels,
    double typicalError,
    List<Double> quarters,
    OptionalDouble responseSeconds) {}
