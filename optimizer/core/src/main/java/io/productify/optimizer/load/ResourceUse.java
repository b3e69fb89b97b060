package io.productify.optimizer.load;

/**
 * The use and the limit of one resource of a replica, such as a pool of threads.
 *
 * @param name for people, such as {@code threads}
 * @param limit the slots of one replica; {@code NaN} if the server does not export them
 * @param busy the busy slots of the mean replica at the last points of the load's window, the
 *     newest last; {@code NaN} where a sample is missing
 * @param holdsRequests whether a request keeps its slot while it waits for anything else. An
 *     overload then shows in the busy slots, wherever its cause is
 */
public record ResourceUse(String name, double limit, double[] busy, boolean holdsRequests) {}
