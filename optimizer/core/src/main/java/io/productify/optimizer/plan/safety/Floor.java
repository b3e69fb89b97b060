package io.productify.optimizer.plan.safety;

import io.productify.optimizer.plan.engine.Fleet;
import io.productify.optimizer.plan.safety.SafePlan.Correction;
import java.util.List;

/**
 * A count below which no plan may go. The {@link SafetyShell} takes the highest and names it.
 *
 * @param reason why, for an operator
 */
public record Floor(int replicas, Cause cause, String reason) {

  /** Creates a floor whose reason is the text of its cause. */
  public Floor(int replicas, Cause cause) {
    this(replicas, cause, cause.text());
  }

  /** No replica goes while there may be more load than is known. */
  public static Floor inDoubt(Fleet fleet, String doubt) {
    return new Floor(fleet.withPending(), Cause.DOUBT, doubt);
  }

  /** Returns the label of its correction in metrics. */
  public Correction.Kind kind() {
    return switch (cause) {
      case DOUBT, FIRST_DAY -> Correction.Kind.DOUBT;
      case TRIAL, PROVEN_RATE, OVERLOADED, CATCHING_UP, DROPPED_ITEMS ->
          Correction.Kind.SLOW_ANSWERS;
      case ROLLBACK, DEATH -> Correction.Kind.ROLLBACK;
      case VANISHED_LOAD -> Correction.Kind.VANISHED_LOAD;
      default -> Correction.Kind.REMOVAL;
    };
  }

  /** Returns this floor with another count. */
  public Floor at(int count) {
    return new Floor(count, cause, reason);
  }

  /** Returns the highest count of some floors of a kind; 0 without one. */
  public static int highest(List<Floor> floors, Correction.Kind kind) {
    return floors.stream()
        .filter(floor -> floor.kind() == kind)
        .mapToInt(Floor::replicas)
        .max()
        .orElse(0);
  }
}
