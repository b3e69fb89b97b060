package io.productify.strategy.telemetry;

import java.time.Duration;

/**
 * The plugin's metrics. Each label value is one of a small, fixed set, so that the number of series
 * does not grow with the number of checks.
 */
public interface Meter {

  /** Counts nothing, for a plugin without a metrics endpoint. */
  Meter NONE = new Meter() {};

  /** Counts an answered evaluation. */
  default void answered(String source, String direction) {}

  /** Counts a change of a count by a setting of the check: stabilizer or limit. */
  default void corrected(String by) {}

  /** Records the number of replicas that the check's max cut off. */
  default void wantedAboveMax(int replicas) {}

  /** Counts an evaluation that was answered from a kept plan of this age. */
  default void servedFromCache(Duration planAge) {}

  /** Counts an evaluation without a plan. */
  default void fellBack(String reason) {}

  /** Counts a request to the optimizer; the time includes a second attempt. */
  default void asked(String outcome, Duration took) {}

  /** Counts a scale-up for which Nomad starts no replica. */
  default void orderRefused() {}

  /** Counts a fall of the count that no answer ordered. */
  default void countReset() {}

  /** Counts a refused configuration of the agent or a check. */
  default void misconfigured(String where) {}
}
