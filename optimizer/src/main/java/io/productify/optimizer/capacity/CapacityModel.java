package io.productify.optimizer.capacity;

import io.productify.optimizer.headroom.Checkpoint;
import io.productify.optimizer.metrics.Slowness;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What one replica serves. By Little's law:
 *
 * <pre>
 * proven rate = limit of the requests in progress / unloaded response time
 * </pre>
 *
 * <p>Replicas are removed up to a step beyond the proven rate, and added by the capacity. The
 * capacity rises with the proven rate. It falls only where a lower rate has done better, so a
 * slowdown or a single episode holds replicas, but buys none. Not thread-safe.
 */
final class CapacityModel {

  /** A change that stands out from the noise of a few minutes, and is too small for an outage. */
  static final double STEP = 0.1;

  /** Rates within this factor are the same: it is the noise of a thousand requests. */
  static final double SAME = 1.03;

  private Sample unloaded = Sample.NONE;
  private double concurrencyLimit;

  /**
   * Faster responses restore this rate. A higher one needs proof, as the time may not be a
   * worker's.
   */
  private double highestRate;

  /** The highest rate that this optimizer has itself seen served well. */
  private double servedRate;

  /** The response time at the proven rate, as a multiple of the unloaded one. */
  private double stretch = 1;

  private double capacity;
  private long sinceEpochSecond;
  private Limit limit = Limit.NONE;

  /** The capacity before a shortage that may have been a coincidence; 0 once that is settled. */
  private double doubtedCapacity;

  /** The beginning of an outage; 0 without one. */
  private long outageEpochSecond;

  CapacityModel copy() {
    CapacityModel copy = new CapacityModel();
    copy.unloaded = unloaded;
    copy.concurrencyLimit = concurrencyLimit;
    copy.highestRate = highestRate;
    copy.servedRate = servedRate;
    copy.stretch = stretch;
    copy.capacity = capacity;
    copy.sinceEpochSecond = sinceEpochSecond;
    copy.limit = limit;
    copy.doubtedCapacity = doubtedCapacity;
    copy.outageEpochSecond = outageEpochSecond;
    return copy;
  }

  void exchange(Checkpoint state) {
    unloaded = unloaded.exchange(state, "unloaded");
    concurrencyLimit = state.number("concurrency_limit", concurrencyLimit);
    highestRate = state.number("highest_rate", highestRate);
    servedRate = state.number("served_rate", servedRate);
    stretch = state.number("stretch", stretch);
    capacity = state.number("capacity", capacity);
    sinceEpochSecond = state.whole("since", sinceEpochSecond);
    limit = limit.exchange(state.part("limit"));
    doubtedCapacity = state.number("doubted_capacity", doubtedCapacity);
    outageEpochSecond = state.whole("outage_since", outageEpochSecond);
  }

  boolean hasBegun() {
    return proven() > 0 && capacity > 0;
  }

  /** Begins with a rate that may be wrong, and a capacity of at least that. */
  void begin(double rate, double firstCapacity, double unloadedSeconds, long epochSecond) {
    unloaded = unloaded.with(0, unloadedSeconds);
    highestRate = rate;
    capacity = firstCapacity;
    prove(rate, epochSecond);
  }

  private void prove(double rate, long epochSecond) {
    // A limit that grows while responses are slow shows that their time is no worker's.
    double kept = Math.min(1, concurrencyLimit / (rate * unloaded.responseSeconds()));
    highestRate = Math.max(rate, Math.min(highestRate, Math.max(capacity, kept * highestRate)));
    concurrencyLimit = rate * unloaded.responseSeconds();

    capacity = Math.max(capacity, rate);
    sinceEpochSecond = epochSecond;
  }

  double proven() {
    return Math.min(highestRate, concurrencyLimit / unloaded.responseSeconds());
  }

  double capacity() {
    return capacity;
  }

  Limit limit() {
    return limit;
  }

  Unloaded unloaded(Objective objective) {
    return new Unloaded(unloaded, objective);
  }

  Capacity.Evidence evidence() {
    return new Capacity.Evidence(sinceEpochSecond, proven(), unloaded.responseSeconds());
  }

  /**
   * Tells whether more requests are in progress than at the proven rate, or wait at a rate that was
   * never seen served.
   */
  boolean isFull(Sample sample) {
    return sample.inProgress() > (1 + STEP) * inProgress()
        || (sample.rate() > servedRate
            && sample.responseSeconds() > Slowness.FACTOR * stretch * unloaded.responseSeconds());
  }

  private double inProgress() {
    return Unloaded.inProgress(proven() * unloaded.responseSeconds(), stretch);
  }

  /**
   * Returns the share by which the rate may grow untried. A queue's wait grows as 1 / (1 -
   * utilization), so it tells how much room is left.
   */
  double room() {
    return 1 / (2 + 2 * (stretch - 1) / STEP);
  }

