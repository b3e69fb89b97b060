package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.load.Slowness;

/**
 * Finds the cause of a harm that has ended at a lower rate, and learns from it.
 *
 * @param firstAnswered the good answers per second at its beginning
 */
record RelievedHarm(
    LearnedReplica replica,
    Sample harm,
    Sample relief,
    double firstAnswered,
    Conditions conditions) {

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
   * Where a resource is measured, a shortage teaches only if that had room, and only once it has
   * come back.
   */
  LearnedReplica learned() {
    if (conditions.measured().limiting().isEmpty() || cause() == Cause.ELSEWHERE) {
      return bounded();
    }
    if (conditions.measured().wasFullSince(harm.beginEpochSecond())) {
      return replica;
    }
    Bottleneck next = replica.bottleneck().afterRelief(throughput(), replica.now());
    return (next.confirmed() ? bounded() : replica).with(next);
  }

  private double throughput() {
    return collapsed() ? offered() : good();
  }

  private LearnedReplica bounded() {
    Limit found = replica.limitAt(offered(), throughput());
    return switch (cause()) {
      case ELSEWHERE -> replica;
      case HIGHER_RATE -> replica.with(limited(replica.limit().and(found)));
      case LOWER_CAPACITY ->
          replica.capped(
              found, Math.min(replica.proven(), safe()), wereFull(), harm.beginEpochSecond());
    };
  }

  /** The good answers of full replicas prove a part of their rate. */
  private ProvenRate limited(Limit limit) {
    double shown =
        Math.min(
            limit.rate() / ProvenRate.SAME_RATE,
            (queued() ? utilization() : Slowness.LIGHT_LOAD) * good());
    ProvenRate next =
        replica
            .provenRate()
            .with(limit)
            .proving(conditions.measuresRate() ? shown : 0, replica.seconds(), replica.now());
    return next.withCapacity(next.rate(replica.seconds()), replica.seconds());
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
        relief.rate() <= ProvenRate.SAFE_UTILIZATION * Math.min(before, harm.rate())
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
    ProvenRate proven = next.provenRate();
    boolean holdWorkers = helped && next.seconds() > Limit.SAME_SPEED * replica.seconds();
    double enough =
        helped || !conditions.seesOverload() ? relief.rate() : Math.max(harm.rate(), relief.rate());
    return next.with(
        (holdWorkers
                ? proven.atMost(proven.highest(), proven.highest() * replica.seconds())
                : proven)
            .proving(Math.min(before, enough), next.seconds(), next.now()));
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
        Math.min(harm.highestRate(), Math.max(firstAnswered, relief.load()) / harm.replicas()));
  }

  /** Replicas that work on requests whose clients have left answer less than they could. */
  private boolean collapsed() {
    return good() <= relief.rate();
  }

  /** Requests exceed a latency long before a replica is full. */
  private double utilization() {
    return conditions.objective().latency().isEmpty()
        ? ProvenRate.SAFE_UTILIZATION
        : Slowness.LIGHT_LOAD;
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
    return Math.max(Math.max(least, relief.rate()), collapsed() ? idle : utilization() * good());
  }
}
