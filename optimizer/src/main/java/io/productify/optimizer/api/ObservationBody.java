package io.productify.optimizer.api;

import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import io.productify.optimizer.request.PlanRequest;
import java.time.DateTimeException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A caller's account of observe mode, which the console shows.
 *
 * @param since when it began, RFC 3339
 * @param replicaHours of the count that the workload had
 * @param recommendedReplicaHours of the recommended count, over the same time
 */
@JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
public record ObservationBody(
    @Nullable String since,
    @Nullable Double replicaHours,
    @Nullable Double recommendedReplicaHours) {

  static ObservationBody of(PlanRequest.Observation known) {
    return new ObservationBody(
        known.since().toString(), known.replicaHours(), known.recommendedReplicaHours());
  }

  /** Returns the account, and adds a violation for each wrong field. */
  Optional<PlanRequest.Observation> read(List<Violation> violations) {
    double actual = hours("replica_hours", replicaHours, violations);
    double recommended = hours("recommended_replica_hours", recommendedReplicaHours, violations);
    try {
      return Optional.of(
          new PlanRequest.Observation(
              RequestReader.time(String.valueOf(since)), actual, recommended));
    } catch (DateTimeException e) {
      violations.add(
          new Violation(
              "observation.since", "must be an RFC 3339 time such as 2026-01-01T12:00:00Z"));
      return Optional.empty();
    }
  }

  private static double hours(String field, @Nullable Double sent, List<Violation> violations) {
    double hours = sent == null ? Double.NaN : sent;
    if (!Double.isFinite(hours) || hours < 0) {
      violations.add(new Violation("observation." + field, "must be a number from 0, was " + sent));
    }
    return hours;
  }
}
