package io.productify.optimizer.api.plan;

import io.productify.optimizer.api.guard.Violation;
import io.productify.optimizer.api.input.RequestReader;
import io.productify.optimizer.plan.request.PlanRequest;
import jakarta.validation.constraints.DecimalMax;
import jakarta.validation.constraints.DecimalMin;
import jakarta.validation.constraints.NotNull;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * A caller's account of observe mode, which the console shows.
 *
 * @param since when it began, RFC 3339
 * @param replicaHours of the count that the workload had
 * @param recommendedReplicaHours of the recommended count, over the same time
 */
// A field that must not be null can be null until it is checked.
@SuppressWarnings("MultipleNullnessAnnotations")
public record ObservationBody(
    @Schema(format = "date-time") @NotNull(message = REQUIRED) @Nullable String since,
    @NotNull(message = REQUIRED)
        @DecimalMin(value = "0", message = HOURS)
        @DecimalMax(value = "1000000000000", message = HOURS)
        @Nullable Double replicaHours,
    @NotNull(message = REQUIRED)
        @DecimalMin(value = "0", message = HOURS)
        @DecimalMax(value = "1000000000000", message = HOURS)
        @Nullable Double recommendedReplicaHours) {

  private static final String REQUIRED = "is required";
  private static final String HOURS = "must be 0 to 10^12, was ${validatedValue}";

  public static ObservationBody of(PlanRequest.Observation known) {
    return new ObservationBody(
        known.since().toString(), known.replicaHours(), known.recommendedReplicaHours());
  }

  /** Returns the account, and adds a violation for a wrong time. */
  Optional<PlanRequest.Observation> read(List<Violation> violations) {
    if (since == null || replicaHours == null || recommendedReplicaHours == null) {
      return Optional.empty();
    }
    return RequestReader.time("observation.since", since, violations)
        .map(time -> new PlanRequest.Observation(time, replicaHours, recommendedReplicaHours));
  }
}
