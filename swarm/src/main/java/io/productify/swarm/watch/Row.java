package io.productify.swarm.watch;

import io.productify.client.Decision;
import io.productify.client.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * One service after a cycle.
 *
 * @param running replicas that serve
 * @param wanted the count before the decision
 * @param count the count after it
 * @param decision the optimizer's answer; empty if there is none, or if it could not be applied
 * @param why the reason of the decision, or why there is none
 */
public record Row(
    String service,
    int running,
    int wanted,
    int count,
    Map<String, Double> signals,
    Optional<Decision> decision,
    String why) {

  /** Tells whether its count has just been raised, or its newest replicas still warm up. */
  public boolean grows() {
    return count() > wanted || signals.getOrDefault("warming_up", 0.0) > 0;
  }

  /** Returns the pool that needs another machine for this service, if any. */
  public Optional<String> machinesFor() {
    return decision.flatMap(Decision::machinesFor);
  }

  public int measured() {
    return signals.getOrDefault("measured", 0.0).intValue();
  }

  /** Returns rows as a JSON array. */
  public static Json json(List<Row> rows) {
    return Json.of(
        rows.stream()
            .map(row ->
                new TreeMap<>(
                    Map.of(
                        "service",
                        row.service,
                        "running",
                        row.running,
                        "wanted",
                        row.wanted,
                        "count",
                        row.count(),
                        "signals",
                        row.signals,
                        "decided",
                        row.decision.isPresent(),
                        "machines_wanted",
                        row.machinesFor().isPresent(),
                        "why",
                        row.why)))
            .toList());
  }
}
