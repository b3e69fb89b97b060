package io.productify.optimizer.learn.trial;

/**
 * The counts within which a scale-up test runs. They are the same for every kind of load.
 *
 * @param running the replicas that the caller counts
 * @param unready those that have run, are still ordered, and do not run now. An overload may have
 *     made them fail their readiness probe
 * @param most the highest count that the mode, the limits and a {@link Contention} allow
 */
public record Allowance(int running, int unready, int most) {}
