package io.productify.optimizer.capacity;

import io.productify.optimizer.headroom.Checkpoint;
import java.util.Optional;
import java.util.Arrays;
/**
 * A count below the plan's, to prove a higher rate: headroom and rounding keep replicas from ever seeing one. Immutable.
 *
 * @param replicas 0 between two probes
 * @param sinceEpochSecond when this step or this pause began
 */
public record Probe(int replicas, long sinceEpochSecond) {

  static final Probe NONE = new Probe(0, 0);

  /**
   * The replicas and their load, requests per second.
   *
   * @param lowest the fewest that the limits allow
   * @param spare those that must be able to fail
   * @param peak the highest load of two minutes in the last half hour
   */
  public record Situation(long epochSecond, int running, int lowest, int spare, double load, double peak) {}

  Probe ended(long epochSecond) { return replicas > 0 ? new Probe(0, epochSecond) : this; }

  /**
   * Takes the next step if the last was served well, and the steps that are safe would prove more than is known.
   *
   * @param served the healthy window that has just ended, if there is one
   */
  Probe next(Situation now, Optional<Sample> served, CapacityModel model, double ceiling) {
    long age = Math.abs(now.epochSecond - sinceEpochSecond);
    double rate = Math.min(ceiling, model.probedRate());
    int fewest = (int) Math.max(Math.max(1, now.lowest), Math.ceil(now.peak / rate) + now.spare);
    if (replicas > 0 && (age > 2 * Trial.DEADLINE_SECONDS || now.load > (1 + CapacityModel.STEP) * rate * (replicas - now.spare))) {
      return ended(now.epochSecond);
    }
    if (served.filter(window -> now.load <= (1 + CapacityModel.STEP) * window.rate() * window.replicas()).isEmpty() || (replicas > 0 ? now.running > replicas : age < Trial.DEADLINE_SECONDS)) {
      return this;
    }
    double load = Math.min(now.peak, served.get().rate() * served.get().replicas());
    int step = (int) Math.ceil(Math.min(CapacityModel.STEP, model.room() / 2) * now.running);
    return fewest < now.running && load / fewest > CapacityModel.SAME * Math.min(model.capacity(), (replicas > 0 ? 1 : 1 + CapacityModel.STEP) * model.proven())
        ? new Probe(Math.max(fewest, now.running - step), now.epochSecond) : ended(now.epochSecond);
  }

  /** Tells whether the load or the need of some steps rises too far for a probe. */
  public static boolean rises(double[] steps, double present) {
    return Arrays.stream(steps).anyMatch(step -> step > (1 + CapacityModel.STEP) * present);
  }

  Probe exchange(Checkpoint state) {
    return new Probe((int) state.whole("replicas", replicas), state.whole("since", sinceEpochSecond));
  }
}
