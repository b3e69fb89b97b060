package io.productify.optimizer.api.plan;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.productify.optimizer.adapters.json.Nullables;
import io.productify.optimizer.api.guard.Violation;
import io.productify.optimizer.api.input.RequestReader;
import io.productify.optimizer.plan.request.Assist;
import jakarta.validation.Valid;
import jakarta.validation.constraints.DecimalMax;
import jakarta.validation.constraints.DecimalMin;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The facts of a caller in assist mode.
 *
 * @param minReplicas the minimum that the assisted autoscaler has now
 * @param heldBy what decides the count, for the console
 * @param surplus the replicas that the plan has not needed, for the console
 */
// A field that must not be null can be null until it is checked.
@SuppressWarnings("MultipleNullnessAnnotations")
public record AssistBody(
    @NotNull(message = REQUIRED)
        @Min(value = 0, message = COUNT)
        @Max(value = 100_000, message = COUNT)
        @Nullable Long minReplicas,
    @JsonInclude(JsonInclude.Include.NON_NULL)
        @Pattern(regexp = "^(plan|minimum|target)$", message = "must be plan, minimum or target")
        @Nullable String heldBy,
    @Size(max = 20, message = "must hold at most 20 settings")
        @Nullable List<@Valid @Nullable SurplusBody> surplus) {

  private static final String REQUIRED = "is required";
  private static final String COUNT = "must be 0 to 100000, was ${validatedValue}";
  private static final String AMOUNT = "must be 0 to 10^15, was ${validatedValue}";
  private static final String HIGHEST = "1000000000000000";

  /**
   * The cost of one setting.
   *
   * @param advised the value that would free the replicas; missing if no safe one would
   * @param since when the setting first kept one, RFC 3339
   */
  public record SurplusBody(
      @NotNull(message = REQUIRED) @Size(max = 512, message = "must be at most 512 characters")
          @Nullable String setting,
      @NotNull(message = REQUIRED)
          @DecimalMin(value = "0", message = AMOUNT)
          @DecimalMax(value = HIGHEST, message = AMOUNT)
          @Nullable Double value,
      @JsonInclude(JsonInclude.Include.NON_NULL)
          @DecimalMin(value = "0", message = AMOUNT)
          @DecimalMax(value = HIGHEST, message = AMOUNT)
          @Nullable Double advised,
      @NotNull(message = REQUIRED)
          @DecimalMin(value = "0", message = AMOUNT)
          @DecimalMax(value = HIGHEST, message = AMOUNT)
          @Nullable Double replicaHours,
      @Schema(format = "date-time") @NotNull(message = REQUIRED) @Nullable String since) {

    static SurplusBody of(Assist.Surplus known) {
      return new SurplusBody(
          known.setting(),
          known.value(),
          Nullables.orNull(known.advised()),
          known.replicaHours(),
          known.since().toString());
    }

    private Optional<Assist.Surplus> read(List<Violation> violations) {
      if (setting == null || value == null || replicaHours == null || since == null) {
        return Optional.empty();
      }
      OptionalDouble better = advised == null ? OptionalDouble.empty() : OptionalDouble.of(advised);
      return RequestReader.time("assist.surplus.since", since, violations)
          .map(time -> new Assist.Surplus(setting, value, better, replicaHours, time));
    }
  }

  public static AssistBody of(Assist known) {
    return new AssistBody(
        (long) known.minimum(),
        known.heldBy().isEmpty() ? null : known.heldBy(),
        known.surplus().stream().<@Nullable SurplusBody>map(SurplusBody::of).toList());
  }

  /** Returns the facts, and adds a violation for a wrong time. */
  Optional<Assist> read(List<Violation> violations) {
    List<Assist.Surplus> accounts = new ArrayList<>();
    if (surplus != null) {
      surplus.forEach(sent ->
          Optional.ofNullable(sent).flatMap(one -> one.read(violations)).ifPresent(accounts::add));
    }
    return Optional.ofNullable(minReplicas)
        .map(count -> new Assist(count.intValue(), heldBy == null ? "" : heldBy, accounts));
  }
}
