package io.productify.optimizer.plan.request;

import java.util.Locale;

/** The stages of a planning request, as named in metrics, explanation and log. */
public enum Stage {
  /** Waiting for a planning thread. */
  QUEUE,
  /** Reading the load. */
  METRICS,
  /** Finding the lowest and highest count. */
  LIMITS,
  /** Learning from the newest interval. Its label is {@code overload}. */
  LEARN,
  /** Forecasting the request rate. */
  FORECAST,
  /** Computing the demand, and the capacity of a replica. */
  SIZE,
  /** Planning replicas. */
  SOLVE,
  /** Applying the safety rules. */
  GUARD,
  /** Changing the state, and publishing the decision. */
  COMMIT;

  /** Returns the name in lower case. */
  public String label() {
    return this == LEARN ? "overload" : name().toLowerCase(Locale.ROOT);
  }
}
