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
public record Floor(int replicas, Correction.Kind kind, String reason) {

  /** No replica goes while there may be more load than is known. */
  public static Floor inDoubt(Fleet fleet, String doubt) {
    return new Floor(fleet.withPending(), Correction.Kind.DOUBT, doubt);
  }

  public static Floor ofATrial(int replicas) {
    return new Floor(
        replicas, Correction.Kind.SLOW_ANSWERS, "requests suffer, and a trial needs them");
  }

  public static Floor ofTheProvenRate(int replicas) {
    return new Floor(replicas, Correction.Kind.SLOW_ANSWERS, "fewer are not known to be enough");
  }

  public static Floor ofSlowResponses(int replicas) {
    return new Floor(
        replicas,
        Correction.Kind.SLOW_ANSWERS,
        "fewer were overloaded, or are not known to be enough");
  }

  public static Floor ofABacklog(int workers) {
    return new Floor(workers, Correction.Kind.SLOW_ANSWERS, "they work off a backlog");
  }

  public static Floor ofDroppedItems(int workers) {
    return new Floor(
        workers, Correction.Kind.SLOW_ANSWERS, "with fewer, the broker might drop items");
  }

  public static Floor ofFullCpu(int replicas) {
    return new Floor(replicas, Correction.Kind.SLOW_ANSWERS, "the CPU limit hides the true load");
  }

  public static Floor ofTheCeiling(int replicas) {
    return new Floor(replicas, Correction.Kind.REMOVAL, "fewer would exceed the ceiling now");
  }

  public static Floor ofExpensiveRequests(int replicas) {
    return new Floor(
        replicas, Correction.Kind.REMOVAL, "requests took more CPU at this time on earlier days");
  }

  public static Floor ofARollback(int replicas) {
    return new Floor(
        replicas, Correction.Kind.ROLLBACK, "requests failed, and this count last served well");
  }

  public static Floor ofADeath(int replicas) {
    return new Floor(
        replicas, Correction.Kind.ROLLBACK, "with fewer, a replica died or was restarted");
  }

  public static Floor ofMemory(int replicas) {
    return new Floor(
        replicas, Correction.Kind.REMOVAL, "fewer might use over 90 % of their memory");
  }

  public static Floor ofFullReplicas(int replicas) {
    return new Floor(
        replicas,
        Correction.Kind.SLOW_ANSWERS,
        "replicas look full, and may hide waiting requests");
  }

  public static Floor ofRecentWork(int replicas) {
    return new Floor(replicas, Correction.Kind.REMOVAL, "the work of the last minutes needed them");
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
