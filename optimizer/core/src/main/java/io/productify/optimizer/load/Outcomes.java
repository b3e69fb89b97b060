package io.productify.optimizer.load;

import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;

/**
 * How the requests of the last seconds ended, as the load's source has counted them.
 *
 * @param spanSeconds the time that they cover; at least the one that was asked for
 * @param slow empty if no latency was asked for, or there is no histogram
 * @param replicas what the source knows of the replicas
 * @param backfill those of the earlier span that was asked for; empty if the source has none
 */
public record Outcomes(
    int spanSeconds,
    Rates rates,
    Optional<SlowShare> slow,
    Replicas replicas,
    Optional<Outcomes> backfill) {

  /**
   * Requests per second. Each request is in one of the first six.
   *
   * @param refused by a full replica or by a rate limiter
   * @param abandoned their client gave up
   * @param withoutWork answers that may have taken no work, such as 404s
   * @param failedAtCallers they did not reach the counter of the load
   * @param elsewhere those of the others that replicas of another workload have served, as a canary
   *     does
   */
  public record Rates(
      double answered,
      double failed,
      double refused,
      double abandoned,
      double withoutWork,
      double failedAtCallers,
      double elsewhere) {

    /** Returns those that are surely load. */
    public double accepted() {
      return answered + failed + abandoned;
    }
  }

  /** Returns the share of the answers that surely took longer than the latency. */
  public double slowShare() {
    return slow.map(SlowShare::least).orElse(0.0);
  }

  /**
   * The facts about replicas; each is empty if it was not asked for or is not known.
   *
   * @param serving replicas that take their share of the requests
   * @param completeSeconds for how long all ordered replicas have done so
   * @param replacedShare share of the earlier replicas that no longer run
   */
  public record Replicas(
      OptionalInt serving, OptionalInt completeSeconds, OptionalDouble replacedShare) {
    /** Nothing is known. */
    public static final Replicas UNKNOWN =
        new Replicas(OptionalInt.empty(), OptionalInt.empty(), OptionalDouble.empty());
  }

  /**
   * A question for outcomes.
   *
   * @param seconds time since those that were read last, at least 1
   * @param latencySeconds answers that take longer are slow
   * @param ordered the count of an order whose replicas may still start; 0 if there is none
   * @param orderSeconds the age of that order
   * @param earlierSeconds age of the replicas to compare today's with; 0 for no comparison
   * @param backfill an earlier span whose outcomes are wanted too
   */
  public record Query(
      int seconds,
      OptionalDouble latencySeconds,
      int ordered,
      int orderSeconds,
      int earlierSeconds,
      Optional<Span> backfill) {}

  /** Some seconds that ended a time ago. */
  public record Span(int seconds, int ageSeconds) {}
}
