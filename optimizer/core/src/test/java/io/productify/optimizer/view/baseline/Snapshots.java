package io.productify.optimizer.view.baseline;

/** States of an application for tests of autoscalers. */
public final class Snapshots {

  private Snapshots() {}

  /** Returns the state at a time with a load in replicas; no replica is starting. */
  public static Snapshot at(long second, int running, double load) {
    return new Snapshot(second, running, load, running, 0, (int) (second / 60));
  }
}
