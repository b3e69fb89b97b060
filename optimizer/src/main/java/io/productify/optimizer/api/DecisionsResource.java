package io.productify.optimizer.api;

import io.productify.optimizer.decisions.DecisionLog;
import io.productify.optimizer.planning.DecisionSummary;
import io.smallrye.common.annotation.Blocking;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import java.util.Objects;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.ParameterIn;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.security.SecurityRequirement;
import org.jspecify.annotations.Nullable;

/** {@code GET /decisions}: the decision log, newest first. */
@Path("/decisions")
@SecurityRequirement(name = "bearer")
public final class DecisionsResource {

  private static final String COUNT = "must be 0 to 100000";
  private static final int LONGEST_ERROR = 500;

  private final DecisionLog log;

  private final DecisionLog.OutcomeSink outcomes;
  private final RequestReader reader;

  DecisionsResource(DecisionLog log, DecisionLog.OutcomeSink outcomes, RequestReader reader) {
    this.outcomes = outcomes;
    this.reader = reader;
    this.log = log;
  }

  /** Runs on a worker thread, because the database may be slow. */
  @GET
  @Blocking
  @Produces(MediaType.APPLICATION_JSON)
  @Operation(operationId = "decisions", summary = "Lists decisions, the newest first.")
  @Parameter(
      name = "group",
      in = ParameterIn.QUERY,
      description = "Only decisions for this Nomad task group.",
      schema = @Schema(type = SchemaType.STRING, pattern = OptimizeRequest.NAME))
  @Parameter(
      name = "app",
      in = ParameterIn.QUERY,
      description = "Only decisions for this application.",
      schema = @Schema(type = SchemaType.STRING, pattern = OptimizeRequest.NAME))
  @Parameter(
      name = "from",
      in = ParameterIn.QUERY,
      description = "Only decisions made at this time or later. It must be before `to`.",
      schema = @Schema(type = SchemaType.STRING, format = "date-time"))
  @Parameter(
      name = "to",
      in = ParameterIn.QUERY,
      description = "Only decisions made before this time.",
      schema = @Schema(type = SchemaType.STRING, format = "date-time"))
  @Parameter(
      name = "direction",
      in = ParameterIn.QUERY,
      description = "Only decisions that raised, lowered or kept the count.",
      schema =
          @Schema(
              type = SchemaType.STRING,
              enumeration = {"up", "down", "none"}))
  @Parameter(
      name = "limit",
      in = ParameterIn.QUERY,
      description = "Largest number of decisions on a page.",
      schema =
          @Schema(type = SchemaType.INTEGER, minimum = "1", maximum = "1000", defaultValue = "100"))
  @Parameter(
      name = "after",
      in = ParameterIn.QUERY,
      description = "Value of `next` from the previous page.",
      schema = @Schema(type = SchemaType.STRING, pattern = DecisionParameters.AFTER))
  @APIResponse(responseCode = "422", description = "A parameter is wrong.")
  @APIResponse(responseCode = "503", description = "The log cannot be read, or it is off.")
  @APIResponse(
      responseCode = "200",
      description = "The decisions of this page.",
      content = @Content(schema = @Schema(implementation = DecisionsResponse.class)))
  public DecisionsResponse decisions(@Context UriInfo asked) {
    return DecisionsResponse.of(log.find(DecisionParameters.read(asked.getQueryParameters())));
  }

  /**
   * The result of applying a decision.
   *
   * @param before the count before
   * @param asked the count that the orchestrator accepted; equal to {@code before} if it refused
   * @param after the replicas that ran afterwards
   * @param error why they are not those of the decision
   */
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
  @Path("/{id}/outcome")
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
      @Parameter(description = "`decision_id` of the answer") @PathParam("id") String id,
      byte[] body) {
    OutcomeReport report = RequestReader.parse(body, OutcomeReport.class);
    List<Violation> violations = reader.violations(report);
    if (!violations.isEmpty()) {
      throw ApiException.validationFailed(violations);
    }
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
