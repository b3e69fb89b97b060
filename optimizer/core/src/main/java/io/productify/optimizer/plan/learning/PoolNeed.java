package io.productify.optimizer.plan.learning;

import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.learn.capacity.Capacity;
import io.productify.optimizer.learn.headroom.Headroom;
import io.productify.optimizer.plan.engine.Fleet;
import io.productify.optimizer.plan.reason.RequestReason;
import io.productify.optimizer.plan.reason.Sized;
import io.productify.optimizer.plan.request.SpareReplicas;
import java.util.Arrays;
import java.util.Optional;

/**
 * Requests that are counted inside the replicas are planned with a capacity that has room to spare.
 * A part of that room is their headroom.
 *
 * @param capacity empty if it is not learned
 * @param recentLoad the mean of the last minutes
 */
record PoolNeed(
    Optional<Capacity> capacity, boolean looksFull, double recentLoad, SpareReplicas spare)
    implements Need {
  /** The share of the headroom that the planned capacity must cover, beside the expected load. */
  private static final double COVERED = 0.85;

  /** A need up to this multiple of the present capacity adds no replica until it has lasted. */
  private static final double TOLERANCE = 1.1;

  @Override
  public Optional<Double> perReplica() {
    return capacity.map(Capacity::requestsPerSecond);
  }

  @Override
  public Headroom room(Headroom headroom, Forecast forecast, Fleet fleet) {
    double[] needs = headroom.requestsPerSecond().clone();
    if (capacity.filter(known -> known.basis() == Capacity.Basis.LOWER_BOUND).isPresent()) {
      Arrays.setAll(
          needs,
          step -> Math.max(COVERED * needs[step], Math.min(needs[step], forecast.mean()[step])));
      double present =
          perReplica().orElseThrow() * (fleet.withPending() - spare.within(fleet.withPending()));
      Arrays.setAll(
          needs,
          step ->
              recentLoad <= present && needs[step] <= TOLERANCE * present
                  ? Math.min(present, needs[step])
                  : needs[step]);
    }
    return headroom.with(needs, headroom.slo().countedInside(looksFull));
  }

  @Override
  public String explain(Sized plan) {
    boolean open = capacity.filter(known -> known.basis() == Capacity.Basis.MEASURED).isEmpty();
    return RequestReason.of(plan, capacity)
        + (open
            ? "; this counter cannot show waiting requests, so there are no scale-down tests"
            : "");
  }
}
