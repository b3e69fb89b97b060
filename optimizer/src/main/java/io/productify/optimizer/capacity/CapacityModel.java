package io.productify.optimizer.capacity;

import java.util.function.Predicate;
import java.time.Duration;
import io.productify.optimizer.metrics.Slowness;
import io.productify.optimizer.headroom.Checkpoint;
import java.util.Optional;
import java.util.Comparator;
import java.util.List;
/**
 * What one replica serves. By Little's law:
 *
 * <pre>
 * proven rate = limit of the requests in progress / unloaded response time
 * </pre>
 *
 * <p>Replicas are removed up to a step beyond the proven rate, and added by the capacity. The capacity rises with the proven rate. It falls only where a lower rate has done better, so a
 * slowdown or a single episode holds replicas, but buys none. Not thread-safe.
 */
final class CapacityModel {

  /** A change that stands out from the noise of a few minutes, and is too small for an outage. */
  static final double STEP = 0.1;

  /** Rates within this factor are the same: it is the noise of a thousand requests. */
  static final double SAME = 1.03;

  private Sample unloaded = Sample.NONE;
  private double concurrencyLimit;

  /** Faster responses restore this rate. A higher one needs proof, as the time may not be a worker's. */
  private double highestRate;

  /** The highest rate that this optimizer has itself seen served well. */
  private double servedRate;

  /** The response time at the proven rate, as a multiple of the unloaded one. */
  private double stretch = 1;

  private double capacity;
  private long sinceEpochSecond;
  private Limit limit = Limit.NONE;

/** Since when far more requests fail at any load than before; 0 if they do not. */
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
    copy.limit = limit; copy.outageEpochSecond = outageEpochSecond;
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
    limit = limit.exchange(state.part("limit")); outageEpochSecond = state.whole("outage_since", outageEpochSecond);
  }

  boolean hasBegun() { return proven() > 0 && capacity > 0; }

  /** Begins with a rate that may be wrong, and a capacity of at least that. */
  void begin(double rate, double firstCapacity, double unloadedSeconds, long epochSecond) {
    unloaded = unloaded.with(0, unloadedSeconds);
    highestRate = rate;
    capacity = firstCapacity;
    prove(rate, epochSecond);
  }

  private void prove(double rate, long epochSecond) {
    concurrencyLimit = rate * unloaded.responseSeconds();
    highestRate = Math.max(highestRate, rate);
    servedRate = Math.min(servedRate, rate);
    capacity = Math.max(capacity, rate);
    sinceEpochSecond = epochSecond;
  }

  double proven() { return Math.min(highestRate, concurrencyLimit / unloaded.responseSeconds()); }

  double capacity() { return capacity; }

  Limit limit() { return limit; }

  Unloaded unloaded(Objective objective) { return new Unloaded(unloaded, objective); }

  Capacity.Evidence evidence() {
    return new Capacity.Evidence(sinceEpochSecond, proven(), unloaded.responseSeconds());
  }

  /** Tells whether more requests are in progress than at the proven rate, or wait at a rate that was never seen served. */
  boolean isFull(Sample sample) {
    return sample.inProgress() > (1 + STEP) * inProgress() || (sample.rate() > servedRate && sample.responseSeconds() > Slowness.FACTOR * stretch * unloaded.responseSeconds()); }

private double inProgress() { return Unloaded.inProgress(proven() * unloaded.responseSeconds(), stretch); }

  /** Returns the share by which the rate may grow untried. A queue's wait grows as 1 / (1 - utilization), so it tells how much room is left. */
  double room() { return 1 / (2 + 2 * (stretch - 1) / STEP); }

  /** Returns the highest rate that a probe may lead to. */
  double probedRate() {
    double rate = proven() * (1 + room());
    return limit.isKnown() ? rate : Math.max(rate, Slowness.MIN_IN_PROGRESS / unloaded.responseSeconds());
  }

  /** Returns the highest rate that any other scale-down may lead to, by the newest sample. */
  double safeRate(double responseSeconds, long epochSecond) {
    double byLittle = Math.max(Slowness.MIN_IN_PROGRESS, inProgress()) / responseSeconds;
    double rate = limit.holds(epochSecond) ? halfway() : proven() * (1 + Math.max(STEP, room()));
    return Unloaded.KNEE * byLittle < proven() ? byLittle : rate;
  }

  /** Learns from some minutes without a shortage. */
  void observe(Sample window, Conditions conditions) {
    long now = window.endEpochSecond();
    boolean light = window.rate() <= Trial.RELIEF * proven() && !isFull(window);
    outageEpochSecond = window.failedShare() > Unloaded.OUTAGE ? outageEpochSecond : 0; measure(unloaded(conditions.objective()).after(window, light, !limit.isKnown()), conditions);
    Unloaded reference = unloaded(conditions.objective()); if (isInOutage() || reference.isUndecided(window)) { return; }
    if (window.rate() * (1 + STEP) >= proven() && reference.isHealthy(window)) {
      stretch = (stretch + Math.max(1, reference.stretch(window))) / 2;
    }
    if (!reference.isHealthy(window)) {
      exceeded(window);
    } else {
      if (window.rate() > limit.rate() * (limit.holds(now) ? 1 + STEP : SAME) || concurrencyLimit * Trial.RELIEVED > limit.rate() * reference.seconds()) {
        limit = Limit.NONE;
      }
      double rate = Math.min(window.rate(), limit.holds(now) ? limit.rate() / SAME : conditions.objective().ceiling());
      servedRate = Math.max(servedRate, rate);
      if (rate > proven() && conditions.seesHarm()) {
        prove(rate, now);
      }
      if (!limit.isKnown() && conditions.mayProbe()) {
        capacity = Math.max(capacity, rate * (1 + Math.min(STEP, room() / 2)));
      }
    }
  }

  /** Takes a new unloaded state. A capacity that was gained while responses were unusually fast goes with them. */
  private void measure(Sample next, Conditions conditions) {
    double usual = conditions.usualSeconds() / Unloaded.KNEE;
    double kept = Math.min(1, Math.min(usual, unloaded.responseSeconds()) / Math.min(usual, next.responseSeconds()));
    // Fast errors are no faster work.
unloaded = isInOutage() ? next.with(0, Math.max(next.responseSeconds(), unloaded.responseSeconds())) : next;
    capacity = Math.max(proven(), capacity * kept);
  }

  /** Learns from a sample beyond the knee, if its rate was a step above the proven one. The knee is then taken to be halfway. */
