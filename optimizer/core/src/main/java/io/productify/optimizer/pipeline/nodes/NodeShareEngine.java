package io.productify.optimizer.pipeline.nodes;

import io.productify.optimizer.plan.engine.Engine;
import io.productify.optimizer.plan.engine.Engine.Need;
import io.productify.optimizer.plan.engine.NoPlanException;
import io.productify.optimizer.plan.engine.Plan;
import io.productify.optimizer.plan.engine.PlanProblem;
import java.util.List;
import java.util.Set;

/**
 * An engine that follows the number of nodes: it runs one replica on a percentage of them. It
 * ignores load and prices.
 */
public final class NodeShareEngine implements Engine {

  @Override
  public String name() {
    return "node-share";
  }

  @Override
  public Set<Need> needs() {
    return Set.of(Need.NODES);
  }

  @Override
  public Plan plan(PlanProblem problem) {
    PlanProblem.NodeTarget view =
        problem
            .clusterSignals()
            .nodes()
            .orElseThrow(() ->
                new NoPlanException(
                    "the nodes cannot be read, or the policy of this application sets no"
                        + " node_percentage"));
    return Plan.constant(problem, view.replicas(), List.of(Plan.Note.grounds(view.grounds())));
  }
}
