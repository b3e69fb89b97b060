package io.productify.optimizer.api.decisions;

import io.productify.optimizer.adapters.sql.LogWriter;
import io.productify.optimizer.api.input.RequestReader;
import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.view.Excerpt;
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
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBodySchema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.jspecify.annotations.Nullable;

/** {@code POST /decisions/{id}/outcome}: the result of a decision. */
@Path("/decisions/{id}/outcome")
public final class OutcomeResource {

  private static final String COUNT = "must be 0 to 100000";
  private static final int LONGEST_ERROR = 500;

  private final Optional<LogWriter> log;
  private final RequestReader reader;

  OutcomeResource(Optional<LogWriter> log, RequestReader reader) {
    this.log = log;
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
  @RequestBodySchema(OutcomeReport.class)
  @APIResponse(
      responseCode = "204",
      description = "The outcome will be written, if the log has the decision.")
  @APIResponse(responseCode = "404", description = "The path names no decision.")
  @APIResponse(responseCode = "422", description = "A count is missing or out of range.")
  public void outcome(
      @Parameter(description = "`decision_id` of the response") @PathParam("id") String id,
      byte[] body) {
    OutcomeReport report = reader.valid(body, OutcomeReport.class);
    String error = Excerpt.of(Objects.requireNonNullElse(report.error(), ""), LONGEST_ERROR);
    DecisionSummary.Outcome outcome =
        new DecisionSummary.Outcome(
            count(report.before()), count(report.asked()), count(report.after()), error);
    log.ifPresent(writer -> writer.add(Excerpt.of(id), outcome));
  }

  private static int count(@Nullable Long checked) {
    return Objects.requireNonNull(checked).intValue();
  }
}
