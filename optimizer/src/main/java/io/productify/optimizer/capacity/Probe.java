package io.productify.optimizer.capacity;

import io.productify.optimizer.headroom.Checkpoint;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;

/**
 * A count below the plan's, to prove a higher rate: headroom and rounding keep replicas from ever
 * seeing one. Immutable.
 *
 * @param replicas 0 between two probes
 * @param sinceEpochSecond when this step or this pause began
 * @param peak the load that this step was chosen for
 */
public record Probe(int replicas, long sinceEpochSecond, double peak) {

  static final Probe NONE = new Probe(0, 0, 0);

  /**
   * The replicas and their load, requests per second.
   *
   * @param lowest the fewest that the limits allow
   * @param spare those that must be able to fail
   * @param peak the highest load of two minutes in the last half hour
   */
  public record Situation(
      long epochSecond, int running, int lowest, int spare, double load, double peak) {}

  Probe ended(long epochSecond) {
    return replicas > 0 ? new Probe(0, epochSecond, 0) : this;
  }

  /**
   * Takes the next step if the last was served well, and the steps that are safe would prove more
   * than is known.
   *
   * @param served the healthy window that has just ended, if there is one
   */
  Probe next(Situation now, Optional<Sample> served, CapacityModel model, Objective objective) {
    long age = Math.abs(now.epochSecond - sinceEpochSecond);
    double rate = Math.min(objective.ceiling(), model.probedRate(objective));
    int fewest = (int) Math.max(Math.max(1, now.lowest), Math.ceil(now.peak / rate) + now.spare);
    if (replicas > 0
        && (age > 2 * Trial.DEADLINE_SECONDS || now.load > (1 + CapacityModel.STEP) * peak)) {
      return ended(now.epochSecond);
    }
    if (served
            .filter(
                window -> now.load <= (1 + CapacityModel.STEP) * window.rate() * window.replicas())
            .isEmpty()
        || (replicas > 0 ? now.running > replicas : age < pauseSeconds(model))) {
      return this;
    }
    double load = Math.min(now.peak, served.get().rate() * served.get().replicas());
    int proven = (int) Math.ceil(now.peak / model.proven()) + now.spare;
    int step = (int) Math.ceil(Math.min(CapacityModel.STEP, model.room() / 4) * now.running);
    return fewest < now.running
            && load / fewest
                > CapacityModel.SAME
                    * Math.min(
                        model.capacity(),
                        (replicas > 0 ? 1 : 1 + CapacityModel.STEP) * model.proven())
        ? new Probe(
            Math.max(fewest, Math.min(proven, now.running - step)), now.epochSecond, now.peak)
        : ended(now.epochSecond);
  }

  /** The pause is as long as probes had proven nothing before it, so it doubles up to a day. */
  private long pauseSeconds(CapacityModel model) {
    return Math.max(
        Trial.DEADLINE_SECONDS,
        Math.min(
            Duration.ofDays(1).toSeconds(),
            sinceEpochSecond - model.evidence().sinceEpochSecond()));
  }

  /** Tells whether the load or the need of some steps rises too far for a probe. */
  public static boolean rises(double[] steps, double present) {
    return Arrays.stream(steps).anyMatch(step -> step > (1 + CapacityModel.STEP) * present);
  }

  Probe exchange(Checkpoint state) {
    return new Probe(
        (int) state.whole("replicas", replicas),
        state.whole("since", sinceEpochSecond),
        state.number("peak", peak));
  }
}
