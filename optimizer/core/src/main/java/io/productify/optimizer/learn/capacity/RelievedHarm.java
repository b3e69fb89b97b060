package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.learn.capacity.Suspicion.Symptom;
import io.productify.optimizer.learn.trial.Trial;
import io.productify.optimizer.load.Slowness;

/**
 * Finds the cause of a harm that has ended at a lower rate, and learns from it.
 *
 * @param onset how it began
 */
record RelievedHarm(
    LearnedReplica replica, Sample harm, Sample relief, Onset onset, Conditions conditions) {

  /**
   * The beginning and the extent of a harm.
   *
   * @param answered the good answers per second at its beginning
   * @param probedRate the rate of the probe that it has ended; 0 without one
   * @param severe whether requests have both waited and failed
   * @param stalled whether it has begun like a stall of a dependency
   */
  record Onset(double answered, double probedRate, boolean severe, boolean stalled) {
    static final Onset NONE = new Onset(0, 0, false, false);
  }

  /** A replica with fewer requests in progress is not short, whatever its requests suffer. */
  private static final double IDLE = Slowness.MIN_IN_PROGRESS / 2;

  enum Cause {
    /**
     * Each replica now answers more than it did then, or they were nearly idle, or merely slow at a
     * light load.
     */
    ELSEWHERE,
    /** Replicas had more than their proven rate. */
    HIGHER_RATE,
    /** They have not served their proven rate. */
    LOWER_CAPACITY
  }

  Cause cause() {
    double proven = replica.proven();
    // A harm that has ended without another replica was a shortage only at an unproven rate.
    double lowest =
        relief.replicas() > harm.replicas() ? relief.rate() : Math.max(proven, relief.rate());
    if ((queued() ? offered() : good()) <= ProvenRate.SAME_RATE * lowest
        || offered() * replica.seconds() < IDLE
        || (offered() < Slowness.LIGHT_LOAD * replica.trusted()
            && !knee().violatesSlo(harm)
            && !replica.cap().isLifting(replica.now()))) {
      return Cause.ELSEWHERE;
    }
    return offered() > ProvenRate.SAME_RATE * proven
            && (good() >= proven || (collapsed() && replica.hasServed()))
        ? Cause.HIGHER_RATE
        : Cause.LOWER_CAPACITY;
  }

  /**
   * Learns nothing from a full resource, because its utilization tells the limit. A rate that was
   * allowed is suspected at first, and a limit if it fails again or the evidence is conclusive.
   */
  LearnedReplica learned() {
    if (cause() == Cause.ELSEWHERE || conditions.measured().wasFullSince(harm.beginEpochSecond())) {
      return replica;
    }

    if (replica.limit().isKnown() && !onset.severe && harm.refused() == 0) {
      // Such trouble has not ended below the limit, so it may not come with the rate.
      if (replica.limit().isInDoubt(replica.now())) {
        return replica.afterCoincidences();
      }
      if (symptom().isMild()) {
        return replica;
      }
    }
    boolean higher = cause() == Cause.HIGHER_RATE;
    double failed = onset.probedRate > 0 ? onset.probedRate : throughput();
    double shown = knee().safeShare(harm) * good();
    // Some errors alone do not show that replicas have answered all that they can.
    boolean full = queued() || harm.refused() > 0 || Trial.mostFail(harm.failedShare());
    LearnedReplica next =
        higher && full && conditions.measuresRate() ? replica.proving(shown) : replica;
    if (higher
        && onset.probedRate == 0
        && failed > (1 + ProvenRate.MARGIN) * replica.allowed(conditions).rate()) {
      // A surge, and not the noise around a plan.
      return next;
    }
    // A step may have gone far beyond the knee, and the one before it may have been near.
    double knee =
        onset.probedRate > 0 ? Math.min(failed, AllowedLoad.STEP * next.proven()) : failed;
    double below =
        higher && !queued() && !onset.severe
            ? failed / ProvenRate.SAME_RATE
            : knee().safeShare(harm) * knee;
    if (isConclusive(failed)) {
      // Replicas have served well at the cap since the first failure.
      double capped = next.cap().rate() < failed && !onset.severe ? next.cap().rate() : 0;
      return next.limited(failed, Math.max(below, capped), onset.severe);
    }
    // Without a healthy window or a history, the proven rate is only a guess.
    boolean known = next.hasServed() || !next.isNew();

    double safe = Math.min(next.proven(), higher ? below : safe());
    return (known ? next : next.lowered(safe))
        .suspecting(
            next.failures().suspicion().at(failed, symptom(), next.now()),
            next.cap().after(safe, wereFull(), harm.beginEpochSecond(), next.now()));
  }

  /**
   * Tells whether a failure is no coincidence. It is the second one, or it has come on the way to a
   * stated limit, and is unlike the noise of the service. A stall counts only as the third one.
   */
  private boolean isConclusive(double failed) {
    if (onset.stalled && onset.probedRate == 0 && !replica.cap().hasReturned()) {
      return false;
    }
    AllowedLoad allowed = replica.allowed(conditions);
    boolean onTheWay =
        onset.probedRate > 0
            || (allowed.isStated()
                && allowed.stated() > AllowedLoad.STEP * AllowedLoad.STEP * replica.proven()
                && (1 + ProvenRate.MARGIN) * offered() > replica.proven());
    return (replica.isConfirmedBy(failed, symptom())
            && !replica.cap().backoff().holds(harm.beginEpochSecond()))
        || (onTheWay && onset.severe && !replica.limit().severe())
        || (onset.probedRate > 0 && replica.isQuiet(queued()));
  }

  private Symptom symptom() {
    return onset.severe ? Symptom.SEVERE : Symptom.of(harm, knee());
  }

  private double throughput() {
    return collapsed() ? offered() : good();
  }

  /**
   * Takes the baseline from the replicas of a trial. Responses that are as slow with fewer of them
   * hold no worker, so they leave the rate of that time proven. If replicas have helped, slow
   * responses do hold workers, and such a proof ends.
   */
  LearnedReplica measured(boolean helped) {
    double before = replica.trusted();
    Unloaded known = replica.baseline().unloaded();
    boolean light =
        relief.rate() <= Slowness.SAFE_UTILIZATION * Math.min(before, harm.rate())
            || knee().waits(relief, Slowness.KNEE);
    Unloaded tried = known.afterTrial(harm, relief, light, conditions.objective());
    // Errors that replicas have lessened may end with more of them, so they do not become usual.
    LearnedReplica next =
        replica.measured(
            replica
                .baseline()
                .afterTrial(
                    helped
                        ? new Unloaded(known.usual().withResponseSeconds(tried.seconds()))
                        : tried,
                    harm,
                    relief));
    if (helped && next.seconds() > Limit.SAME_SPEED * replica.seconds()) {
      boolean hidden = !conditions.measured().wasFullSince(harm.beginEpochSecond());
      next =
          next.slowerThan(replica.seconds())
              .with(hidden ? next.failures().afterSlowResponses() : next.failures());
    }
    // A hidden pool that has more room with the new replicas may have been full without them.
    boolean mayHaveBeenFull =
        !conditions.seesOverload()
            || (conditions.approach() == Conditions.Approach.UNTESTED
                && relief.hasMoreRoomThan(harm));
    double enough =
        helped || mayHaveBeenFull ? relief.rate() : Math.max(harm.rate(), relief.rate());
    return next.proving(Math.min(before, enough));
  }

  private Knee knee() {
    return replica.knee(conditions.objective());
  }

  private boolean queued() {
    return knee().queues(harm);
  }

  private double good() {
    return harm.highestRate() * (1 - Math.max(0, harm.failedShare() - relief.failedShare()));
  }

  /**
   * Retries inflate the load of a harm, but neither its first good answers nor the load after it.
   */
  private double offered() {
    return Math.max(
        good(),
        Math.min(harm.highestRate(), Math.max(onset.answered, relief.load()) / harm.replicas()));
  }

  /** Replicas that work on requests whose clients have left answer less than they could. */
  private boolean collapsed() {
    return good() <= relief.rate();
  }

  private boolean wereFull() {
    return queued() && !collapsed();
  }

  /**
   * Unless the replicas were full, a dependency may have failed, so the harm takes at most half of
   * a proven rate.
   */
  private double safe() {
    double idle =
        Math.min(Slowness.MIN_IN_PROGRESS / replica.seconds(), Slowness.LIGHT_LOAD * offered());
    double least = replica.hasServed() && !wereFull() ? replica.trusted() / 2 : 0;
    return Math.max(
        Math.max(least, relief.rate()), collapsed() ? idle : knee().safeShare(harm) * good());
  }
}
