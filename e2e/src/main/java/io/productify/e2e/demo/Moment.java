package io.productify.e2e.demo;

import io.productify.e2e.goplugin.Action;
import java.time.Duration;

/**
 * One evaluation of the replayed day.
 *
 * @param time since the first evaluation
 * @param outlook what the optimizer saw
 * @param running replicas at the time
 * @param action what the plugin answered
 */
record Moment(Duration time, Outlook outlook, long running, Action action) {

  /** Returns the source of the count: {@code fresh}, {@code cached} or {@code fallback}. */
  String source() {
    return action.meta().path("source").asText("unknown");
  }

  /** Returns the capacity of the running replicas, requests per second. */
  double capacity() {
    return running * outlook.requestsPerSecondPerReplica();
  }

  /** Returns whether the load exceeds the capacity. */
  boolean isShort() {
    return outlook.observed() > capacity();
  }

  boolean isScaled() {
    return action.direction() != Action.Direction.NONE && action.count() != running;
  }
}
