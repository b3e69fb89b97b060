package io.productify.optimizer.api.loads;

import io.productify.optimizer.load.source.FoundLoad;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.view.advice.Platform;
import io.smallrye.mutiny.Uni;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.time.Duration;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.jspecify.annotations.Nullable;

/** {@code GET /loads}: the loads that a policy could name. */
@Path("/loads")
public final class LoadsResource {

  private static final int MAX_LISTED = 100;

  private final LoadSearch search;
  private final Platform platform;

  LoadsResource(LoadSearch search, Platform platform) {
    this.search = search;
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
  @Operation(
      operationId = "loads",
      summary = "Lists the loads that Prometheus has under any source, the highest first.")
  @APIResponse(responseCode = "503", description = "Prometheus cannot be read.")
  @APIResponse(responseCode = "200", description = "The loads, each with a policy for it.")
  public Uni<LoadsResponse> loads() {
    return Uni.createFrom()
        .completionStage(() -> search.find(Duration.ZERO))
        .map(all ->
            new LoadsResponse(
                all.size(),
                all.stream()
                    .limit(MAX_LISTED)
                    .map(found -> FoundLoadBody.of(found, platform))
                    .toList(),
                platform.instruction()));
  }
}
