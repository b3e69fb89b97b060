package io.productify.optimizer.pipeline;

import io.productify.optimizer.plan.engine.Engine;
import io.productify.optimizer.plan.engine.Engine.Need;
import io.productify.optimizer.plan.engine.PlanProblem;
import io.productify.optimizer.plan.engine.PlanProblem.ClusterSignals;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.safety.SafePlan;
import io.productify.optimizer.plan.safety.SafePlan.EngineFault;
import io.productify.optimizer.plan.safety.SafetyShell;
import io.productify.optimizer.plan.safety.SafetyShell.Proposal;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;

/**
 * Shadow engines: they plan the same problem as the engine that answered, so that engines can be
 * compared without risk. Their plans are recorded and never served.
 *
 * <p>Each engine has an executor of its own, which must reject tasks when it is full: an engine
 * that breaks, hangs or is slow then delays no request. Signals and nodes are read again for each
 * shadow engine, after the answer. No cooldown begins, because nobody acts on its plans. The safety
 * rules apply as to a served plan, but there is no rescue engine.
 */
public final class Shadows implements DecisionListener {

  private static final double NANOS_PER_MILLI = 1e6;

  private static final Set<Need> LOAD_ALONE = Set.of(Need.LOAD);

  /** Most concurrent reads of signals or nodes; further plans are dropped. */
  private static final int MOST_READS = 64;

  private final Semaphore reads = new Semaphore(MOST_READS);
  private final List<Lane> lanes;
  private final DecisionListener listener;
  private final LongSupplier nanoTime;

  /** Port: reads the signals and nodes that a shadow engine needs. */
  public interface SignalReader {
    CompletionStage<ClusterSignals> read(PlanRequest request, Set<Need> needs, Instant now);
  }

  /**
   * A shadow engine with its resources.
   *
   * @param engine the engine
   * @param executor runs its plans; bounded, and rejects tasks when full
   * @param signals reads signals and nodes for it
   */
  public record Lane(Engine engine, Executor executor, SignalReader signals) {

    /** Creates a lane for an engine that needs no signals and nodes. */
    public Lane(Engine engine, Executor executor) {
      this(
          engine,
          executor,
          (request, needs, now) -> CompletableFuture.completedStage(ClusterSignals.NONE));
    }
  }

  /**
   * @param lanes the engines
   * @param listener receives their plans
   * @param nanoTime a monotonic clock, nanoseconds
   */
  public Shadows(List<Lane> lanes, DecisionListener listener, LongSupplier nanoTime) {
    this.lanes = List.copyOf(lanes);
    this.listener = listener;
    this.nanoTime = nanoTime;
  }

  /**
   * Passes the problem of a decision to every shadow engine except the one that answered, without
   * waiting. A decision that was made without the load has no problem for them.
   */
  @Override
  public void decided(Decision decision) {
    if (decision.load().isPresent()) {
      for (Lane lane : lanes) {
        if (!lane.engine().name().equals(decision.route().engine())) {
          submit(decision, lane, () -> begin(decision, lane));
        }
      }
    }
  }

  private void submit(Decision decision, Lane lane, Runnable task) {
    try {
      lane.executor().execute(task);
    } catch (RejectedExecutionException e) {
      listener.shadowed(ShadowPlan.dropped(decision, lane.engine().name()));
    }
  }

  private void begin(Decision decision, Lane lane) {
    PlanProblem problem = decision.problem().orElseThrow();
    if (LOAD_ALONE.containsAll(lane.engine().needs())) {
      plan(decision, lane, problem);
    } else if (reads.tryAcquire()) {
      read(decision, lane)
          .whenComplete((clusterSignals, fault) -> {
            reads.release();
            PlanProblem whole =
                problem.withSignals(fault == null ? clusterSignals : ClusterSignals.NONE);
            submit(decision, lane, () -> plan(decision, lane, whole));
          });
    } else {
      listener.shadowed(ShadowPlan.dropped(decision, lane.engine().name()));
    }
  }

  private static CompletionStage<ClusterSignals> read(Decision decision, Lane lane) {
    try {
      return lane.signals().read(decision.request(), lane.engine().needs(), decision.stamp().now());
    } catch (RuntimeException e) {
      return CompletableFuture.failedStage(e);
    }
  }

  private void plan(Decision decision, Lane lane, PlanProblem problem) {
    String engine = lane.engine().name();
    long start = nanoTime.getAsLong();
    try {
      // A copy, because the answer may still be written from the same arrays.
      Proposal proposal = Proposal.of(lane.engine(), problem.copy());
      SafePlan safe = SafetyShell.WITHOUT_RESCUE.admit(proposal, problem, decision.served());
      safe.faults().forEach(listener::engineFailed);
      listener.shadowed(ShadowPlan.of(decision, engine, safe, millisSince(start)));
    } catch (Throwable e) {
      // Even an error such as OutOfMemoryError must not end the engine's thread.
      listener.engineFailed(new EngineFault(engine, e));
      String failure = "engine %s failed".formatted(engine);
      listener.shadowed(ShadowPlan.failed(decision, engine, failure, millisSince(start)));
    }
  }

  private double millisSince(long startNanos) {
    return (nanoTime.getAsLong() - startNanos) / NANOS_PER_MILLI;
  }
}
