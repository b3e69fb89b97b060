package io.productify.optimizer.api.decisions;

import io.productify.optimizer.adapters.recording.RecordingWriter;
import io.productify.optimizer.api.guard.RequestGuard;
import io.productify.optimizer.api.input.QueryParameters;
import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.view.decisions.DecisionQuery;
import io.productify.optimizer.view.decisions.LogUnavailableException;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.UriInfo;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.ParameterIn;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** {@code GET /recording}: the file of {@code optimizer record}. */
@Path(RequestGuard.RECORDING)
public final class RecordingResource {

  private final RecordingWriter writer;
  private final Clock clock;

  /** A recording reads a week and may replay hours, so only one is made at a time. */
  private final Semaphore turn = new Semaphore(1);

  RecordingResource(RecordingWriter writer, Clock clock) {
    this.writer = writer;
    this.clock = clock;
  }

  @GET
  @Blocking
  @Produces(RequestGuard.GZIP)
  @Operation(
      operationId = "recording",
      summary = "Returns a file that replays the decisions of one application.")
  @Parameter(
      name = "app",
      in = ParameterIn.QUERY,
      required = true,
      description = "Key of the application, or its name if no other has it.",
      example = "shop",
      schema = @Schema(type = SchemaType.STRING, pattern = DecisionParameters.KEY))
  @Parameter(
      name = "group",
      in = ParameterIn.QUERY,
      description = "Its task group.",
      schema = @Schema(type = SchemaType.STRING, pattern = DecisionParameters.KEY))
  @Parameter(
      name = "to",
      in = ParameterIn.QUERY,
      description = "End of the recording; now by default.",
      schema = @Schema(type = SchemaType.STRING, format = "date-time"))
  @Parameter(
      name = "anonymous",
      in = ParameterIn.QUERY,
      description = "Whether all names are replaced.",
      schema = @Schema(type = SchemaType.BOOLEAN))
  @APIResponse(
      responseCode = "404",
      description =
          "The log has no decision of it until then, or several applications have this name.")
  @APIResponse(
      responseCode = "503",
      description = "The log cannot be read, or another recording is being made.")
  @APIResponse(
      responseCode = "200",
      description = "The recording.",
      content =
          @Content(
              mediaType = RequestGuard.GZIP,
              schema = @Schema(type = SchemaType.STRING, format = "binary")))
  public byte[] recording(@Context UriInfo asked) {
    QueryParameters given = new QueryParameters(asked.getQueryParameters());
    boolean anonymous = given.flag("anonymous");
    if (given.text("app").isEmpty()) {
      given.refuse("app", "is required");
    }
    DecisionQuery query = DecisionParameters.read(given);
    String app = query.app().orElseThrow();
    Instant until = query.span().to().filter(clock.instant()::isAfter).orElseGet(clock::instant);
    List<DecisionSummary> found = writer.find(query.group(), app, until);
    if (found.size() != 1) {
      throw new NotFoundException();
    }
    if (!turn.tryAcquire()) {
      throw new LogUnavailableException(
          "another recording is being made: try again in a minute", null);
    }
    try {
      return writer.write(found.get(0), until, anonymous).bytes();
    } finally {
      turn.release();
    }
  }
}
