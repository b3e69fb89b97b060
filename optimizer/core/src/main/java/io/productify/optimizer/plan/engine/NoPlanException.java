package io.productify.optimizer.plan.engine;

/** Thrown by an engine that finds no plan: it ran out of time, or its solver failed. */
public final class NoPlanException extends RuntimeException {

  public NoPlanException(String message) {
    super(message);
  }
}
