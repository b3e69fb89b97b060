package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.learn.Checkpoint;
import java.time.Duration;

/**
 * The response time and the errors of a replica at which no request waits. Immutable.
 *
 * @param usual the requests that show them; none while they are a guess
 */
record Unloaded(Sample usual) {

  static final Unloaded NONE = new Unloaded(Sample.NONE);

  /** So many more bad requests than usual are an outage: no mere bug, and no slightly high rate. */
  static final double OUTAGE = 0.05;

  /** The weight of a new window in the usual time and errors. */
  static final double WEIGHT = 0.1;

  /** Errors up to this share may become the usual ones without a trial, while few are known. */
  static final double FEW_ERRORS = 0.01;

  double seconds() {
    return usual.responseSeconds();
  }

  boolean knowsErrors(Objective objective) {
    return usual.requests() >= objective.proofRequests();
  }

  /** Tells whether a window has little more than the rate at which they were measured, if any. */
  boolean covers(Sample window) {
    return usual.requests() == 0 || window.rate() < ProvenRate.MAX_RISE * usual.rate();
  }

  Knee knee(Objective objective) {
    return new Knee(usual, objective);
  }

  /**
   * Learns the errors of a window. Load never makes a replica better, so a better window counts at
   * any rate, and a far better one alone.
   *
   * @param light whether its rate is too low for a queue
   */
  Unloaded after(Sample window, boolean light, Objective objective) {
    // Until the usual errors are known, a steady bug would look like a knee at any rate.
    boolean unknown =
        WEIGHT * usual.requests() < objective.proofRequests()
            && window.failedShare() < FEW_ERRORS
            && (!knowsErrors(objective) || covers(window));

    Sample errors =
        light || unknown ? usual.atMost(window.requests() / WEIGHT).plus(window) : usual;
    boolean better =
        knee(objective)
            .isSurelyBelow(
                window,
                usual.badShare(objective)
                    - Knee.SIGNIFICANT * Math.sqrt(usual.variance(objective)));
    return new Unloaded((better ? window : errors).withResponseSeconds(seconds()));
  }

  /**
   * Learns from a trial: the time and the errors that its replicas have not relieved come at any
   * load, unless these requests fail without their work.
   *
   * @param light whether these replicas had room
   */
  Unloaded afterTrial(Sample harm, Sample relief, boolean light, Objective objective) {
    if (isWithoutWork(relief)) {
      return this;
    }
    boolean same =
        !new Knee(relief, objective).fails(harm, 0) && !new Knee(harm, objective).fails(relief, 0);
    Sample errors = same ? harm.plus(relief) : relief;
    return new Unloaded(
        (knee(objective).fails(errors, 0) ? errors : usual)
            .withResponseSeconds(light ? relief.responseSeconds() : seconds()));
  }

  /** Tells whether most requests fail, or many more than usual and with another response time. */
  boolean isWithoutWork(Sample sample) {
    double more = sample.failedShare() - usual.failedShare();
    return sample.failedShare() > 1 - sample.failedShare()
        || (usual.requests() > 0
            && more > OUTAGE
            && Math.abs(sample.responseSeconds() / seconds() - 1) > more / 2);
  }

  /**
   * Forgets the usual errors if a sample has far fewer, because the rest may have another cause.
   * Those that break the promise are also forgotten a day after they were last measured.
   */
  Unloaded at(Sample sample, Objective objective) {
    boolean old =
        usual.badShare(objective) > objective.allowed()
            && Math.abs(sample.endEpochSecond() - usual.endEpochSecond())
                > Duration.ofDays(1).toSeconds();
    return old || knee(objective).failsFarLess(sample)
        ? new Unloaded(usual.withoutBadRequests().atMost(0))
        : this;
  }

  Unloaded exchange(Checkpoint state) {
    return new Unloaded(usual.exchange(state, "unloaded"));
  }
}
