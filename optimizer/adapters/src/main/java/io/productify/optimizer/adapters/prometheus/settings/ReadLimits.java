package io.productify.optimizer.adapters.prometheus.settings;

/**
 * The limits of reading a store, beside the time limit of a query that a plan waits for.
 *
 * @param backgroundTimeoutMs time limit of a query that no plan waits for, 1 to 300000 milliseconds
 * @param offsetSeconds age of the newest load that is read, 0 to 3600 seconds
 * @param applications number of applications whose windows are kept
 */
public record ReadLimits(int backgroundTimeoutMs, int offsetSeconds, int applications) {

  public ReadLimits {
    WindowSettings.requireWithin(
        "prometheus-background-timeout-ms", backgroundTimeoutMs, 1, 300_000);
    WindowSettings.requireWithin("prometheus-query-offset-seconds", offsetSeconds, 0, 3600);
    if (applications < 1) {
      throw new IllegalArgumentException(
          "optimizer.serving-capacity must be at least 1, was " + applications);
    }
  }
}
