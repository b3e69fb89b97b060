package io.productify.optimizer.api;

import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import io.productify.optimizer.load.fleet.WorkloadLoad;
import io.productify.optimizer.load.source.FoundLoad;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.view.advice.Platform;
import io.smallrye.mutiny.Uni;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.security.SecurityRequirement;
import org.jspecify.annotations.Nullable;

/** {@code /loads}: the loads that a policy could name, and that of a workload. */
@Path("/loads")
@SecurityRequirement(name = "bearer")
public final class LoadsResource {

  private static final int MAX_LISTED = 100;

  /** A controller asks for all its workloads at once, so one search answers for this time. */
  private static final Duration SHARED_FOR = Duration.ofMinutes(1);

  private final FoundLoad.Finder finder;
  private final Clock clock;
  private final Platform platform;
  private CompletableFuture<List<FoundLoad>> search = CompletableFuture.completedFuture(List.of());

  private Instant searchedAt = Instant.EPOCH;

  LoadsResource(FoundLoad.Finder finder, Clock clock, Platform platform) {
    this.finder = finder;
    this.clock = clock;
    this.platform = platform;
  }

  /** The answer to {@code GET /loads}. */
  public record LoadsResponse(
      @Schema(description = "Number of loads, also of those that are not listed.") int found,
      @Schema(description = "The 100 highest loads.") List<FoundLoadBody> loads,
      @Schema(
              description =
                  "What to do with a configuration. The name of its load ends the sentence.")
          String instruction) {}

  /** A load that Prometheus has. */
  @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
  public record FoundLoadBody(
      String load,
      @Schema(description = "Empty unless another load has the same name.") String loadMatchers,
      double requestsPerSecond,
      @Nullable Integer scrapeIntervalSeconds,
      @Schema(description = "The block to paste into a group of a Nomad job.") String policy,
      @Schema(description = "The policy, labels or resource, by optimizer.platform.")
          String configuration) {

    static FoundLoadBody of(FoundLoad found, Platform platform) {
      return new FoundLoadBody(
          found.load().text(),
          LabelMatcher.text(found.matchers()),
          found.requestsPerSecond(),
          found.scrapeIntervalSeconds().stream().boxed().findAny().orElse(null),
          Platform.NOMAD.configuration(found),
          platform.configuration(found));
    }
  }

  @GET
  @Produces(MediaType.APPLICATION_JSON)
  @Operation(
      operationId = "loads",
      summary = "Lists the loads that Prometheus has under any source, the highest first.")
  @APIResponse(responseCode = "503", description = "Prometheus cannot be read.")
  @APIResponse(
      responseCode = "200",
      description = "The loads, each with a policy for it.",
      content = @Content(schema = @Schema(implementation = LoadsResponse.class)))
  public Uni<LoadsResponse> loads() {
    return Uni.createFrom()
        .completionStage(() -> search(Duration.ZERO))
        .map(
            all ->
                new LoadsResponse(
                    all.size(),
                    all.stream()
                        .limit(MAX_LISTED)
                        .map(found -> FoundLoadBody.of(found, platform))
                        .toList(),
                    platform.instruction()));
  }

  /** The question of {@code POST /loads/match}: a workload on Kubernetes. */
  @Schema(name = "WorkloadLoadRequest")
  public record WorkloadRequest(
      @Schema(description = "default if it is missing.") @Nullable String namespace,
      @Schema(description = "Deployment if it is missing.") @Nullable String kind,
      @Schema(required = true, nullable = false) @Nullable String name,
      @Schema(description = "The load so far. It stays for as long as it has series.")
          @Nullable String chosen) {}

  /** The answer to {@code POST /loads/match}. */
  @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
  public record WorkloadLoadResponse(
      @Schema(description = "cpu if no load of requests belongs to the workload.") String load,
      @Schema(description = "Empty unless another load has the same name.") String loadMatchers) {}

  @POST
  @Path("/match")
  @Consumes(MediaType.APPLICATION_JSON)
  @Produces(MediaType.APPLICATION_JSON)
  @Operation(operationId = "matchLoad", summary = "Names the load of a workload on Kubernetes.")
  @RequestBody(content = @Content(schema = @Schema(implementation = WorkloadRequest.class)))
  @APIResponse(responseCode = "400", description = "The body is not valid JSON of this schema.")
  @APIResponse(responseCode = "503", description = "Prometheus cannot be read.")
  @APIResponse(
      responseCode = "200",
      description = "The load to plan it by.",
      content = @Content(schema = @Schema(implementation = WorkloadLoadResponse.class)))
  public Uni<WorkloadLoadResponse> match(byte[] body) {
    WorkloadRequest asked = RequestReader.parse(body, WorkloadRequest.class);
    WorkloadLoad workload =
        new WorkloadLoad(
            Objects.requireNonNullElse(asked.namespace(), "default"),
            Objects.requireNonNullElse(asked.kind(), "Deployment").toLowerCase(Locale.ROOT),
            Optional.ofNullable(asked.name())
                .orElseThrow(
                    () ->
                        ApiException.validationFailed(
                            List.of(new Violation("name", "is required")))));
    return Uni.createFrom()
        .completionStage(() -> search(SHARED_FOR))
        .map(
            all ->
                workload
                    .among(all, Objects.requireNonNullElse(asked.chosen(), ""))
                    .map(
                        found ->
                            new WorkloadLoadResponse(
                                found.load().text(), LabelMatcher.text(found.matchers())))
                    .orElseGet(() -> new WorkloadLoadResponse(NamedLoad.CPU, "")));
  }

  /** Requests share a search, because it reads the counters of all applications. */
  private synchronized CompletableFuture<List<FoundLoad>> search(Duration maxAge) {
    Instant now = clock.instant();
    boolean old = Duration.between(searchedAt, now).abs().compareTo(maxAge) >= 0;
    if (search.isCompletedExceptionally() || (search.isDone() && old)) {
      search = finder.find(now).toCompletableFuture();
      searchedAt = now;
    }
    return search.copy();
  }
}
