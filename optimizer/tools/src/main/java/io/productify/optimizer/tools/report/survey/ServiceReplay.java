package io.productify.optimizer.tools.report.survey;

import io.productify.optimizer.forecast.Forecaster;
import io.productify.optimizer.forecast.ensemble.EnsembleFitter;
import io.productify.optimizer.forecast.ensemble.ForecastSettings;
import io.productify.optimizer.forecast.fit.FitCache;
import io.productify.optimizer.forecast.fit.FitListener;
import io.productify.optimizer.forecast.fit.LoadForecaster;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.simulation.service.PlayedTrace;
import io.productify.optimizer.simulation.service.Trace;
import io.productify.optimizer.tools.replay.Replay;
import io.productify.optimizer.tools.replay.Service;
import java.time.ZoneId;
import java.util.Map;

/**
 * Plays the load of a service to the real optimizer in the coarse simulation. A replica serves its
 * proven rate and not one request more, so the optimizer can find no capacity that the history does
 * not show.
 */
public record ServiceReplay(
    double provenRate, double serviceLevel, Limits limits, int startupSeconds, ZoneId zone) {

  private static final int STEP_SECONDS = ServiceHistory.STEP_SECONDS;

  /** Four hours, as in the service. */
  private static final int WINDOW_POINTS = 48;

  /**
   * A fit serves as many steps as in the service. There are no boosted trees, which would take most
   * of the time.
   */
  private static final int FIT_SECONDS = 20 * STEP_SECONDS;

  /** The history is read when the window no longer reaches it. */
  private static final Map<String, String> CONFIGURATION =
      Map.of("optimizer.history-refresh-seconds", Integer.toString(WINDOW_POINTS * STEP_SECONDS));

  /** Returns the replicas that serve in each step from the first played one on. */
  public int[] play(Trace load, int first) {
    // A plan sees the mean of the step before, which is as late as the rest of the startup time
    // would make it.
    int startupSteps = startupSeconds / STEP_SECONDS;
    Map<Parameter, Object> policy = Replay.Setup.rampFor(STEP_SECONDS);
    policy.put(Parameter.SERVICE_LEVEL, serviceLevel);
    policy.put(Parameter.STARTUP_DELAY, startupSteps);
    Replay.Setup setup =
        new Replay.Setup(
            STEP_SECONDS,
            startupSteps * STEP_SECONDS,
            limits,
            policy,
            Service.IDEAL,
            new Replay.Model(1, WINDOW_POINTS, true, zone, CONFIGURATION));

    Forecaster quick =
        new LoadForecaster(
            new FitCache(new EnsembleFitter(ForecastSettings.DEFAULT), FIT_SECONDS),
            new FitListener() {});
    return Replay.playAlone(new PlayedTrace("service", load, first, provenRate), setup, quick)
        .replicas();
  }

  /** Returns the replicas that are paid for in a step: also those that start for the next one. */
  double paid(int[] serving, int step) {
    int added = step + 1 < serving.length ? Math.max(0, serving[step + 1] - serving[step]) : 0;
    return serving[step] + (double) added * startupSeconds / STEP_SECONDS;
  }
}
