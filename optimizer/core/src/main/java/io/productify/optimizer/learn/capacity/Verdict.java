package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.resource.MeasuredCapacity;

/**
 * The record of an ineffective scale-up: the errors, slow responses, or refusals of a rate limiter
 * that more replicas have not ended. It explains a later sample only in the state in which it was
 * found, and for as long as the backoff of its test holds. Immutable.
 *
 * @param harm the requests before the trial, without those of the rate limiter
 * @param relief those with its replicas
 * @param limited requests per second that a rate limiter refuses; 0 if none is known
 */
record Verdict(Sample harm, Sample relief, double limited) {

  static final Verdict NONE = new Verdict(Sample.NONE, Sample.NONE, 0);

  /** The rate of a replica is clearly another from this multiple on. */
  private static final double OTHER_RATE = 1.25;

  /** A harm is clearly another from this multiple on, and below its inverse. */
  private static final double OTHER_HARM = 2;

  /** Returns this verdict as one that explains no harm, and still knows its rate limiter. */
  Verdict onlyOnRefusals() {
    return new Verdict(Sample.NONE, Sample.NONE, limited);
  }

  /** Drops the errors of this verdict once a sample has far fewer. */
  Verdict after(Sample sample, Objective objective) {
    return new Knee(harm, objective).failsFarLess(sample)
        ? new Verdict(harm.withoutBadRequests(), relief.withoutBadRequests(), limited)
        : this;
  }

  /**
   * Returns the refusals per second of a sample that are the rate limiter's.
   *
   * @param limiting whether it has refused requests just before
   */
  double limited(Sample sample, Fullness fullness, boolean limiting) {
    double noise = Knee.SIGNIFICANT * Math.sqrt(limited / sample.seconds());
    if (sample.refused() + noise < limited / OTHER_HARM
        || (fullness != Fullness.ROOM && !limiting)) {
      return 0;
    }
    double most =
        switch (fullness) {
          case ROOM -> OTHER_HARM * limited + noise;
          case LIKELY_FULL -> limited + noise;
          case FULL -> limited + noise / 2;
        };
    return sample.refused() <= most ? sample.refused() : limited;
  }

  /**
   * Tells whether a sample is no worse than what was tried at such a rate. Errors that the replicas
   * of the trial did not have are never explained.
   */
  boolean explains(Sample sample, Knee knee) {
    return harm.requests() > 0
        && sample.rate() < OTHER_RATE * harm.highestRate()
        && (isLike(harm, sample, knee) || sample.replicas() > harm.replicas())
        && isLike(
            relief.withResponseSeconds(Math.max(harm.responseSeconds(), relief.responseSeconds())),
            sample,
            knee);
  }

  /**
   * Tells whether a pool is still full, and all replicas answer about as many requests as in a
   * trial that did not relieve it. They then wait for something shared, such as a database. Its
   * timeouts come in waves, so the errors of one sample tell nothing.
   */
  boolean showsASharedLimit(Sample sample, MeasuredCapacity measured) {
    return relief.replicas() > harm.replicas()
        && relief.failedShare() > Unloaded.OUTAGE
        && measured.fillsAPool(Math.min(relief.inProgress(), sample.inProgress()))
        && throughput(sample) < OTHER_HARM * Math.max(throughput(harm), throughput(relief));
  }

  private static double throughput(Sample sample) {
    return (1 - sample.failedShare()) * sample.load();
  }

  private static boolean isLike(Sample tried, Sample sample, Knee knee) {
    boolean errors =
        !knee.violatesSlo(sample)
            || (tried.badShare(knee.objective()) > 0
                && !new Knee(tried, knee.objective()).failsFarMore(sample));
    boolean slowness =
        !knee.isSlow(sample)
            || (knee.queues(tried)
                && sample.responseSeconds() < OTHER_HARM * tried.responseSeconds());
    return errors && slowness;
  }

  Verdict exchange(Checkpoint state) {
    return new Verdict(
        harm.exchange(state, "harm"),
        relief.exchange(state, "relief"),
        state.number("limited", limited));
  }
}
