package io.productify.optimizer.api.console;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.productify.optimizer.adapters.json.IdentityBody;
import io.productify.optimizer.adapters.json.Nullables;
import io.productify.optimizer.adapters.json.ServiceLevelBody;
import io.productify.optimizer.api.plan.AheadBody;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.Pause;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.view.serving.ApplicationView;
import io.productify.optimizer.view.serving.Condition;
import io.productify.optimizer.view.serving.PlanProjection;
import io.productify.optimizer.view.serving.ServingState;
import io.productify.optimizer.view.serving.Timeline;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * An application at a glance.
 *
 * @param trouble why it needs an operator; null if it does not
 * @param requestsPerSecondPerReplica capacity of one replica; null if the engine reads no load
 * @param serviceLevel the promise and its error budget; null if prices decide
 * @param saved share of the replica-hours of a fixed count that was saved in the last 24 hours;
 *     null in the first hour, and unless the mode is serve
 * @param past load and replicas so far; null if no request was answered
 * @param ahead forecast and plan; null while there is no current answer
 */
public record ApplicationSummary(
    String group,
    String app,
    @Schema(description = "Missing if the application has only a name, which is then its key.")
        @JsonInclude(JsonInclude.Include.NON_NULL)
        @Nullable IdentityBody identity,
    @Schema(enumeration = {"short", "holding", "growing", "shrinking", "steady", "off"})
        String status,
    @Schema(
            enumeration = {
              "at_max",
              "no_room",
              "overloaded",
              "crash_loop",
              "metrics_missing",
              "in_doubt",
              "no_plan",
              "not_asked",
              "refused"
            })
        @Nullable String trouble,
    @Schema(
            description = "Only with serve does a plan set the count.",
            enumeration = {"serve", "observe", "assist"})
        String mode,
    @Schema(description = "Missing unless a direction is paused.")
        @JsonInclude(JsonInclude.Include.NON_NULL)
        @Nullable PausedBody paused,
    ReplicasBody replicas,
    @Nullable Double requestsPerSecondPerReplica,
    @Nullable ServiceLevelBody serviceLevel,
    @Schema(
            description =
                "Good requests of the last week, percent; missing unless its week was read in the last six hours.")
        @JsonInclude(JsonInclude.Include.NON_NULL)
        @Nullable Double goodLastWeek,
    @Nullable Double saved,
    @Nullable PastBody past,
    @Nullable AheadBody ahead) {

  /**
   * The directions that are paused.
   *
   * @param text the pause and its end, in the words of a reason
   */
  public record PausedBody(boolean scaleUp, boolean scaleDown, String text) {
    static PausedBody of(Pause pause, Instant now) {
      return new PausedBody(
          pause.stopsScaleUps(now), pause.stopsScaleDowns(now), pause.text(now).orElseThrow());
    }
  }

  /**
   * The count now and next.
   *
   * @param next highest count of the plan; the lowest if it only removes replicas. Unless the mode
   *     is serve, the recommended count
   * @param nextAt when that count serves; null without a plan
   * @param max highest allowed count; 0 if the request has told none
   */
  public record ReplicasBody(int now, int next, @Nullable String nextAt, int min, int max) {

    static ReplicasBody of(ServingState state, Instant now) {
      PlanRequest.Counts counts = state.newest().counts();
      Optional<PlanProjection> ahead = state.projection(now);
      Limits limits = ahead.map(PlanProjection::limits).orElse(counts.limits());
      return new ReplicasBody(
          counts.current(),
          state.nextCount(now),
          ahead
              .map(plan ->
                  AheadBody.time(plan.grid().epochSecondAt(plan.decisiveStep(counts.current()))))
              .orElse(null),
          limits.min(),
          limits.max());
    }
  }

  /**
   * Means of each step; null where they are unknown.
   *
   * @param from beginning of the first step
   * @param load requests per second
   * @param requestsPerSecondPerReplica missing unless the capacity of a replica has changed
   */
  public record PastBody(
      String from,
      int stepSeconds,
      List<@Nullable Double> load,
      List<@Nullable Double> replicas,
      @JsonInclude(JsonInclude.Include.NON_NULL)
          @Nullable List<@Nullable Double> requestsPerSecondPerReplica) {

    static PastBody of(ApplicationView view, Instant now, Duration length) {
      Timeline.Past past = view.past(now, length);
      double current = view.perReplica().orElse(Double.NaN);
      return new PastBody(
          AheadBody.time(past.grid().startEpochSecond()),
          past.grid().stepSeconds(),
          known(AheadBody.rounded(past.load())),
          known(AheadBody.rounded(past.replicas())),
          Arrays.stream(past.perReplica()).allMatch(each -> Double.compare(each, current) == 0)
              ? null
              : known(AheadBody.rounded(past.perReplica())));
    }
  }

  static ApplicationSummary of(ServingState state, Instant now, Duration past) {
    Optional<ApplicationView> view = state.view();
    return new ApplicationSummary(
        state.target().group(),
        state.target().app(),
        IdentityBody.of(state.target()),
        state.status(now).label(),
        state.condition(now).map(Condition::label).orElse(null),
        state.observes() ? "observe" : state.assists() ? "assist" : "serve",
        state.paused(now).map(pause -> PausedBody.of(pause, now)).orElse(null),
        ReplicasBody.of(state, now),
        view.map(told -> Nullables.orNull(told.perReplica())).orElse(null),
        state.slo().map(ServiceLevelBody::of).orElse(null),
        Nullables.orNull(state.goodLastWeek()),
        view.filter(any -> state.scales())
            .map(told -> known(told.totals(now).saved()))
            .orElse(null),
        view.map(told -> PastBody.of(told, now, past)).orElse(null),
        state.projection(now).map(AheadBody::of).orElse(null));
  }

  static @Nullable Double known(double value) {
    return Double.isFinite(value) ? value : null;
  }

  static List<@Nullable Double> known(double[] values) {
    List<@Nullable Double> known = new ArrayList<>();
    for (double value : values) {
      known.add(known(value));
    }
    return known;
  }
}
