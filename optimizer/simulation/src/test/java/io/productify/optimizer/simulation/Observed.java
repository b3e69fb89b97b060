package io.productify.optimizer.simulation;

import io.productify.optimizer.load.PluginSamples;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.view.baseline.Autoscaler;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Goes on with a run in observe mode. */
final class Observed {
  private Observed() {}

  /** Keeps a fixed count, and asks the optimizer what it would do. */
  static Run beside(int replicas, Scenario scenario, Run run) {
    Autoscaler fixed =
        snapshot -> {
          PlanRequest request =
              new PlanRequest(
                  run.installation().target(),
                  new PlanRequest.Check(
                      "controller", "kubernetes", new PluginSamples("", List.of())),
                  new PlanRequest.Counts(snapshot.running(), 0, scenario.limits()),
                  scenario.options(),
                  new PlanRequest.Reported(Optional.empty(), Optional.empty(), false));
          run.installation().answer(request.asObserved());
          return OptionalInt.of(replicas);
        };
    return new Run(run.simulation(), scenario.agent(fixed), run.installation());
  }
}
