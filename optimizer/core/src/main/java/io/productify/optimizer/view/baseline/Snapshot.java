package io.productify.optimizer.view.baseline;

/**
 * State of the application when the agent evaluates its policy; the same for every autoscaler.
 * Amounts of work are in replicas: 1 is the load that one replica serves.
 *
 * @param epochSecond time of the evaluation
 * @param running replicas that serve
 * @param arriving load of the newest step; {@code NaN} if it was not recorded
 * @param asked replicas that serve or are starting
 * @param waiting unserved work that waits, at least 0
 * @param newestStep newest step whose load is known
 */
public record Snapshot(
    long epochSecond, int running, double arriving, int asked, double waiting, int newestStep) {

  public boolean hasLoad() {
    return !Double.isNaN(arriving);
  }

  /** Returns the load divided by the capacity of the running replicas, or of one if none runs. */
  public double utilization() {
    return (arriving + waiting) / Math.max(1, running);
  }
}
