package io.productify.optimizer.api.decisions;

import io.productify.optimizer.adapters.json.DecisionsResponse;
import io.productify.optimizer.api.input.QueryParameters;
import io.productify.optimizer.view.decisions.DecisionLog;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.UriInfo;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.ParameterIn;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** {@code GET /decisions}: the decision log, newest first. */
@Path("/decisions")
public final class DecisionsResource {

  private final DecisionLog log;

  DecisionsResource(DecisionLog log) {
    this.log = log;
  }

  /** Runs on a worker thread, because the database may be slow. */
  @GET
  @Blocking
  @Operation(operationId = "decisions", summary = "Lists decisions, the newest first.")
  @Parameter(
      name = "group",
      in = ParameterIn.QUERY,
      description = "Only decisions for this Nomad task group.",
      schema = @Schema(type = SchemaType.STRING, pattern = DecisionParameters.KEY))
  @Parameter(
      name = "app",
      in = ParameterIn.QUERY,
      description = "Only decisions for this application.",
      schema = @Schema(type = SchemaType.STRING, pattern = DecisionParameters.KEY))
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
  @APIResponse(responseCode = "503", description = "The log cannot be read, or it is off.")
  @APIResponse(responseCode = "200", description = "The decisions of this page.")
  public DecisionsResponse decisions(@Context UriInfo asked) {
    return DecisionsResponse.of(
        log.find(DecisionParameters.read(new QueryParameters(asked.getQueryParameters()))));
  }
}
