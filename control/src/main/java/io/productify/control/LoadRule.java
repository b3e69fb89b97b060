package io.productify.control;

import java.time.Instant;

/**
 * The rule by which the count follows the load while there is no plan.
 *
 * @param query gives the load
 * @param perReplica the load that one replica is given, above 0
 * @param spare replicas on top of those for the load
 * @param max the highest count
 * @param fromEpochSecond the end of a pause of scale-ups
 */
public record LoadRule(String query, double perReplica, int spare, int max, long fromEpochSecond) {

  public boolean applies(Instant now) {
    return now.getEpochSecond() >= fromEpochSecond;
  }

  /** Returns the replicas that a load needs. */
  public int count(double load) {
    return load > 0 ? (int) Math.min(max, Math.ceil(load / perReplica) + spare) : 0;
  }

  /** Tells whether it differs from another one only by the small changes between two plans. */
  public boolean resembles(LoadRule other) {
    return equals(
            new LoadRule(other.query, perReplica, other.spare, other.max, other.fromEpochSecond))
        && Math.abs(perReplica / other.perReplica - 1) < 0.05;
  }
}
