package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.load.Slowness;

/**
 * Learns from some minutes without a trial. A healthy window proves its rate, and one beyond the
 * knee bounds it.
 */
record Proof(Sample window, Conditions conditions) {

  /**
   * The weight of a window in the stretch, if its rate is neither light nor near the proven one.
   */
  private static final double DISTANT_WEIGHT = 0.1;

  LearnedReplica update(LearnedReplica known) {
    boolean light = known.isLight(window, conditions);
    LearnedReplica replica =
        known.measured(
            known.baseline().after(window, known.lastServed(), light, conditions.objective()));
    return switch (replica.classify(window, conditions.objective())) {
      case HEALTHY ->
          served(replica.with(replica.provenRate().withStretch(stretch(replica, light))));
      case BEYOND_THE_KNEE, HARM -> exceeded(replica);
      case UNSURE, NOISE -> replica;
    };
  }

  private double stretch(LearnedReplica replica, boolean light) {
    double seen =
        replica
            .knee(conditions.objective())
            .stretch(
                window.withResponseSeconds(
                    window.responseSeconds() / replica.baseline().noise().factor(0.5)));
    double change = replica.baseline().weight(window) * (seen - replica.stretch());
    // Below a margin or a cap, less waiting is no news about the proven rate.
    double distant =
        conditions.withoutLossMargin() && !replica.isCapped() ? change : Math.max(0, change);
    boolean near = (1 + ProvenRate.MARGIN) * window.rate() >= replica.proven();
    return replica.stretch()
        + (near ? Math.max(change, change / 2) : light ? 0 : DISTANT_WEIGHT * distant);
  }

  private LearnedReplica served(LearnedReplica replica) {
    double surely = window.rate() / replica.baseline().noise().factor(1);
    boolean outgrown =
        !replica.cap().isLifting(replica.now())
            && replica.cap().rate() < Slowness.LIGHT_LOAD * surely;
    LearnedReplica next =
        new LearnedReplica(
            replica.baseline(),
            replica.provenRate().with(replica.limit().served(surely, replica.now())),
            outgrown ? Cap.NONE : replica.cap(),
            window,
            replica.bottleneck().afterServing(window, conditions.measured().targetRate()));
    return conditions.seesOverload() ? next.with(proven(next)) : next;
  }

  /** A window that was faster than usual proves only the concurrency that it had. */
  private ProvenRate proven(LearnedReplica replica) {
    long now = replica.now();
    Limit limit = replica.limit();
    double seconds = replica.seconds();
    double most =
        Math.min(
            Math.min(
                Math.max(
                    ProvenRate.MAX_RISE * replica.capacity(), conditions.measured().targetRate()),
                conditions.objective().ceiling()),
            limit.backoff().holds(now)
                ? limit.rate() / ProvenRate.SAME_RATE
                : Double.POSITIVE_INFINITY);
    double rate = Math.min(most, window.rate() * Math.min(1, window.responseSeconds() / seconds));
    double margin = limit.isFresh(now) ? 0 : new Reach(replica, conditions).margin();
    return replica
        .provenRate()
        .proving(rate, seconds, now)
        .withCapacity(
            Math.max(replica.provenRate().capacity(seconds), rate * (1 + margin)), seconds);
  }

  /**
   * Tells whether the window is surely beyond the knee, because its errors cannot be the usual
   * ones.
   */
  boolean isConclusive(LearnedReplica replica) {
    return replica.baseline().unloaded().knowsErrors(conditions.objective())
        || replica.knee(conditions.objective()).queues(window);
  }

  /**
   * Learns from a window beyond the knee, if its rate is near the capacity and is not proven, or a
   * cap has just let it through. No trial confirms it, so it takes at most a fifth of the capacity,
   * and none while utilization tells the limit.
   */
  LearnedReplica exceeded(LearnedReplica replica) {
    double rate = window.rate();
    if (replica.trustsUtilization(conditions)) {
      return replica;
    }
    Limit found = replica.limitAt(rate, rate);
    Knee knee = replica.knee(conditions.objective());
    if (isConclusive(replica)
        && rate > Math.max(replica.proven(), ProvenRate.SAFE_UTILIZATION * replica.capacity())) {
      return replica.with(
          replica
              .provenRate()
              .with(replica.limit().and(found))
              .withCapacity(replica.provenRate().capacity(replica.seconds()), replica.seconds()));
    }
    return isConclusive(replica)
            && replica.cap().isLifting(replica.now())
            && rate > replica.cap().rate()
            && (knee.queues(window) || knee.violatesSlo(window))
        ? replica.capped(
            found,
            Math.max(replica.cap().rate(), ProvenRate.SAFE_UTILIZATION * rate),
            knee.queues(window),
            replica.now())
        : replica;
  }
}
