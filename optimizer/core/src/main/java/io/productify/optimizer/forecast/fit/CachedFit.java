package io.productify.optimizer.forecast.fit;

import io.productify.optimizer.forecast.ForecastTask;
import io.productify.optimizer.forecast.LoadHistory;
import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.forecast.ensemble.FittedEnsemble;
import io.productify.optimizer.load.ScalingTarget;
import java.util.Optional;

/**
 * The fitted models of one application.
 *
 * @param target the application
 * @param fitted its models
 * @param window the window that they were fitted on
 * @param reason why they were fitted
 * @param millis time that the fit took, milliseconds
 * @param sinceEpochSecond time of the last fit for another reason than age or horizon: the load has
 *     been the same since then
 */
public record CachedFit(
    ScalingTarget target,
    FittedEnsemble fitted,
    Window window,
    RefitReason reason,
    double millis,
    long sinceEpochSecond) {

  /** Seconds after which a fit is replaced. */
  public static final int LIFETIME_SECONDS = 300;

  /** Growth of the number of samples that calls for a new fit. */
  private static final double GROWTH = 1.5;

  /** With so few samples a model is used only if it is better than persistence. */
  private static final int FEW_OBSERVATIONS = 20;

  /** Samples whose mean is the level of a load. */
  private static final int LEVEL_OBSERVATIONS = 10;

  /**
   * Relative change of the level that calls for a new fit. The change must also be larger than the
   * usual change from sample to sample, so that a load of a few requests does not cause new fits.
   */
  private static final double LEVEL_TOLERANCE = 0.5;

  /**
   * The window of a fit.
   *
   * @param endEpochSecond time of its last point: the time of the fit
   * @param stepSeconds its step
   * @param observations samples that were not missing
   * @param level mean of its last ten, requests per second, at least 0
   * @param scatter mean change from one sample to the next, requests per second, at least 0
   */
  public record Window(
      long endEpochSecond, int stepSeconds, int observations, double level, double scatter) {

    static Window of(LoadWindow load) {
      return new Window(
          load.grid().endEpochSecond(),
          load.grid().stepSeconds(),
          load.observations(),
          Math.max(0, load.recentMean(LEVEL_OBSERVATIONS)),
          load.meanChange());
    }

    /** Tells whether a model is used only if it is better than persistence. */
    boolean few() {
      return observations <= FEW_OBSERVATIONS;
    }
  }

  /** Returns the UTC epoch second from which on the fit is too old. */
  public long expiresEpochSecond() {
    return window.endEpochSecond() + LIFETIME_SECONDS;
  }

  /** Tells whether it can forecast for a task, though a new fit may do so better. */
  boolean serves(ForecastTask task) {
    return task.load().grid().stepSeconds() == window.stepSeconds()
        && task.wanted().horizonSteps() <= fitted.reachSteps()
        && !lacksHistoryOf(task);
  }

  /** Tells whether it was made before the days of a task's history had been read. */
  boolean lacksHistoryOf(ForecastTask task) {
    LoadHistory history = task.past().history();
    return fitted.history().isEmpty()
        && (long) history.length() * history.stepSeconds() >= LocalCalendar.DAY_SECONDS;
  }

  /** Returns why the fit cannot be used for a window; empty if it can. */
  Optional<RefitReason> reasonToRefit(LoadWindow load, int lifetimeSeconds) {
    Window now = Window.of(load);
    if (now.stepSeconds() != window.stepSeconds()) {
      return Optional.of(RefitReason.STEP);
    }
    // A window much older than the fit's own means that the clock was set back.
    if (now.endEpochSecond() >= window.endEpochSecond() + lifetimeSeconds
        || now.endEpochSecond() < window.endEpochSecond() - LIFETIME_SECONDS) {
      return Optional.of(RefitReason.AGE);
    }
    if (now.observations() >= GROWTH * window.observations() || (window.few() && !now.few())) {
      return Optional.of(RefitReason.GROWTH);
    }
    double moved = Math.abs(now.level() - window.level());
    return moved > Math.max(LEVEL_TOLERANCE * window.level(), window.scatter())
        ? Optional.of(RefitReason.LEVEL)
        : Optional.empty();
  }
}
