package io.productify.optimizer.learn.resource;

import io.productify.optimizer.load.LatencyObjective;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The tokens per second that a model server may compute. Its GPU is a {@link Resource}, whose
 * target is the lowest utilization that any {@link Limit} allows.
 *
 * @param full the utilization at which its slots or its cache are full, and a queue grows
 * @param slots the requests that it is known to run at once
 * @param allowed the share of first tokens that may be late
 */
public record ModelCapacity(
    Resource gpu, Limit limit, double full, double slots, LateTokens.Curve late, double allowed) {
  public static final String UNIT = "tokens/s";

  /**
   * No objective lowers the target further, so one that cannot be met orders no GPUs without end.
   */
  private static final double LEAST_TARGET = 0.2;

  /**
   * The recent token time counts as much as the usual one at this utilization. Below it, it is
   * mostly noise.
   */
  private static final double TELLING_UTILIZATION = 0.1;

  /** The share of late first tokens may always reach this multiple of that at an idle replica. */
  private static final double OVER_IDLE = 2;

  /** The cause of the target. */
  public enum Limit {
    FIRST_TOKEN,
    TOKEN_TIME,
    SLOTS,
    CACHE
  }

  /**
   * The settings of a policy.
   *
   * @param tokenSeconds the longest mean time between two tokens
   * @param slots the requests that a replica runs at once
   */
  public record Objectives(
      LatencyObjective firstToken, Optional<Double> tokenSeconds, Optional<Integer> slots) {}

  /** Returns the capacity; empty until token times and running requests have been measured. */
  public static Optional<ModelCapacity> of(
      Batching known, ModelWindow window, Objectives objectives) {
    ModelWindow.Point now = window.recent();
    double slots = objectives.slots().map(Integer::doubleValue).orElse(known.slots());
    if (!(known.times().requests() > 0 && slots > 0 && now.isMeasured())) {
      return Optional.empty();
    }
    double fixed = known.times().fixedSeconds();
    double demand =
        (Math.max(0, 1 - fixed / now.tokenSeconds()) + TELLING_UTILIZATION)
            / (now.tokens() + TELLING_UTILIZATION / known.times().secondsOfAToken());
    double used = Math.min(1, demand * now.tokens());
    // By Little's law a replica runs its generated tokens per second times the token time.
    double inCache =
        now.cache() > 0
            ? now.generated() * now.tokenSeconds() / now.cache()
            : Double.POSITIVE_INFINITY;
    double running = Math.min(slots, inCache);
    double full = running * demand / (running * demand + fixed * now.generated() / now.tokens());
    double allowed = 1 - objectives.firstToken().percent() / 100;
    LateTokens.Curve late = known.late().fit(demand, used, allowed);
    Map.Entry<Limit, Double> lowest =
        Stream.of(
                Map.entry(
                    inCache < slots ? Limit.CACHE : Limit.SLOTS,
                    Resource.HIGHEST_UTILIZATION * full),
                Map.entry(
                    Limit.FIRST_TOKEN,
                    Math.max(
                        LEAST_TARGET,
                        late.utilizationAt(Math.max(allowed, OVER_IDLE * late.idle())))),
                Map.entry(
                    Limit.TOKEN_TIME,
                    objectives
                        .tokenSeconds()
                        .map(most -> Math.max(LEAST_TARGET, 1 - fixed / most))
                        .orElse(1.0)))
            .min(Comparator.comparingDouble(Map.Entry::getValue))
            .orElseThrow();
    Resource gpu =
        Resource.of("GPU", 1, used, new Resource.Demand(demand, 0)).atMost(lowest.getValue());
    return Optional.of(new ModelCapacity(gpu, lowest.getKey(), full, running, late, allowed));
  }

  public double tokensPerSecond() {
    return gpu.rateAt(gpu.target());
  }

  /**
   * Tells whether so many prompts are late at a nearly idle replica that no count meets the SLO.
   */
  public boolean isOutOfReach() {
    return OVER_IDLE * late.idle() > allowed || late.at(LEAST_TARGET) > allowed;
  }

  /**
   * Returns the share of first tokens that more replicas would have brought on time, at a multiple
   * of the capacity.
   */
  public double avoidableShare(double fullness) {
    double utilization = fullness * gpu.target();
    double unavoidable = isOutOfReach() ? late.at(gpu.target()) : 0;
    // A queue makes every first token late, and not only those beyond the capacity.
    return utilization > full ? 1 : Math.max(0, late.at(utilization) - unavoidable);
  }
}
