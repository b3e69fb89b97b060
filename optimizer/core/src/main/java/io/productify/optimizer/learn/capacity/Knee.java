package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.learn.latency.Noise;
import io.productify.optimizer.load.Slowness;

/**
 * Tells whether a sample is beyond the knee: whether more of its requests wait or fail than those
 * of an unloaded replica.
 *
 * @param unloaded requests that were served without waiting
 * @param errorDrift the standard deviation of their failed share, beyond chance
 */
record Knee(Sample unloaded, Objective objective, Noise usual, double errorDrift) {

  /** The critical value of the one-sided z-tests, for a significance level of about 0.1 %. */
  static final double SIGNIFICANT = 3;

  /** A response time just beyond the knee needs a remedy once it has lasted so long. */
  static final int LASTING_SECONDS = 600;

  /** Creates the comparison with a single sample. */
  Knee(Sample unloaded, Objective objective) {
    this(unloaded, objective, Noise.NONE, 0);
  }

  /**
   * Returns the lower confidence bound of a log-normal response time, two standard deviations down.
   * The distance shrinks to zero for the mean of an hour.
   */
  private Sample withoutNoise(Sample sample) {
    double deviations = 2 * Math.max(0, 1 - (double) sample.seconds() / LocalCalendar.HOUR_SECONDS);
    return sample.withResponseSeconds(sample.responseSeconds() / usual.factor(deviations));
  }

  /**
   * Returns the response time of a sample as a multiple of the unloaded one. It is less where the
   * queue is too short to matter.
   */
  double stretch(Sample sample) {
    double working = sample.acceptedRate() * unloaded.responseSeconds();
    return 1 + (sample.inProgress() - working) / queueScale(working);
  }

  /** Returns the requests in progress beside some that are worked on, at a {@link #stretch}. */
  static double inProgress(double working, double stretch) {
    return working + (stretch - 1) * queueScale(working);
  }

  /**
   * A single worker makes requests wait while it is half idle, so the knee takes a queue of one.
   */
  private static double queueScale(double working) {
    return Math.max(working, 1 / (Slowness.KNEE - 1));
  }

  /** Tells whether the stretch exceeds a factor. A latency that can be met replaces this test. */
  boolean waits(Sample sample, double factor) {
    return stretch(sample) > factor
        && (objective.latency().isEmpty()
            || objective.slowWeight() * unloaded.slowShare() > objective.allowed());
  }

  /** Returns the share of bad requests beyond those that come at any load. */
  double excess(Sample sample) {
    return sample.badShare(objective) - unloaded.badShare(objective);
  }

  /** The load may spend the error budget that the usual errors leave, and at least half of it. */
  private double tolerated() {
    return Math.max(objective.allowed() / 2, objective.allowed() - unloaded.badShare(objective));
  }

  /**
   * Returns the upper 97.5 % bound of the excess if the load adds none, by the normal
   * approximation.
   */
  private double noise(Sample sample) {
    return 2
        * Math.sqrt(unloaded.variance(objective) * (1 + unloaded.requests() / sample.requests()));
  }

  /**
   * Tells whether the excess is significantly above a share, by a one-sided two-sample z-test. The
   * counts of bad requests are taken as Poisson, and the drift of the errors adds to their
   * variance.
   */
  boolean fails(Sample sample, double share) {
    return excess(sample) - share
        > SIGNIFICANT
            * Math.sqrt(
                sample.variance(objective) + unloaded.variance(objective) + driftVariance(sample));
  }

  /** Refusals are no errors that drift. In a long sample the drift averages out. */
  private double driftVariance(Sample sample) {
    return sample.refusedShare() > objective.allowed()
        ? 0
        : errorDrift * errorDrift / (1 + (double) sample.seconds() / LocalCalendar.HOUR_SECONDS);
  }

  /** Errors that come at any load vary, so only twice their odds make a sample worse. */
  boolean failsFarMore(Sample sample) {
    double usual = unloaded.badShare(objective);
    return fails(sample, usual * (1 - usual) / (1 + usual));
  }

  /** Tells whether a sample surely has less than half the odds of a bad request. */
  boolean failsFarLess(Sample sample) {
    double usual = unloaded.badShare(objective);
    return isSurelyBelow(sample, usual / (2 - usual));
  }

  /**
   * A one-sided score test for a Poisson rate. It uses the variance at the given share, because a
   * sample without a bad request has none of its own.
   */
  boolean isSurelyBelow(Sample sample, double share) {
    return share - sample.badShare(objective) > SIGNIFICANT * Math.sqrt(share / sample.requests());
  }

  /** Tells whether a sample is beyond the knee by more than a dependency's errors vary. */
  boolean isClearlyPassed(Sample sample) {
    return failsFarMore(sample) || waits(withoutNoise(sample), Slowness.KNEE);
  }

  /** Tells whether a sample is below the knee. */
  boolean isHealthy(Sample sample) {
    return !waits(sample, Slowness.KNEE) && excess(sample) <= Math.max(tolerated(), noise(sample));
  }

  /** Tells whether a sample is beyond the knee, though this may pass. */
  boolean isPassed(Sample sample) {
    return !isHealthy(sample) && (waits(withoutNoise(sample), Slowness.KNEE) || fails(sample, 0));
  }

  /** Tells whether a sample is so far or so long beyond the knee that something must be done. */
  boolean isDegraded(Sample sample) {
    return violatesSlo(sample) || isSlow(sample);
  }

  boolean violatesSlo(Sample sample) {
    return fails(sample, tolerated());
  }

  boolean isSlow(Sample sample) {
    return waits(
        withoutNoise(sample), sample.seconds() < LASTING_SECONDS ? Slowness.FACTOR : Slowness.KNEE);
  }

  /** Tells whether requests wait in a queue, also where a latency allows that. */
  boolean queues(Sample sample) {
    return stretch(withoutNoise(sample)) > Slowness.KNEE;
  }

  /**
   * Returns the share of a failed rate that is safe. Requests exceed a latency, or are refused for
   * lack of a queue, long before a replica is full.
   */
  double safeShare(Sample failed) {
    return objective.latency().isEmpty() && queues(failed)
        ? Slowness.SAFE_UTILIZATION
        : Slowness.LIGHT_LOAD;
  }

  /** Returns the requests of the excess, unless chance explains them. */
  double lost(Sample sample) {
    return excess(sample) > noise(sample) + SIGNIFICANT * Math.sqrt(driftVariance(sample))
        ? excess(sample) * sample.requests()
        : 0;
  }
}
