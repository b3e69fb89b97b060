package io.productify.optimizer.pipeline;

import io.productify.optimizer.load.NotReadYetException;
import io.productify.optimizer.plan.request.Commands;
import io.productify.optimizer.plan.request.DecisionStamp;
import io.productify.optimizer.plan.request.LateException;
import io.productify.optimizer.plan.request.OverloadedException;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.request.PlanningContext;
import io.productify.optimizer.plan.request.StageTimer;
import io.productify.optimizer.time.Scheduler;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Runs requests through the pipeline. Equal concurrent requests share one answer, the number of
 * concurrent requests is limited, and a request that exceeds its time limit gets the current count.
 */
public final class PlanningDispatcher {

  private final PlanningPipeline pipeline;
  private final Bounds bounds;
  private final Clocks clocks;
  private final Executor late;
  private Recorder recorder = Recorder.NONE;
  private Supplier<Commands> commands = () -> Commands.NONE;
  private final ConcurrentHashMap<PlanRequest, CompletableFuture<Decision>> underWay =
      new ConcurrentHashMap<>();
  private final AtomicInteger admitted = new AtomicInteger();

  /**
   * Limits on requests.
   *
   * @param maxUnderWay most concurrent requests, queued ones included, at least 1
   * @param timeLimitMillis time limit of a request, milliseconds, at least 1
   */
  public record Bounds(int maxUnderWay, long timeLimitMillis) {

    public Bounds {
      if (maxUnderWay < 1) {
        throw new IllegalArgumentException(
            "optimizer.max-queued-requests must be at least 1, was " + maxUnderWay);
      }
      if (timeLimitMillis < 1) {
        throw new IllegalArgumentException(
            "optimizer.request-timeout-ms must be at least 1, was " + timeLimitMillis);
      }
    }
  }

  /**
   * Sources of time and of decision ids.
   *
   * @param stamps gives each decision its time and id
   * @param scheduler ends a request at its time limit
   */
  public record Clocks(Supplier<DecisionStamp> stamps, Scheduler scheduler) {}

  /**
   * @param pipeline answers the requests
   * @param bounds limits on requests
   * @param clocks time and decision ids
   * @param late thread for the answers to late requests, since the planning threads may all be busy
   */
  public PlanningDispatcher(
      PlanningPipeline pipeline, Bounds bounds, Clocks clocks, Executor late) {
    this.pipeline = pipeline;
    this.bounds = bounds;
    this.clocks = clocks;
    this.late = late;
  }

  /** Returns a new dispatcher whose requests pass a recorder. */
  public PlanningDispatcher through(Recorder inputs) {
    return with(inputs, commands);
  }

  /** Returns a new dispatcher that applies the commands of operators to each request. */
  public PlanningDispatcher obeying(Supplier<Commands> inForce) {
    return with(recorder, inForce);
  }

  private PlanningDispatcher with(Recorder inputs, Supplier<Commands> inForce) {
    PlanningDispatcher other = new PlanningDispatcher(pipeline, bounds, clocks, late);
    other.recorder = inputs;
    other.commands = inForce;
    return other;
  }

  /** Answers a request that arrives now. */
  public CompletionStage<Decision> answer(PlanRequest request) {
    return answer(request, clocks.scheduler().nanoTime());
  }

  /**
   * Answers a request, together with an equal one if that is not finished yet.
   *
   * @param arrivedNanos time of its arrival on this dispatcher's clock; its time limit starts there
   * @return fails as {@link PlanningPipeline#plan} does
   * @throws OverloadedException if there are too many concurrent requests
   * @throws io.productify.optimizer.plan.engine.UnknownEngineException for an unknown engine
   */
  public CompletionStage<Decision> answer(PlanRequest request, long arrivedNanos) {
    PlanRequest key = request.withoutSamples();
    CompletableFuture<Decision> answer =
        underWay.computeIfAbsent(key, k -> begin(request, arrivedNanos));
    // A caller that hangs up cancels its stage, whose action then never runs. So it gets a copy.
    return answer.whenComplete((plan, failure) -> underWay.remove(key, answer)).copy();
  }

