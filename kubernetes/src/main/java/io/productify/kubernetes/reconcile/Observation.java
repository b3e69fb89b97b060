package io.productify.kubernetes.reconcile;

import io.productify.client.Json;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The account of observe mode. Time without a plan is in neither sum, so that they can be compared.
 *
 * @param recommended the count that the resource would run now; empty without a plan
 */
record Observation(
    Instant since, double replicaHours, double recommendedReplicaHours, OptionalInt recommended) {

  static Observation beginning(Instant now) {
    return new Observation(now.truncatedTo(ChronoUnit.SECONDS), 0, 0, OptionalInt.empty());
  }

  /** Returns the account that an earlier leader has left in a status. */
  static Optional<Observation> of(Json status) {
    return Optional.of(status.at("observation"))
        .filter(saved -> saved.has("since"))
        .map(saved ->
            new Observation(
                Instant.parse(saved.text("since")),
                saved.decimal("replicaHours").orElse(0),
                saved.decimal("recommendedReplicaHours").orElse(0),
                OptionalInt.empty()));
  }

  /** Returns the account after a time in which the workload had a count. */
  Observation after(Duration time, int replicas) {
    double hours = recommended.isPresent() ? time.toMillis() / 3.6e6 : 0;
    return new Observation(
        since,
        replicaHours + hours * replicas,
        recommendedReplicaHours + hours * recommended.orElse(0),
        recommended);
  }

  Observation recommending(OptionalInt count) {
    return new Observation(since, replicaHours, recommendedReplicaHours, count);
  }

  Map<String, Object> inStatus() {
    return Map.of(
        "since",
        since.toString(),
        "replicaHours",
        Math.rint(100 * replicaHours) / 100,
        "recommendedReplicaHours",
        Math.rint(100 * recommendedReplicaHours) / 100);
  }

  Map<String, Object> inRequest() {
    return Map.of(
        "since",
        since.toString(),
        "replica_hours",
        replicaHours,
        "recommended_replica_hours",
        recommendedReplicaHours);
  }
}
