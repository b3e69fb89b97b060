package io.productify.strategy.plan;

import io.productify.client.Json;
import io.productify.control.Limits;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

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

  private static final int LONGEST_QUERY = 16_384;

  /** A plan holds without its rule, so one that cannot be read is none. */
  public static Optional<LoadRule> read(Json json) {
    return Optional.of(
            new LoadRule(
                json.text("query"),
                json.decimal("requests_per_second_per_replica").orElse(0),
                Math.clamp(json.number("spare_replicas"), 0, Limits.MAX_COUNT),
                Math.clamp(json.number("max_replicas"), 0, Limits.MAX_COUNT),
                json.number("from_epoch_second")))
        .filter(rule -> !rule.query.isBlank() && rule.query.length() <= LONGEST_QUERY)
        .filter(rule -> rule.perReplica > 0 && Double.isFinite(rule.perReplica));
  }

  /** Returns the fields that {@link #read} takes. */
  public Map<String, Object> fields() {
    return Map.of(
        "query", query,
        "requests_per_second_per_replica", perReplica,
        "spare_replicas", spare,
        "max_replicas", max,
        "from_epoch_second", fromEpochSecond);
  }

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
