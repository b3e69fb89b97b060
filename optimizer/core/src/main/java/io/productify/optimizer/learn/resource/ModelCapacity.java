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
 * @param firstToken the highest utilization that the SLO on the first token allows
 */
public record ModelCapacity(
    Resource gpu,
    Limit limit,
    double full,
    double slots,
    Lateness late,
    FirstTokenTarget firstToken) {
  public static final String UNIT = "tokens/s";

  /**
   * No objective lowers the target further, so one that cannot be met orders no GPUs without end.
   */
  private static final double LEAST_TARGET = 0.2;

  /**
   * The SLO is also out of reach if an idle replica would miss it by this factor, which noise does
   * not explain.
   */
  private static final double CLEAR_MISS = 2;

  /**
   * The late share at the target, as a multiple of the allowed one. The SLO is a mean over all
   * requests, and most of them come at a utilization below the target.
   */
  private static final double LATE_AT_THE_TARGET = 2;

  /** A load seldom rises by more than so many of its mean changes: about three deviations. */
  private static final double MEAN_CHANGES_OF_A_RISE = 3.5;

  /** The standard deviations that a normal variable exceeds in one case of a hundred. */
  private static final double ROOM_FOR_ARRIVALS = 2.33;

  /** The cause of the target. */
  public enum Limit {
    FIRST_TOKEN,
    TOKEN_TIME,
    SLOTS,
    CACHE,
    /** A server that generates nothing has no slots. */
    QUEUE,
    RISE
  }

  /**
   * The settings of a policy.
   *
   * @param tokenSeconds the longest mean time between two tokens
   * @param slots the requests that a replica runs at once
   */
  public record Objectives(
      LatencyObjective firstToken, Optional<Double> tokenSeconds, Optional<Integer> slots) {}

  /**
   * The first tokens that are late with the present prompts.
   *
   * @param slope the measured slack of an idle replica
   * @param idle the share that is late there, by a regression
   * @param allowed the share that may be late
   */
  public record Lateness(double slope, double idle, double allowed) {

    double at(double utilization) {
      return Math.min(1, Math.exp(-slope * (1 - utilization)));
    }

    /** Returns the share that is late although the replicas are nearly idle. */
    public double unavoidable() {
      return Math.max(idle, at(LEAST_TARGET));
    }

    /** Tells whether the prompts are so long that no count meets the SLO. */
    public boolean isOutOfReach() {
      return at(LEAST_TARGET) > allowed || idle > CLEAR_MISS * allowed;
    }

    /** Returns the utilization that the SLO allows; 1 if no count meets it. */
    double allowedUtilization() {
      return isOutOfReach() ? 1 : 1 + Math.log(LATE_AT_THE_TARGET * allowed) / slope;
    }
  }

  /**
   * Returns the capacity; empty until running requests have been seen.
   *
   * @param meanChange of the load while a replica starts, as a share
   */
  public static Optional<ModelCapacity> of(
      Batching known, MeanReplica replica, Objectives objectives, double meanChange) {
    double ranks = (double) known.ranks().count();
    Optional<Double> configured = objectives.slots().map(all -> all / ranks);
    double slots = configured.orElse(known.slots().most());
    if (slots == 0) {
      return Optional.empty();
    }
    double inCache = replica.requestsInAFullCache();
    double running = Math.min(slots, inCache);
    double full =
        replica.utilizationWith(Math.min(configured.orElse(known.slots().limit()), inCache));
    double usable =
        configured
            .map(stated -> Math.min(full, replica.utilizationWith(meanRunning(stated, full))))
            .orElse(full);
    Lateness late = lateness(known.late(), replica, objectives.firstToken());
    FirstTokenTarget firstToken =
        known.target().toward(Math.min(full, late.allowedUtilization()), known.untilEpochSecond());
    Map.Entry<Limit, Double> lowest =
        Stream.of(
                Map.entry(
                    running < slots ? Limit.CACHE : replica.generates() ? Limit.SLOTS : Limit.QUEUE,
                    Math.min(
                        Resource.HIGHEST_UTILIZATION * usable, replica.utilizationWith(running))),
                Map.entry(
                    Limit.RISE,
                    Math.max(LEAST_TARGET, usable / (1 + MEAN_CHANGES_OF_A_RISE * meanChange))),
                Map.entry(Limit.FIRST_TOKEN, Math.max(LEAST_TARGET, firstToken.utilization())),
                Map.entry(
                    Limit.TOKEN_TIME,
                    objectives
                        .tokenSeconds()
                        .map(most -> Math.max(LEAST_TARGET, 1 - replica.fixedSeconds() / most))
                        .orElse(1.0)))
            .min(Comparator.comparingDouble(Map.Entry::getValue))
            .orElseThrow();
    Resource gpu =
        Resource.of("GPU", 1, replica.utilization(), replica.demand() / ranks)
            .atMost(lowest.getValue());
    return Optional.of(
        new ModelCapacity(gpu, lowest.getKey(), full, ranks * running, late, firstToken));
  }

  /**
   * Returns the mean number of running requests at which random arrivals seldom fill some slots.
   * That number varies more than a Poisson count, because a larger batch also stays longer.
   */
  private static double meanRunning(double slots, double utilization) {
    double deviations = ROOM_FOR_ARRIVALS / Math.sqrt(1 - utilization);
    return Math.pow(Math.sqrt(deviations * deviations / 4 + slots) - deviations / 2, 2);
  }

  private static Lateness lateness(
      LateTokens seen, MeanReplica replica, LatencyObjective objective) {
    double allowed = 1 - objective.percent() / 100;
    double factor = seen.factor(allowed);
    double idleSlack = replica.slack(0, objective.seconds());
    return new Lateness(factor * idleSlack, seen.shareAt(idleSlack, factor), allowed);
  }

  public double tokensPerSecond() {
    return gpu.rateAt(gpu.target());
  }

  /**
   * Returns the share of first tokens that are late for lack of replicas, at a multiple of the
   * capacity. If no count meets the SLO, only a queue counts, because headroom must not chase
   * prompts that are too long.
   */
  public double avoidableShare(double fullness) {
    double utilization = fullness * gpu.target();
    // A queue makes every first token late, and not only those beyond the capacity.
    if (utilization > full) {
      return 1;
    }
    return late.isOutOfReach() ? 0 : late.at(utilization);
  }
}