  /**
   * Returns the highest rate that a probe may lead to. It ends at the knee, unless a latency allows
   * more.
   */
  double probedRate(Objective objective) {
    double nearKnee =
        objective.latency().isPresent() ? 0 : Math.pow((stretch - 1) / (Unloaded.KNEE - 1), 2);
    double rate = proven() * (1 + room() * (1 - nearKnee));
    return limit.isKnown()
        ? Math.min(rate, limit.rate() * (1 + room() / 2))
        : Math.max(rate, Slowness.MIN_IN_PROGRESS / unloaded.responseSeconds());
  }

  /** Returns the highest rate that any other scale-down may lead to, by the newest sample. */
  double safeRate(double responseSeconds, long epochSecond) {
    double byLittle = Math.max(Slowness.MIN_IN_PROGRESS, inProgress()) / responseSeconds;
    double rate =
        limit.holds(epochSecond)
            ? (isHeld() ? proven() : halfway())
            : proven() * (1 + Math.max(STEP, room()));
    return Unloaded.KNEE * byLittle < proven() ? byLittle : rate;
  }

  /** Learns from some minutes without a shortage. */
  void observe(Sample window, Conditions conditions) {

    boolean light = window.rate() <= Trial.RELIEF * proven() && !isFull(window);
    outageEpochSecond = window.failedShare() > Unloaded.OUTAGE ? outageEpochSecond : 0;
    measure(
        unloaded(conditions.objective()).after(window, light, !limit.isKnown()),
        window.rate(),
        conditions);
    Unloaded reference = unloaded(conditions.objective());
    if (isInOutage() || window.mostlyFails() || reference.isUndecided(window)) {
      return;
    }
    if (!reference.isHealthy(window)) {
      exceeded(window);
      return;
    }
    double change = Math.max(1, reference.stretch(window)) - stretch;
    if (window.rate() * (1 + STEP) >= proven()) {
      stretch += change > 0 ? change : change / 2;
    } else if (!light && !limit.isKnown()) {
      // Otherwise one slow window would end the probes for good.
      stretch += STEP * change;
    }
    served(window.rate(), window.endEpochSecond(), conditions);
  }

  /** Learns from a healthy rate. A limit ends when it was passed, or responses are much faster. */
  private void served(double healthyRate, long now, Conditions conditions) {
    if (healthyRate > limit.rate() * (limit.holds(now) ? 1 + STEP : SAME)
        || concurrencyLimit * Trial.RELIEVED > limit.rate() * unloaded.responseSeconds()) {
      limit = Limit.NONE;
    }
    double rate =
        Math.min(
            healthyRate, limit.holds(now) ? limit.rate() / SAME : conditions.objective().ceiling());
    servedRate = Math.max(servedRate, rate);
    if (rate > proven() && conditions.seesHarm()) {
      prove(rate, now);
    }
    if (!limit.isKnown() && conditions.mayProbe()) {
      capacity = Math.max(capacity, rate * (1 + Math.min(STEP, room() / 2)));
    }
  }

  /**
   * Takes a new unloaded state. A capacity that was gained while responses were unusually fast goes
   * with them.
   */
  private void measure(Sample measured, double rate, Conditions conditions) {
    // Fast errors are no faster work, and a single worker is faster at any lower rate.
    boolean misleads =
        isInOutage()
            || (Unloaded.isNarrow(concurrencyLimit)
                && rate < Trial.RELIEVED * proven()
                && (1 + STEP) * capacity < highestRate);
    Sample next =
        misleads
            ? measured.with(0, Math.max(measured.responseSeconds(), unloaded.responseSeconds()))
            : measured;
    double usual = conditions.usualSeconds() / Unloaded.KNEE;
    double kept =
        Math.min(
            1,
            Math.min(usual, unloaded.responseSeconds()) / Math.min(usual, next.responseSeconds()));
    unloaded = next;
    capacity = Math.max(proven(), capacity * kept);
  }

  /**
   * Learns from a sample beyond the knee, if its rate was a step above the proven one. The knee is
   * then taken to be halfway.
   */
  void exceeded(Sample sample) {
    if (sample.rate() > proven() && sample.rate() * Trial.RELIEF < proven()) {
      limit = limit.foundAgain(sample.rate(), sample.endEpochSecond());
      concurrencyLimit = proven() * unloaded.responseSeconds();
      capacity = capacity * Trial.RELIEVED < proven() ? Math.min(capacity, halfway()) : capacity;
    }
  }

  private double halfway() {
    return Math.max(proven(), (proven() + Math.min(limit.rate(), proven() * (1 + room()))) / 2);
  }

