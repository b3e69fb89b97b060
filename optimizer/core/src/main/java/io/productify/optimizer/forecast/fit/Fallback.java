package io.productify.optimizer.forecast.fit;

import io.productify.optimizer.forecast.Forecast;
import java.util.Locale;

/** The reason for a forecast that the load stays as it is. */
public enum Fallback {
  /** Fewer than 8 observations. */
  TOO_SHORT("fewer than 8 observations"),
  /** Up to 20 observations, and SARIMAX is not better than persistence on them. */
  NOT_BETTER("no model is better on such a short window"),
  /** More than half of the window since its first sample is missing. */
  GAPS("more than half of the window is missing"),
  /** A part of the load may be missing from the window. */
  DOUBT("a part of the load may be missing"),
  /** No fit is ready yet. No count falls meanwhile. */
  PENDING("the models are not fitted yet"),
  /** No model could be fitted, or its numbers are not finite. */
  FAILED("the fit failed");

  private final String explanation;

  Fallback(String explanation) {
    this.explanation = explanation;
  }

  /** Returns the name in lower case. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Tells whether a forecast was made for this reason. */
  public boolean explains(Forecast forecast) {
    return explanation.equals(forecast.model().reason());
  }

  /** Returns the reason in words. */
  public String explanation() {
    return explanation;
  }
}
