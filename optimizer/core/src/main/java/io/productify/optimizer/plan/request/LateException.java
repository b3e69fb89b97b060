package io.productify.optimizer.plan.request;

/** Thrown when a stage would begin after the request's time limit. */
public final class LateException extends RuntimeException {

  public LateException(Stage stage) {
    super("no time is left for the " + stage.label() + " stage");
  }
}
