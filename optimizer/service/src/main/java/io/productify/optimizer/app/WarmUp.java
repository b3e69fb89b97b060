package io.productify.optimizer.app;

import io.productify.optimizer.api.plan.DryRuns;
import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.load.MetricsSource.MetricsQuery;
import io.productify.optimizer.load.MetricsSource.MetricsReading;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.pipeline.PlanningDispatcher;
import io.productify.optimizer.wiring.PrometheusWiring;
import io.productify.optimizer.wiring.Secrets;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Prepares the service at the start. All parts are built, so that an invalid configuration stops
 * the start. One query and some dry runs open connections and load classes, so that the first
 * request is fast.
 *
 * @param everything injected only to build it with all its parts
 */
@Singleton
record WarmUp(PlanningDispatcher everything, MetricsSource source) {

  private static final Logger LOG = Logger.getLogger(WarmUp.class);

  void start(@Observes StartupEvent started, Clock clock, OptimizerConfig config, DryRuns dryRuns) {
    if (Secrets.tokens(config).get().isEmpty()) {
      LOG.warn(
          "neither optimizer.token nor optimizer.token-file is set: every request to a protected"
              + " route is answered 401");
    }
    PrometheusWiring.window(config).staleness(config.stalenessSeconds()).ifPresent(LOG::warn);
    ScalingTarget nobody = ScalingTarget.of("-", "-", "-");
    CompletionStage<MetricsReading> read =
        source.read(new MetricsQuery(nobody, 1, clock.instant()));
    read.whenComplete((reading, failure) -> tell(config, failure));
    // Without background fits, a first plan is slow in any case.
    if (config.backgroundFits()) {
      dryRuns.run(clock.instant());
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
}
