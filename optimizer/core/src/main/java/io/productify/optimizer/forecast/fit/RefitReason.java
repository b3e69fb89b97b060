package io.productify.optimizer.forecast.fit;

import java.util.Locale;

/** The reason for fitting the models of an application. */
public enum RefitReason {
  /** There was no fit, or it was dropped from the cache. */
  FIRST,
  /** The fit was too old. */
  AGE,
  /** The window has many more samples than at the last fit, or the history has come. */
  GROWTH,
  /** The load is at another level than at the last fit. */
  LEVEL,
  /** The window has another step. */
  STEP,
  /** A request looks further ahead than the fit. */
  HORIZON,
  /** The forecasts have become much worse than at the last fit. */
  DRIFT;

  /** Returns the name in lower case. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
