package io.productify.optimizer.telemetry;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.productify.optimizer.forecast.fit.Fallback;
import io.productify.optimizer.forecast.fit.FitListener;
import io.productify.optimizer.forecast.fit.RefitReason;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Arrays;
import org.jboss.logging.Logger;

/** Metrics of model fits: their number by reason, their duration, and the use of kept models. */
@Singleton
class FitMetrics implements FitListener {

  private static final Logger LOG = Logger.getLogger(FitMetrics.class);

  private static final Duration[] BUCKETS = {
    Duration.ofMillis(1),
    Duration.ofMillis(3),
    Duration.ofMillis(10),
    Duration.ofMillis(30),
    Duration.ofMillis(100),
    Duration.ofMillis(300)
  };

  private final MeterRegistry meters;
  private final Counter hits;
  private final Timer duration;

  FitMetrics(MeterRegistry meters) {
    this.meters = meters;
    hits =
        Counter.builder("pfy_optimizer_fit_cache_hits")
            .description("forecasts with a model that was already fitted")
            .register(meters);
    Arrays.stream(RefitReason.values()).forEach(this::fits);
    Arrays.stream(Fallback.values()).forEach(this::fallbacks);
    duration =
        Timer.builder("pfy_optimizer_fit")
            .description("duration of a fit")
            .serviceLevelObjectives(BUCKETS)
            .register(meters);
  }

  private Counter fits(RefitReason reason) {
    return Counter.builder("pfy_optimizer_fits")
        .description("model fits, by reason")
        .tag("reason", reason.label())
        .register(meters);
  }

  private Counter fallbacks(Fallback fallback) {
    return Counter.builder("pfy_optimizer_forecast_fallbacks")
        .description("forecasts by persistence instead of a model, by reason")
        .tag("reason", fallback.label())
        .register(meters);
  }

  @Override
  public void reused() {
    hits.increment();
  }

  @Override
  public void fitted(RefitReason reason, double millis) {
    fits(reason).increment();
    duration.record(Duration.ofNanos(Math.round(millis * 1e6)));
  }

  @Override
  public void failed(RuntimeException cause) {
    LOG.error("a forecast failed, so the load is assumed to stay as it is", cause);
  }

  @Override
  public void fellBack(Fallback fallback) {
    fallbacks(fallback).increment();
  }
}
