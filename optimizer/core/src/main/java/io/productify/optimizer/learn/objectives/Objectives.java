package io.productify.optimizer.learn.objectives;

import io.productify.optimizer.load.LatencyObjective;
import io.productify.optimizer.load.ScalingTarget;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The measurements for a team's own objectives: a latency, and an error budget that Sloth records.
 *
 * @param learned capacity of a replica within {@code latency_ms}; empty if it is not asked for, or
 *     not known yet
 * @param missingBound names the bound that the histogram lacks; unlike a doubt, it holds no count
 * @param budgetLeft share of the team's error budget that is left; empty if none is recorded
 * @param doubt why a replica may serve less than assumed; empty if there is no doubt
 */
public record Objectives(
    Optional<LearnedLatency> learned,
    Optional<String> missingBound,
    OptionalDouble budgetLeft,
    Optional<String> doubt) {

  public Optional<LatencyCapacity> capacity() {
    return learned.map(LearnedLatency::capacity);
  }

  /** Port: reads the objectives of an application. */
  @FunctionalInterface
  public interface Source {

    /** Has neither histograms nor budgets, like a recorded load. */
    Source NONE =
        (target, latency, known, now) ->
            latency.isPresent()
                ? CompletableFuture.failedStage(
                    new MissingHistogramException("a recorded load has none: remove latency_ms"))
                : CompletableFuture.completedStage(
                    new Objectives(
                        Optional.empty(),
                        Optional.empty(),
                        OptionalDouble.empty(),
                        Optional.empty()));

    /**
     * Reads without blocking the caller. The stage fails only with {@link
     * MissingHistogramException}.
     *
     * @param known what was learned at this latency: while a limit is kept, no slow answers show it
     */
    CompletionStage<Objectives> read(
        ScalingTarget target,
        Optional<LatencyObjective> latency,
        Optional<LearnedLatency> known,
        Instant now);

    /**
     * Estimates a capacity from the answers or the finished items of the last days; empty if they
     * show none, or are not read yet. The stage never fails.
     *
     * @param serviceLevel share of the requests that must not fail, percent
     */
    default CompletionStage<Optional<PastCapacity>> earlier(
        ScalingTarget target,
        double serviceLevel,
        Optional<LatencyObjective> latency,
        Instant now) {
      return CompletableFuture.completedStage(Optional.empty());
    }
  }

  /** Thrown if {@code latency_ms} is set for an application without a histogram. */
  public static final class MissingHistogramException extends RuntimeException {

    /**
     * @param remedy the end of the message, which says how to mend it
     */
    public MissingHistogramException(String remedy) {
      super("latency_ms needs a histogram of response times, and " + remedy);
    }
  }
}
