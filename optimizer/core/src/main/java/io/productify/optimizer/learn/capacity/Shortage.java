package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.load.Slowness;

/**
 * A suspected lack of replicas, and its {@link Trial}. While more replicas help and the harm lasts,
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
   * @param saturated whether replicas answer all they can, so that failed requests need more too
   */
  static Shortage of(Sample harm, double lost, boolean saturated) {
    double answered = saturated ? Math.max(Trial.RELIEF, 1 - harm.failedShare()) : 1;
    return new Shortage(round(harm, answered), harm, harm, Sample.NONE, lost);
  }

  private static Trial round(Sample harm, double answered) {
    return new Trial(reading(harm, 1), (int) Math.ceil(harm.replicas() / Trial.RELIEF / answered));
  }

  /** The last few good answers of an outage vary too much to show a gain. */
  private static Trial.Reading reading(Sample sample, double symptom) {
    double good = Math.max(Unloaded.OUTAGE, 1 - sample.failedShare());
    return new Trial.Reading(
        sample.endEpochSecond(),
        sample.replicas(),
        good * sample.rate() * sample.replicas(),
        symptom);
  }

  boolean isOpen() {
    return trial.isOpen();
  }

  /** Tells whether it has ended with a verdict within some time. */
  boolean ended(Trial.Verdict verdict, long seconds, long epochSecond) {
    return trial.verdict() == verdict
        && Math.abs(epochSecond - trial.newestEpochSecond()) < seconds;
  }

  Shortage expired(long epochSecond) {
    return new Shortage(
        trial.ended(Trial.Verdict.EXPIRED, trial.to(), epochSecond), first, harm, relief, lost);
  }

  Shortage after(Sample sample, Knee knee, int patienceSeconds) {
    long now = sample.endEpochSecond();
    double all = lost + knee.lost(sample);
    boolean falls = sample.responseSeconds() < Trial.RELIEVED * relief.responseSeconds();
    if (sample.replicas() < trial.to()) {
      boolean goesOn = knee.isHealthy(sample) && relief.requests() > 0 && knee.isHealthy(relief);
      Sample pooled = goesOn ? relief.plus(sample) : sample;
      if (knee.isHealthy(pooled) && pooled.seconds() >= harm.seconds()) {
        Trial over = trial.ended(Trial.Verdict.HELPED, trial.to(), now);
        return new Shortage(over, first, harm, pooled.in(knee.unloaded().responseSeconds()), all);
      }
      // The first sample may have covered only the beginning of the harm.
      boolean worse =
          sample.replicas() <= trial.from() && new Knee(harm, knee.objective()).isDegraded(sample);
      Trial next = trial.after(reading(pooled, remainder(pooled, knee)), 0, patienceSeconds);
      return worse
          ? new Shortage(
              next.since(reading(sample, 1)),
              first.equals(harm) ? sample : first,
              sample,
              pooled,
              all)
          : new Shortage(next, first, harm, pooled, all);
    }
    boolean settled = now - trial.completeEpochSecond() > Conditions.SETTLING_SECONDS && !falls;
    Sample pooled =
        settled ? relief.atMost(2 * harm.requests() - sample.requests()).plus(sample) : sample;
    // Neither a backlog that still drains nor a few requests give a verdict.
    boolean draining = falls && knee.stretch(sample) > 1 + CapacityModel.STEP;
    int patience =
        Math.max(
            (draining ? 2 : 1) * patienceSeconds,
            Math.min(Trial.DEADLINE_SECONDS / 2, harm.seconds()));
    boolean lasts =
        !draining
            && 2 * sample.failedShare() >= relief.failedShare() - knee.objective().allowed()
            && knee.isDegraded(sample);
    Trial next =
        trial.after(
            reading(pooled, remainder(pooled, knee)),
            lasts ? Conditions.SETTLING_SECONDS : patience,
            patience);
    return next.hasHelped() && lasts
        ? new Shortage(round(sample, 1), harm, sample, Sample.NONE, all)
        : new Shortage(next, first, harm, pooled, all);
  }

  /** Returns the part of the harm that is left. Errors vary, so they count only once they halve. */
  private double remainder(Sample now, Knee knee) {
    if (new Knee(now, knee.objective()).fails(harm, Math.max(0, knee.excess(now)))) {
      return 0;
    }
    // Requests that fail at once lower the response time, and relieve nobody.
    boolean failsInstead =
        2 * now.failedShare() > harm.failedShare()
            && knee.fails(now, 0)
            && knee.stretch(now) <= Slowness.FACTOR;
    return knee.stretch(harm) > Slowness.KNEE && !failsInstead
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
