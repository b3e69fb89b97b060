package io.productify.optimizer.plan.engine;

import java.util.Optional;
import java.util.Set;

/**
 * Port: makes a plan for a planning problem. An engine is pure (no clock, no I/O, no randomness)
 * and can be shared between threads.
 */
public interface Engine {

  /** Kinds of input that an engine may need. Only needed input is read. */
  enum Need {
    /** The load, its forecast, and the capacity of a replica. */
    LOAD,
    /** Current signals of the replicas, and the scaling policy. */
    SIGNALS,
    /** The nodes of the cluster. */
    NODES
  }

  /** Returns the name of the engine in configuration and requests. */
  String name();

  /** Returns the input that the engine needs. */
  Set<Need> needs();

  /**
   * Returns the engine that plans if the caller reports signals and the load cannot be read; empty
   * for none.
   */
  default Optional<Engine> standIn() {
    return Optional.empty();
  }

  /**
   * Returns a plan.
   *
   * @throws NoPlanException if the engine finds no plan, or not in time
   */
  Plan plan(PlanProblem problem);
}
