package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.learn.Checkpoint;
import java.util.Arrays;
import java.util.Optional;

/**
 * A scale-down test. It approaches an {@link AllowedLoad} above the proven rate in steps, and each
 * step must be served well before the next. Immutable.
 *
 * @param replicas 0 between two probes
 * @param sinceEpochSecond when this step or this pause began
 * @param peak the load that the last step was chosen for
 * @param failedRate the rate of the step that has failed, until that trouble is over; else 0
 * @param booked the requests that are already booked as lost in that trouble
 */
public record Probe(
    int replicas, long sinceEpochSecond, double peak, double failedRate, double booked) {
  static final Probe NONE = new Probe(0, 0, 0, 0, 0);

  /** A step that has proven nothing within this time ends. */
  private static final int LONGEST_STEP_SECONDS = 1200;

  /** The time without a step after a probe or a scale-up. */
  public static final int PAUSE_SECONDS = 600;

  /** The newest load is the rate of about this time. */
  private static final double RATE_SECONDS = 30;

  /** A load that grows by more than this factor ends a probe. */
  private static final double RISE = 1.1;

  /** A load above this multiple of a step's peak is a surge. */
  private static final double SURGE = 1.25;

  /** Far below the allowed load, a step raises the rate by this factor. */
  private static final double LARGE_STEP = 1.5;

  /**
   * The replicas and their load, requests per second.
   *
   * @param lowest the fewest that the limits allow
   * @param spare those that must be able to fail
   * @param earlier the load one pause ago
   * @param newest the load of the last step, which shows a rise first
   * @param peak the highest load of two minutes in the last half hour
   */
  public record Situation(
      long epochSecond,
      int running,
      int lowest,
      int spare,
      double earlier,
      double load,
      double newest,
      double peak) {}

  /** Ends its step, if it has one. */
  Probe ended(long epochSecond) {
    return replicas > 0 ? paused(epochSecond) : this;
  }

  /** Ends its step, and begins a pause in any case. */
  Probe paused(long epochSecond) {
    return new Probe(0, epochSecond, peak, failedRate, booked);
  }

  /** Tells whether so few replicas serve because of it. */
  boolean hasRemoved(Sample sample) {
    return sample.replicas() <= replicas;
  }

  /** Returns the highest rate that its step was meant to try; 0 without a step. */
  double rate() {
    return replicas > 0 ? peak / replicas : 0;
  }

  /** Ends its step in trouble. The step has caused that, unless a surge came with it. */
  Probe failed(Sample harm, double earlierLoad) {
    return new Probe(0, harm.endEpochSecond(), peak, earlierLoad / harm.replicas(), 0)
        .unlessASurgeIn(harm);
  }

  /** Forgets its failure if far more requests are answered than its step was chosen for. */
  Probe unlessASurgeIn(Sample sample) {
    return sample.goodRate() * sample.replicas() > SURGE * peak + chance(peak)
        ? withoutFailure(sinceEpochSecond)
        : this;
  }

  /** Forgets its failure, if it has one, because replicas have served well since. */
  Probe recovered() {
    return failedRate > 0 ? withoutFailure(sinceEpochSecond) : this;
  }

  Probe withoutFailure(long epochSecond) {
    return new Probe(0, epochSecond, peak, 0, 0);
  }

  Probe booking(double lost) {
    return new Probe(replicas, sinceEpochSecond, peak, failedRate, booked + lost);
  }

  /**
   * Takes the next step if the last was served well, and the load is not rising.
   *
   * @param served the healthy window that has just ended, if there is one
   */
  Probe next(Situation now, Optional<Sample> served, LearnedReplica model, Conditions conditions) {
    long age = Math.abs(now.epochSecond - sinceEpochSecond);
    if (replicas > 0 && (age > LONGEST_STEP_SECONDS || rises(peak, now.load))) {
      return ended(now.epochSecond);
    }
    boolean due = replicas > 0 ? now.running <= replicas : age >= PAUSE_SECONDS;
    return served
        .filter(window -> due && !rises(window.load(), now.load, now.newest))
        .filter(window -> !rises(now.earlier, window.load()))
        .map(window -> step(now, window, model, conditions))
        .orElse(this);
  }

  /**
   * Ends the probe unless fewer replicas would prove more than is known. A single replica of a few
   * is more than a step, so it stays while requests wait.
   */
  private Probe step(Situation now, Sample served, LearnedReplica model, Conditions conditions) {
    AllowedLoad allowed = model.allowed(conditions);
    double known = Math.max(model.proven(), served.rate());
    double wanted =
        Math.max(AllowedLoad.STEP * known, Math.min(LARGE_STEP * known, allowed.likelyRate()));
    double highest = allowed.testedRate();
    int fewest = Math.max(now.lowest, Math.max(1, (int) Math.ceil(now.peak / highest)) + now.spare);
    double load = Math.min(now.peak, served.load());
    int next = Math.max(fewest, Math.min(now.running - 1, (int) Math.round(load / wanted)));
    Suspicion suspicion = model.failures().suspicion();
    boolean waits =
        model.knee(conditions.objective()).stretch(served) > LearnedReplica.CLEAR_WAITING;

    if (next == replicas
        && !allowed.isReached()
        && now.peak / next > ProvenRate.SAME_RATE * model.proven()) {
      // The load has not come near the peak that this step was chosen for.
      return this;
    }
    return allowed.isReached()
            || next >= now.running
            || load / next <= ProvenRate.SAME_RATE * model.proven()
            || (suspicion.isOpen() && load / next > ProvenRate.SAME_RATE * suspicion.rate())
            || (waits && load / next > ProvenRate.SAME_RATE * wanted)
        ? ended(now.epochSecond)
        : new Probe(next, now.epochSecond, now.peak, 0, 0);
  }

  /** Tells whether a load or a need rises by a tenth, and in a z-test for a Poisson rate. */
  public static boolean rises(double present, double... later) {
    return Arrays.stream(later)
        .anyMatch(step -> step > Math.max(RISE * present, present + chance(present)));
  }

  /** Returns the most by which the newest load exceeds a steady one by chance. */
  public static double chance(double load) {
    return Knee.SIGNIFICANT * Math.sqrt(load / RATE_SECONDS);
  }

  Probe exchange(Checkpoint state) {
    return new Probe(
        (int) state.whole("step", replicas),
        state.whole("since", sinceEpochSecond),
        state.number("peak", peak),
        state.number("failed_rate", failedRate),
        state.number("booked", booked));
  }
}
