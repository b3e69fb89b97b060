package io.productify.optimizer.wiring;

import io.productify.optimizer.adapters.prometheus.client.QueryApi;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.time.SystemScheduler;
import io.productify.optimizer.forecast.fit.TreeCache;
import io.productify.optimizer.pipeline.Committer;
import io.productify.optimizer.pipeline.Decision;
import io.productify.optimizer.pipeline.DecisionListener;
import io.productify.optimizer.pipeline.PlanningDispatcher;
import io.productify.optimizer.pipeline.PlanningPipeline;
import io.productify.optimizer.plan.request.DecisionStamp;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.state.ApplicationRegistry;
import io.productify.optimizer.state.StateStore;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import io.vertx.mutiny.core.Vertx;
import java.util.function.UnaryOperator;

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
    Vertx vertx = Vertx.vertx();
    try {
      PlanningPipeline pipeline =
          new EmbeddedOptimizer(
                  config,
                  prometheus,
                  QueryApi.Connector.http(vertx, () -> {}),
                  TreeCache.Runner.on(Runnable::run))
              .pipeline(
                  new Wiring(config)
                      .settings(EngineWiring.registry(config, EngineWiring.freshForBacktest())),
                  new Committer(
                      Decision.Mode.SERVE,
                      new DecisionListener() {},
                      new ApplicationRegistry(1, StateStore.NONE)),
                  UnaryOperator.identity());
      return new PlanningDispatcher(
              pipeline,
              new PlanningDispatcher.Bounds(1, LIMIT_MILLIS),
              new PlanningDispatcher.Clocks(() -> stamp, SystemScheduler.DEFAULT),
              pipeline.compute())
          .answer(request)
          .toCompletableFuture()
          .join();
    } finally {
      vertx.closeAndAwait();
    }
  }
}
