package io.productify.optimizer.plan.learning;

import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.learn.capacity.Capacity;
import io.productify.optimizer.learn.capacity.Probe;
import io.productify.optimizer.learn.headroom.Headroom;
import io.productify.optimizer.plan.engine.Fleet;
import io.productify.optimizer.plan.reason.RequestReason;
import io.productify.optimizer.plan.reason.Sized;
import io.productify.optimizer.plan.request.PlanningParameters;
import java.util.Arrays;
import java.util.Optional;

/**
 * Requests need their headroom, unless a probe tries fewer replicas.
 *
 * @param capacity empty if it is not learned, or not yet
 * @param probe the count that a probe wants; 0 without one
 * @param peak the highest load of two minutes in the last half hour
 * @param mean the load of the last ten minutes
 * @param keepsMargin whether the knee is known, so that no probe may take the margin of lost
 *     requests
 * @param probeSteps the steps until the replicas of the next plan would serve, and a minute more
 * @param looksFull whether replicas that count their own requests do; empty behind a proxy
 */
public record RequestNeed(
    PlanningParameters parameters,
    Optional<Capacity> capacity,
    int probe,
    double peak,
    double mean,
    boolean keepsMargin,
    int probeSteps,
    Optional<Boolean> looksFull)
    implements Need {

  /** The beginning of the grounds of a headroom that a probe has lowered. */
  public static final String PROBING = "lowered to test";

  /** A headroom up to this multiple of the recent peak is no sign of a rise. */
  private static final double USUAL_HEADROOM = 1.25;

  @Override
  public Optional<Double> perReplica() {
    return capacity.map(Capacity::requestsPerSecond);
  }

  @Override
  public boolean probes() {
    return probe > 0;
  }

  @Override
  public Headroom room(Headroom headroom, Forecast forecast, Fleet fleet) {
    Headroom whole =
        headroom.with(
            headroom.requestsPerSecond(),
            looksFull.map(headroom.slo()::countedInside).orElse(headroom.slo()));
    return probed(whole, forecast, fleet);
  }

  /** Lowers the headroom to the count of a probe, unless it makes room for a rise. */
  private Headroom probed(Headroom headroom, Forecast forecast, Fleet fleet) {
    double[] needs = soon(headroom.requestsPerSecond());
    // Before a forecast rise, the need of the first steps may already be that of the rise.
    double present =
        Probe.rises(Math.max(peak, forecast.mean()[0]), soon(forecast.mean()))
            ? headroom.leastRoom()
            : needs[Math.min(needs.length - 1, parameters.startupDelaySteps())];
    if (!probes()) {
      return withinTheCount(headroom, forecast, fleet);
    }
    if (Probe.rises(Math.max(USUAL_HEADROOM * peak, present), needs)) {
      return headroom;
    }
    double each = perReplica().orElseThrow();
    int spare = parameters.spareReplicas().within(probe);
    int count =
        Math.max(
            Math.max(1, probe - spare),
            keepsMargin ? (int) Math.ceil(headroom.leastRoom() / each) : 0);
    String why =
        "%s whether %d replicas are enough".formatted(PROBING, Math.max(probe, count + spare));
    // A test is named also where the headroom needs no more replicas than it.
    Headroom lowered = headroom.atMost(count * each, why);
    return count + spare <= probe ? lowered.because(why) : lowered;
  }

  private int serving(Fleet fleet) {
    return fleet.withPending() - parameters.spareReplicas().within(fleet.withPending());
  }

  /** A later rise is left to a later plan. */
  private double[] soon(double[] steps) {
    return Arrays.copyOf(steps, Math.min(steps.length, probeSteps));
  }

  /**
   * The usual headroom alone adds no replica while the capacity is a mean rate that was served
   * without waiting, since that rate had the same noise around it.
   */
  private Headroom withinTheCount(Headroom headroom, Forecast forecast, Fleet fleet) {
    if (keepsMargin || headroom.leastRoom() > 0 || capacity.filter(Capacity::isOpen).isEmpty()) {
      return headroom;
    }
    double served = serving(fleet) * perReplica().orElseThrow();
    double[] loads = forecast.mean();
    return headroom.atMost(
        step -> {
          boolean fits = mean <= served && loads[step] <= served + Probe.chance(served);
          double room = fits ? served : Math.max(served, loads[step]);
          double usual = Math.max(USUAL_HEADROOM * room, room + 2 * Probe.chance(room));
          return headroom.requestsPerSecond()[step] <= usual ? room : Double.POSITIVE_INFINITY;
        },
        "the expected load, because no request waits");
  }

  @Override
  public String explain(Sized plan) {
    boolean untested =
        capacity
            .filter(known -> !known.probed() && known.basis() != Capacity.Basis.MEASURED)
            .isPresent();
    return RequestReason.of(plan, capacity)
        + (untested
            ? "; this counter cannot show waiting requests, so there are no scale-down tests"
            : "");
  }
}
