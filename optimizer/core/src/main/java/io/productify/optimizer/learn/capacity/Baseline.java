package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.latency.Noise;
import io.productify.optimizer.learn.latency.UsualHours;
import io.productify.optimizer.learn.trial.Trial;
import io.productify.optimizer.load.Slowness;

/**
 * The response time and the errors that a service has by itself at this hour, and their noise.
 * Immutable.
 *
 * @param noise that of the hours, at this time
 * @param epochSecond time of the newest plan; 0 before the first
 * @param harmSeconds the recent time with harm, which good samples drain
 * @param fasterSeconds for how long windows have been far faster than the unloaded time
 */
record Baseline(
    Unloaded unloaded,
    ErrorDrift drift,
    UsualHours hours,
    Noise noise,
    long epochSecond,
    double harmSeconds,
    int fasterSeconds) {

  static final Baseline NONE =
      new Baseline(Unloaded.NONE, ErrorDrift.NONE, UsualHours.NONE, Noise.NONE, 0, 0, 0);

  /** A spike or a burst may be this multiple of those that recur. */
  private static final double LIKE_THE_USUAL = 2;

  private static final double HIGHEST_SPIKE = 6;

  /** Harm passes for noise in at most about this share of the time. */
  private static final double NOISY_SHARE = 0.25;

  /** At this spread a window has half its weight. */
  private static final double HALVING_SPREAD = 0.1;

  /** A response time is far faster if it is lower by this share, and by its noise. */
  private static final double FAR_FASTER = 0.1;

  /** A time below the usual one is believed once it has lasted so long. */
  private static final int FASTER_SECONDS = 300;

  /** A deviation beyond so many changes between two windows is a new level, and no noise. */
  private static final double MOST_CHANGES = 6;

  /** The classes of samples. */
  enum Signal {
    HEALTHY,
    /** Worse than the baseline, by no more than it varies. */
    UNSURE,
    /** Surely worse, but bearable. */
    BEYOND_THE_KNEE,
    /** A harm like those that pass by themselves, which has not lasted. */
    NOISE,
    HARM
  }

  /**
   * Classifies a sample.
   *
   * @param known whether replicas have served its rate well before
   */
  Signal classify(Sample sample, boolean known, Objective objective) {
    Knee knee = knee(objective);
    if (knee.isDegraded(sample)) {
      return harmSeconds + sample.seconds() < patienceSeconds(sample, known, knee)
          ? Signal.NOISE
          : Signal.HARM;
    }
    if (knee.isHealthy(sample)) {
      return Signal.HEALTHY;
    }
    return knee.isPassed(sample) && !isUsualSpike(sample, knee)
        ? Signal.BEYOND_THE_KNEE
        : Signal.UNSURE;
  }

  /** Rates overlap, so even a harm of one second may show for a minute. */
  private int patienceSeconds(Sample harm, boolean known, Knee knee) {
    double burst = known && isBurst(harm, knee) ? knee.excess(harm) : 1;
    if (isUsualSpike(harm, knee)) {
      return Knee.LASTING_SECONDS;
    }
    if (burst < Math.min(1, LIKE_THE_USUAL * noise.burst())) {
      return (int) (Knee.LASTING_SECONDS * Math.min(1, Unloaded.OUTAGE / burst));
    }
    boolean mild =
        burst < Unloaded.FEW_ERRORS
            || isSpikeBelow(Slowness.FACTOR * noise.factor(2 * Knee.SIGNIFICANT), harm, knee);
    return mild ? 3 * Trial.SETTLING_SECONDS / 2 : 0;
  }

  private boolean isUsualSpike(Sample sample, Knee knee) {
    return isSpikeBelow(LIKE_THE_USUAL * noise.spike(), sample, knee);
  }

  private boolean isSpikeBelow(double multiple, Sample sample, Knee knee) {
    return isSpike(sample, knee)
        && sample.responseSeconds() < seconds() * Math.min(HIGHEST_SPIKE, multiple);
  }

  private static boolean isSpike(Sample sample, Knee knee) {
    return knee.queues(sample) && !knee.violatesSlo(sample);
  }

  private static boolean isBurst(Sample sample, Knee knee) {
    return !knee.queues(sample) && sample.refused() == 0;
  }

  double seconds() {
    return unloaded.seconds();
  }

  /**
   * Returns the unloaded time to which a slower service is expected to return; 0 if none is known.
   */
  double usualSeconds() {
    double now = hours.secondsAt(epochSecond);
    return now > 0 ? Math.min(now, hours.medianSeconds()) : hours.medianSeconds();
  }

  Knee knee(Objective objective) {
    return new Knee(
        unloaded.usual().failingAtLeast(drift.share(), objective.proofRequests() / Unloaded.WEIGHT),
        objective,
        noise,
        drift.deviation());
  }

  /** Learns how the errors drift. */
  Baseline withErrorsOf(Sample sample, Objective objective) {
    return new Baseline(
        unloaded,
        isBurst(sample, knee(objective)) ? drift.after(sample) : drift,
        hours,
        noise,
        epochSecond,
        harmSeconds,
        fasterSeconds);
  }

  /** Returns how far a window is believed: fully on a quiet service, and else by its length. */
  double weight(Sample window) {
    return 1
        / (1
            + Math.pow(noise.spread() / HALVING_SPREAD, 2)
                * 2
                * Trial.SETTLING_SECONDS
                / window.seconds());
  }

  Baseline with(Unloaded other) {
    return new Baseline(other, drift, hours, noise, epochSecond, harmSeconds, fasterSeconds);
  }

  Baseline with(UsualHours other) {
    return new Baseline(
        unloaded,
        drift,
        other,
        other.noiseAt(epochSecond),
        epochSecond,
        harmSeconds,
        fasterSeconds);
  }

  /** Returns it with a third of its patience. */
  Baseline impatient() {
    return withHarmSeconds(harmSeconds + 2 * Knee.LASTING_SECONDS / 3.0);
  }

  /** Returns it as if slow responses were known to pass by themselves. */
  Baseline expectingSpikes() {
    Noise expected = new Noise(noise.spread(), HIGHEST_SPIKE, noise.burst());
    return new Baseline(unloaded, drift, hours, expected, epochSecond, harmSeconds, fasterSeconds);
  }

  Baseline withoutSpikes() {
    return new Baseline(
        unloaded,
        drift,
        hours,
        new Noise(noise.spread(), 0, 0),
        epochSecond,
        Knee.LASTING_SECONDS,
        fasterSeconds);
  }

  Baseline withSeconds(double other) {
    return with(new Unloaded(unloaded.usual().withResponseSeconds(other)));
  }

  private Baseline withHarmSeconds(double seconds) {
    return new Baseline(
        unloaded,
        drift,
        hours,
        noise,
        epochSecond,
        Math.max(0, Math.min(Knee.LASTING_SECONDS, seconds)),
        fasterSeconds);
  }

  /**
   * Goes on to a time. The unloaded time changes as it did on the last days, but only towards
   * theirs: a release is in them too, and must not count again.
   */
  Baseline at(long now) {
    double before = hours.secondsAt(epochSecond);
    double after = hours.secondsAt(now);
    double moved = before > 0 && after > 0 ? seconds() * (after / before) : seconds();
    return new Baseline(unloaded, drift, hours, noise, now, harmSeconds, fasterSeconds)
        .with(hours.at(now))
        .withSeconds(
            Math.max(Math.min(seconds(), moved), Math.min(Math.max(seconds(), moved), after)));
  }

  /**
   * Counts a harm. Its height may become usual, unless it lasts or has both waiting and errors.
   *
   * @param known whether replicas have served its rate well before
   */
  Baseline afterHarm(Sample harm, boolean known, Objective objective) {
    Knee knee = knee(objective);
    Baseline counted = withHarmSeconds(harmSeconds + harm.seconds());
    return known && counted.harmSeconds < Knee.LASTING_SECONDS
        ? counted.with(
            hours.withHarm(
                isSpike(harm, knee) ? harm.responseSeconds() / seconds() : 0,
                isBurst(harm, knee) ? knee.excess(harm) : 0,
                epochSecond))
        : counted;
  }

  /** Learns the usual errors from a window without harm. */
  Baseline afterErrors(Sample window, boolean light, Objective objective) {
    return new Baseline(
        unloaded.after(window, light, objective),
        light ? drift.afterRoom(window, Unloaded.WEIGHT) : drift,
        hours,
        noise,
        epochSecond,
        harmSeconds,
        fasterSeconds);
  }

  /**
   * Learns the time from a window without harm. A slower one may have waiting in it, so it counts
   * only at a light load.
   */
  Baseline after(Sample window, Sample last, boolean light) {
    double seen = window.responseSeconds();
    boolean farFaster =
        seen * noise.factor(2) * (1 + FAR_FASTER + Knee.SIGNIFICANT / Math.sqrt(window.requests()))
            < seconds();
    int faster = farFaster ? fasterSeconds + window.seconds() : 0;
    double next =
        farFaster
            ? Math.max(seen, faster > FASTER_SECONDS ? 0 : Math.min(seconds(), usualSeconds()))
            : seconds() + share(window, light) * change(window, light);
    double deviation =
        Math.min(
            Math.abs(Math.log(seen / next)),
            Math.min(
                FAR_FASTER + Knee.SIGNIFICANT * noise.spread(),
                MOST_CHANGES * Math.abs(Math.log(seen / last.responseSeconds()))));
    UsualHours measured =
        light || seen < seconds() ? hours.withDeviation(deviation, epochSecond) : hours;
    return new Baseline(unloaded, drift, hours, noise, epochSecond, harmSeconds, faster)
        .with(measured.withSeconds(next, epochSecond))
        .withSeconds(next)
        .withHarmSeconds(harmSeconds - NOISY_SHARE * window.seconds());
  }

  /**
   * Returns the share of a window in the unloaded time. In the first two hours that time is the
   * mean of the light windows so far, so that its first guess does not last.
   */
  private double share(Sample window, boolean light) {
    boolean young = hours.hours().size() <= 2;
    return Math.max(
        Unloaded.WEIGHT,
        light && young ? window.requests() / (window.requests() + unloaded.usual().requests()) : 0);
  }

  /**
   * Where only faster windows count, they must be faster than the noise, unless they lead back to
   * the usual time.
   */
  private double change(Sample window, boolean light) {
    double seen = window.responseSeconds();
    double usual = Math.max(usualSeconds(), hours.secondsAt(epochSecond));
    return light
        ? weight(window) * (seen - seconds())
        : Math.min(
            0,
            Math.min(
                weight(window) * (seen * noise.factor(1) - seconds()),
                Math.max(seen, usual) - seconds()));
  }

  /**
   * Takes over what a trial has measured. A time within the noise is news only after a lasting
   * harm.
   */
  Baseline afterTrial(Unloaded measured, Sample harm, Sample relief) {
    boolean news =
        Math.abs(Math.log(measured.seconds() / seconds())) > Knee.SIGNIFICANT * noise.spread()
            || harm.seconds() >= Knee.LASTING_SECONDS;
    // Errors that the trial has lessened may end with further replicas.
    boolean withRoom =
        Slowness.SAFE_UTILIZATION * relief.replicas() >= harm.replicas()
            && (measured.usual().failedShare() > unloaded.usual().failedShare()
                || relief.failedShare() < drift.withRoom());
    return new Baseline(
            measured,
            withRoom ? drift.afterRoom(relief, 0.5) : drift,
            hours,
            noise,
            epochSecond,
            0,
            fasterSeconds)
        .withSeconds(news ? measured.seconds() : seconds());
  }

  Baseline exchange(Checkpoint state) {
    Checkpoint own = state.part("baseline");
    return new Baseline(
            unloaded.exchange(state),
            drift.exchange(own.part("errors")),
            hours,
            noise,
            own.whole("at", epochSecond),
            own.number("harm_seconds", harmSeconds),
            (int) own.whole("faster_seconds", fasterSeconds))
        .with(hours.exchange(own));
  }
}
