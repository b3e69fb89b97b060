package io.productify.optimizer.capacity;

import io.productify.optimizer.headroom.Checkpoint;
import io.productify.optimizer.metrics.Slowness;

/**
 * A suspected lack of replicas, and its {@link Trial}. While more replicas help and are still full,
 * another round follows. Immutable.
 *
 * @param first the harm before the first round
 * @param harm the harm before this round
 * @param relief the newest requests with this round's replicas
 * @param lost the bad requests since it began
 */
record Shortage(Trial trial, Sample first, Sample harm, Sample relief, double lost) {

  static final Shortage NONE = of(Sample.NONE, 0, false);

  /**
   * @param saturated whether the replicas answer all they can, so that the failed requests need
   *     replicas too
   */
  static Shortage of(Sample harm, double lost, boolean saturated) {
    return new Shortage(
        round(harm, saturated ? Math.max(Trial.RELIEF, 1 - harm.failedShare()) : 1),
        harm,
        harm,
        Sample.NONE,
        lost);
  }

  private static Trial round(Sample harm, double answered) {
    return new Trial(reading(harm, 1), (int) Math.ceil(harm.replicas() / Trial.RELIEF / answered));
  }

  /** The last few good answers vary too much to show a gain. */
  private static Trial.Reading reading(Sample sample, double symptom) {
    return new Trial.Reading(
        sample.endEpochSecond(),
        sample.replicas(),
        sample.rate() * sample.replicas() * Math.max(Unloaded.OUTAGE, 1 - sample.failedShare()),
        symptom);
  }

  boolean isOpen() {
    return trial.isOpen();
  }

  /** Tells whether it has ended within some time. */
  boolean endedWithin(long seconds, long epochSecond) {
    return trial.to() > 0
        && !isOpen()
        && Math.abs(epochSecond - trial.newestEpochSecond()) < seconds;
  }

  Shortage expired(long epochSecond) {
    return new Shortage(
        trial.ended(Trial.Verdict.EXPIRED, trial.to(), epochSecond), first, harm, relief, lost);
  }

  Shortage after(Sample sample, CapacityModel model, Conditions conditions) {
    Unloaded unloaded = model.unloaded(conditions.objective());
    double all = lost + unloaded.lost(sample);
    boolean complete = sample.replicas() >= trial.to();
    boolean settled =
        complete
            && sample.endEpochSecond() - trial.completeEpochSecond() > Conditions.SETTLING_SECONDS;
    // Neither a backlog that still drains nor a few requests give a verdict.
    boolean draining =
        unloaded.stretch(sample) > 1 + CapacityModel.STEP
            && sample.responseSeconds() < Trial.RELIEVED * relief.responseSeconds();
    int patience =
        Math.max(
            (draining ? 2 : 1) * conditions.patienceSeconds(),
            Math.min(Trial.DEADLINE_SECONDS / 2, harm.seconds()));
    Sample now =
        (settled && sample.responseSeconds() >= Trial.RELIEVED * relief.responseSeconds())
                || (!complete
                    && unloaded.isHealthy(sample)
                    && relief.requests() > 0
                    && unloaded.isHealthy(relief))
            ? relief.atMost(2 * harm.requests() - sample.requests()).plus(sample)
            : sample;
    if (!complete && unloaded.isHealthy(now) && now.seconds() >= harm.seconds()) {
      return new Shortage(
          trial.ended(Trial.Verdict.HELPED, trial.to(), now.endEpochSecond()),
          first,
          harm,
          now.with(0, unloaded.seconds()),
          all);
    }
    boolean lasts =
        !draining
            && 2 * sample.failedShare() >= relief.failedShare() - unloaded.objective().allowed()
            && unloaded.isHarmed(sample)
            && (model.isFull(sample) || unloaded.fails(sample, unloaded.tolerated()));
    Trial next =
        trial.after(
            reading(now, remainder(now, unloaded)),
            lasts ? Conditions.SETTLING_SECONDS : patience,
            patience);
    if (next.hasHelped() && lasts) {
      return new Shortage(round(sample, 1), harm, sample, Sample.NONE, all);
    }
    // The first sample may have covered only the beginning of the harm.
    if (sample.replicas() <= trial.from()
        && new Unloaded(harm, conditions.objective()).isHarmed(sample)) {
      Trial worse =
          new Trial(
              new Trial.Reading(
                  trial.before().epochSecond(), trial.from(), reading(sample, 1).throughput(), 1),
              trial.to(),
              next.completeEpochSecond(),
              next.newestEpochSecond(),
              next.verdict());
      return new Shortage(worse, first.equals(harm) ? sample : first, sample, now, all);
    }
    return new Shortage(next, first, harm, now, all);
  }

  /**
   * Returns the part of the harm that is left. Errors vary, so they must have halved to count as
   * fewer.
   */
  private double remainder(Sample now, Unloaded unloaded) {
    boolean fewer =
        new Unloaded(now, unloaded.objective()).fails(harm, Math.max(0, unloaded.excess(now)));
    return fewer
        ? 0
        : unloaded.stretch(harm) > Unloaded.KNEE
                && (now.failedShare() <= harm.failedShare() / 2
                    || !unloaded.fails(now, 0)
                    || unloaded.stretch(now) > Slowness.FACTOR)
            ? now.responseSeconds() / harm.responseSeconds()
            : 1;
  }

  Shortage exchange(Checkpoint state) {
    return new Shortage(
        trial.exchange(state),
        first.exchange(state, "first"),
        harm.exchange(state, "harm"),
        relief.exchange(state, "relief"),
        state.number("lost", lost));
  }
}
