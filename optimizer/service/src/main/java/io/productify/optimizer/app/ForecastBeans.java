package io.productify.optimizer.app;

import io.productify.optimizer.forecast.Forecaster;
import io.productify.optimizer.forecast.fit.FitCache;
import io.productify.optimizer.forecast.fit.FitListener;
import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.time.Scheduler;
import io.productify.optimizer.wiring.ForecastWiring;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;

/** The beans of the forecast. */
@ApplicationScoped
class ForecastBeans {

  private final ForecastWiring wiring;

  ForecastBeans(OptimizerConfig config) {
    this.wiring = new ForecastWiring(config);
  }

  @Produces
  @Singleton
  FitCache fits(FitListener listener, MetricsSource source, Scheduler scheduler) {
    return wiring.fits(listener, source, wiring.treeFits(), scheduler);
  }

  @Produces
  @Singleton
  Forecaster forecaster(FitCache fits, FitListener listener) {
    return wiring.forecaster(fits, listener);
  }
}
