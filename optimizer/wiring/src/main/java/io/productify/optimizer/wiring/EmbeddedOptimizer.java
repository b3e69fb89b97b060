package io.productify.optimizer.wiring;

import io.productify.optimizer.adapters.prometheus.PrometheusMetricsSource;
import io.productify.optimizer.adapters.prometheus.PrometheusSignals;
import io.productify.optimizer.adapters.prometheus.client.QueryApi;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.SignalSettings;
import io.productify.optimizer.forecast.Forecaster;
import io.productify.optimizer.forecast.fit.FitListener;
import io.productify.optimizer.forecast.fit.LoadForecaster;
import io.productify.optimizer.forecast.fit.TreeCache;
import io.productify.optimizer.pipeline.Committer;
import io.productify.optimizer.pipeline.PlanningDispatcher;
import io.productify.optimizer.pipeline.PlanningPipeline;
import io.productify.optimizer.pipeline.SignalCollector;
import io.productify.optimizer.plan.request.DecisionStamp;
import io.productify.optimizer.plan.request.PlanningSettings;
import io.productify.optimizer.plan.safety.SafetyShell;
import io.productify.optimizer.time.Scheduler;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.eclipse.microprofile.context.spi.ContextManagerProvider;

/**
 * Builds the optimizer without its HTTP server, by the wiring of the service. It reads no nodes,
 * and its plans wait for their fits.
 *
 * @param connector reaches Prometheus, and has the scheduler that runs all stages
 * @param treeFits runs the fits of boosted trees
 */
public record EmbeddedOptimizer(
    OptimizerConfig config,
    PrometheusSettings prometheus,
    QueryApi.Connector connector,
    TreeCache.Runner treeFits) {

  static {
    // Without Quarkus, Mutiny registers this at its first use, and fails if two threads do so.
    ContextManagerProvider.instance();
  }

  /**
   * Starts an instance with empty caches.
   *
   * @param forecasts wraps the forecaster
   */
  public PlanningPipeline pipeline(
      PlanningSettings settings, Committer committer, UnaryOperator<Forecaster> forecasts) {
    Wiring wiring = new Wiring(config);
    ForecastWiring forecast = new ForecastWiring(config);
    Scheduler scheduler = connector.scheduler();
    SignalSettings names = PrometheusWiring.signals(config);
    PrometheusMetricsSource load = new PrometheusMetricsSource(connector, prometheus, names);
    PrometheusSignals signals = new PrometheusSignals(connector, prometheus, names);
    SignalCollector cluster =
        wiring.signalCollector(
            signals,
            (policy, now) -> CompletableFuture.completedStage(Optional.empty()),
            warning -> {});
    FitListener ignored = new FitListener() {};
    return wiring.pipelineOn(
        scheduler.after(Duration.ZERO),
        settings,
        wiring.collector(load, wiring.calendars(), cluster, wiring.objectives(signals)),
        forecasts.apply(
            new LoadForecaster(forecast.fits(ignored, load, treeFits, scheduler), ignored)),
        new SafetyShell(settings.engines().named("exact")),
        committer);
  }

  /** Returns a dispatcher with the configured limits. */
  public PlanningDispatcher dispatcher(PlanningPipeline pipeline, Supplier<DecisionStamp> stamps) {
    return new PlanningDispatcher(
        pipeline,
        new Wiring(config).bounds(),
        new PlanningDispatcher.Clocks(stamps, connector.scheduler()),
        pipeline.compute());
  }
}
