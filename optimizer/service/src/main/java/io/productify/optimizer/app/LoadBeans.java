package io.productify.optimizer.app;

import io.productify.optimizer.adapters.prometheus.PrometheusLoads;
import io.productify.optimizer.adapters.prometheus.PrometheusPodLoads;
import io.productify.optimizer.adapters.prometheus.client.Endpoint;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.load.fleet.PodLoads;
import io.productify.optimizer.load.source.FoundLoad;
import io.productify.optimizer.load.source.LoadSources;
import io.productify.optimizer.view.advice.Platform;
import io.productify.optimizer.wiring.PrometheusWiring;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import io.quarkus.runtime.Startup;
import io.vertx.mutiny.core.Vertx;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Builds the load sources, and the search for loads that the console shows. */
@Singleton
record LoadBeans(OptimizerConfig config) {

  /** A query over all applications takes longer than that of a plan, and no plan waits for it. */
  private static final int SEARCH_TIMEOUT_MS = 8000;

  @Produces
  @Singleton
  LoadSources sources() {
    return PrometheusWiring.loadSources(config);
  }

  @Produces
  @Singleton
  @Startup
  Platform platform() {
    return Platform.of("optimizer.platform", config.platform());
  }

  @Produces
  @Singleton
  FoundLoad.Finder finder(Vertx vertx) {
    if (config.onlyTestData()) {
      return now -> CompletableFuture.completedStage(List.of());
    }
    PrometheusSettings settings = PrometheusWiring.prometheus(config);
    Endpoint plans = settings.endpoint();
    Endpoint patient = plans.at(plans.url(), Math.max(SEARCH_TIMEOUT_MS, plans.timeoutMs()));
    return new PrometheusLoads(
        vertx, new PrometheusSettings(patient, settings.window(), settings.series()));
  }

  @Produces
  @Singleton
  PodLoads podLoads(Vertx vertx) {
    return config.onlyTestData()
        ? (namespace, pods, now) -> CompletableFuture.completedStage(Map.of())
        : new PrometheusPodLoads(vertx, PrometheusWiring.prometheus(config));
  }

  void close(@Disposes PodLoads pods) {
    if (pods instanceof PrometheusPodLoads loads) {
      loads.close();
    }
  }

  void close(@Disposes FoundLoad.Finder finder) {
    if (finder instanceof PrometheusLoads loads) {
      loads.close();
    }
  }
}
