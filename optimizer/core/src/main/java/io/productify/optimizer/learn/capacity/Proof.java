package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.learn.capacity.Suspicion.Symptom;
import io.productify.optimizer.learn.trial.Cap;
import io.productify.optimizer.load.Slowness;

/**
 * Learns from some minutes without a trial. A healthy window proves a rate, and one beyond the knee
 * bounds it.
 *
 * @param testedRate the rate that a probe is trying; 0 without one
 */
record Proof(Sample window, Conditions conditions, double testedRate) {

  /**
   * The weight of a window in the stretch, if its rate is neither light nor near the proven one.
   */
  private static final double DISTANT_WEIGHT = 0.1;

  LearnedReplica update(LearnedReplica known) {
    if (madeRequestsWait(known)) {
      double rate = window.rate();
      return known.isQuiet(true) || known.isConfirmedBy(rate, Symptom.WAITING)
          ? known.limited(rate, known.allowed(conditions).safeAfterWaitingAt(rate), false)
          : suspected(known, known.proven(), Symptom.WAITING);
    }
    boolean light = known.isLight(window, conditions);
    boolean usual = light || known.hasTheUsualRate(window, conditions);
    LearnedReplica replica =
        known.measured(
            known
                .baseline()
                .after(window, known.lastServed(), usual)
                .afterErrors(window, light, conditions.objective()));
    return switch (replica.classify(window, conditions)) {
      case HEALTHY ->
          served(replica.with(replica.provenRate().withStretch(stretch(replica, usual))));
      case BEYOND_THE_KNEE, HARM -> exceeded(replica);
      case UNSURE, NOISE -> replica;
    };
  }

  /**
   * Tells whether the step of a probe has clearly slowed the responses. Noise changes far less from
   * one window to the next than around the baseline, so this shows before the knee does.
   */
  boolean madeRequestsWait(LearnedReplica replica) {
    Knee knee = replica.knee(conditions.objective());
    Sample before = replica.lastServed();
    double chance = 1 / Math.sqrt(window.requests());
    return testedRate > 0
        && window.rate() > Math.max(replica.proven(), before.rate())
        && conditions.objective().latency().isEmpty()
        && knee.stretch(window)
            > (LearnedReplica.CLEAR_WAITING + chance) * Math.max(1, knee.stretch(before));
  }

  private LearnedReplica suspected(LearnedReplica replica, double safe, Symptom symptom) {
    return replica.suspecting(
        replica.failures().suspicion().at(window.rate(), symptom, replica.now()),
        replica.cap().after(safe, symptom.waits(), replica.now(), replica.now()));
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
    Failures known = replica.failures();
    Suspicion left = known.suspicion().afterServing(window);
    boolean refuted = known.suspicion().isOpen() && !left.isOpen();
    LearnedReplica next =
        replica
            .afterServing(window)
            .with(known.with(left, refuted || outgrown ? Cap.NONE : known.cap()))
            .withLimit(known.limit().afterServing(surely));
    return conditions.seesOverload() ? next.proving(provenRate(next), testedRate > 0) : next;
  }

  /**
   * A rate that no plan or probe has chosen is a peak, and proves only a part of itself. So a surge
   * raises the proven rate, and the noise around a plan does not. A window that was faster than
   * usual proves only the concurrency that it had.
   */
  private double provenRate(LearnedReplica replica) {
    double speed =
        window.responseSeconds() * replica.baseline().noise().factor(1) / replica.seconds();
    double rate = window.rate() * Math.min(1, speed);
    double chosen = Math.max(testedRate, replica.capacity(conditions));
    return Math.max(
        Math.min(rate, chosen),
        Math.min(Slowness.SAFE_UTILIZATION * rate, ProvenRate.MAX_RISE * chosen));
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
   * Learns from a window beyond the knee, if plans allow its rate although it is not proven, or a
   * cap has just let it through. No trial confirms it, so it keeps what was served well, and learns
   * nothing while utilization tells the limit.
   */
  LearnedReplica exceeded(LearnedReplica replica) {
    double rate = window.rate();
    Knee knee = replica.knee(conditions.objective());
    boolean untried =
        rate > ProvenRate.SAME_RATE * replica.proven() && rate <= replica.capacity(conditions);
    boolean returned =
        replica.cap().isLifting(replica.now())
            && rate > replica.cap().rate()
            && (knee.queues(window) || knee.violatesSlo(window));
    if (replica.trustsUtilization(conditions) || !isConclusive(replica) || !(untried || returned)) {
      return replica;
    }
    double safe =
        Math.max(untried ? replica.proven() : replica.cap().rate(), knee.safeShare(window) * rate);
    return replica.isConfirmedBy(rate, Symptom.of(window, knee))
        ? replica.limited(rate, safe, false)
        : suspected(replica, safe, Symptom.of(window, knee));
  }
}
