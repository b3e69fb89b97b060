package io.productify.optimizer.adapters.milp;

import com.google.ortools.Loader;
import com.google.ortools.linearsolver.MPModelProto;
import com.google.ortools.linearsolver.MPModelRequest;
import com.google.ortools.linearsolver.MPSolutionResponse;
import com.google.ortools.linearsolver.MPSolver;
import io.productify.optimizer.plan.engine.NoPlanException;
import java.time.Duration;
import java.util.Optional;

/**
 * The solver SCIP, through OR-Tools. Each call creates its own solver, which uses one thread.
 *
 * <p>The model goes to the solver as one message, which leaves no native memory to free.
 */
final class Scip implements Solver {

  /** Loads the native library when it is first asked for, and only tries once. */
  private static final class Library {
    static final Optional<String> FAILURE = failure();

    private static Optional<String> failure() {
      try {
        Loader.loadNativeLibraries();
        return MPSolver.supportsProblemType(
                MPSolver.OptimizationProblemType.SCIP_MIXED_INTEGER_PROGRAMMING)
            ? Optional.empty()
            : Optional.of("its library has no SCIP");
      } catch (RuntimeException | LinkageError e) {
        return Optional.of(String.valueOf(e.getMessage()));
      }
    }
  }

  @Override
  public void load() {
    if (Library.FAILURE.isPresent()) {
      throw new NoPlanException(
          "SCIP cannot be loaded on %s %s (%s)"
              .formatted(
                  System.getProperty("os.name"),
                  System.getProperty("os.arch"),
                  Library.FAILURE.get()));
    }
  }

  @Override
  public MPSolutionResponse solve(MPModelProto model, Duration limit, boolean isIntegral) {
    load();
    return MPSolver.solveWithProto(
        MPModelRequest.newBuilder()
            .setModel(model)
            .setSolverType(MPModelRequest.SolverType.SCIP_MIXED_INTEGER_PROGRAMMING)
            .setSolverTimeLimitSeconds(limit.toNanos() / 1e9)
            .setSolverSpecificParameters(parameters(isIntegral))
            .build());
  }

  /**
   * Returns the parameters of SCIP. Its default gap of 1e-4 would accept plans that are not
   * optimal. If the relaxation is integral, presolving and propagation take a third of the time for
   * nothing.
   */
  private static String parameters(boolean isIntegral) {
    String exact = "limits/gap = 0\n";
    return isIntegral ? exact + "presolving/maxrounds = 0\npropagating/maxroundsroot = 0\n" : exact;
  }
}
