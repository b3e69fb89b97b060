package io.productify.optimizer.plan.reason;

import io.productify.optimizer.learn.resource.ModelCapacity;
import io.productify.optimizer.learn.resource.Ranks;
import io.productify.optimizer.load.Outcomes;
import io.productify.optimizer.load.SlowShare;
import java.util.Optional;

/**
 * The sentence that explains the replicas of a model: {@code 21400 tokens/s now, steady (upper
 * 23100): 11 replicas of 2150 tokens/s, GPUs 55 % busy, target 61 %}.
 */
public final class ModelReason {
  private ModelReason() {}

  public static String of(Sized plan, Optional<ModelCapacity> capacity) {
    return RequestReason.outlook(plan, ModelCapacity.UNIT)
        + ": %d %s".formatted(plan.count(), plan.count() == 1 ? "replica" : "replicas")
        + capacity
            .map(known ->
                " of %s %s, %s (%s)"
                    .formatted(
                        Figures.plain(known.tokensPerSecond()),
                        ModelCapacity.UNIT,
                        utilization(known),
                        limit(known)))
            .orElse(", whose token time is not measured yet")
        + plan.problem()
            .terms()
            .headroom()
            .map(headroom ->
                RequestReason.needed(headroom, plan.problem(), plan.count(), ModelCapacity.UNIT)
                    + Figures.kept(
                        headroom,
                        "of the first tokens on time",
                        "late for lack of replicas",
                        "served"))
            .orElse("");
  }

  private static String utilization(ModelCapacity capacity) {
    return "GPUs %d %% busy, target %d %%"
        .formatted(
            Math.round(100 * capacity.gpu().utilization()),
            Math.round(100 * capacity.gpu().target()));
  }

  private static String limit(ModelCapacity capacity) {
    return switch (capacity.limit()) {
      case FIRST_TOKEN -> "beyond it too many first tokens are late";
      case TOKEN_TIME -> "beyond it tokens take longer than inter_token_latency_ms";
      case RISE -> "the rest is for a rise of the load while a replica starts";
      case SLOTS ->
          "a replica is known to run %d requests at once".formatted(Math.round(capacity.slots()));
      case QUEUE -> "beyond it requests queue";
      case CACHE ->
          "the cache of a replica holds %d requests".formatted(Math.round(capacity.slots()));
    };
  }

  /** Says so if no count meets the SLO. */
  public static Optional<String> ofLongPrompts(ModelCapacity capacity) {
    return Optional.of(
            "about %s %% of the prompts are too long to be on time even at a nearly idle replica, and get no further replicas: raise latency_ms"
                .formatted(Figures.plain(100 * capacity.late().unavoidable())))
        .filter(any -> capacity.late().isOutOfReach());
  }

  /** Says so if the servers of the model cannot all be those of these replicas. */
  public static Optional<String> ofOtherServers(Ranks ranks) {
    return Optional.of(
            "%d servers report this model, which is no multiple of the %d replicas: if another workload serves it too, select these with load_matchers"
                .formatted(ranks.uneven(), ranks.replicas()))
        .filter(_ -> ranks.uneven() > 0);
  }

  /** Says so if requests are answered, and the SLO cannot be measured. */
  public static Optional<String> ofUntimedRequests(Outcomes outcomes) {
    return Optional.of(
            "no first token is timed, because no request streams or Prometheus drops the buckets, so only waiting requests show an overload")
        .filter(_ -> outcomes.rates().answered() > 0 && outcomes.slow().isEmpty());
  }

  /** Names the nearest bounds of the histogram, if the limit is none of them. */
  public static Optional<String> ofTheBounds(SlowShare late) {
    return Optional.of(
            "latency_ms is no bound of the histogram of first tokens, so all that may exceed it count as late: the nearest %s"
                .formatted(
                    Double.isFinite(late.upperSeconds())
                        ? "are %d and %d"
                            .formatted(
                                Math.round(1000 * late.lowerSeconds()),
                                Math.round(1000 * late.upperSeconds()))
                        : "is " + Math.round(1000 * late.lowerSeconds())))
        .filter(any -> late.upperSeconds() > 0);
  }
}
