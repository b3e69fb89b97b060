package io.productify.strategy.plan;

import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * One question of the agent: how many replicas should run?
 *
 * @param check the policy's check
 * @param block the check's strategy block, not parsed yet
 * @param samples the result of the check's query, oldest first
 * @param current replicas that run now, at least 0
 */
public record Evaluation(
    Check check, Map<String, String> block, List<Sample> samples, int current) {

  public Evaluation {
    block = Map.copyOf(block);
    samples = List.copyOf(samples);
    if (current < 0) {
      throw new IllegalArgumentException("current must be at least 0, was " + current);
    }
  }

  /** Returns whether any finite sample is above zero. */
  public boolean demandPresent() {
    return samples.stream().anyMatch(s -> Double.isFinite(s.value()) && s.value() > 0);
  }

  /**
   * A policy's check, as the agent names it.
   *
   * @param name label of the check
   * @param source label of the APM plugin
   * @param query the query that the APM plugin ran
   */
  public record Check(String name, String source, String query) {}

  /**
   * One sample of the check's query.
   *
   * @param time when it was taken
   * @param value any double: the agent may send NaN and infinities
   */
  public record Sample(Instant time, double value) {}
}
