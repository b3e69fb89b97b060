package io.productify.optimizer.forecast.fit;

import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.forecast.ForecastTask;
import io.productify.optimizer.forecast.Forecaster;
import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.forecast.Persistence;
import io.productify.optimizer.load.ScalingTarget;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Forecasts the load of an application with its fitted models. If no model can be used, it
 * forecasts that the load stays as it is, and names the reason. Thread-safe.
 */
public final class LoadForecaster implements Forecaster {

  /** A window with fewer observations is not modelled. */
  private static final int MIN_OBSERVATIONS = 8;

  private static final double LARGEST_GAP_SHARE = 0.5;

  private final FitCache fits;
  private final Function<ForecastTask, Optional<CachedFit>> fitting;
  private final FitListener listener;
  private final Persistence persistence = new Persistence();

  /**
   * @param fits cache of fitted models
   * @param listener receives failures and fallbacks
   */
  public LoadForecaster(FitCache fits, FitListener listener) {
    this.fits = fits;
    this.fitting = task -> Optional.of(fits.fitFor(task));
    this.listener = listener;
  }

  /** Creates a forecaster that leaves the fits to a thread. */
  public LoadForecaster(FitCache fits, FitListener listener, Executor thread) {
    this.fits = fits;
    this.fitting = new BackgroundFits(fits, thread, listener)::fitFor;
    this.listener = listener;
  }

  @Override
  public Forecast forecast(ForecastTask asked) {
    EventScaling events = new EventScaling(asked.past().calendar());
    ForecastTask task = events.usual(asked.with(asked.load().fromFirstSample(), asked.past()));
    Forecast usual = unfit(task).map(why -> hold(task, why)).orElseGet(() -> model(task));
    return events.withEvents(usual, task.load().grid());
  }

  @Override
  public void expire(ScalingTarget target) {
    fits.expire(target);
  }

  private static Optional<Fallback> unfit(ForecastTask task) {
    return task.quality().allowsFit() ? tooLittle(task.load()) : Optional.of(Fallback.DOUBT);
  }

  private static Optional<Fallback> tooLittle(LoadWindow load) {
    int observations = load.observations();
    if (observations < MIN_OBSERVATIONS) {
      return Optional.of(Fallback.TOO_SHORT);
    }
    boolean gaps = observations < (1 - LARGEST_GAP_SHARE) * load.length();
    return gaps ? Optional.of(Fallback.GAPS) : Optional.empty();
  }

  /** A failing model does not fail the request, because persistence still works. */
  private Forecast model(ForecastTask task) {
    try {
      Optional<CachedFit> ready = fitting.apply(task);
      if (ready.isEmpty()) {
        return hold(task, Fallback.PENDING);
      }
      CachedFit fit = ready.get();
      if (unproven(fit)) {
        return hold(task, Fallback.NOT_BETTER);
      }
      Forecast forecast = fit.fitted().forecast(task);
      return finite(forecast) ? forecast.with(fitted(fit, task)) : hold(task, Fallback.FAILED);
    } catch (RuntimeException e) {
      listener.failed(e);
      return hold(task, Fallback.FAILED);
    }
  }

  private static Forecast.Fitted fitted(CachedFit fit, ForecastTask task) {
    return new Forecast.Fitted(
        fit.sinceEpochSecond(), fit.fitted().meanAbsoluteErrors(task.wanted().horizonSteps()));
  }

  /** The window of the fit decides, not the current one, which may be longer. */
  private static boolean unproven(CachedFit fit) {
    return !fit.fitted().judged() || (fit.window().few() && !fit.fitted().beatsPersistence());
  }

  private static boolean finite(Forecast forecast) {
    return Arrays.stream(forecast.mean()).allMatch(Double::isFinite)
        && Arrays.stream(forecast.scenarios())
            .allMatch(step -> Arrays.stream(step).allMatch(Double::isFinite));
  }

  private Forecast hold(ForecastTask task, Fallback why) {
    listener.fellBack(why);
    Forecast held = persistence.forecast(task);
    return new Forecast(
        held.mean(),
        held.upper(),
        held.scenarios(),
        new Forecast.Model(held.model().name(), why.explanation()));
  }
}