  /**
   * Learns from a trial.
   *
   * @param harms the samples before its last two rounds
   * @param relief the sample with its replicas
   * @return whether replicas were short
   */
  boolean tried(List<Sample> harms, Sample relief, LoadCurve curve, Conditions conditions) {
    Unloaded old = unloaded(conditions.objective());
    Unloaded best = new Unloaded(relief, conditions.objective());
    double before = proven();
    if (outageEpochSecond == 0 && old.isOutage(relief)) {
      outageEpochSecond = relief.endEpochSecond();
    }
    measure(old.afterTrial(harms.get(0), relief, before), relief.rate(), conditions);
    Predicate<Sample> wasShort =
        harm ->
            harm.rate() > SAME * relief.rate()
                && (relief.replicas() > harm.replicas() || harm.rate() > servedRate)
                && (best.isBetterThan(harm)
                    || unloaded(conditions.objective())
                        .waits(harm, isInOutage() ? Slowness.FACTOR : Unloaded.KNEE));
    double enough =
        Math.min(
            before,
            harms.stream()
                .filter(harm -> conditions.seesHarm() && !wasShort.test(harm))
                .mapToDouble(Sample::rate)
                .reduce(relief.rate(), Math::max));
    if (enough > proven()) {
      prove(enough, relief.endEpochSecond());
    }
    Optional<Sample> lowest =
        harms.stream().filter(wasShort).min(Comparator.comparingDouble(Sample::rate));
    lowest.ifPresent(
        harm ->
            lower(
                harm,
                Math.max(enough, curve.kneeBelow(harm, best)),
                before,
                relief.endEpochSecond()));
    return lowest.isPresent();
  }

  /**
   * Learns from a shortage.
   *
   * <pre>
   * its rate                              consequence
   * was above the proven one              the capacity follows by Little's law
   * should have been served               it may be a coincidence: a lower rate holds the replicas
   * is harmful again when they go         the capacity falls
   * is harmful although they stay         it comes at any rate: the capacity comes back
   * </pre>
   *
   * @param knee the rate that it suggests
   */
  private void lower(Sample harm, double knee, double provenBefore, long epochSecond) {
    double byLittle = proven();
    double served = Math.min(servedRate, byLittle);
    boolean contradicts = harm.rate() <= SAME * served;
    boolean slower = (1 + STEP) * byLittle < provenBefore;
    if (!slower && doubtedCapacity > 0) {
      prove(contradicts ? byLittle : Math.min(byLittle, Math.max(knee, served)), epochSecond);
      capacity = contradicts ? doubtedCapacity : proven();
      limit =
          contradicts
              ? Limit.NONE.foundAgain(harm.rate(), epochSecond)
              : limit.confirmed(harm.rate(), epochSecond);
    } else if (harm.rate() > (1 + STEP) * byLittle
        && Math.max(knee, served) > Trial.RELIEVED * byLittle) {
      capacity = Math.min(capacity, (slower ? 1 : 1 + STEP) * byLittle);
      if (slower) {
        sinceEpochSecond = epochSecond;
        doubtedCapacity = 0;
        limit = Limit.NONE.foundAgain((1 + STEP) * byLittle, epochSecond);
      }
      exceeded(harm);
    } else {
      boolean wrongStart = knee > served && isFull(harm);
      capacity = slower ? byLittle : capacity;
      prove(Math.min(byLittle, knee), epochSecond);
      boolean doubted = isHeld() && !wrongStart;
      limit = (isHeld() ? Limit.NONE : limit).foundAgain(harm.rate(), epochSecond);
      servedRate = Math.min(servedRate, doubted ? Trial.RELIEVED * proven() : proven());
      doubtedCapacity = doubted ? capacity : 0;
      capacity = doubted ? capacity : proven();
      highestRate = wrongStart ? capacity : highestRate;
    }
  }

  /**
   * Tells whether the capacity is far above the proven rate, so that this rate holds the replicas.
   */
  boolean isHeld() {
    return capacity > SAME * (1 + STEP) * proven();
  }

  /** Takes the few errors of a trial without a verdict for usual, if its replicas had room. */
  void untried(Sample harm) {
    unloaded =
        isFull(harm) || harm.failedShare() > Unloaded.OUTAGE
            ? unloaded
            : harm.with(0, unloaded.responseSeconds());
  }

  /** Tells whether so many requests have begun to fail that the others prove nothing. */
  boolean isInOutage() {
    return outageEpochSecond > 0;
  }

  /**
   * Forgets errors that break the promise, so that they get another trial: after a day, and in an
   * outage after one hour, then after eight.
   */
  void expire(long epochSecond, Objective objective) {
    doubtedCapacity =
        Math.abs(epochSecond - sinceEpochSecond) > Duration.ofHours(1).toSeconds()
                || (!isHeld() && !limit.holds(epochSecond))
            ? 0
            : doubtedCapacity;
    long day = Duration.ofDays(1).toSeconds();
    outageEpochSecond =
        Math.abs(epochSecond - outageEpochSecond) > day && !unloaded.mostlyFails()
            ? 0
            : outageEpochSecond;
    long lifetime =
        isInOutage()
            ? Math.max(
                Duration.ofHours(1).toSeconds(),
                Math.min(day, Limit.BACKOFF * (unloaded.endEpochSecond() - outageEpochSecond)))
            : day;
    if (unloaded.badShare(objective) > objective.allowed()
        && Math.abs(epochSecond - unloaded.endEpochSecond()) > lifetime) {
      unloaded = Sample.NONE.with(0, unloaded.responseSeconds());
    }
  }
}
