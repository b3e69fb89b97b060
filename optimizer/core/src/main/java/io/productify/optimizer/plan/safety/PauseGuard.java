package io.productify.optimizer.plan.safety;

import io.productify.control.Floors;
import io.productify.optimizer.plan.engine.Fleet;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.Pause;
import io.productify.optimizer.plan.safety.SafePlan.Correction;
import java.time.Instant;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Takes the changes out of a plan that an operator has paused. It comes after all other rules.
 *
 * @param standing the count that runs or is ordered, within {@code min} and {@code max}
 */
public record PauseGuard(Pause pause, int standing, Instant now) {

  /** Returns the replicas with the limits that the pause leaves them. */
  public Fleet narrowed(Fleet fleet) {
    int min = pause.allowed(standing, fleet.limits().min(), now);
    int max = pause.allowed(standing, fleet.limits().ceiling(), now);
    return pause.text(now).isEmpty()
        ? fleet
        : new Fleet(
            fleet.running(), fleet.pending(), new Limits(min, Math.max(1, max)), fleet.ramp());
  }

  /** Each step follows the one before it, because a caller may follow them without a new plan. */
  public SafePlan apply(SafePlan safe) {
    int[] desired = safe.desired().clone();
    for (int step = 0; step < desired.length; step++) {
      desired[step] = pause.allowed(step == 0 ? standing : desired[step - 1], desired[step], now);
    }
    SafePlan held =
        Arrays.equals(desired, safe.desired())
            ? safe
            : safe.corrected(
                desired, new Correction(Correction.Kind.PAUSE, pause.text(now).orElseThrow()));
    return safe.floors()
        .filter(any -> pause.stopsScaleUps(now))
        .map(this::later)
        .map(held::with)
        .orElse(held);
  }

  /** Without a plan a caller raises the count to the floors, so none begins during the pause. */
  private Floors later(Floors floors) {
    return new Floors(
        floors.start(),
        floors.stepSeconds(),
        IntStream.range(0, floors.counts().size())
            .mapToObj(step ->
                pause.stopsScaleUps(floors.start().plusSeconds((long) step * floors.stepSeconds()))
                    ? 0
                    : floors.counts().get(step))
            .toList(),
        floors.withoutLoad());
  }
}