  /** Returns the number of concurrent requests; equal ones count as one. */
  public int underWay() {
    return admitted.get();
  }

  /** Returns the time limit of a request, counted from its arrival. */
  public Duration timeLimit() {
    return Duration.ofMillis(bounds.timeLimitMillis());
  }

  private CompletableFuture<Decision> begin(PlanRequest request, long arrivedNanos) {
    StageTimer timer =
        new StageTimer(clocks.scheduler()::nanoTime, arrivedNanos, bounds.timeLimitMillis());
    DecisionStamp stamp = clocks.stamps().get();
    PlanRequest commanded = commands.get().applyTo(request, stamp.now());
    PlanningContext context = pipeline.settings().context(commanded, stamp, timer);
    admit(context);
    CompletableFuture<Decision> planned =
        CompletableFuture.completedFuture(context)
            .thenCompose(asked -> recorder.plan(pipeline, asked))
            .whenComplete((plan, failure) -> admitted.decrementAndGet());
    return clocks
        .scheduler()
        .within(Duration.ofMillis(Math.max(0, timer.remainingMillis())), planned.copy())
        .exceptionallyCompose(failure ->
            // A plan that is being committed is the answer, also if the time is up meanwhile.
            failure instanceof TimeoutException && !context.timer().claimAnswer()
                ? planned.exceptionallyCompose(own -> lateOrFailedAsync(context, own))
                : lateOrFailedAsync(context, failure))
        .exceptionallyCompose(failure ->
            commanded.equals(request)
                ? CompletableFuture.failedFuture(failure)
                : heldOrFailed(context, failure))
        .thenCompose(pipeline.committer()::flush);
  }

  /**
   * An error would not tell the caller of a command, so it would go on raising the count to the
   * floors that it has kept. The failure is in the log already.
   */
  private static CompletableFuture<Decision> heldOrFailed(
      PlanningContext context, Throwable failure) {
    boolean observed = context.request().reported().observed();
    if (context.request().options().dryRun()
        || !(observed || context.parameters().pause().stopsScaleUps(context.now()))) {
      return CompletableFuture.failedFuture(failure);
    }
    String cause =
        Failure.of(Objects.requireNonNullElse(failure.getCause(), failure)).explanation();
    Decision held = Decision.holding(context, count -> "%s, holding %d".formatted(cause, count));
    return CompletableFuture.completedFuture(observed ? held.observed() : held);
  }

  private void admit(PlanningContext context) {
    if (admitted.incrementAndGet() > bounds.maxUnderWay()) {
      admitted.decrementAndGet();
      OverloadedException refusal =
          new OverloadedException(
              "more than %d requests are under way".formatted(bounds.maxUnderWay()));
      pipeline.committer().fail(context, refusal);
      throw refusal;
    }
  }

  private CompletableFuture<Decision> lateOrFailedAsync(
      PlanningContext context, Throwable failure) {
    return CompletableFuture.supplyAsync(() -> lateOrFailed(context, failure), late);
  }

  private Decision lateOrFailed(PlanningContext context, Throwable failure) {
    Throwable cause =
        failure instanceof CompletionException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    // The pipeline may notice that the time is up just before the timer does.
    if (failure instanceof TimeoutException || cause instanceof LateException) {
      Decision held = Decision.late(context, bounds.timeLimitMillis());
      return pipeline.committer().commitLate(context, held);
    }
    if (cause instanceof NotReadYetException) {
      return pipeline
          .committer()
          .commitLate(
              context,
              Decision.holding(
                  context, held -> "%s, holding %d".formatted(cause.getMessage(), held)));
    }
    pipeline.committer().fail(context, cause);
    throw new CompletionException(cause);
  }
}
