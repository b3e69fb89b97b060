package io.productify.optimizer.api.plan;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.productify.control.Floors;
import io.productify.optimizer.adapters.json.Nullables;
import io.productify.optimizer.adapters.json.ServiceLevelBody;
import io.productify.optimizer.forecast.accuracy.ForecastHealth;
import io.productify.optimizer.pipeline.Decision;
import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.pipeline.ExpectedLoad;
import io.productify.optimizer.pipeline.ShortReason;
import io.productify.optimizer.pipeline.nodes.NodeDemand;
import io.productify.optimizer.plan.engine.PlanPrice;
import io.productify.optimizer.plan.request.Command;
import io.productify.optimizer.view.serving.PlanProjection;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The answer to {@code POST /optimize}. The annotations describe its fields. */
public record OptimizeResponse(
    @Schema(description = "The counts to serve, one for each step.") int[] desired,
    @Schema(description = "Length of a step in seconds.") int stepSeconds,
    @Schema(
            description =
                "The lowest counts of the next day, for a caller that gets no further plan. Missing in"
                    + " observe mode, for a policy that is switched off, and without a plan.")
        @JsonInclude(JsonInclude.Include.NON_NULL)
        @Nullable FloorsBody floors,
    @Schema(
            description =
                "How to follow a rising load without a plan. Missing unless it was asked for.")
        @JsonInclude(JsonInclude.Include.NON_NULL)
        @Nullable LoadRuleBody loadRule,
    @Schema(description = "Cost of the plan. Missing if no plan was priced.")
        @JsonInclude(JsonInclude.Include.NON_NULL)
        @Nullable CostBreakdown costBreakdown,
    @Schema(description = "The engine that planned.") String engine,
    @Schema(description = "True if the count must stay as it is when the response is used.")
        @JsonInclude(JsonInclude.Include.NON_NULL)
        @Nullable Boolean noChange,
    @Schema(
            description =
                "The count that it would run now, without the ramp. Only in observe mode, and if an engine has planned.")
        @JsonInclude(JsonInclude.Include.NON_NULL)
        @Nullable Integer recommended,
    @Schema(
            description =
                "What the load needs. Only in assist mode, and if the load data is complete.")
        @JsonInclude(JsonInclude.Include.NON_NULL)
        @Nullable NeedBody need,
    @Schema(description = "True if the plan of the engine was replaced.") boolean fallback,
    @Schema(description = "Growth of the forecast error since the fit. 0.5 is twice the error.")
        @Nullable Double driftScore,
    @Schema(description = "The kind of load.") String regime,
    @Schema(description = "The decision and its one deciding cause, in at most 140 characters.")
        String shortReason,
    @Schema(description = "All that the count follows from.") String reason,
    @Schema(description = "Key of the decision in the log. Null for a dry run.")
        @Nullable String decisionId,
    @Schema(description = "The newest load. Missing if the engine reads none.")
        @JsonInclude(JsonInclude.Include.NON_NULL)
        @Nullable Double requestsPerSecond,
    @Schema(description = "The SLO, and how far it was met. Missing without one.")
        @JsonInclude(JsonInclude.Include.NON_NULL)
        @Nullable ServiceLevelBody serviceLevel,
    @Schema(description = "The backlog. Missing unless the load is a queue.")
        @JsonInclude(JsonInclude.Include.NON_NULL)
        @Nullable BacklogBody queue,
    @Schema(description = "The CPU of the replicas. Missing unless it is the load.")
        @JsonInclude(JsonInclude.Include.NON_NULL)
        @Nullable CpuBody cpu,
    @Schema(description = "The nodes that the application needs. Missing if it needs none.")
        @JsonInclude(JsonInclude.Include.NON_NULL)
        @Nullable HostsBody hosts,
    @Schema(description = "Facts of the reactive rules. Only for a caller that sends signals.")
        @JsonInclude(JsonInclude.Include.NON_NULL)
        @Nullable RulesBody rules,
    @Schema(description = "Forecast and whole plan. Only in the response to a dry run.")
        @JsonInclude(JsonInclude.Include.NON_NULL)
        @Nullable AheadBody ahead,
    @Schema(description = "Every number behind the response. Missing unless it was asked for.")
        @JsonInclude(JsonInclude.Include.NON_NULL)
        @Nullable ExplanationBody explanation) {

  private static final int HELD_SECONDS = 15;

  /**
   * The floors of the next day.
   *
   * @param start beginning of the first step, RFC 3339
   * @param counts one for each step
   * @param withoutLoad whether the load could not be read, so that they apply to this plan too
   */
  public record FloorsBody(
      String start, int stepSeconds, List<Integer> counts, boolean withoutLoad) {

    static FloorsBody of(Floors floors) {
      return new FloorsBody(
          floors.start().toString(), floors.stepSeconds(), floors.counts(), floors.withoutLoad());
    }
  }

  /**
   * The need of the load.
   *
   * @param replicas whatever the limits and the ramp say
   * @param utilization the load of a running replica, as a share of the most that it may serve;
   *     missing while that is not known
   */
  public record NeedBody(
      int replicas, @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Double utilization) {

    static @Nullable NeedBody of(Decision decision) {
      return decision
          .request()
          .reported()
          .assist()
          .flatMap(any -> decision.need())
          .map(replicas -> new NeedBody(replicas, Nullables.orNull(decision.utilization())))
          .orElse(null);
    }
  }

  /**
   * A need for nodes.
   *
   * @param replicas replicas for which the pool has no room
   */
  public record HostsBody(String pool, int replicas, String reason) {}

  /**
   * The cost of the plan over its horizon.
   *
   * @param replicaCost cost units
   * @param expectedShortfall soft and hard shortfall, demand units
   * @param backlogCarryCost cost units
   * @param scaleEventCost cost units
   */
  public record CostBreakdown(
      double replicaCost,
      double expectedShortfall,
      double backlogCarryCost,
      double scaleEventCost) {

    static CostBreakdown of(PlanPrice price) {
      return new CostBreakdown(
          price.replicas(), price.unservedDemand(), price.carry(), price.changes());
    }
  }

  /** Keeps the count of a refused policy, and ends the floors and the rule of its last plan. */
  static OptimizeResponse held(DecisionSummary refusal, Command command) {
    boolean paused = command.kind() == Command.Kind.PAUSE;
    Floors none = new Floors(refusal.stamp().now(), HELD_SECONDS, List.of(0));
    return new OptimizeResponse(
        new int[] {refusal.counts().current()},
        HELD_SECONDS,
        paused ? FloorsBody.of(none) : null,
        LoadRuleBody.NONE,
        null,
        "hold",
        true,
        null,
        null,
        paused,
        null,
        ForecastHealth.UNKNOWN.regime(),
        "The policy is refused, and a command holds the count",
        command.text() + "; " + refusal.reason(),
        refusal.stamp().decisionId(),
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null);
  }

  /**
   * @param explanation every number behind the answer, if the caller asked for it
   */
  static OptimizeResponse of(
      Decision decision,
      NodeDemand nodes,
      @Nullable ExplanationBody explanation,
      @Nullable LoadRuleBody loadRule) {
    boolean dryRun = decision.request().options().dryRun();
    ForecastHealth health =
        decision.load().map(ExpectedLoad::health).orElse(ForecastHealth.UNKNOWN);
    return new OptimizeResponse(
        decision.desired(),
        decision.stepSeconds(),
        decision.floors().map(FloorsBody::of).orElse(null),
        loadRule,
        decision.price().map(CostBreakdown::of).orElse(null),
        decision.route().engine(),
        decision.noChange() ? true : null,
        decision.mode() == Decision.Mode.OBSERVE && decision.plan().plan().isPresent()
            ? (Integer) decision.recommended()
            : null,
        NeedBody.of(decision),
        decision.fallback(),
        Nullables.orNull(health.driftScore()),
        health.regime(),
        ShortReason.of(decision),
        decision.reason(),
        dryRun ? null : decision.stamp().decisionId(),
        decision
            .load()
            .filter(any -> decision.cpu().isEmpty())
            .map(expected -> expected.collected().load().latest())
            .orElse(null),
        decision.slo().map(ServiceLevelBody::of).orElse(null),
        decision.queue().map(BacklogBody::of).orElse(null),
        decision.cpu().map(CpuBody::of).orElse(null),
        decision
            .ruleInput()
            .map(ruleInput -> ruleInput.policy().pool())
            .flatMap(pool ->
                nodes
                    .of(decision.request().target(), pool)
                    .map(need -> new HostsBody(pool, need.replicas(), need.text())))
            .orElse(null),
        RulesBody.of(decision),
        dryRun ? AheadBody.of(PlanProjection.of(decision)) : null,
        explanation);
  }
}
