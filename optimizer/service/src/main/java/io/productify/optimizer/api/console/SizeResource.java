package io.productify.optimizer.api.console;

import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.fleet.FleetSource;
import io.productify.optimizer.load.source.Orchestrator;
import io.productify.optimizer.tools.report.SizeWords;
import io.productify.optimizer.tools.report.size.SizeAdvice;
import io.productify.optimizer.tools.report.survey.FleetSurvey;
import io.productify.optimizer.tools.report.survey.ReportOptions;
import io.productify.optimizer.view.serving.LastWeek;
import io.productify.optimizer.view.serving.ServingState;
import io.productify.optimizer.view.serving.ServingStates;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/**
 * {@code GET /applications/{group}/{app}/size}: the report's advice on the size of one application.
 * Runs on worker threads.
 */
@Path("/applications")
public final class SizeResource {

  private static final Duration KEPT = Duration.ofHours(1);

  private final ServingStates book;
  private final Evidence evidence;
  private final Clock clock;

  /** The answers of the last hour. One is made at a time, which bounds their number. */
  private final Map<ScalingTarget, Answer> answers = new HashMap<>();

  private record Answer(Instant at, SizeBody body) {}

  SizeResource(ServingStates book, Evidence evidence, Clock clock) {
    this.book = book;
    this.evidence = evidence;
    this.clock = clock;
  }

  /** The answer. */
  public record SizeBody(
      @Schema(description = "The advice, the result of the newest resize, and why a size stays.")
          List<String> lines,
      @Schema(description = "Empty unless another size saves at least a tenth.") String patch) {}

  @GET
  @Path("/{group}/{app}/size")
  @Operation(
      operationId = "size",
      summary = "Advises the size of a replica, from two weeks in Prometheus.")
  @APIResponse(
      responseCode = "404",
      description = "The application was never served, or not for a long time.")
  @APIResponse(responseCode = "503", description = "Prometheus cannot be read.")
  @APIResponse(responseCode = "200", description = "Sentences for people, and a patch.")
  public SizeBody size(
      @Parameter(description = "Task group. An empty one is written as `-`.", example = "web")
          @PathParam("group")
          String group,
      @Parameter(description = "Key or name of the application.", example = "shop")
          @PathParam("app")
          String app) {
    ServingState state = book.find(group, app).orElseThrow(NotFoundException::new);
    return evidence.store().map(store -> kept(store, state)).orElse(new SizeBody(List.of(), ""));
  }

  /** A replay takes a core for some seconds, so only one runs beside the plans. */
  private synchronized SizeBody kept(FleetSource store, ServingState state) {
    Instant now = clock.instant();
    answers.values().removeIf(old -> Duration.between(old.at, now).abs().compareTo(KEPT) > 0);
    return answers.computeIfAbsent(state.target(), _ -> new Answer(now, read(store, state))).body;
  }

  private SizeBody read(FleetSource store, ServingState state) {
    ZoneId zone = state.view().map(view -> view.calendar().zone()).orElse(ZoneOffset.UTC);
    ReportOptions options =
        ReportOptions.ofThePolicy(
            clock.instant(),
            state
                .slo()
                .map(slo -> OptionalDouble.of(slo.serviceLevel()))
                .orElse(OptionalDouble.empty()),
            state.newest().counts().limits().min(),
            zone,
            state.scales());
    Orchestrator orchestrator = Orchestrator.ofSource(state.newest().check().source());
    SizeAdvice advice =
        LastWeek.workload(store, state.target(), orchestrator, clock.instant())
            .map(workload ->
                new FleetSurvey(store, options).size(workload, state.target().identity()))
            .orElse(SizeAdvice.only("no series tells the workload of its replicas"));
    SizeWords words = new SizeWords(advice, options.priceOfSizes(), zone);
    return new SizeBody(words.lines(), words.patch());
  }
}
