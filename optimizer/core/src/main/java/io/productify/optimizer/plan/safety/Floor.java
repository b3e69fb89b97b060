package io.productify.optimizer.plan.safety;

import io.productify.optimizer.plan.engine.Fleet;
import io.productify.optimizer.plan.safety.SafePlan.Correction;
import java.util.List;

/**
 * A count below which no plan may go. The {@link SafetyShell} takes the highest and names it.
 *
 * @param kind the label of the correction in metrics
 * @param reason why, for an operator
 */
public record Floor(int replicas, Correction.Kind kind, Cause cause, String reason) {

  private Floor(int replicas, Correction.Kind kind, Cause cause) {
    this(replicas, kind, cause, cause.text());
  }

  /** No replica goes while there may be more load than is known. */
  public static Floor inDoubt(Fleet fleet, String doubt) {
    return new Floor(fleet.withPending(), Correction.Kind.DOUBT, Cause.DOUBT, doubt);
  }

  public static Floor ofTheFirstDay(Fleet fleet) {
    return new Floor(fleet.withPending(), Correction.Kind.DOUBT, Cause.FIRST_DAY);
  }

  public static Floor ofATrial(int replicas) {
    return new Floor(
        replicas,
        Correction.Kind.SLOW_ANSWERS,
        Cause.TRIAL,
        "testing whether more replicas reduce errors or latency");
  }

  public static Floor ofARollout(int replicas) {
    return new Floor(replicas, Correction.Kind.REMOVAL, Cause.ROLLOUT);
  }

  public static Floor ofAnOutage(int replicas) {
    return new Floor(replicas, Correction.Kind.REMOVAL, Cause.OUTAGE);
  }

  public static Floor ofTheProvenRate(int replicas) {
    return new Floor(
        replicas,
        Correction.Kind.SLOW_ANSWERS,
        Cause.PROVEN_RATE,
        "fewer are not known to be enough");
  }

  public static Floor ofSlowResponses(int replicas) {
    return new Floor(replicas, Correction.Kind.SLOW_ANSWERS, Cause.OVERLOADED);
  }

  public static Floor ofABacklog(int workers) {
    return new Floor(
        workers, Correction.Kind.SLOW_ANSWERS, Cause.CATCHING_UP, "they work off a backlog");
  }

  public static Floor ofDroppedItems(int workers) {
    return new Floor(workers, Correction.Kind.SLOW_ANSWERS, Cause.DROPPED_ITEMS);
  }

  /**
   * Returns the floor of replicas whose resource is full.
   *
   * @param limit such as {@code CPU limit}
   */
  public static Floor ofAFullResource(int replicas, String limit) {
    return new Floor(
        replicas,
        Correction.Kind.SLOW_ANSWERS,
        Cause.TRIAL,
        "the %s hides the true load".formatted(limit));
  }

  public static Floor ofUnmeasuredUse(int replicas) {
    return new Floor(replicas, Correction.Kind.REMOVAL, Cause.UNMEASURED);
  }

  public static Floor ofTheAllowedLoad(int replicas, String measure) {
    return new Floor(
        replicas,
        Correction.Kind.REMOVAL,
        Cause.ABOVE_THE_ALLOWED_LOAD,
        Cause.ABOVE_THE_ALLOWED_LOAD.text(measure));
  }

  public static Floor ofAHighUse(int replicas, String resource) {
    return new Floor(
        replicas,
        Correction.Kind.REMOVAL,
        Cause.ABOVE_THE_CEILING,
        Cause.ABOVE_THE_CEILING.text(resource));
  }

  /** Returns this floor with another count. */
  public Floor at(int count) {
    return new Floor(count, kind, cause, reason);
  }

  public static Floor ofExpensiveRequests(int replicas) {
    return new Floor(replicas, Correction.Kind.REMOVAL, Cause.EXPENSIVE_HOUR);
  }

  public static Floor ofARollback(int replicas) {
    return new Floor(replicas, Correction.Kind.ROLLBACK, Cause.ROLLBACK);
  }

  public static Floor ofADeath(int replicas) {
    return new Floor(replicas, Correction.Kind.ROLLBACK, Cause.DEATH);
  }

  public static Floor ofMemory(int replicas) {
    return new Floor(replicas, Correction.Kind.REMOVAL, Cause.MEMORY);
  }

  public static Floor ofRecentWork(int replicas) {
    return new Floor(replicas, Correction.Kind.REMOVAL, Cause.RECENT_WORK);
  }

  /** Returns the highest count of some floors of a kind; 0 without one. */
  public static int highest(List<Floor> floors, Correction.Kind kind) {
    return floors.stream()
        .filter(floor -> floor.kind == kind)
        .mapToInt(Floor::replicas)
        .max()
        .orElse(0);
  }
}
