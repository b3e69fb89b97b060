package io.productify.optimizer.api.loads;

import io.productify.optimizer.api.input.RequestReader;
import io.productify.optimizer.load.fleet.PodLoads;
import io.productify.optimizer.load.source.PodNames;
import io.smallrye.common.annotation.Blocking;
import io.smallrye.mutiny.Uni;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MediaType;
import java.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBodySchema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.jspecify.annotations.Nullable;

/** {@code POST /loads/pods}: the pods of a workload, the least busy first. */
@Path("/loads/pods")
public final class PodLoadsResource {

  private final PodLoads loads;
  private final Clock clock;
  private final RequestReader reader;

  PodLoadsResource(PodLoads loads, Clock clock, RequestReader reader) {
    this.reader = reader;
    this.loads = loads;
    this.clock = clock;
  }

  /** The question of {@code POST /loads/pods}: a Deployment. */
  public record PodLoadsRequest(
      @Schema(description = "default if it is missing.")
          @Size(max = 256, message = RequestReader.LENGTH_256)
          @Nullable String namespace,
      @NotNull(message = "is required") @Size(max = 256, message = RequestReader.LENGTH_256)
          String name) {}

  /** The answer to {@code POST /loads/pods}. */
  public record PodLoadsResponse(
      @Schema(description = "The pods that are measured, the least busy first.")
          List<PodLoad> pods) {}

  /** How busy a pod is. */
  public record PodLoad(
      String name,
      @Schema(description = "The open requests of a model server; else the cores in use.")
          double load) {}

  @POST
  @Blocking
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(operationId = "rankPods", summary = "Tells how busy the pods of a Deployment are.")
  @RequestBodySchema(PodLoadsRequest.class)
  @APIResponse(responseCode = "422", description = "The name is missing, or a field is too long.")
  @APIResponse(responseCode = "503", description = "Prometheus cannot be read.")
  @APIResponse(responseCode = "200", description = "Its pods.")
  public Uni<PodLoadsResponse> rank(byte[] body) {
    PodLoadsRequest asked = reader.valid(body, PodLoadsRequest.class);
    PodNames pods = new PodNames("deployment", asked.name());
    String namespace = Objects.requireNonNullElse(asked.namespace(), "default");
    return Uni.createFrom()
        .completionStage(() -> loads.of(namespace, pods, clock.instant()))
        .map(all ->
            new PodLoadsResponse(
                all.entrySet().stream()
                    .map(pod -> new PodLoad(pod.getKey(), pod.getValue()))
                    .sorted(Comparator.comparingDouble(PodLoad::load).thenComparing(PodLoad::name))
                    .toList()));
  }
}
