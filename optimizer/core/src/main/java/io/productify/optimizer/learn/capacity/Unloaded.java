package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.learn.Checkpoint;
import java.time.Duration;

/**
 * The response time and the errors of a replica at which no request waits. Immutable.
 *
 * @param usual the requests that show them; none while they are a guess
 * @param outage those of an outage in which requests fail without their work. They stand in for the
 *     usual ones until it ends, and prove nothing
 * @param verdict the time until the outage gets another trial
 */
record Unloaded(Sample usual, Sample outage, Backoff verdict) {

  static final Unloaded NONE = new Unloaded(Sample.NONE, Sample.NONE, Backoff.NONE);

  /** So many more bad requests than usual are an outage: no mere bug, and no slightly high rate. */
  static final double OUTAGE = 0.05;

  double seconds() {
    return usual.responseSeconds();
  }

  boolean isInOutage() {
    return outage.requests() > 0;
  }

  Knee knee(Objective objective) {
    return new Knee(isInOutage() ? outage : usual, objective);
  }

  Unloaded with(Sample measured) {
    return new Unloaded(measured, Sample.NONE, Backoff.NONE);
  }

  /**
   * Learns from a window. Load never makes a replica better, so a better window counts at any rate,
   * and a far better one alone.
   *
   * @param light whether its rate is too low for a queue
   */
  Unloaded after(Sample window, boolean light, Objective objective) {
    if (isInOutage() && window.failedShare() > usual.failedShare() + OUTAGE) {
      return this;
    }
    double step = CapacityModel.STEP;
    double noise = step + Knee.SIGNIFICANT / Math.sqrt(window.requests());
    double change = window.responseSeconds() - seconds();
    double seconds =
        window.responseSeconds() * (1 + noise) < seconds()
            ? window.responseSeconds()
            : seconds() + step * (light ? change : Math.min(0, change));
    // Until the usual errors are known, a steady bug would look like a knee at any rate.
    boolean unknown = step * usual.requests() < objective.proofRequests();
    Sample errors = light || unknown ? usual.atMost(window.requests() / step).plus(window) : usual;
    return with((new Knee(window, objective).fails(usual, 0) ? window : errors).in(seconds));
  }

  /**
   * Learns from a trial: the time and the errors that its replicas have not relieved come at any
   * load.
   *
   * @param light whether these replicas had room
   */
  Unloaded afterTrial(Sample harm, Sample relief, boolean light, Objective objective) {
    if (isWithoutWork(relief)) {
      return new Unloaded(
          usual,
          relief,
          verdict.repeated(relief.endEpochSecond(), Duration.ofHours(1).toSeconds()));
    }
    Knee knee = new Knee(usual, objective);
    boolean same =
        !new Knee(relief, objective).fails(harm, 0) && !new Knee(harm, objective).fails(relief, 0);
    Sample errors = same ? harm.plus(relief) : relief;
    return with(
        (knee.fails(errors, 0) ? errors : usual).in(light ? relief.responseSeconds() : seconds()));
  }

  /** Tells whether most requests fail, or many more than usual and with another response time. */
  private boolean isWithoutWork(Sample sample) {
    double more = sample.failedShare() - usual.failedShare();
    return sample.failedShare() > 1 - sample.failedShare()
        || (usual.requests() > 0
            && more > OUTAGE
            && Math.abs(sample.responseSeconds() / seconds() - 1) > more / 2);
  }

  /**
   * Forgets errors that break the promise, so that they get another trial: an outage after its
   * backoff, the usual ones a day after they were last measured.
   */
  Unloaded at(long epochSecond, Objective objective) {
    boolean old =
        usual.badShare(objective) > objective.allowed()
            && Math.abs(epochSecond - usual.endEpochSecond()) > Duration.ofDays(1).toSeconds();
    return new Unloaded(
        old ? usual.excusing(1) : usual,
        verdict.holds(epochSecond) ? outage : Sample.NONE,
        verdict);
  }

  Unloaded exchange(Checkpoint state) {
    return new Unloaded(
        usual.exchange(state, "unloaded"),
        outage.exchange(state, "outage"),
        verdict.exchange(state.part("outage")));
  }
}
