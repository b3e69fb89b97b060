package io.productify.e2e.demo;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * The load at one moment, from the optimizer's explanation.
 *
 * @param observed the newest measured load, requests per second
 * @param requestsPerSecondPerReplica what one replica serves
 */
record Outlook(double observed, double requestsPerSecondPerReplica) {

  /** Reads the explanation that belongs to an answer of {@code POST /optimize?explain=true}. */
  static Outlook of(JsonNode answer) {
    JsonNode explanation = answer.path("explanation");
    JsonNode tail = explanation.path("observed_tail");
    return new Outlook(
        tail.path(tail.size() - 1).asDouble(Double.NaN),
        explanation.path("replica").path("requests_per_second").asDouble(Double.NaN));
  }
}
