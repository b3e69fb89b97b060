package io.productify.optimizer.app;

import io.productify.optimizer.app.config.OptimizerConfig;
import io.productify.optimizer.engine.EngineRegistry;
import io.productify.optimizer.engine.policy.PolicyCatalog;
import io.productify.optimizer.forecast.ensemble.EnsembleFitter;
import io.productify.optimizer.forecast.fit.FitCache;
import io.productify.optimizer.forecast.fit.FitListener;
import io.productify.optimizer.forecast.fit.LoadForecaster;
import io.productify.optimizer.forecast.fit.TreeCache;
import io.productify.optimizer.limits.PolicyResolver;
import io.productify.optimizer.metrics.prometheus.PrometheusMetricsSource;
import io.productify.optimizer.metrics.prometheus.PrometheusSettings;
import io.productify.optimizer.metrics.prometheus.PrometheusSignals;
import io.productify.optimizer.planning.Committer;
import io.productify.optimizer.planning.Decision;
import io.productify.optimizer.planning.DecisionListener;
import io.productify.optimizer.planning.PlanningDispatcher;
import io.productify.optimizer.planning.PlanningPipeline;
import io.productify.optimizer.planning.SignalCollector;
import io.productify.optimizer.request.DecisionStamp;
import io.productify.optimizer.request.PlanRequest;
import io.productify.optimizer.safety.SafetyShell;
import io.productify.optimizer.state.ApplicationRegistry;
import io.productify.optimizer.state.StateStore;
import io.vertx.mutiny.core.Vertx;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Plans one request at a past time with the stages of the service. It starts from nothing that the
 * service has learned, and records nothing.
 *
 * @param prometheus has the load of that time
 */
public record Replanner(OptimizerConfig config, PrometheusSettings prometheus) {

  private static final long LIMIT_MILLIS = 300_000;

  /**
   * Returns the decision.
   *
   * @throws java.util.concurrent.CompletionException if there is none; the cause has the reason
   */
  public Decision plan(PlanRequest request, DecisionStamp stamp) {
    Wiring wiring = new Wiring(config);
    Wiring.Threads threads = wiring.threads();
    Vertx vertx = Vertx.vertx();
    try (PrometheusMetricsSource load =
            new PrometheusMetricsSource(
                vertx, prometheus, PrometheusWiring.signals(config), () -> {});
        PrometheusSignals signals =
            new PrometheusSignals(vertx, prometheus, PrometheusWiring.signals(config), () -> {})) {
      return new PlanningDispatcher(
              pipeline(wiring, threads, load, signals),
              new PlanningDispatcher.Bounds(1, LIMIT_MILLIS),
              new PlanningDispatcher.Clocks(() -> stamp, System::nanoTime),
              threads.late())
          .answer(request)
          .toCompletableFuture()
          .join();
    } finally {
      wiring.close(threads);
      vertx.closeAndAwait();
    }
  }

  private PlanningPipeline pipeline(
      Wiring wiring,
      Wiring.Threads threads,
      PrometheusMetricsSource load,
      PrometheusSignals signals) {
    EngineRegistry engines = EngineWiring.registry(config, EngineWiring.freshForBacktest());
    SignalCollector cluster =
        new SignalCollector(
            signals,
            (policy, now) -> CompletableFuture.completedStage(Optional.empty()),
            new PolicyResolver(
                config.policyFile().map(PolicyFile::at).orElse(() -> PolicyCatalog.EMPTY),
                warning -> {}));
    FitListener ignored = new FitListener() {};
    TreeCache trees = new TreeCache(load, config.treeHistoryPoints(), Runnable::run, 1);
    EnsembleFitter fitter = new EnsembleFitter(ForecastWiring.settings(config), trees::treesFor);
    return wiring.pipeline(
        engines,
        wiring.collector(load, wiring.calendars(), cluster, wiring.objectives(signals)),
        new LoadForecaster(new FitCache(fitter, 1, ignored, System::nanoTime), ignored),
        new SafetyShell(engines.named("exact")),
        new Committer(
            Decision.Mode.SERVE,
            new DecisionListener() {},
            new ApplicationRegistry(1, StateStore.NONE)),
        threads);
  }
}
