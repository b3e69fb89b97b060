package io.productify.optimizer.adapters.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import io.productify.control.Reasons;
import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.pipeline.ErrorCode;
import io.productify.optimizer.pipeline.ShadowPlan;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.request.Stage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * One decision in the log. Unknown values and values that do not apply are null.
 *
 * @param time RFC 3339, UTC
 * @param group Nomad task group; may be empty
 * @param answer the plan; null for a request that ended with an error
 * @param outcome the result of applying it; null unless the caller has reported it
 * @param direction up, down or none
 * @param error error code of a failed request
 * @param blockedBy rule that kept an engine with triggers from scaling
 * @param score scaling score of an engine with triggers
 * @param load measured and forecast load; null if the engine does not read it
 * @param serviceLevel the promised service level and its error budget; null if prices decide
 * @param hostSignal reason why more nodes are needed
 * @param stageMillis duration of each stage, milliseconds
 * @param shadows plans of the shadow engines
 */
@JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
public record DecisionBody(
    String decisionId,
    String time,
    String group,
    String app,
    @Schema(description = "Missing if the application has only a name, which is then its key.")
        @JsonInclude(JsonInclude.Include.NON_NULL)
        @Nullable IdentityBody identity,
    String task,
    CheckBody check,
    CountsBody counts,
    DecidedByBody engine,
    @Nullable AnswerBody answer,
    @Nullable OutcomeBody outcome,
    @Schema(enumeration = {"up", "down", "none"}) String direction,
    String shortReason,
    String reason,
    @Schema(description = "The parts of the reason, each with a label.")
        List<DetailBody> reasonDetails,
    @Nullable String error,
    @Nullable String blockedBy,
    @Nullable Double score,
    @Nullable LoadBody load,
    @Nullable ServiceLevelBody serviceLevel,
    @Nullable String hostSignal,
    Map<String, Double> stageMillis,
    List<ShadowAnswerBody> shadows) {

  /** The counts before and after a decision was applied. */
  public record OutcomeBody(
      @Schema(enumeration = {"done", "partial", "failed"}) String result,
      int before,
      int asked,
      int after,
      @Nullable String error) {

    static OutcomeBody of(DecisionSummary.Outcome outcome) {
      return new OutcomeBody(
          outcome.label(),
          outcome.before(),
          outcome.asked(),
          outcome.after(),
          outcome.error().isEmpty() ? null : outcome.error());
    }
  }

  /** The scaling check that sent the request. */
  public record CheckBody(String name, String source) {}

  /**
   * A part of a reason.
   *
   * @param label what it is about, such as {@code Load} or {@code SLO}
   */
  public record DetailBody(String label, String text) {

    public static List<DetailBody> of(String reason) {
      return Reasons.details(reason).stream()
          .map(detail -> new DetailBody(detail.label(), detail.text()))
          .toList();
    }
  }

  /**
   * Replicas and their limits.
   *
   * @param pending ordered replicas that do not run yet
   * @param max highest count; 0 means no limit
   * @param askedBefore count that the previous decision asked for
   */
  @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
  public record CountsBody(
      int current, int pending, int min, int max, @Nullable Integer askedBefore) {

    static CountsBody of(DecisionSummary decision) {
      PlanRequest.Counts counts = decision.counts();

      return new CountsBody(
          counts.current(),
          counts.pending(),
          counts.limits().min(),
          counts.limits().max(),
          Nullables.orNull(decision.askedBefore()));
    }
  }

  /**
   * The engine that planned.
   *
   * @param route reason of its choice: request, canary or configuration
   */
  @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
  public record DecidedByBody(String name, String route, String mode, String parametersHash) {

    static DecidedByBody of(DecisionSummary.Method method) {
      return new DecidedByBody(
          method.route().engine(),
          method.route().origin().label(),
          method.mode().label(),
          method.parametersHash());
    }
  }

  /**
   * The answer.
   *
   * @param desired count to serve now; in observe mode the current count
   * @param planned planned counts, one for each step, also in observe mode
   * @param plan counts of the engine for the whole horizon, from now on
   * @param stepSeconds length of a step, seconds
   * @param fallback whether the safety shell or the fallback policy made the plan
   * @param limits limits that bind the plan
   */
  @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
  public record AnswerBody(
      int desired,
      List<Integer> planned,
      List<Integer> plan,
      int stepSeconds,
      boolean fallback,
      List<String> limits) {

    static AnswerBody of(DecisionSummary decision, DecisionSummary.Answer answer) {
      return new AnswerBody(
          decision.desired().get(0),
          answer.planned(),
          answer.wholePlan(),
          answer.stepSeconds(),
          answer.fallback(),
          answer.limits());
    }
  }

  /**
   * Load and demand of the first answered step.
   *
   * @param observed newest measured rate, requests per second
   * @param forecast expected rate, requests per second
   * @param upper upper quantile of the rate, requests per second
   * @param demand work to serve, demand units
   * @param capacity work that one replica serves, demand units
   * @param driftScore growth of the forecast error since the fit; 0.5 is twice the error
   */
  @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
  public record LoadBody(
      @Nullable Double observed,
      @Nullable Double forecast,
      @Nullable Double upper,
      @Nullable Double demand,
      @Nullable Double capacity,
      String regime,
      @Nullable Double driftScore) {

    static LoadBody of(DecisionSummary.Load load) {
      return new LoadBody(
          Nullables.finite(load.observed()),
          Nullables.finite(load.expected()),
          Nullables.finite(load.upper()),
          Nullables.finite(load.demand()),
          Nullables.finite(load.capacity()),
          load.health().regime(),
          Nullables.orNull(load.health().driftScore()));
    }
  }

  /**
   * The plan of a shadow engine, which is not served.
   *
   * @param outcome planned, failed or dropped
   * @param planned counts, one for each step
   * @param failure reason for a missing plan
   */
  public record ShadowAnswerBody(
      String engine,
      String outcome,
      List<Integer> planned,
      @Nullable String failure,
      double milliseconds) {

    static ShadowAnswerBody of(ShadowPlan plan) {
      return new ShadowAnswerBody(
          plan.engine(),
          plan.outcome().label(),
          plan.planned(),
          plan.failure().isEmpty() ? null : plan.failure(),
          plan.millis());
    }
  }

  public static DecisionBody of(DecisionSummary decision) {
    return new DecisionBody(
        decision.stamp().decisionId(),
        decision.stamp().now().toString(),
        decision.target().group(),
        decision.target().app(),
        IdentityBody.of(decision.target()),
        decision.target().task(),
        new CheckBody(decision.check().name(), decision.check().source()),
        CountsBody.of(decision),
        DecidedByBody.of(decision.method()),
        decision.answer().map(answer -> AnswerBody.of(decision, answer)).orElse(null),
        decision
            .answer()
            .flatMap(DecisionSummary.Answer::outcome)
            .map(OutcomeBody::of)
            .orElse(null),
        decision.direction().label(),
        decision.shortReason(),
        decision.reason(),
        DetailBody.of(decision.reason()),
        decision.error().map(ErrorCode::label).orElse(null),
        decision.triggers().blockedBy().orElse(null),
        Nullables.orNull(decision.triggers().score()),
        decision.load().map(LoadBody::of).orElse(null),
        decision.slo().map(ServiceLevelBody::of).orElse(null),
        decision.triggers().hostSignal().orElse(null),
        stages(decision.method().stageMillis()),
        decision.shadows().stream().map(ShadowAnswerBody::of).toList());
  }

  public static Map<String, Double> stages(Map<Stage, Double> millis) {
    Map<String, Double> named = new LinkedHashMap<>();
    for (Stage stage : Stage.values()) {
      Double spent = millis.get(stage);
      if (spent != null) {
        named.put(stage.label(), spent);
      }
    }
    return named;
  }
}
