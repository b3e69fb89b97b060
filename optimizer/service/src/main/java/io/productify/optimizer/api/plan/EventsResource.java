package io.productify.optimizer.api.plan;

import static io.productify.optimizer.api.input.RequestReader.text;

import io.productify.optimizer.adapters.sql.LogWriter;
import io.productify.optimizer.api.guard.ApiException;
import io.productify.optimizer.api.guard.Violation;
import io.productify.optimizer.api.input.RequestReader;
import io.productify.optimizer.load.PluginSamples;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.source.LoadSources;
import io.productify.optimizer.load.source.Orchestrator;
import io.productify.optimizer.pipeline.Committer;
import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.DecisionStamp;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.state.ApplicationNames;
import io.productify.optimizer.view.Excerpt;
import io.productify.optimizer.view.serving.ServingStates;
import io.smallrye.common.annotation.Blocking;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBodySchema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.jspecify.annotations.Nullable;

/** {@code POST /events}: what a caller did without asking for a plan, for the decision log. */
@Path("/events")
public final class EventsResource {

  private static final String COUNT = "must be 0 to 100000";
  private static final int LONGEST_REASON = 1000;

  private final Optional<LogWriter> log;
  private final Supplier<DecisionStamp> stamps;
  private final RequestReader reader;
  private final ServingStates served;
  private final LoadSources sources;
  private final Committer committer;

  EventsResource(Optional<LogWriter> log, Refusals refusals, ServingStates served) {
    this.log = log;
    this.stamps = refusals.stamps();
    this.reader = refusals.reader();
    this.sources = refusals.sources();
    this.committer = refusals.committer();
    this.served = served;
  }

  /**
   * A hold, a drain or the order of a machine.
   *
   * @param check names the application as in a planning request, or else a node or a pool; its name
   *     is the kind of the event
   * @param currentReplicas replicas that run; 0 if it is missing
   * @param removed true if the platform no longer has this check. No request is then due, and what
   *     was learned stays
   */
  // A field that must not be null can be null until it is checked.
  @SuppressWarnings("MultipleNullnessAnnotations")
  public record EventReport(
      @NotNull(message = "is required") @Valid OptimizeRequest.@Nullable Check check,
      @Min(value = 0, message = COUNT) @Max(value = 100_000, message = COUNT)
          @Nullable Long currentReplicas,
      @NotNull(message = "is required") @Nullable String reason,
      @Nullable Boolean removed) {}

  @POST
  @Blocking
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(
      operationId = "event",
      summary = "Adds a hold, a drain or the order of a machine to the decision log.")
  @RequestBodySchema(EventReport.class)
  @APIResponse(responseCode = "204", description = "The event will be written, if a log is kept.")
  @APIResponse(responseCode = "422", description = "A field is missing or out of range.")
  public void event(byte[] body) {
    EventReport report = RequestReader.parse(body, EventReport.class);
    List<Violation> violations = reader.violations(report);
    Optional<ScalingTarget> stated =
        Optional.ofNullable(report.check())
            .flatMap(sent -> new IdentityReader(sent, violations).read(sources));
    ApiException.requireNone(violations);
    OptimizeRequest.Check check = Objects.requireNonNull(report.check());
    ApplicationNames names = committer.states().names();
    if (!Boolean.TRUE.equals(report.removed())) {
      boolean onNomad = Orchestrator.ofSource(text(check.source())) == Orchestrator.NOMAD;
      add(
          report,
          onNomad ? names.find(stated.orElseThrow(), text(check.name())) : stated.orElseThrow());
      return;
    }
    names
        .findRemoved(stated.orElseThrow(), text(check.name()))
        .ifPresent(target -> {
          // The caller repeats it.
          if (served.state(target.group(), target.app()).isPresent()) {
            add(report, target);
          }
          committer.listener().removed(target, stamps.get().now());
        });
  }

  private void add(EventReport report, ScalingTarget target) {
    OptimizeRequest.Check check = Objects.requireNonNull(report.check());
    int running = Objects.requireNonNullElse(report.currentReplicas(), 0L).intValue();
    DecisionSummary event =
        DecisionSummary.ofEvent(
            stamps.get(),
            target,
            new PlanRequest.Check(
                text(check.name()), text(check.source()), new PluginSamples("", List.of())),
            new PlanRequest.Counts(running, 0, Limits.NONE),
            Excerpt.of(text(report.reason()), LONGEST_REASON));
    log.ifPresent(writer -> writer.add(event));
  }
}
