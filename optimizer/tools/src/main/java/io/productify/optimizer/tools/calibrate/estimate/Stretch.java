package io.productify.optimizer.tools.calibrate.estimate;

/**
 * Mean load of one replica in a stretch with a constant count.
 *
 * @param epochSecond UTC time of its first point
 * @param utilization processor used divided by processor allocated; may exceed 1
 * @param rate requests per second of one replica, at least 0
 * @param responseSeconds mean response time of a request; {@code NaN} if unknown
 */
record Stretch(long epochSecond, double utilization, double rate, double responseSeconds) {}
