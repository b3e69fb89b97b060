package io.productify.client;

import io.productify.control.Limits;
import io.productify.control.Plan;
import java.util.Optional;

/**
 * The optimizer's answer.
 *
 * @param answer all its fields
 * @param application the name under which its outcome reaches the same optimizer
 */
public record Decision(Plan plan, Json answer, String application) {

  /** Tells whether it was planned from the load in Prometheus. */
  public boolean forecast() {
    return answer.has("cost_breakdown");
  }

  /** Returns the count that the optimizer would run in observe mode; empty if it has no plan. */
  public Optional<Integer> recommended() {
    return PlanJson.wholeNumber(answer.at("recommended"), Limits.MAX_COUNT);
  }

  /** Returns the pool that needs another machine for this application, if any. */
  public Optional<String> machinesFor() {
    return Optional.of(answer.text("hosts/pool")).filter(pool -> !pool.isEmpty());
  }

  /** Returns the warm-up of a replica, and what blocks a scale-down; missing without signals. */
  public Json rules() {
    return answer.at("rules");
  }
}
