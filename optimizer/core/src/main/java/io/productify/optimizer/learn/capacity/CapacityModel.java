package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.load.Slowness;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * What one replica serves. By Little's law:
 *
 * <pre>
 * proven rate = concurrency limit / unloaded response time
 * </pre>
 *
 * <p>Replicas are removed by the proven rate, and added by the capacity. So slower responses hold
 * replicas, and buy none.
 *
 * <pre>
 * evidence                          proven rate          capacity
 * a healthy window above it         rises to it          rises a little further
 * faster responses                  comes back           comes back
 * a shortage and slower responses   falls with them      falls with them
 * a shortage above the proven rate  stays                falls to the proven rate
 * a shortage below it               falls, in doubt      stays
 * </pre>
 *
 * <p>Not thread-safe.
 */
final class CapacityModel {

  /** A change that stands out from the noise of a few minutes, and is too small for an outage. */
  static final double STEP = 0.1;

  /** Rates within this factor are the same: it is the noise of a thousand requests. */
  static final double SAME = 1.03;

  private Unloaded unloaded = Unloaded.NONE;
  private double concurrencyLimit;

  /** Faster responses restore at most this rate, because the time saved may not be a worker's. */
  private double highestRate;

  /** The response time near the proven rate, as a multiple of the unloaded one. */
  private double stretch = 1;

  private double capacity;
  private long sinceEpochSecond;
  private Limit limit = Limit.NONE;
  private Doubt doubt = Doubt.NONE;

  CapacityModel copy() {
    CapacityModel copy = new CapacityModel();
    copy.unloaded = unloaded;
    copy.concurrencyLimit = concurrencyLimit;
    copy.highestRate = highestRate;
    copy.stretch = stretch;
    copy.capacity = capacity;
    copy.sinceEpochSecond = sinceEpochSecond;
    copy.limit = limit;
    copy.doubt = doubt;
    return copy;
  }

  void exchange(Checkpoint state) {
    unloaded = unloaded.exchange(state);
    concurrencyLimit = state.number("concurrency_limit", concurrencyLimit);
    highestRate = state.number("highest_rate", highestRate);
    stretch = state.number("stretch", stretch);
    capacity = state.number("capacity", capacity);
    sinceEpochSecond = state.whole("since", sinceEpochSecond);
    limit = limit.exchange(state.part("limit"));
    doubt = doubt.exchange(state.part("doubt"));
  }

  boolean hasBegun() {
    return proven() > 0 && capacity > 0;
  }

  /** Begins with a rate that may be wrong, and a capacity of at least that. */
  void begin(double rate, double firstCapacity, double unloadedSeconds, long epochSecond) {
    unloaded = unloaded.with(unloaded.usual().in(unloadedSeconds));
    highestRate = rate;
    capacity = firstCapacity;
    prove(rate, epochSecond);
  }

  private void prove(double rate, long epochSecond) {
    // A limit that grows while responses are slow shows that their time is no worker's.
    double kept = rate > 0 ? Math.min(1, concurrencyLimit / (rate * unloaded.seconds())) : 1;
    highestRate = Math.max(rate, Math.min(highestRate, Math.max(capacity, kept * highestRate)));
    concurrencyLimit = rate * unloaded.seconds();
    capacity = Math.max(capacity, rate);
    sinceEpochSecond = epochSecond;
  }

  double proven() {
    return Math.min(highestRate, concurrencyLimit / unloaded.seconds());
  }

  double capacity() {
    return capacity;
  }

  Limit limit() {
    return limit;
  }

  Unloaded unloaded() {
    return unloaded;
  }

  Capacity.Evidence evidence() {
    return new Capacity.Evidence(sinceEpochSecond, proven(), unloaded.seconds());
  }

  /** Tells whether more requests are in progress than at the proven rate. */
  boolean isFull(Sample sample) {
    return sample.inProgress() > (1 + STEP) * inProgress();
  }

  private double inProgress() {
    return Knee.inProgress(proven() * unloaded.seconds(), stretch);
  }

