package io.productify.optimizer.api.serving;

import io.productify.optimizer.forecast.accuracy.ForecastQuality;
import io.productify.optimizer.forecast.accuracy.Regime;
import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.view.serving.ServingState;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Gives the reason for each value of a {@link ServingBody} that is null. */
final class UnknownReasons {

  /** Forecasts that must be compared with the load before their accuracy is known. */
  private static final int ENOUGH = 8;

  private UnknownReasons() {}

  static Map<String, String> of(ServingState state, Instant now) {
    Map<String, String> why = new LinkedHashMap<>();
    state.answer().ifPresentOrElse(answer -> plan(answer, now, why), () -> noAnswer(why));
    if (state.load().isEmpty()) {
      String noLoad =
          "no plan has used the load yet: the engine does not read it, or the request was late";
      List.of("service_level", "forecast_model", "replica", "series")
          .forEach(field -> why.put(field, noLoad));
    } else if (state.load().flatMap(DecisionSummary::slo).isEmpty()) {
      why.put("service_level", "no SLO is set: prices decide how much load is served");
    }
    if (state.regime() == Regime.UNKNOWN) {
      why.put("regime", "fewer than %d measurements of the load".formatted(ENOUGH));
    }
    drift(state.quality(), why);
    state.quality().horizons().forEach(at -> accuracy(at, why));
    if (state.answer().filter(last -> last.triggers().score().isPresent()).isEmpty()) {
      why.put("host_signal", "only the engines reactive and hybrid evaluate it");
    }
    return why;
  }

  private static void plan(DecisionSummary answer, Instant now, Map<String, String> why) {
    if (answer.countAt(now).isEmpty()) {
      why.put(
          "count_now",
          "the newest plan ended at %s, and there was no request since"
              .formatted(answer.validUntil()));
    }
  }

  private static void noAnswer(Map<String, String> why) {
    List.of("engine", "route", "last_plan", "count_now", "fallback")
        .forEach(field -> why.put(field, "no request for this application has been answered yet"));
  }

  private static void drift(ForecastQuality quality, Map<String, String> why) {
    String noModel = "no model forecasts this load";
    if (quality.modelsSince().isEmpty()) {
      why.put("drift.models_since", noModel);
      why.put("drift.score", noModel);
    } else if (quality.driftScore().isEmpty()) {
      why.put(
          "drift.score",
          "%d of %d forecasts since %s can be compared with the load"
              .formatted(
                  quality.judgedForDrift(),
                  ENOUGH,
                  Instant.ofEpochSecond(quality.modelsSince().getAsLong()).toString()));
    }
  }

  private static void accuracy(ForecastQuality.AtHorizon at, Map<String, String> why) {
    String field = "accuracy.horizons[%s]".formatted(at.horizon().label());
    if (at.steps().isEmpty()) {
      why.put(field + ".steps", "the plan is shorter, or ends at another horizon");
    }
    if (at.fittedError().isEmpty()) {
      why.put(
          field + ".fitted_mean_absolute_error",
          "no model forecasts this load, or its window is too short");
    }
    if (at.judged() < ENOUGH) {
      why.put(
          field,
          "%d of %d forecasts since the start can be compared with the load"
              .formatted(at.judged(), ENOUGH));
      return;
    }
    if (at.scaledError().isEmpty()) {
      why.put(field + ".mase", "the load does not change from step to step");
    }
    if (at.coverage().isEmpty()) {
      why.put(field + ".coverage", "fewer than %d steps had load".formatted(ENOUGH));
    }
  }
}
