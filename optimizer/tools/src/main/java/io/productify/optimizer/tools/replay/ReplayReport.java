package io.productify.optimizer.tools.replay;

import io.productify.optimizer.simulation.service.PlayedTrace;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Result of a replay.
 *
 * @param played the load that was played
 * @param rows results of the contenders, in their order
 * @param inHindsight result of the cheapest counts in hindsight; empty if there are too many plans
 *     to search
 * @param rules results of the reactive rules, to find the best one; none if unserved load waits
 * @param forecasts accuracy of the forecasts that plans were made from
 */
public record ReplayReport(
    PlayedTrace played,
    List<Row> rows,
    Optional<Row> inHindsight,
    List<Row> rules,
    ForecastScore forecasts) {

  /**
   * Result of one autoscaler.
   *
   * @param name its name
   * @param ledger service, changes and cost
   * @param planning figures of its plans; empty for a baseline
   */
  public record Row(String name, Ledger ledger, Optional<Planning> planning) {

    /** Returns the share of the load that was promised, percent; 0 if nothing was. */
    public double serviceLevel() {
      return planning.map(Planning::serviceLevel).orElse(0.0);
    }
  }

  /**
   * Figures of an engine's plans.
   *
   * @param plans number of plans
   * @param millisEach mean time of a plan without its forecast, milliseconds; it differs in every
   *     run
   * @param fallbacks how often the safety shell or the fallback policy answered instead
   * @param serviceLevel share of the load that was promised, percent; 0 if prices decided
   * @param trials the times at which more replicas were tried
   */
  public record Planning(
      int plans, double millisEach, int fallbacks, double serviceLevel, List<Instant> trials) {}

  public ReplayReport {
    rows = List.copyOf(rows);
    rules = List.copyOf(rules);
  }

  /** Returns the cost divided by the cost in hindsight; {@code NaN} if that is unknown or zero. */
  public double relativeCost(Row row) {
    double least = inHindsight.map(cheapest -> cheapest.ledger().cost()).orElse(Double.NaN);
    return least == 0 ? Double.NaN : row.ledger().cost() / least;
  }

  /** Returns the replica-hours divided by those in hindsight; {@code NaN} if they are unknown. */
  public double relativeReplicaHours(Row row) {
    double hours = inHindsight.map(cheapest -> cheapest.ledger().replicaHours()).orElse(Double.NaN);
    return row.ledger().replicaHours() / hours;
  }

  /** Returns the replica-hours divided by the fewest that would have served the whole load. */
  public double replicaHoursOverFewest(Row row) {
    return row.ledger().replicaHours() / played.fewestReplicaHours();
  }

  /**
   * Returns the reactive rule that served a share of the load with the fewest replica-hours; empty
   * if none served as much.
   *
   * @param serviceLevel the share, percent
   */
  public Optional<Row> bestRule(double serviceLevel) {
    return rules.stream()
        .filter(rule -> rule.ledger().kept(serviceLevel))
        .min(Comparator.comparingDouble(rule -> rule.ledger().replicaHours()));
  }
}
