package io.productify.optimizer.adapters.prometheus;

import io.productify.optimizer.adapters.prometheus.settings.SignalSeries;
import io.productify.optimizer.adapters.prometheus.settings.SignalSettings;
import io.productify.optimizer.load.LatencyObjective;
import io.productify.optimizer.load.ObjectiveSource;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.UsageHistory;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Reads the histories of answers, and a team's error budget, from Prometheus. */
public record PrometheusObjectives(PrometheusSignals signals, SignalSettings names)
    implements ObjectiveSource {

  @Override
  public CompletionStage<UsageHistory> latencies(
      ScalingTarget target, double percent, TimeGrid grid) {
    return signals.answers(
        target, queries -> queries.latencies(target, grid.stepSeconds(), percent), grid);
  }

  @Override
  public CompletionStage<UsageHistory> outcomes(
      ScalingTarget target, Optional<LatencyObjective> latency, TimeGrid grid) {
    return signals.answers(
        target, queries -> queries.outcomes(target, grid.stepSeconds(), latency), grid);
  }

  @Override
  public boolean hasErrorBudgets() {
    return !names.nameOf(SignalSeries.ERROR_BUDGET).isEmpty();
  }

  @Override
  public CompletionStage<OptionalDouble> errorBudgetLeft(String app, Instant now) {
    return signals.errorBudgetLeft(app, now);
  }

  @Override
  public String missingHistogram(ScalingTarget target) {
    return names.missingHistogram(target.identity().loadOrDefault());
  }

  @Override
  public Executor patience() {
    return signals.patience();
  }
}
