package io.productify.optimizer.pipeline;

import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.forecast.MeasuredLoad;
import io.productify.optimizer.learn.headroom.Idleness;
import io.productify.optimizer.plan.demand.ReplicaProfile;
import io.productify.optimizer.plan.engine.PlanProblem.Workload;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.request.PlanningParameters;
import io.productify.optimizer.plan.safety.Cause;
import io.productify.optimizer.plan.safety.Floor;
import java.util.Arrays;

/**
 * The last replica of an application with {@code min = 0}. It stays while there is work, however
 * little, and stops when the application is {@link Idleness idle}.
 */
final class ScaleToZero {

  private ScaleToZero() {}

  static Idleness idleness(PlanningParameters parameters, Forecast forecast) {
    return parameters
        .idleSeconds()
        .map(seconds -> Idleness.stated(seconds, forecast.model().cycle() != Forecast.Cycle.NONE))
        .orElse(Idleness.DEFAULT);
  }

  /**
   * Returns the one replica for requests that the load does not show yet: an activator holds them,
   * or the check's query, which is newer than the load, has seen them.
   */
  static Floor forNewRequests(PlanRequest request, ExpectedLoad load) {
    boolean asked = request.check().demandPresent() || load.collected().levels().holdsRequests();
    return new Floor(asked && request.counts().limits().min() == 0 ? 1 : 0, Cause.NEW_REQUESTS);
  }

  /**
   * For a plan by prices, returns a workload that takes at least one replica, or in idle steps
   * none.
   */
  static Workload applied(
      Workload workload, ExpectedLoad load, ReplicaProfile replica, Idleness idleness) {
    MeasuredLoad measured = load.collected().load();
    double[] recent = idleness.recentRates(measured.samples(), measured.stepSeconds());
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
      } else if (idle && !idleness.isExpected(forecast.median(step), peak)) {
        demand[step] = 0;
        coverage[step] = new double[coverage[step].length];
      }
    }
    return new Workload(demand, coverage, workload.deferrable());
  }
}
