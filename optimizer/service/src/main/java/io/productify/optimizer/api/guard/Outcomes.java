package io.productify.optimizer.api.guard;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.inject.Singleton;

/** Counts requests by outcome: {@code pfy_optimizer_requests_total{outcome}}. */
@Singleton
public record Outcomes(MeterRegistry meters) {

  /**
   * Counts one request.
   *
   * @param outcome planned, fallback or the error code
   */
  public void count(String outcome) {
    Counter.builder("pfy_optimizer_requests")
        .description("planning requests by outcome")
        .tag("outcome", outcome.replace(' ', '_'))
        .register(meters)
        .increment();
  }

  /** Counts samples of a check that were null or not finite. */
  public void countDroppedSamples(int samples) {
    Counter.builder("pfy_optimizer_samples_dropped")
        .description("samples of checks that were null or not finite")
        .register(meters)
        .increment(samples);
  }
}
