package io.productify.optimizer.load;

import java.util.List;

/**
 * Thrown if the metrics cannot be read or a required series is empty, so that no plan can be made.
 */
public final class MetricsUnavailableException extends RuntimeException {

  private final transient List<String> series;

  /**
   * @param message description of the fault, for the log and the caller
   * @param series names of the series that are missing, at least one
   */
  public MetricsUnavailableException(String message, List<String> series) {
    this(message, series, null);
  }

  public MetricsUnavailableException(
      String message, List<String> series, @org.jspecify.annotations.Nullable Throwable cause) {
    super(message, cause);
    this.series = List.copyOf(series);
  }

  /** Returns the names of the series that are missing. */
  public List<String> series() {
    return series;
  }
}
