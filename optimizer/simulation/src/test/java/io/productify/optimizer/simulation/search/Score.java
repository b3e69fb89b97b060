package io.productify.optimizer.simulation.search;

import io.productify.optimizer.simulation.search.Judge.Property;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;

/**
 * The result of one autoscaler in one world.
 *
 * @param longestHarmSeconds the longest harm that a count could have ended
 * @param longestClientSeconds the longest one for clients, without any exemption
 * @param lost attempts, without any exemption
 */
record Score(
    Map<Property, String> violations,
    long longestHarmSeconds,
    long longestClientSeconds,
    long harmfulMinutes,
    double lost,
    double replicaHours,
    Judge.Settled settled) {

  static Score of(Judge judge, Set<Property> judged) {
    Map<Property, String> violations = new EnumMap<>(Property.class);
    for (Property property : judged) {
      judge.violation(property).ifPresent(how -> violations.put(property, how));
    }
    return new Score(
        violations,
        judge.longestHarmSeconds(),
        judge.longestClientSeconds(),
        judge.harmfulMinutes(),
        judge.timeline().total(step -> step.traffic().lostAttempts()),
        judge.timeline().replicaHours(),
        judge.settled());
  }

  boolean holds() {
    return violations.isEmpty();
  }
}
