package io.productify.optimizer.nodes;

import io.productify.optimizer.engine.Engine;
import io.productify.optimizer.engine.Engine.Need;
import io.productify.optimizer.engine.NoPlanException;
import io.productify.optimizer.engine.Plan;
import io.productify.optimizer.engine.PlanProblem;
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
            .orElseThrow(
                () ->
                    new NoPlanException(
                        "the nodes cannot be read, or the policy of this application sets no"
                            + " node_percentage"));
    return Plan.constant(problem, view.replicas(), List.of(Plan.Note.grounds(view.grounds())));
  }
}
