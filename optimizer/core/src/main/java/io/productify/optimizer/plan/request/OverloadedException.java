package io.productify.optimizer.plan.request;

/** Thrown if there are too many concurrent requests. */
public final class OverloadedException extends RuntimeException {

  public OverloadedException(String message) {
    super(message);
  }
}
