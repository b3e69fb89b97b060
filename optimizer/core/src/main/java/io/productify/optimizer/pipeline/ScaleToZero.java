package io.productify.optimizer.pipeline;

import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.forecast.MeasuredLoad;
import io.productify.optimizer.learn.headroom.Idleness;
import io.productify.optimizer.plan.demand.ReplicaProfile;
import io.productify.optimizer.plan.engine.PlanProblem.Workload;
import java.util.Arrays;

/**
 * The last replica of an application without a service level and with {@code min = 0}. It stays
 * while there is work, however little, and stops when the application is {@link Idleness idle}.
 */
final class ScaleToZero {

  private ScaleToZero() {}

  /** Returns a workload that takes at least one replica, or in idle steps none. */
  static Workload applied(Workload workload, ExpectedLoad load, ReplicaProfile replica) {
    MeasuredLoad measured = load.collected().load();
    double[] recent = Idleness.recentRates(measured.samples(), measured.stepSeconds());
    boolean works =
        load.collected().levels().hasOtherWork()
            || Arrays.stream(recent).anyMatch(rate -> rate > 0);
    boolean idle = !works && Arrays.stream(recent).allMatch(rate -> rate == 0);
    double peak = Arrays.stream(measured.requestsPerSecond()).max().orElse(0);
    Forecast forecast = load.forecast();
    double[] demand = workload.demand().clone();
    double[][] coverage = workload.coverage().clone();
    for (int step = 0; step < demand.length; step++) {
      if (works) {
        coverage[step] =
            Arrays.stream(coverage[step]).map(each -> Math.max(each, replica.capacity())).toArray();
      } else if (idle && !Idleness.isExpected(forecast.median(step), peak)) {
        demand[step] = 0;
        coverage[step] = new double[coverage[step].length];
      }
    }
    return new Workload(demand, coverage, workload.deferrable());
  }
}
