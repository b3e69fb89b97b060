package io.productify.optimizer.api.plan;

import io.productify.control.NearestName;
import io.productify.optimizer.api.guard.ApiException;
import io.productify.optimizer.api.guard.Outcomes;
import io.productify.optimizer.api.guard.RequestGuard;
import io.productify.optimizer.api.input.QueryParameters;
import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.pipeline.Decision;
import io.productify.optimizer.pipeline.ErrorCode;
import io.productify.optimizer.pipeline.nodes.NodeDemand;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.view.Excerpt;
import io.productify.optimizer.view.serving.ServingStates;
import io.smallrye.mutiny.Uni;
import io.vertx.ext.web.RoutingContext;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.UriInfo;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.ParameterIn;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBodySchema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.jboss.resteasy.reactive.RestResponse;

/** {@code POST /optimize}: plans the replicas of one application. */
@Path("/optimize")
public final class OptimizeResource {

  /** As many points as the longest window has. */
  private static final int LONGEST_TAIL = 10_000;

  private static final int DEFAULT_TAIL = 20;

  /** Similarity from which a parameter is taken for a misspelled {@code dry_run}. */
  private static final double NEAR_MISS = 0.65;

  private final PlanRequestReader reader;
  private final Planner planner;
  private final Outcomes outcomes;
  private final NodeDemand nodes;
  private final MetricsSource source;
  private final ServingStates served;
  private final LoadChanges loadChanges;

  OptimizeResource(
      PlanRequestReader reader,
      Planner planner,
      Outcomes outcomes,
      NodeDemand nodes,
      MetricsSource source,
      ServingStates served,
      LoadChanges loadChanges) {
    this.loadChanges = loadChanges;
    this.served = served;
    this.source = source;
    this.nodes = nodes;
    this.reader = reader;
    this.planner = planner;
    this.outcomes = outcomes;
  }

  /**
   * Plans on other threads; the event loop only receives the body, so a slow sender blocks none.
   */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(
      operationId = "optimize",
      summary = "Plans the replicas of one application for the next seconds.")
  @Parameter(
      name = "explain",
      in = ParameterIn.QUERY,
      description = "True adds every number behind the response.",
      schema = @Schema(type = SchemaType.BOOLEAN, defaultValue = "false"))
  @Parameter(
      name = "tail",
      in = ParameterIn.QUERY,
      description = "Number of measured request rates in the explanation.",
      schema =
          @Schema(type = SchemaType.INTEGER, minimum = "1", maximum = "10000", defaultValue = "20"))
  @Parameter(
      name = "dry_run",
      in = ParameterIn.QUERY,
      description = "True plans as usual, but does not record the decision.",
      schema = @Schema(type = SchemaType.BOOLEAN, defaultValue = "false"))
  @Parameter(
      name = "load_rule",
      in = ParameterIn.QUERY,
      description =
          "True adds the query and the capacity with which the caller can follow the load itself.",
      schema = @Schema(type = SchemaType.BOOLEAN, defaultValue = "false"))
  @RequestBodySchema(OptimizeRequest.class)
  @APIResponse(
      responseCode = "400",
      description = "The body is not valid JSON of this schema, or the engine does not exist.")
  @APIResponse(
      responseCode = "409",
      description = "latency_ms is set, and the application has no histogram of response times.")
  @APIResponse(responseCode = "422", description = "A field or parameter is out of range.")
  @APIResponse(
      responseCode = "503",
      description =
          "The load cannot be read, the capacity of a replica is unknown, or there are too many"
              + " requests.")
  @APIResponse(
      responseCode = "200",
      description =
          "The counts to serve, one for each step. While a command forbids scale-ups, a wrong"
              + " policy gets the current count in place of 422.")
  public Uni<RestResponse<OptimizeResponse>> optimize(
      byte[] body,
      @Context UriInfo asked,
      @Context HttpHeaders headers,
      @Context RoutingContext routing) {
    boolean readOnly = RequestGuard.isReadOnly(routing);
    long arrivedNanos = planner.nanoTime();
    boolean tokenInHeader = headers.getHeaderString(HttpHeaders.AUTHORIZATION) != null;
    QueryParameters given = new QueryParameters(asked.getQueryParameters());
    boolean explain = given.flag("explain");
    boolean dryRun = given.flag("dry_run");
    boolean loadRule = given.flag("load_rule");
    for (String name : asked.getQueryParameters().keySet()) {
      if (!name.equals("dry_run") && NearestName.similarity(name, "dry_run") >= NEAR_MISS) {
        given.refuse(Excerpt.of(name), "is unknown (did you mean dry_run?)");
      }
    }
    int tailPoints = given.number("tail", LONGEST_TAIL).orElse(DEFAULT_TAIL);
    given.requireValid();
    return planner
        .inTime(reader.planRequest(body, tokenInHeader, dryRun))
        .invoke(request -> requireKnownQuery(request, readOnly))
        .invoke(loadChanges::asked)
        .chain(request -> plan(request, arrivedNanos))
        .map(decision ->
            OptimizeResponse.of(
                decision,
                nodes,
                explain ? ExplanationBody.of(decision, tailPoints) : null,
                loadRule ? LoadRuleBody.of(decision, source) : null))
        .onFailure(RefusedUnderACommand.class)
        .recoverWithItem(RefusedUnderACommand::response)
        .map(response -> respond(response, tokenInHeader));
  }

  /** A query can read all of Prometheus, so the read-only token may only repeat a caller's. */
  private void requireKnownQuery(PlanRequest request, boolean readOnly) {
    Optional<NamedLoad> query = request.target().identity().load().filter(NamedLoad::isQuery);
    if (readOnly
        && query.isPresent()
        && served.states().stream()
            .noneMatch(state -> state.target().identity().load().equals(query))) {
      throw ApiException.of(ErrorCode.FORBIDDEN);
    }
  }

  private Uni<Decision> plan(PlanRequest request, long arrivedNanos) {
    return Uni.createFrom().completionStage(() -> planner.answer(request, arrivedNanos));
  }

  private RestResponse<OptimizeResponse> respond(OptimizeResponse body, boolean tokenInHeader) {
    outcomes.count(body.fallback() ? "fallback" : "planned");
    RestResponse.ResponseBuilder<OptimizeResponse> response = RestResponse.ResponseBuilder.ok(body);
    return (tokenInHeader ? response : response.header("Deprecation", "true")).build();
  }
}
