package io.productify.optimizer.capacity;

import io.productify.optimizer.metrics.Slowness;

/**
 * The response time and the errors of a replica at which no request waits. Only what exceeds them
 * can be a lack of replicas.
 *
 * @param seen the requests that show them; none while they are a guess
 */
record Unloaded(Sample seen, Objective objective) {

  /**
   * The knee is where responses take this many times as long. A pool of workers is then about 90 %
   * busy.
   */
  static final double KNEE = 1.5;

  /** So many more bad requests than usual are an outage: no mere bug, and no slightly high rate. */
  static final double OUTAGE = 0.05;

  /** Chance exceeds so many standard deviations once in a thousand times. */
  static final double SIGNIFICANT = 3;

  double seconds() {
    return seen.responseSeconds();
  }

  /**
   * Returns the response time of a sample as a multiple of the unloaded one. It is less where the
   * queue is too short to matter.
   */
  double stretch(Sample sample) {
    double working = sample.rate() * seconds();
    return 1 + (sample.inProgress() - working) / atLeastOneWaits(working);
  }

  /**
   * The inverse of {@link #stretch}: returns the requests in progress beside those that are worked
   * on.
   */
  static double inProgress(double working, double stretch) {
    return working + (stretch - 1) * atLeastOneWaits(working);
  }

  /** Tells whether a replica works on so few requests at once that some wait at any rate. */
  static boolean isNarrow(double working) {
    return atLeastOneWaits(working) > working;
  }

  /**
   * A single worker makes requests wait while it is half idle, so the knee takes a queue of at
   * least one.
   */
  private static double atLeastOneWaits(double working) {
    return Math.max(working, 1 / (KNEE - 1));
  }

  /**
   * Tells whether responses take over some times as long. A latency that can be met replaces this.
   */
  boolean waits(Sample sample, double factor) {
    return stretch(sample) > factor
        && (objective.latency().isEmpty()
            || objective.slowWeight() * seen.slowShare() > objective.allowed());
  }

  /** Returns the share of bad requests beyond those that come at any load. */
  double excess(Sample sample) {
    return sample.badShare(objective) - seen.badShare(objective);
  }

  /**
   * Returns the share that the load may add: the rest of the error budget, and at least half of it.
   */
  double tolerated() {
    return Math.max(objective.allowed() / 2, objective.allowed() - seen.badShare(objective));
  }

  /** Returns the standard deviation of the excess if the load adds nothing. */
  private double noise(Sample sample) {
    return Math.sqrt(seen.variance(objective) * (1 + seen.requests() / sample.requests()));
  }

  /** Tells whether a sample is below the knee. */
  boolean isHealthy(Sample sample) {
    return !waits(sample, KNEE) && excess(sample) <= Math.max(tolerated(), 2 * noise(sample));
  }

  /** Tells whether chance may be all that keeps a sample from being healthy. */
  boolean isUndecided(Sample sample) {
    return !isHealthy(sample) && !waits(sample, KNEE) && !fails(sample, 0);
  }

  /** Tells whether the excess is above a share beyond chance. */
  boolean fails(Sample sample, double share) {
    return excess(sample) - share
        > SIGNIFICANT * Math.sqrt(sample.variance(objective) + seen.variance(objective));
  }

  /** Tells whether a sample is surely beyond the knee. */
  boolean isHarmed(Sample sample) {
    return fails(sample, tolerated())
        || waits(sample, sample.seconds() < Trial.DEADLINE_SECONDS ? Slowness.FACTOR : KNEE);
  }

  /** Returns the requests of the excess, unless chance explains them. */
  double lost(Sample sample) {
    return excess(sample) > 2 * noise(sample) ? excess(sample) * sample.requests() : 0;
  }

  /**
   * Returns the estimate after a sample. Load never makes a replica better, so a better sample
   * counts at any rate, and a far better one alone.
   *
   * @param light whether its rate is too low for a queue
   * @param anyErrors whether its errors count at any rate, because no rate is known to add some
   */
  Sample after(Sample sample, boolean light, boolean anyErrors) {
    Sample pooled = seen.atMost(sample.requests() / CapacityModel.STEP).plus(sample);
    double noise = CapacityModel.STEP + SIGNIFICANT / Math.sqrt(sample.requests());
    double moved =
        seconds()
            + (sample.responseSeconds() - seconds())
                * (sample.responseSeconds() * (1 + noise) < seconds() ? 1 : CapacityModel.STEP);
    Sample errors =
        light || (anyErrors && seen.requests() * CapacityModel.STEP < objective.proofRequests())
            ? pooled
            : seen;
    return (excess(sample) < -SIGNIFICANT * noise(sample) ? sample : errors)
        .with(0, light ? moved : Math.min(moved, seconds()));
  }

  /**
   * Tells whether a sample has surely twice the odds of a bad request. Errors vary, so less is no
   * difference.
   */
  boolean isBetterThan(Sample sample) {
    return fails(
        sample,
        seen.badShare(objective) * (1 - seen.badShare(objective)) / (1 + seen.badShare(objective)));
  }

  /** Returns the estimate after a trial: what its replicas have not relieved comes at any load. */
  Sample afterTrial(Sample harm, Sample relief, double provenRate) {
    boolean sameErrors = fails(harm, 0) && !new Unloaded(relief, objective).fails(harm, 0);
    boolean light =
        relief.rate() <= Trial.RELIEVED * Math.min(provenRate, harm.rate()) || waits(relief, KNEE);
    Sample errors =
        sameErrors && !new Unloaded(harm, objective).fails(relief, 0) ? harm.plus(relief) : relief;
    return (sameErrors || fails(relief, 0) ? errors : seen)
        .with(0, light ? relief.responseSeconds() : seconds());
  }

  /**
   * Tells whether most requests fail, or many more than before and with other work, as their time
   * shows.
   */
  boolean isOutage(Sample relief) {
    double more = relief.failedShare() - seen.failedShare();
    return relief.mostlyFails()
        || (seen.requests() > 0
            && more > OUTAGE
            && Math.abs(relief.responseSeconds() / seconds() - 1) > more / 2);
  }
}
