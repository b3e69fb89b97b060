package io.productify.optimizer.api.decisions;

import io.productify.optimizer.api.input.RequestReader;
import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.view.Excerpt;
import io.productify.optimizer.view.decisions.DecisionLog;
import io.smallrye.common.annotation.Blocking;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.MediaType;
import java.util.Objects;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.security.SecurityRequirement;
import org.jspecify.annotations.Nullable;

/** {@code POST /decisions/{id}/outcome}: the result of a decision. */
@Path("/decisions/{id}/outcome")
@SecurityRequirement(name = "bearer")
public final class OutcomeResource {

  private static final String COUNT = "must be 0 to 100000";
  private static final int LONGEST_ERROR = 500;

  private final DecisionLog.OutcomeSink outcomes;
  private final RequestReader reader;

  OutcomeResource(DecisionLog.OutcomeSink outcomes, RequestReader reader) {
    this.outcomes = outcomes;
    this.reader = reader;
  }

  /**
   * The result of applying a decision.
   *
   * @param before the count before
   * @param asked the count that the orchestrator accepted; equal to {@code before} if it refused
   * @param after the replicas that ran afterwards
   * @param error why they are not those of the decision
   */
  // A field that must not be null can be null until it is checked.
  @SuppressWarnings("MultipleNullnessAnnotations")
  public record OutcomeReport(
      @NotNull(message = COUNT)
          @Min(value = 0, message = COUNT)
          @Max(value = 100_000, message = COUNT)
          @Nullable Long before,
      @NotNull(message = COUNT)
          @Min(value = 0, message = COUNT)
          @Max(value = 100_000, message = COUNT)
          @Nullable Long asked,
      @NotNull(message = COUNT)
          @Min(value = 0, message = COUNT)
          @Max(value = 100_000, message = COUNT)
          @Nullable Long after,
      @Nullable String error) {}

  @POST
  @Blocking
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(
      operationId = "outcome",
      summary = "Adds the result of applying a decision to the log.")
  @RequestBody(
      required = true,
      content = @Content(schema = @Schema(implementation = OutcomeReport.class)))
  @APIResponse(
      responseCode = "204",
      description = "The outcome will be written, if the log has the decision.")
  @APIResponse(responseCode = "400", description = "The body is not valid JSON of this schema.")
  @APIResponse(responseCode = "404", description = "The path names no decision.")
  @APIResponse(responseCode = "422", description = "A count is missing or out of range.")
  public void outcome(
      @Parameter(description = "`decision_id` of the response") @PathParam("id") String id,
      byte[] body) {
    OutcomeReport report = reader.valid(body, OutcomeReport.class);
    String error = Excerpt.of(Objects.requireNonNullElse(report.error(), ""), LONGEST_ERROR);
    outcomes.add(
        Excerpt.of(id),
        new DecisionSummary.Outcome(
            count(report.before()), count(report.asked()), count(report.after()), error));
  }

  private static int count(@Nullable Long checked) {
    return Objects.requireNonNull(checked).intValue();
  }
}
