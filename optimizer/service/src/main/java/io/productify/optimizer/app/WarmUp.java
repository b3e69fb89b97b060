package io.productify.optimizer.app;

import io.productify.optimizer.api.plan.DryRuns;
import io.productify.optimizer.forecast.ForecastTask;
import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.forecast.ensemble.EnsembleFitter;
import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.load.MetricsSource.MetricsQuery;
import io.productify.optimizer.load.MetricsSource.MetricsReading;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.pipeline.PlanningDispatcher;
import io.productify.optimizer.wiring.ForecastWiring;
import io.productify.optimizer.wiring.PrometheusWiring;
import io.productify.optimizer.wiring.Secrets;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Prepares the service at the start. All parts are built, so that an invalid configuration stops
 * the start. One query, some model fits and two dry runs open connections and load classes, so that
 * the first request is fast.
 *
 * @param everything injected only to build it with all its parts
 */
@Singleton
record WarmUp(PlanningDispatcher everything, MetricsSource source, PlanningBeans.Threads threads) {

  private static final Logger LOG = Logger.getLogger(WarmUp.class);

  /** Enough fits for the JIT compiler, within half a second. */
  private static final int FITS = 20;

  private static final long FITTING_NANOS = 500_000_000;

  private static final int POINTS = 960;
  private static final int HORIZON_STEPS = 41;

  void start(@Observes StartupEvent started, Clock clock, OptimizerConfig config, DryRuns dryRuns) {
    if (Secrets.tokens(config).get().isEmpty()) {
      LOG.warn(
          "neither optimizer.token nor optimizer.token-file is set: every request to a protected"
              + " route is answered 401");
    }
    PrometheusWiring.window(config).staleness(config.stalenessSeconds()).ifPresent(LOG::warn);
    threads.compute().execute(() -> forecastNothing(config));
    ScalingTarget nobody = ScalingTarget.of("-", "-", "-");
    CompletionStage<MetricsReading> read =
        source.read(new MetricsQuery(nobody, 1, clock.instant()));
    read.whenComplete((reading, failure) -> tell(config, failure));
    // Without background fits, a first plan is slow in any case.
    if (config.backgroundFits()) {
      dryRuns.run();
    }
  }

  private static void tell(OptimizerConfig config, @Nullable Throwable failure) {
    String from =
        config.onlyTestData() ? "recorded load" : "Prometheus at " + config.prometheusUrl();
    if (failure == null) {
      LOG.infof("%s answers", from);
    } else {
      Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
      LOG.infof("%s does not respond yet: %s", from, cause == null ? failure : cause.getMessage());
    }
  }

  /** Fits models to an artificial load, because the first fits after the start are slow. */
  private static void forecastNothing(OptimizerConfig config) {
    EnsembleFitter fitter = new EnsembleFitter(ForecastWiring.settings(config));
    double[] rates = new double[POINTS];
    for (int i = 0; i < POINTS; i++) {
      rates[i] = 100 + 40 * Math.sin(i / 150.0) + i % 7;
    }
    ForecastTask task =
        new ForecastTask(
            ScalingTarget.of("-", "-", "-"),
            new LoadWindow(new TimeGrid(0, 15, POINTS), rates),
            ForecastTask.Past.NONE,
            new ForecastTask.Wanted(HORIZON_STEPS, 0.9));
    long start = System.nanoTime();
    for (int i = 0; i < FITS && System.nanoTime() - start < FITTING_NANOS; i++) {
      fitter.fit(task, Optional.empty()).forecast(task);
    }
  }
}
