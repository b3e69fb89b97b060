package io.productify.optimizer.adapters.milp;

import com.google.ortools.linearsolver.MPModelProto;
import com.google.ortools.linearsolver.MPSolutionResponse;
import java.time.Duration;

/** Port: a solver for linear programs with whole numbers. */
interface Solver {

  /**
   * Loads what the solver needs, unless that has been done.
   *
   * @throws io.productify.optimizer.plan.engine.NoPlanException if it cannot run on this machine
   */
  default void load() {}

  /**
   * Solves a program. This can take longer than the limit, or never return.
   *
   * @param limit time after which the search stops
   * @param isIntegral whether the linear relaxation has a solution in whole numbers
   */
  MPSolutionResponse solve(MPModelProto model, Duration limit, boolean isIntegral);
}
