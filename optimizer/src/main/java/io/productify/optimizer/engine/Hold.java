package io.productify.optimizer.engine;

import io.productify.optimizer.engine.Engine.Need;
import java.util.List;
import java.util.Set;

/** An engine that keeps the current count. The limits still apply. */
public final class Hold implements Engine {

  @Override
  public String name() {
    return "hold";
  }

  @Override
  public Set<Need> needs() {
    return Set.of();
  }

  @Override
  public Plan plan(PlanProblem problem) {
    return Plan.constant(problem, problem.fleet().running(), List.of());
  }
}
