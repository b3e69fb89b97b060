package io.productify.optimizer.load;

import java.time.Instant;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Port: reads how replicas have answered, and the error budget that a team records. */
public interface ObjectiveSource {

  /** Reads the rate and the latency of a replica at a percentile. */
  CompletionStage<UsageHistory> latencies(ScalingTarget target, double percent, TimeGrid grid);

  /** Reads the rate of a replica, with its errors and response times, or the work of a queue. */
  CompletionStage<UsageHistory> outcomes(
      ScalingTarget target, Optional<LatencyObjective> latency, TimeGrid grid);

  /** Tells whether a series is named for the error budget. */
  boolean hasErrorBudgets();

  /** Reads the share of the error budget that is left; empty if there is none, or no answer. */
  CompletionStage<OptionalDouble> errorBudgetLeft(String app, Instant now);

  /** Says which histogram a target lacks, and how to mend it. */
  String missingHistogram(ScalingTarget target);

  /** Returns what runs a task when a first plan must go on without a history. */
  Executor patience();
}
