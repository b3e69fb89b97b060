package io.productify.optimizer.adapters.milp;

import java.util.Optional;

/** SCIP without a starting plan, as an independent witness for the other engines. */
public final class UnaidedMilp {

  private UnaidedMilp() {}

  public static MilpEngine engine() {
    return new MilpEngine(Optional.empty(), new Watchdog(new Scip()), System::nanoTime);
  }
}