  /**
   * Returns the share by which the rate may grow untried: a half while no request waits, and less
   * the longer they do. It ends at the knee, unless a latency allows more.
   */
  private static double room(double stretch, Objective objective) {
    double toKnee = objective.latency().isPresent() ? 0 : (stretch - 1) / (Slowness.KNEE - 1);
    return (1 - toKnee * toKnee) / 2 / (1 + (stretch - 1) / STEP);
  }

  /** Returns the share by which the capacity and a probe's step go beyond a healthy rate. */
  double margin(Objective objective) {
    return Math.min(STEP, room(stretch, objective) / 2);
  }

  /**
   * Returns the highest rate that a probe may try after a healthy window. A latency lets replicas
   * run so near saturation that only the window's own waiting tells how much room is left.
   */
  double reachAfter(Sample window, Objective objective) {
    double reach = reach(objective, window.endEpochSecond());
    double own = room(Math.max(1, unloaded.knee(objective).stretch(window)), objective);
    return objective.latency().isPresent()
        ? Math.min(reach, Math.max(proven(), window.rate() * (1 + own)))
        : reach;
  }

  /** Returns the highest rate that fewer replicas may lead to. */
  double reach(Objective objective, long epochSecond) {
    if (unloaded.isInOutage() || doubt.holds(epochSecond)) {
      return proven();
    }
    double untried =
        Math.max(
            proven() * (1 + room(stretch, objective)),
            Slowness.MIN_IN_PROGRESS / unloaded.seconds());
    return Math.min(
        untried, limit.backoff().holds(epochSecond) ? halfway() : limit.rate() * (1 + STEP / 2));
  }

  private double halfway() {
    return Math.max(proven(), (proven() + limit.rate()) / 2);
  }

  /** Returns the highest rate that the plan may scale down to. */
  double safeRate(Conditions conditions, long epochSecond) {
    double rate =
        doubt.holds(epochSecond)
            ? proven()
            : Math.max(reach(conditions.objective(), epochSecond), (1 + STEP) * proven());
    // Requests may have become dearer since the last window.
    return Math.min(
        rate,
        Slowness.KNEE
            * Math.max(Slowness.MIN_IN_PROGRESS, inProgress())
            / conditions.waitingSeconds());
  }

  /** Learns from some minutes without a shortage. */
  void observe(Sample window, Conditions conditions) {
    Objective objective = conditions.objective();
    boolean light = window.rate() <= Trial.RELIEF * proven() && !isFull(window);
    measure(unloaded.after(window, light, objective), conditions);
    Knee knee = unloaded.knee(objective);
    if (knee.isPassed(window)) {
      exceeded(window);
    } else if (knee.isHealthy(window) && !unloaded.isInOutage()) {
      double change = Math.max(1, knee.stretch(window)) - stretch;
      boolean near = (1 + STEP) * window.rate() >= proven();
      stretch += near ? Math.max(change, change / 2) : light ? 0 : STEP * change;
      served(window, conditions);
    }
  }

  private void served(Sample window, Conditions conditions) {
    long now = window.endEpochSecond();
    if (doubt.isRefutedBy(window)) {
      refuteDoubt(now);
    }
    limit = limit.served(window.rate(), now);
    double rate =
        Math.min(
            Math.min(window.rate(), conditions.objective().ceiling()),
            limit.backoff().holds(now) ? limit.rate() / SAME : Double.POSITIVE_INFINITY);
    if (rate > proven() && conditions.seesOverload()) {
      prove(rate, now);
    }
    if (conditions.mayProbe()) {
      capacity =
          Math.max(capacity, Math.min(halfway(), rate * (1 + margin(conditions.objective()))));
    }
  }

  private void refuteDoubt(long epochSecond) {
    prove(Math.max(proven(), doubt.provenRate()), epochSecond);
    limit = limit.served(proven(), epochSecond);
    doubt = Doubt.NONE;
  }

  /** Takes a new unloaded state. A capacity that unusually fast responses gave goes with them. */
  private void measure(Unloaded next, Conditions conditions) {
    double fast = conditions.usualSeconds() / Slowness.KNEE;
    double kept = Math.min(1, Math.min(fast, unloaded.seconds()) / Math.min(fast, next.seconds()));
    unloaded = next;
    limit = limit.at(next.seconds());
    capacity = Math.max(proven(), kept * capacity);
  }

