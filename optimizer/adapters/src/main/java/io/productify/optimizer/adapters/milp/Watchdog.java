package io.productify.optimizer.adapters.milp;

import com.google.ortools.linearsolver.MPModelProto;
import com.google.ortools.linearsolver.MPSolutionResponse;
import io.productify.optimizer.adapters.time.SystemScheduler;
import io.productify.optimizer.plan.engine.NoPlanException;
import io.productify.optimizer.time.Scheduler;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Calls the solver, and stops waiting shortly after the time limit. Native code cannot be stopped
 * from outside, so a call that does not return stays behind on its own thread. While two such calls
 * are running, the solver is not called, because each can occupy a CPU core.
 */
final class Watchdog {

  /** SCIP checks its time limit only now and then, and exceeds it by 10 to 80 ms. */
  private static final long GRACE_MILLIS = 100;

  private static final int MOST_LEFT_BEHIND = 2;

  private final Solver solver;
  private final Scheduler scheduler;
  private final Set<CompletableFuture<?>> leftBehind = ConcurrentHashMap.newKeySet();
  private final ExecutorService threads =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("solver").factory());

  Watchdog(Solver solver) {
    this(solver, SystemScheduler.DEFAULT);
  }

  Watchdog(Solver solver, Scheduler scheduler) {
    this.solver = solver;
    this.scheduler = scheduler;
  }

  /** Loads the solver, without a time limit. */
  void load() {
    solver.load();
  }

  /**
   * Solves a program.
   *
   * @throws NoPlanException if the solver is late, fails, or is not called; the message says which
   */
  MPSolutionResponse solve(MPModelProto model, Duration limit, boolean isIntegral) {
    leftBehind.removeIf(CompletableFuture::isDone);
    if (leftBehind.size() >= MOST_LEFT_BEHIND) {
      throw new NoPlanException(
          "SCIP is not called while %d earlier calls have not returned"
              .formatted(leftBehind.size()));
    }
    CompletableFuture<MPSolutionResponse> solved =
        CompletableFuture.supplyAsync(() -> solver.solve(model, limit, isIntegral), threads);
    try {
      return scheduler.within(limit.plusMillis(GRACE_MILLIS), solved.copy()).get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof TimeoutException) {
        leftBehind.add(solved);
        throw new NoPlanException("SCIP did not return within %d ms".formatted(limit.toMillis()));
      }
      throw new NoPlanException("SCIP failed (%s)".formatted(nameOf(e.getCause())));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      leftBehind.add(solved);
      throw new NoPlanException("the wait for SCIP was interrupted");
    }
  }

  /** Returns only the class: the message of a fault is not meant for the reason of a plan. */
  private static String nameOf(@Nullable Throwable failure) {
    return failure == null ? "for no reason" : failure.getClass().getSimpleName();
  }
}