void exceeded(Sample sample) {
  if (sample.rate() > proven() && sample.rate() * Trial.RELIEF < proven()) {
    limit = limit.foundAgain(sample.rate(), sample.endEpochSecond());
    capacity = capacity * Trial.RELIEVED < proven() ? halfway() : capacity;
  }
}

private double halfway() { return Math.max(proven(), (proven() + Math.min(limit.rate(), proven() * (1 + room()))) / 2); }

/** After a probe that has proven nothing, the limit holds again. */
void probed(long epochSecond) { limit = limit.isKnown() && epochSecond - sinceEpochSecond > Trial.DEADLINE_SECONDS ? limit.foundAgain(limit.rate(), epochSecond) : limit; }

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
  if (outageEpochSecond == 0 && unloaded.requests() > 0 && relief.failedShare() - unloaded.failedShare() > Unloaded.OUTAGE) {
    outageEpochSecond = relief.endEpochSecond();
  }
  measure(old.afterTrial(harms.get(0), relief, before), conditions);
  Predicate<Sample> wasShort = harm -> harm.rate() > SAME * relief.rate() && (best.isBetterThan(harm) || unloaded(conditions.objective()).waits(harm, Unloaded.KNEE));
  double enough = Math.min(before, harms.stream().filter(wasShort.negate()).mapToDouble(Sample::rate).reduce(relief.rate(), Math::max));
  if (enough > proven()) {
    prove(enough, relief.endEpochSecond());
  }
  Optional<Sample> lowest = harms.stream().filter(wasShort).min(Comparator.comparingDouble(Sample::rate));
  lowest.ifPresent(harm -> lower(harm, Math.max(enough, curve.kneeBelow(harm, best)), before, relief.endEpochSecond()));
  return lowest.isPresent();
}

/** Learns from a shortage. One that contradicts what replicas have served may be a coincidence, so the capacity waits for a second. */
private void lower(Sample harm, double knee, double provenBefore, long epochSecond) {
  double byLittle = proven();
  double served = Math.min(servedRate, byLittle);
  boolean explained = harm.rate() > (1 + STEP) * byLittle && Math.max(knee, served) > Trial.RELIEVED * byLittle;
  if (explained && (1 + STEP) * byLittle > provenBefore) {
    capacity = Math.min(capacity, (1 + STEP) * byLittle);
    exceeded(harm);
    return;
  }
  boolean contradicts = harm.rate() <= SAME * served;
  boolean held = contradicts && limit.holds(epochSecond) && capacity > (1 + STEP) * provenBefore;
  prove(explained || held ? byLittle : Math.min(byLittle, knee), epochSecond);
  boolean far = capacity > (1 + STEP) * proven();
  capacity = contradicts && far ? capacity : Math.max(proven(), served / (1 + STEP));
  limit = (far ? Limit.NONE : limit).foundAgain(Math.min(harm.rate(), (1 + STEP) * proven()), epochSecond);
}

  /** Tells whether so many requests have begun to fail that the others prove nothing. */
boolean isInOutage() { return outageEpochSecond > 0 || unloaded.failedShare() > 1 - unloaded.failedShare(); }

/** Forgets errors that break the promise, so that they get another trial: after a day, and in an outage after 1, 2, 4 hours. */
void expire(long epochSecond, Objective objective) {
  long day = Duration.ofDays(1).toSeconds();
  outageEpochSecond = Math.abs(epochSecond - outageEpochSecond) > day ? 0 : outageEpochSecond;
  long lifetime = isInOutage() ? Math.max(Duration.ofHours(1).toSeconds(), outageEpochSecond > 0 ? unloaded.endEpochSecond() - outageEpochSecond : 0) : day;
  if (unloaded.badShare(objective) > objective.allowed() && Math.abs(epochSecond - unloaded.endEpochSecond()) > lifetime) {
    unloaded = Sample.NONE.with(0, unloaded.responseSeconds());
  }
}
}
