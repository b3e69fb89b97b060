package io.productify.optimizer.plan.limits;

import io.productify.optimizer.plan.engine.Fleet;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.safety.PauseGuard;
import java.util.Optional;

/**
 * The limits that hold for a request.
 *
 * @param request with the limits of its policy
 * @param scheduled lowest and highest count that calendar, schedule and a reset count ask for; 0
 *     for none
 * @param fleet the replicas, with the limits that follow from both
 * @param pause begins from the count that runs, is ordered or is to be restored
 */
public record EffectiveLimits(
    PlanRequest request, Limits scheduled, Fleet fleet, PauseGuard pause) {

  /** Returns the fleet for the learners, which try no count that a pause would not allow. */
  public Fleet reachable() {
    return pause.narrowed(fleet);
  }

  /**
   * Returns a note if a count is the one that these limits ask for.
   *
   * @param source {@code calendar} or {@code schedule}
   */
  public Optional<String> note(int count, String source) {
    Limits policy = request.counts().limits();
    int lowest = fleet.limits().min();
    int highest = fleet.limits().max();
    if (highest != policy.max() && highest != lowest && count == highest) {
      return Optional.of("at most %d by the schedule".formatted(highest));
    }
    if (lowest == policy.min() || count != lowest) {
      return Optional.empty();
    }
    if (request.reported().countReset()) {
      return Optional.of("a deploy reset the count, or replicas failed: back to " + lowest);
    }
    return Optional.of(
        scheduled.min() > lowest
            ? "the %s asks for at least %d, max is %d".formatted(source, scheduled.min(), lowest)
            : "at least %d by the %s".formatted(scheduled.min(), source));
  }
}
