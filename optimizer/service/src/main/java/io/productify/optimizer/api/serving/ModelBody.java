package io.productify.optimizer.api.serving;

import io.productify.optimizer.forecast.ensemble.FittedEnsemble;
import io.productify.optimizer.forecast.fit.CachedFit;
import io.productify.optimizer.forecast.sarimax.SarimaxFit;
import io.productify.optimizer.forecast.sarimax.SeasonalOrder;
import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.view.serving.ServingState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The fitted models of one application. The values of the SARIMAX model are on the transformed
 * scale, and null if it could not be fitted.
 *
 * @param forecastModel model of the newest forecast; null if there was none yet
 * @param order p, d, q
 * @param seasonalOrder P, D, Q and the period in steps
 * @param regressors regressors of the SARIMAX model for days and weeks
 * @param observations samples in the window that are not missing
 * @param logLikelihood log-likelihood of the window under the SARIMAX model
 * @param aic Akaike information criterion of the SARIMAX model
 * @param residualStandardDeviation standard deviation of the SARIMAX model's innovations
 * @param converged whether the parameter search converged
 */
public record ModelBody(
    String group,
    String app,
    ServingBody.@Nullable ModelServed forecastModel,
    int @Nullable [] order,
    int @Nullable [] seasonalOrder,
    List<String> regressors,
    int observations,
    @Nullable Double logLikelihood,
    @Nullable Double aic,
    @Nullable Double residualStandardDeviation,
    @Nullable Boolean converged,
    FitBody fit,
    SeasonBody season,
    List<MemberBody> members) {

  private static final int[] HORIZONS = {1, 4, 20};

  /**
   * A fit.
   *
   * @param fittedAt time of the last point in the window
   * @param expiresAt time of the next fit at the latest
   */
  public record FitBody(double milliseconds, String fittedAt, String expiresAt, String reason) {

    static FitBody of(CachedFit fit) {
      return new FitBody(
          fit.millis(),
          Instant.ofEpochSecond(fit.window().endEpochSecond()).toString(),
          Instant.ofEpochSecond(fit.expiresEpochSecond()).toString(),
          fit.reason().label());
    }
  }

  /**
   * The daily and weekly pattern of the load.
   *
   * @param scale transformation of the load before the fit
   * @param dailyHarmonics harmonics of the daily pattern; 0 if there is none
   * @param weeklyHarmonics harmonics of the weekly pattern; 0 if there is none
   * @param explained share of the history's variance that the pattern explains, 0 to 1
   * @param coefficient strength of the pattern in the window, 0 to 1.2
   */
  public record SeasonBody(
      String scale, int dailyHarmonics, int weeklyHarmonics, double explained, double coefficient) {

    static SeasonBody of(FittedEnsemble fitted) {
      return new SeasonBody(
          fitted.scale().name().toLowerCase(Locale.ROOT),
          fitted.profile().dailyHarmonics(),
          fitted.profile().weeklyHarmonics(),
          fitted.profile().explained(),
          fitted.profileCoefficient());
    }
  }

  /**
   * One model of the ensemble.
   *
   * @param weight weight for each horizon in steps, 0 to 1
   * @param meanAbsoluteError mean absolute error for each horizon in steps, requests per second;
   *     null if there are too few values
   */
  public record MemberBody(
      String name, Map<String, Double> weight, Map<String, @Nullable Double> meanAbsoluteError) {}

  static ModelBody of(CachedFit cached, Optional<ServingState> state) {
    FittedEnsemble fitted = cached.fitted();
    @Nullable SarimaxFit sarimax = fitted.sarimax().orElse(null);
    return new ModelBody(
        cached.target().group(),
        cached.target().app(),
        state
            .flatMap(ServingState::load)
            .flatMap(DecisionSummary::load)
            .flatMap(DecisionSummary.Load::model)
            .map(ServingBody.ModelServed::of)
            .orElse(null),
        sarimax == null ? null : order(sarimax),
        sarimax == null ? null : seasonalOrder(sarimax),
        regressors(fitted),
        cached.window().observations(),
        sarimax == null ? null : sarimax.logLikelihood(),
        sarimax == null ? null : sarimax.criteria().aic(),
        sarimax == null ? null : sarimax.residualDeviation(),
        sarimax == null ? null : sarimax.converged(),
        FitBody.of(cached),
        SeasonBody.of(fitted),
        members(fitted));
  }

  private static int[] order(SarimaxFit fit) {
    return new int[] {fit.order().p(), fit.order().d(), fit.order().q()};
  }

  private static int[] seasonalOrder(SarimaxFit fit) {
    SeasonalOrder seasonal = fit.order().seasonal();
    return new int[] {seasonal.p(), seasonal.d(), seasonal.q(), seasonal.period()};
  }

  private static List<String> regressors(FittedEnsemble fitted) {
    return fitted.seasonal().isEmpty()
        ? List.of()
        : List.of(fitted.profileCoefficient() > 0 ? "profile" : "fourier");
  }

  private static List<MemberBody> members(FittedEnsemble fitted) {
    List<MemberBody> members = new ArrayList<>();
    List<String> names = fitted.memberNames();
    for (int member = 0; member < names.size(); member++) {
      Map<String, Double> weights = new LinkedHashMap<>();
      Map<String, @Nullable Double> errors = new LinkedHashMap<>();
      for (int horizon : HORIZONS) {
        double error = fitted.replayErrors(horizon)[member];
        weights.put(String.valueOf(horizon), fitted.weights(horizon)[member]);
        errors.put(String.valueOf(horizon), Double.isNaN(error) ? null : error);
      }
      members.add(new MemberBody(names.get(member), weights, errors));
    }
    return members;
  }
}
