package io.productify.optimizer.api.serving;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.productify.optimizer.adapters.json.IdentityBody;
import io.productify.optimizer.adapters.json.Nullables;
import io.productify.optimizer.learn.headroom.SloStatus;
import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.view.serving.ServingState;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The answer to {@code GET /serving}.
 *
 * @param next value of {@code after} for the next page; missing on the last page
 */
public record ServingsResponse(
    List<ServedBody> applications,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String next) {

  /**
   * One application. The fields of the newest answer are null if every request failed.
   *
   * @param group Nomad task group; may be empty
   * @param engine engine of the newest answer
   * @param driftScore growth of the forecast error since the fit; null until known
   * @param fallback whether the newest answer is a fallback
   * @param errorBudgetLeft share of the error budget that is left; null if prices decide
   * @param decidedAt time of the newest answer
   * @param failedAt time of a failed request after the newest answer; null if there is none
   */
  public record ServedBody(
      String group,
      String app,
      @Schema(description = "Missing if the application has only a name, which is then its key.")
          @JsonInclude(JsonInclude.Include.NON_NULL)
          @Nullable IdentityBody identity,
      @Nullable String engine,
      String regime,
      @Nullable Double driftScore,
      @Nullable Boolean fallback,
      @Nullable Double errorBudgetLeft,
      @Nullable String decidedAt,
      @Nullable String failedAt) {

    static ServedBody of(ServingState state) {
      Optional<DecisionSummary> answer = state.answer();
      return new ServedBody(
          state.target().group(),
          state.target().app(),
          IdentityBody.of(state.target()),
          answer.map(last -> last.method().route().engine()).orElse(null),
          state.regime().label(),
          Nullables.orNull(state.quality().driftScore()),
          answer.map(DecisionSummary::fallback).orElse(null),
          state
              .load()
              .flatMap(DecisionSummary::slo)
              .map(SloStatus::budgetLeft)
              .filter(Double::isFinite)
              .orElse(null),
          answer.map(last -> last.stamp().now().toString()).orElse(null),
          state.openFailure().map(failure -> failure.stamp().now().toString()).orElse(null));
    }
  }

  static ServingsResponse of(Page.Part<ServingState> page) {
    return new ServingsResponse(page.entries().stream().map(ServedBody::of).toList(), page.next());
  }
}
