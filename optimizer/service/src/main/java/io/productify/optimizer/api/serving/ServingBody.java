package io.productify.optimizer.api.serving;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.productify.optimizer.adapters.json.IdentityBody;
import io.productify.optimizer.adapters.json.ServiceLevelBody;
import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.pipeline.ShadowPlan;
import io.productify.optimizer.view.serving.ServingState;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The plan that is served for one application, and the state of its forecasts. Unknown values are
 * null, and {@code unknown} gives the reasons. Times are RFC 3339 in UTC.
 *
 * @param group Nomad task group; empty if the policy has none
 * @param task Nomad task that was scaled last
 * @param engine engine of the newest answer
 * @param route reason of its choice
 * @param countNow count of the newest answer for now
 * @param fallback whether the newest answer is a fallback
 * @param serviceLevel the promised service level and its error budget; null if prices decide
 * @param drift growth of the forecast error since the fit
 * @param hostSignal whether the cluster lacks nodes for the replicas
 * @param series load series that were available last
 * @param unknown reason for each value that is null, by field
 */
public record ServingBody(
    String group,
    String app,
    @Schema(description = "Missing if the application has only a name, which is then its key.")
        @JsonInclude(JsonInclude.Include.NON_NULL)
        @Nullable IdentityBody identity,
    String task,
    @Nullable String engine,
    @Schema(enumeration = {"request", "canary", "configuration"}) @Nullable String route,
    @Nullable PlanServed lastPlan,
    @Nullable Integer countNow,
    @Nullable FallbackBody fallback,
    @Nullable ServiceLevelBody serviceLevel,
    String regime,
    QualityBody.DriftBody drift,
    QualityBody accuracy,
    @Nullable ModelServed forecastModel,
    @Nullable ReplicaServed replica,
    @Nullable HostSignalBody hostSignal,
    @Nullable SeriesBody series,
    @Nullable ErrorBody lastError,
    List<ShadowBody> shadows,
    Map<String, String> unknown) {

  /**
   * An answer.
   *
   * @param validUntil end of its last step
   * @param stepSeconds length of a step, seconds
   * @param desired counts to serve, one for each step
   * @param planned planned counts; they differ from {@code desired} in observe mode
   */
  public record PlanServed(
      String decisionId,
      String decidedAt,
      String validUntil,
      int stepSeconds,
      List<Integer> desired,
      List<Integer> planned,
      String reason) {

    static PlanServed of(DecisionSummary decision) {
      DecisionSummary.Answer answer = decision.answer().orElseThrow();
      return new PlanServed(
          decision.stamp().decisionId(),
          decision.stamp().now().toString(),
          decision.validUntil().toString(),
          answer.stepSeconds(),
          decision.desired(),
          answer.planned(),
          decision.reason());
    }
  }

  /**
   * Whether the safety shell or the fallback policy made the plan.
   *
   * @param reason reason; null if the plan is that of the engine
   */
  public record FallbackBody(boolean active, @Nullable String reason) {

    static FallbackBody of(DecisionSummary decision) {
      List<String> corrections =
          decision.answer().map(DecisionSummary.Answer::corrections).orElse(List.of());
      String reason = corrections.isEmpty() ? decision.reason() : String.join("; ", corrections);
      return new FallbackBody(decision.fallback(), decision.fallback() ? reason : null);
    }
  }

  /**
   * The model of a forecast.
   *
   * @param name ensemble, or persistence if no model can forecast
   * @param reason models with the largest weights, or why there is none
   */
  public record ModelServed(String name, String reason) {

    static ModelServed of(Forecast.Model model) {
      return new ModelServed(model.name(), model.reason());
    }
  }

  /**
   * The capacity of one replica.
   *
   * @param capacity demand units
   * @param requestsPerSecond requests per second at the response time of the newest answer
   */
  public record ReplicaServed(double capacity, double requestsPerSecond) {}

  /**
   * The host signal of the newest answer.
   *
   * @param raised whether the cluster lacks nodes
   * @param reason reason and number of missing replicas; null if the signal is not raised
   */
  public record HostSignalBody(boolean raised, @Nullable String reason) {

    /** Returns an empty result for an engine that does not evaluate the signal. */
    static Optional<HostSignalBody> of(DecisionSummary.Triggers triggers) {
      return triggers.score().isEmpty()
          ? Optional.empty()
          : Optional.of(
              new HostSignalBody(
                  triggers.hostSignal().isPresent(), triggers.hostSignal().orElse(null)));
    }
  }

  /**
   * Load series of the newest answer with a load.
   *
   * @param asOf time of that answer
   * @param present available series
   * @param absent missing series: their feature is not in use, or they are not scraped
   */
  public record SeriesBody(String asOf, List<String> present, List<String> absent) {

    static SeriesBody of(DecisionSummary decision, DecisionSummary.Load load) {
      return new SeriesBody(
          decision.stamp().now().toString(),
          names(load.present()::contains),
          names(series -> !load.present().contains(series)));
    }

    private static List<String> names(Predicate<Series> chosen) {
      return Series.exported().stream()
          .filter(chosen)
          .map(series -> series.name().toLowerCase(Locale.ROOT))
          .toList();
    }
  }

  /** A failed request. */
  public record ErrorBody(String at, String error, String message) {

    static ErrorBody of(DecisionSummary failure) {
      return new ErrorBody(
          failure.stamp().now().toString(),
          failure.error().orElseThrow().label(),
          failure.reason());
    }
  }

  /**
   * The newest plan of a shadow engine.
   *
   * @param decisionId key of the decision for the same request
   * @param outcome planned, failed or dropped
   * @param desired counts, one for each step; null if there is no plan
   * @param reason reason for a missing plan; null if there is a plan
   */
  public record ShadowBody(
      String engine,
      String decisionId,
      @Schema(enumeration = {"planned", "failed", "dropped"}) String outcome,
      @Nullable List<Integer> desired,
      @Nullable String reason) {

    static ShadowBody of(ShadowPlan shadow) {
      boolean planned = !shadow.planned().isEmpty();
      return new ShadowBody(
          shadow.engine(),
          shadow.decisionId(),
          shadow.outcome().label(),
          planned ? shadow.planned() : null,
          planned ? null : shadow.failure());
    }
  }

  static ServingBody of(ServingState state, Instant now) {
    Optional<DecisionSummary> answer = state.answer();
    Optional<DecisionSummary.Load> load = state.load().flatMap(DecisionSummary::load);
    return new ServingBody(
        state.target().group(),
        state.target().app(),
        IdentityBody.of(state.target()),
        state.target().task(),
        answer.map(last -> last.method().route().engine()).orElse(null),
        answer.map(last -> last.method().route().origin().label()).orElse(null),
        answer.map(PlanServed::of).orElse(null),
        answer.flatMap(last -> last.countAt(now).stream().boxed().findAny()).orElse(null),
        answer.map(FallbackBody::of).orElse(null),
        load.flatMap(DecisionSummary.Load::slo).map(ServiceLevelBody::of).orElse(null),
        state.regime().label(),
        QualityBody.DriftBody.of(state.quality()),
        QualityBody.of(state.quality()),
        load.flatMap(DecisionSummary.Load::model).map(ModelServed::of).orElse(null),
        load.map(last -> new ReplicaServed(last.capacity(), last.requestsPerSecondPerReplica()))
            .orElse(null),
        answer.map(DecisionSummary::triggers).flatMap(HostSignalBody::of).orElse(null),
        load.map(last -> SeriesBody.of(state.load().orElseThrow(), last)).orElse(null),
        state.failure().map(ErrorBody::of).orElse(null),
        state.shadows().stream().map(ShadowBody::of).toList(),
        UnknownReasons.of(state, now));
  }
}
