package io.productify.optimizer.tools.replay;

import io.productify.optimizer.simulation.service.PlayedTrace;
import io.productify.optimizer.view.baseline.Autoscaler;
import io.productify.optimizer.view.baseline.Snapshot;
import java.util.OptionalInt;

/**
 * A schedule from last week: the replicas for the largest load of the hour around the same time one
 * week ago. If the recording is too short for that, it uses yesterday, and otherwise the last hour.
 *
 * @param played the recorded load
 * @param target target utilization, above 0
 */
record LastWeek(PlayedTrace played, double target) implements Autoscaler {

  private static final int DAY_SECONDS = 86_400;
  private static final int HALF_AN_HOUR = 1800;

  @Override
  public OptionalInt decide(Snapshot snapshot) {
    int now = snapshot.newestStep() + 1;
    int around = Math.max(1, HALF_AN_HOUR / played.stepSeconds());
    for (int days : new int[] {7, 1}) {
      int then = now - days * DAY_SECONDS / played.stepSeconds();
      if (then - around >= 0) {
        return countFor(played.highestDemand(then - around, then + around + 1));
      }
    }
    return countFor(played.highestDemand(now - 2 * around, now));
  }

  private OptionalInt countFor(double demand) {
    return Double.isNaN(demand)
        ? OptionalInt.empty()
        : OptionalInt.of(Autoscaler.wholeReplicas(demand / target));
  }
}
