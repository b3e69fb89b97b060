package io.productify.optimizer.view.baseline;

import java.util.OptionalInt;

/** Port: an autoscaler under test. It may remember earlier evaluations. */
public interface Autoscaler {

  /** Returns the desired count; empty for no change. */
  OptionalInt decide(Snapshot snapshot);

  /** Rounds replicas up, but ignores a rounding error above a whole number. */
  static int wholeReplicas(double replicas) {
    return (int) Math.ceil(replicas * (1 - 1e-9));
  }
}