  /**
   * Learns from a sample beyond the knee, if its rate is near the capacity and not proven. No trial
   * confirms it, so it takes at most a fifth of the capacity.
   */
  void exceeded(Sample sample) {
    if (sample.rate() > Math.max(proven(), Trial.RELIEVED * capacity)) {
      limit = limit.found(sample, unloaded.seconds());
      capacity = Math.min(capacity, halfway());
    }
  }

  /**
   * Learns from a trial. Its replicas show the unloaded state, and the harm is judged again by
   * that.
   *
   * @param harms the samples before its last two rounds
   * @param relief the sample with its replicas
   * @return whether replicas were surely short
   */
  boolean tried(List<Sample> harms, Sample relief, Conditions conditions) {
    Objective objective = conditions.objective();
    long now = relief.endEpochSecond();
    double before = proven();
    boolean light =
        relief.rate() <= Trial.RELIEVED * Math.min(before, harms.get(0).rate())
            || unloaded.knee(objective).waits(relief, Slowness.KNEE);
    measure(unloaded.afterTrial(harms.get(0), relief, light, objective), conditions);
    Optional<Sample> shortage =
        harms.stream()
            .filter(harm -> wasShort(harm, relief, objective))
            .min(Comparator.comparingDouble(Sample::rate));
    double enough =
        harms.stream()
            .filter(harm -> conditions.seesOverload() && !wasShort(harm, relief, objective))
            .mapToDouble(Sample::rate)
            .reduce(relief.rate(), Math::max);
    if (Math.min(before, enough) > proven()) {
      prove(Math.min(before, enough), now);
    }
    if (shortage.isEmpty()) {
      return false;
    }
    followSlowdown(before, now);
    return lower(shortage.get(), enough, now, objective);
  }

  /** The part of a shortage that slower responses explain is in no doubt. */
  private void followSlowdown(double provenBefore, long now) {
    if (provenBefore > (1 + STEP) * proven()) {
      capacity = proven();
      sinceEpochSecond = now;
    }
  }

  /**
   * Learns from a shortage, and tells whether it is beyond doubt.
   *
   * @param enough the rate at which it had ended
   */
  private boolean lower(Sample harm, double enough, long now, Objective objective) {
    if (harm.rate() > SAME * proven()) {
      limit = limit.found(harm, unloaded.seconds());
      sinceEpochSecond = capacity > (1 + STEP) * proven() ? now : sinceEpochSecond;
      capacity = proven();
      doubt = doubt.renewed(now);
      return true;
    }
    if (doubt.isRepeatedBy(harm, objective)) {
      refuteDoubt(now);
    } else {
      doubt = doubt.isOpen() ? doubt.renewed(now) : new Doubt(harm, proven(), now);
      prove(Math.min(proven(), enough), now);
    }
    return false;
  }

  /** A harm that ended by itself, without another replica, is a shortage only at a higher rate. */
  private boolean wasShort(Sample harm, Sample relief, Objective objective) {
    return harm.rate() > SAME * relief.rate()
        && (relief.replicas() > harm.replicas() || harm.rate() > proven())
        && new Knee(relief.in(unloaded.knee(objective).unloaded().responseSeconds()), objective)
            .isClearlyPassed(harm);
  }

  /** Takes the few errors of a trial without a verdict for usual, if its replicas had room. */
  void untried(Sample harm) {
    if (!isFull(harm) && harm.failedShare() <= Unloaded.OUTAGE) {
      unloaded = unloaded.with(harm.in(unloaded.seconds()));
    }
  }

  /** Ends what has held long enough. A doubt that no second shortage has confirmed is refuted. */
  void expire(long epochSecond, Objective objective) {
    unloaded = unloaded.at(epochSecond, objective);
    if (doubt.isOverdue(epochSecond)) {
      if (SAME * capacity >= doubt.provenRate()) {
        refuteDoubt(epochSecond);
      }
      doubt = Doubt.NONE;
    }
  }
}
