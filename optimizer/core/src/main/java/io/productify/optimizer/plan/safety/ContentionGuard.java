package io.productify.optimizer.plan.safety;

import io.productify.optimizer.plan.engine.Fleet;
import io.productify.optimizer.plan.safety.SafePlan.Correction;
import io.productify.optimizer.plan.safety.SafePlan.ServedSteps;
import java.util.Arrays;

/**
 * The rule for a scale-up that has lowered the throughput. It comes after the floors, since these
 * assume that more replicas do no harm. It removes no replica while the load is in doubt, and keeps
 * to the limits.
 *
 * @param most the highest count that the contention allows
 * @param maxDown the most replicas that the user lets go in one step
 */
public record ContentionGuard(int most, int maxDown) {

  public SafePlan apply(SafePlan safe, Fleet fleet, ServedSteps served) {
    int kept =
        served.floors().stream()
            .filter(floor -> floor.kind() == Correction.Kind.DOUBT)
            .mapToInt(Floor::replicas)
            .reduce(fleet.running() - maxDown, Math::max);
    int highest = fleet.limits().clamp(Math.max(most, kept));
    int[] desired = Arrays.stream(safe.desired()).map(count -> Math.min(count, highest)).toArray();
    return Arrays.equals(desired, safe.desired())
        ? safe
        : safe.corrected(
            desired,
            new Correction(
                Correction.Kind.CONTENTION,
                "no more than %d: %s".formatted(highest, Cause.CONTENTION.text())));
  }
}
