package io.productify.optimizer.api.loads;

import io.productify.optimizer.api.input.RequestReader;
import io.productify.optimizer.load.fleet.Links;
import io.productify.optimizer.load.fleet.WorkloadLoad;
import io.productify.optimizer.load.fleet.WorkloadLoads;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.NamedLoad;
import io.smallrye.common.annotation.Blocking;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MediaType;
import java.time.Clock;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBodySchema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.jspecify.annotations.Nullable;

/** {@code POST /loads/match}: the load of a workload. */
@Path("/loads/match")
public final class LoadMatchResource {

  /** A controller asks for all its workloads at once, so one search answers for this time. */
  private static final Duration SHARED_FOR = Duration.ofMinutes(1);

  private final LoadSearch search;
  private final Clock clock;
  private final RequestReader reader;
  private final WorkloadLoads loads = new WorkloadLoads();

  LoadMatchResource(LoadSearch search, Clock clock, RequestReader reader) {
    this.reader = reader;
    this.clock = clock;
    this.search = search;
  }

  /** The question of {@code POST /loads/match}: a workload on Kubernetes. */
  @Schema(name = "WorkloadLoadRequest")
  public record WorkloadRequest(
      @Schema(description = "default if it is missing.")
          @Size(max = 256, message = RequestReader.LENGTH_256)
          @Nullable String namespace,
      @Schema(description = "Deployment if it is missing.")
          @Size(max = 256, message = RequestReader.LENGTH_256)
          @Nullable String kind,
      @NotNull(message = "is required") @Size(max = 256, message = RequestReader.LENGTH_256)
          String name,
      @Schema(description = "The load so far. It stays unless another is clearly better.")
          @Size(max = 4096, message = "must be at most 4096 characters")
          @Nullable String chosen,
      @Schema(description = "The workload of which Flagger has made this one.")
          @Size(max = 256, message = RequestReader.LENGTH_256)
          @Nullable String canary,
      @Valid @Nullable LinksBody links) {}

  /** The answer to {@code POST /loads/match}. */
  public record WorkloadLoadResponse(
      @Schema(description = "cpu if no load of requests belongs to the workload.") String load,
      @Schema(description = "Empty unless another load has the same name.") String loadMatchers,
      @Schema(description = "Why this load was chosen.") String reason) {
    static WorkloadLoadResponse of(WorkloadLoads.Choice choice) {
      return new WorkloadLoadResponse(
          choice.load().map(found -> found.load().text()).orElse(NamedLoad.CPU),
          choice.load().map(found -> LabelMatcher.text(found.matchers())).orElse(""),
          choice.reason());
    }
  }

  @POST
  @Blocking
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(operationId = "matchLoad", summary = "Names the load of a workload on Kubernetes.")
  @RequestBodySchema(WorkloadRequest.class)
  @APIResponse(responseCode = "422", description = "The name is missing, or a field is too long.")
  @APIResponse(responseCode = "503", description = "Prometheus cannot be read.")
  @APIResponse(responseCode = "200", description = "The load to plan it by.")
  public Uni<WorkloadLoadResponse> match(byte[] body) {
    WorkloadRequest asked = reader.valid(body, WorkloadRequest.class);
    WorkloadLoad workload =
        new WorkloadLoad(
            Objects.requireNonNullElse(asked.namespace(), "default"),
            Objects.requireNonNullElse(asked.kind(), "Deployment").toLowerCase(Locale.ROOT),
            asked.name(),
            Objects.requireNonNullElse(asked.canary(), ""));
    return Uni.createFrom()
        .completionStage(() -> search.find(SHARED_FOR))
        .emitOn(Infrastructure.getDefaultWorkerPool())
        .map(all ->
            loads.choose(
                workload,
                Optional.ofNullable(asked.links()).map(LinksBody::toLinks).orElse(Links.NONE),
                all,
                Objects.requireNonNullElse(asked.chosen(), ""),
                clock.instant()))
        .map(WorkloadLoadResponse::of);
  }
}
