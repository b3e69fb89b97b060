package io.productify.optimizer.api.console;

import io.productify.optimizer.api.input.QueryParameters;
import io.productify.optimizer.view.decisions.DecisionLog;
import io.productify.optimizer.view.decisions.History;
import io.productify.optimizer.view.serving.ServingState;
import io.productify.optimizer.view.serving.ServingStates;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.UriInfo;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.ParameterIn;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/**
 * {@code GET /applications/{group}/{app}/history}: a span of the decision log, summed up. Runs on
 * worker threads.
 */
@Path("/applications")
public final class HistoryResource {

  private static final Duration USUAL = Duration.ofHours(3);
  private static final Duration LONGEST = Duration.ofDays(7);

  private final ServingStates book;
  private final DecisionLog log;
  private final Clock clock;

  HistoryResource(ServingStates book, DecisionLog log, Clock clock) {
    this.book = book;
    this.log = log;
    this.clock = clock;
  }

  @GET
  @Path("/{group}/{app}/history")
  @Operation(
      operationId = "history",
      summary = "Sums up the decisions of one application in a span of time.")
  @Parameter(
      name = "from",
      in = ParameterIn.QUERY,
      description =
          "Its beginning, at most seven days before its end. Three hours before it by default.",
      schema = @Schema(type = SchemaType.STRING, format = "date-time"))
  @Parameter(
      name = "to",
      in = ParameterIn.QUERY,
      description = "The first moment after it. The next second by default.",
      schema = @Schema(type = SchemaType.STRING, format = "date-time"))
  @APIResponse(
      responseCode = "404",
      description = "The application was never served, or not for a long time.")
  @APIResponse(
      responseCode = "422",
      description = "A time is wrong, or the span is empty or too long.")
  @APIResponse(responseCode = "503", description = "The log cannot be read, or it is off.")
  @APIResponse(
      responseCode = "200",
      description = "Load, replicas, failed requests, pauses, deploys, tests and decisions.")
  public HistoryBody history(
      @Parameter(description = "Task group. An empty one is written as `-`.", example = "web")
          @PathParam("group")
          String group,
      @Parameter(description = "Key or name of the application.", example = "shop")
          @PathParam("app")
          String app,
      @Context UriInfo asked) {
    QueryParameters given = new QueryParameters(asked.getQueryParameters());
    Instant to = given.time("to").orElseGet(() -> clock.instant().plusSeconds(1));
    Instant from = given.time("from").orElse(to.minus(USUAL));
    if (!from.isBefore(to) || from.isBefore(to.minus(LONGEST))) {
      given.refuse("from", "must be up to 7 days before to, was %s with to %s".formatted(from, to));
    }
    given.requireValid();
    ServingState state = book.find(group, app).orElseThrow(NotFoundException::new);
    return HistoryBody.of(History.read(log, state.target(), from, to));
  }
}
