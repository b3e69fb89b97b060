package io.productify.optimizer.api.console;

import io.productify.optimizer.load.fleet.FleetSource;
import io.productify.optimizer.view.baseline.Comparison;
import java.util.Optional;

/** The sources of the console beside the decisions. */
public interface Evidence {

  /** Returns the store of metrics; empty with recorded or simulated loads. */
  Optional<FleetSource> store();

  /**
   * Returns the replicas that ran, the best reactive rule and a fixed count, if the service is
   * simulated and they need no estimate.
   */
  default Optional<Comparison.Ways> simulated() {
    return Optional.empty();
  }
}
