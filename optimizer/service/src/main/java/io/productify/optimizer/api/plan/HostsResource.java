package io.productify.optimizer.api.plan;

import io.productify.optimizer.api.input.RequestReader;
import io.productify.optimizer.load.NodeUsageSource.NodeUsage;
import io.productify.optimizer.load.NodeUsageSource.Use;
import io.productify.optimizer.pipeline.nodes.NodeScaleIn;
import io.productify.optimizer.pipeline.nodes.ScaleInCheck;
import io.smallrye.common.annotation.Blocking;
import io.smallrye.mutiny.Uni;
import jakarta.validation.constraints.Size;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MediaType;
import java.time.Clock;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.jspecify.annotations.Nullable;

/** {@code POST /hosts/scale-in-request}: whether a node may be removed. */
@Path("/hosts")
public final class HostsResource {

  private final NodeScaleIn scaleIn;
  private final Clock clock;
  private final RequestReader reader;

  HostsResource(NodeScaleIn scaleIn, Clock clock, RequestReader reader) {
    this.reader = reader;
    this.scaleIn = scaleIn;
    this.clock = clock;
  }

  /**
   * The question.
   *
   * @param pool pool of nodes; {@code default} if it is missing
   * @param node name of the node to remove
   * @param nodes the active nodes of the pool by name; they are read from Prometheus if this is
   *     missing
   * @param capacityOnly true asks only whether the others can carry the node's load: cooldowns and
   *     the least number of nodes do not apply
   */
  @Schema(name = "ScaleInRequest")
  public record Request(
      @Size(max = 256, message = RequestReader.LENGTH_256) @Nullable String pool,
      @Size(max = 256, message = RequestReader.LENGTH_256) @Nullable String node,
      @Size(max = 10_000, message = "must hold at most 10000 entries")
          @Nullable Map<String, @Nullable NodeBody> nodes,
      @Nullable Boolean capacityOnly) {}

  /**
   * The memory and CPU of a node; unknown if a value is missing. If no node has a value for its
   * CPU, only the memory is judged.
   */
  public record NodeBody(
      @Nullable Double usedBytes,
      @Nullable Double totalBytes,
      @Nullable Double usedCpus,
      @Nullable Double totalCpus) {

    NodeUsage usage() {
      return new NodeUsage(
          new Use(amount(usedBytes), amount(totalBytes)),
          usedCpus == null && totalCpus == null
              ? Optional.empty()
              : Optional.of(new Use(amount(usedCpus), amount(totalCpus))));
    }
  }

  private static Map<String, NodeUsage> usage(Map<String, @Nullable NodeBody> nodes) {
    Map<String, NodeUsage> usage = new HashMap<>();
    nodes.forEach((name, node) ->
        usage.put(
            name, node == null ? new NodeUsage(Use.UNKNOWN, Optional.empty()) : node.usage()));
    return usage;
  }

  private static OptionalDouble amount(@Nullable Double value) {
    return value != null && value >= 0 && Double.isFinite(value)
        ? OptionalDouble.of(value)
        : OptionalDouble.empty();
  }

  /** The answer. */
  @Schema(name = "ScaleInAnswer")
  public record Response(boolean approved, String reason) {

    static Response of(ScaleInCheck.Answer answer) {
      return new Response(answer.approved(), answer.reason());
    }
  }

  /** Answers a refusal with 200 too, so that callers do not retry it as an error. */
  @POST
  @Blocking
  @Path("/scale-in-request")
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(
      operationId = "mayScaleIn",
      summary = "Says whether a node may be removed. The answer is no if information is missing.")
  @RequestBody(
      required = false,
      content = @Content(schema = @Schema(implementation = Request.class)))
  @APIResponse(
      responseCode = "422",
      description = "A name is too long, or there are too many nodes.")
  @APIResponse(responseCode = "200", description = "Whether the node may be removed, and why.")
  public Uni<Response> mayRemove(byte[] body) {
    Request request =
        body.length == 0 ? new Request(null, null, null, null) : reader.valid(body, Request.class);
    String pool = request.pool() == null ? "default" : request.pool();
    String node = request.node();
    if (node == null || node.isBlank()) {
      return Uni.createFrom().item(new Response(false, "node is missing"));
    }
    NodeScaleIn check = request.nodes() == null ? scaleIn : scaleIn.among(usage(request.nodes()));
    return Uni.createFrom()
        .completionStage(() ->
            Boolean.TRUE.equals(request.capacityOnly())
                ? check.capacity(pool, node, clock.instant())
                : check.answer(pool, node, clock.instant()))
        .map(Response::of);
  }
}
