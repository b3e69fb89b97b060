package io.productify.optimizer.api.serving;

import io.productify.optimizer.api.guard.ApiException;
import io.productify.optimizer.api.input.QueryParameters;
import io.productify.optimizer.view.ApplicationName;
import io.productify.optimizer.view.serving.ServingState;
import io.productify.optimizer.view.serving.ServingStates;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.UriInfo;
import java.time.Clock;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.ParameterIn;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** {@code GET /serving}: the applications and the plans that are served now. */
@Path("/serving")
public final class ServingResource {

  private final ServingStates book;
  private final Clock clock;

  ServingResource(ServingStates book, Clock clock) {
    this.book = book;
    this.clock = clock;
  }

  /** Runs on a worker thread, because there may be ten thousand applications. */
  @GET
  @Operation(
      operationId = "applications",
      summary = "Lists the applications that are served, ordered by group and application.")
  @Parameter(
      name = "limit",
      in = ParameterIn.QUERY,
      description = "Largest number of applications on a page.",
      schema =
          @Schema(type = SchemaType.INTEGER, minimum = "1", maximum = "1000", defaultValue = "100"))
  @Parameter(
      name = "after",
      in = ParameterIn.QUERY,
      description = "Value of `next` from the previous page.",
      schema = @Schema(type = SchemaType.STRING, pattern = Page.AFTER))
  @APIResponse(responseCode = "200", description = "The applications of this page.")
  public ServingsResponse all(@Context UriInfo asked) {
    QueryParameters given = new QueryParameters(asked.getQueryParameters());
    Page page = Page.of(given);
    return ServingsResponse.of(page.partOf(book.states(), ServingState::target));
  }

  @GET
  @Path("/{group}/{app}")
  @Operation(
      operationId = "application",
      summary =
          "Shows the plan that is served for one application, and the accuracy of its forecasts.")
  @APIResponse(
      responseCode = "404",
      description = "The application was never served, or not for a long time.")
  @APIResponse(
      responseCode = "200",
      description = "The state of the application. `unknown` gives the reason for each null.")
  public ServingBody one(
      @Parameter(description = "Nomad task group. An empty one is written as `-`.", example = "web")
          @PathParam("group")
          String group,
      @Parameter(
              description =
                  "Key of the application, or its name or job if no other has it. `web` finds `web@nomad`.",
              example = "shop")
          @PathParam("app")
          String app) {
    return book.find(group, app)
        .map(state -> ServingBody.of(state, clock.instant()))
        .orElseThrow(() ->
            ApiException.notFound(
                ApplicationName.of(Optional.of(group), app)
                    .mistake(book.states().stream().map(ServingState::target).toList())));
  }
}
