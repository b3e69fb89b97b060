package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.load.Slowness;
import java.time.Duration;

/**
 * What one replica serves. By Little's law:
 *
 * <pre>
 * proven rate = concurrency limit / unloaded response time
 * </pre>
 *
 * <p>The capacity lies a little above the proven rate. Both rise slowly and fall at once:
 *
 * <pre>
 * evidence                     proven rate
 * a healthy window above it    rises to it, by at most a quarter
 * slower responses             falls with them, and comes back with faster ones
 * a shortage above it          stays; the rate of the shortage is a {@link Limit}
 * a shortage below it          falls below what the full replicas answered
 * </pre>
 *
 * <p>Not thread-safe.
 */
final class CapacityModel {

  /** Rates within this factor are the same: it is the noise of a thousand requests. */
  static final double SAME_RATE = 1.03;

  /** The share by which the capacity, and a probe, may go beyond the proven rate. */
  static final double MARGIN = 0.1;

  /**
   * One window raises the proven rate to at most this multiple of the capacity, unless CPU shows
   * more room.
   */
  static final double MAX_RISE = 1.25;

  /** A replica serves well at this share of what it answered when it was full. */
  private static final double SAFE_UTILIZATION = 0.8;

  /** A replica with fewer requests in progress is not short, whatever its requests suffer. */
  private static final double IDLE = Slowness.MIN_IN_PROGRESS / 2;

  /** Up to this share of the proven rate no request waits. */
  static final double LIGHT_LOAD = 0.65;

  /** The requests in progress, and the response time, vary by this factor without a cause. */
  private static final double NOISE = 1.1;

  /** From this stretch on, requests clearly wait. */
  private static final double CLEAR_WAITING = 1.2;

  /** From this stretch on, a rate is near the knee. */
  private static final double NEAR_THE_KNEE = 1.4;

  /**
   * The weight of a window in the stretch, if its rate is neither light nor near the proven one.
   */
  private static final double DISTANT_WEIGHT = 0.1;

  /**
   * A load that has grown by this factor, while its response time has fallen by it, brings no work.
   */
  private static final double FREE_LOAD = 1.25;

  private Unloaded unloaded = Unloaded.NONE;
  private double concurrencyLimit;

  /** Faster responses restore at most this rate, because the time saved may not be a worker's. */
  private double highestRate;

  /**
   * The highest rate before a shortage lowered it; 0 once waiting or a second harm has confirmed
   * that. Up to it, probes take larger steps.
   */
  private double formerRate;

  /** The response time near the proven rate, as a multiple of the unloaded one. */
  private double stretch = 1;

  /** That near the former rate. */
  private double formerStretch = 1;

  /** The capacity at the response time of the highest rate. */
  private double capacity;

  private long sinceEpochSecond;
  private Limit limit = Limit.NONE;

  /**
   * The rate of a harm that has ended, whatever its cause was. No count falls to it for an hour.
   */
  private Limit suspect = Limit.NONE;

  private Sample lastServed = Sample.NONE;

  CapacityModel copy() {
    CapacityModel copy = new CapacityModel();
    copy.unloaded = unloaded;
    copy.concurrencyLimit = concurrencyLimit;
    copy.highestRate = highestRate;
    copy.formerRate = formerRate;
    copy.stretch = stretch;
    copy.formerStretch = formerStretch;
    copy.capacity = capacity;
    copy.sinceEpochSecond = sinceEpochSecond;
    copy.limit = limit;
    copy.suspect = suspect;
    copy.lastServed = lastServed;
    return copy;
  }

  void exchange(Checkpoint state) {
    unloaded = unloaded.exchange(state);
    concurrencyLimit = state.number("concurrency_limit", concurrencyLimit);
    highestRate = state.number("highest_rate", highestRate);
    formerRate = state.number("former_rate", formerRate);
    stretch = state.number("stretch", stretch);
    formerStretch = state.number("former_stretch", formerStretch);
    capacity = state.number("capacity", capacity);
    sinceEpochSecond = state.whole("since", sinceEpochSecond);
    limit = limit.exchange(state.part("limit"));
    suspect = suspect.exchange(state.part("suspect"));
    lastServed = lastServed.exchange(state, "last_served");
  }

  boolean hasBegun() {
    return proven() > 0 && capacity > 0;
  }

  /** Begins with a rate that may be wrong, and a capacity of at least that. */
  void begin(double rate, double firstCapacity, double unloadedSeconds, long epochSecond) {
    unloaded = new Unloaded(unloaded.usual().withResponseSeconds(unloadedSeconds));
    highestRate = rate;
    capacity = firstCapacity;
    prove(rate, epochSecond);
  }

  private void prove(double rate, long epochSecond) {
    highestRate = Math.max(rate, highestRate);
    concurrencyLimit = rate * unloaded.seconds();
    sinceEpochSecond = epochSecond;
  }

  double proven() {
    return highestRate > 0 ? Math.min(highestRate, concurrencyLimit / unloaded.seconds()) : 0;
  }

  double capacity() {
    return Math.max(proven(), capacity * speed());
  }

  /** Returns the share of the capacity that slower responses have left. */
  private double speed() {
    return proven() > 0 ? Math.min(1, NOISE * proven() / highestRate) : 1;
  }

  private void setCapacity(double rate) {
    capacity = rate / speed();
  }

  Limit limit() {
    return limit;
  }

  Limit suspect() {
    return suspect;
  }

  double stretch() {
    return stretch;
  }

  /** A limit far above the capacity says nothing about where the knee is. */
  boolean isAtTheKnee() {
    return capacity() > LIGHT_LOAD * limit.throughput();
  }

  Unloaded unloaded() {
    return unloaded;
  }

  Knee knee(Objective objective) {
    return unloaded.knee(objective);
  }

  Capacity.Evidence evidence() {
    return new Capacity.Evidence(sinceEpochSecond, proven(), unloaded.seconds());
  }

  /** Returns the load of the last healthy window; 0 before the first. */
  double lastLoad() {
    return lastServed.load();
  }

  /** Until a window has been healthy, the proven rate is a guess. */
  private boolean hasServed() {
    return lastServed.requests() > 0;
  }

  boolean isLight(Sample sample) {
    return sample.rate() <= LIGHT_LOAD * proven() && !isFull(sample);
  }

  /** Tells whether more requests are in progress than at the proven rate. */
  boolean isFull(Sample sample) {
    return sample.inProgress() > NOISE * inProgress();
  }

  double inProgress() {
    return Knee.inProgress(proven() * unloaded.seconds(), stretch);
  }

  /**
   * Tells whether a sample has gained requests that take no work, as in a load test on a cached
   * page. After a day they are taken for the usual ones.
   */
  boolean hasFreeRequests(Sample sample) {
    double usualSeconds =
        Math.min(lastServed.responseSeconds(), stretch * concurrencyLimit / highestRate);
    return sample.load() > FREE_LOAD * lastServed.load()
        && FREE_LOAD * sample.responseSeconds() < usualSeconds
        && Math.abs(sample.endEpochSecond() - lastServed.endEpochSecond())
            < Duration.ofDays(1).toSeconds();
  }

  /**
   * Tells whether a shortage, which may have been a coincidence, has taken much of the proven rate.
   */
  boolean isRegaining() {
    return MAX_RISE * proven() < formerRate * speed();
  }

  /**
   * Returns the capacity as a share of the rate that replicas may still serve. A capacity that an
   * unconfirmed shortage has lowered needs no further margin.
   */
  double shareOfFormerRate() {
    return Math.min(1, capacity() / (formerRate * speed()));
  }

  /**
   * Tells whether requests have waited at the highest rate, which is otherwise merely the highest
   * seen. At nearly idle replicas they have waited for something else.
   */
  boolean hasSeenTheKnee() {
    return (shareOfFormerRate() < 1 ? formerStretch : stretch) > CLEAR_WAITING
        && possibleRate() * unloaded.seconds() >= Slowness.MIN_IN_PROGRESS;
  }

  /**
   * Returns the proven rate, or the higher one before a shortage that may have been a coincidence.
   */
  double possibleRate() {
    return Math.max(proven(), formerRate * speed());
  }

  private double halfway() {
    return Math.max(proven(), (proven() + limit.throughput()) / 2);
  }

  /** Forgets the usual errors that a sample shows to be over. */
  void see(Sample sample, Objective objective) {
    unloaded = unloaded.at(sample, objective);
  }

  /** Learns from some minutes without a shortage. */
  void observe(Sample window, Conditions conditions) {
    Objective objective = conditions.objective();
    boolean light = isLight(window);
    measure(unloaded.after(window, light, objective));
    Knee knee = knee(objective);
    if (knee.isPassed(window)) {
      exceeded(window, objective);
    } else if (knee.isHealthy(window)) {
      double change = Math.max(1, knee.stretch(window)) - stretch;
      // Below a margin, less waiting is no news about the proven rate.
      double distant = conditions.withoutLossMargin() ? change : Math.max(0, change);
      boolean near = (1 + MARGIN) * window.rate() >= proven();
      stretch += near ? Math.max(change, change / 2) : light ? 0 : DISTANT_WEIGHT * distant;
      stretch = isFarFaster(window) ? Math.max(1, knee.stretch(window)) : stretch;
      formerRate = stretch > NEAR_THE_KNEE ? 0 : formerRate;
      served(window, conditions);
    }
  }

  /** Waiting that ends while the rate stays has not come from the rate. */
  private boolean isFarFaster(Sample window) {
    return SAME_RATE * window.rate() > lastServed.rate()
        && Limit.SAME_SPEED * window.responseSeconds() < lastServed.responseSeconds();
  }

  private void served(Sample window, Conditions conditions) {
    long now = window.endEpochSecond();
    lastServed = window;
    limit = limit.served(window.rate(), now);
    double rate =
        Math.min(
            Math.min(
                window.rate(),
                Math.min(
                    Math.max(MAX_RISE * capacity(), conditions.lightRate()),
                    conditions.objective().ceiling())),
            limit.backoff().holds(now) ? limit.rate() / SAME_RATE : Double.POSITIVE_INFINITY);
    if (conditions.seesOverload()) {
      double before = capacity();
      if (rate > proven()) {
        prove(rate, now);
      }
      double margin = limit.isFresh(now) ? 0 : new Reach(this, conditions).margin();
      setCapacity(Math.max(before, Math.min(halfway(), rate * (1 + margin))));
    }
  }

  /** Waiting says nothing about replicas that are much faster, as a limit does not. */
  private void measure(Unloaded next) {
    stretch = Limit.SAME_SPEED * next.seconds() < unloaded.seconds() ? 1 : stretch;
    unloaded = next;
    limit = limit.at(next.seconds());
    suspect = suspect.at(next.seconds());
  }

  /**
   * Learns from a sample beyond the knee, if its rate is near the capacity and not proven. No trial
   * confirms it, so it takes at most a fifth of the capacity.
   *
   * @return false if its errors may be the usual ones
   */
  boolean exceeded(Sample sample, Objective objective) {
    boolean telling = unloaded.knowsErrors(objective) || knee(objective).queues(sample);
    if (telling && sample.rate() > Math.max(proven(), SAFE_UTILIZATION * capacity())) {
      limit =
          limit.and(
              Limit.of(sample.rate(), sample.rate(), unloaded.seconds(), sample.endEpochSecond()));
      formerRate = 0;
      setCapacity(Math.min(capacity(), halfway()));
    }
    return telling;
  }

  /**
   * Takes the unloaded state from the replicas of a trial. Responses that are as slow with fewer of
   * them hold no worker, so they leave the rate of that time proven.
   *
   * @param helped whether these replicas have relieved the harm
   */
  void measure(Sample harm, Sample relief, boolean helped, Conditions conditions) {
    double before = proven();
    boolean light =
        relief.rate() <= SAFE_UTILIZATION * Math.min(before, harm.rate())
            || knee(conditions.objective()).waits(relief, Slowness.KNEE);
    Unloaded tried = unloaded.afterTrial(harm, relief, light, conditions.objective());
    // Errors that replicas have lessened may end with more of them, so they do not become usual.
    measure(helped ? new Unloaded(unloaded.usual().withResponseSeconds(tried.seconds())) : tried);
    double enough =
        Math.min(
            before,
            helped || !conditions.seesOverload()
                ? relief.rate()
                : Math.max(harm.rate(), relief.rate()));
    if (enough > proven()) {
      prove(enough, relief.endEpochSecond());
    }
  }

  /**
   * A harm that has ended.
   *
   * @param firstAnswered the good answers per second at its beginning
   */
  record Relieved(Sample harm, Sample relief, double firstAnswered) {}

  /**
   * Learns from a harm that has ended at a lower rate, and tells whether a lack of replicas
   * explains it. It does not if nothing waited and each replica now answers more than it did then,
   * nor if they were nearly idle, or merely slow at a light load.
   *
   * @param mayRise whether the good answers of the full replicas prove a rate
   */
  boolean wasShort(Relieved relieved, boolean mayRise, Objective objective) {
    Sample harm = relieved.harm;
    Sample relief = relieved.relief;
    double rate = harm.highestRate();
    double good = rate * (1 - Math.max(0, harm.failedShare() - relief.failedShare()));
    // Retries inflate the load of a harm, but neither its first good answers nor the load after it.
    double offered =
        Math.max(
            good,
            Math.min(rate, Math.max(relieved.firstAnswered, relief.load()) / harm.replicas()));
    boolean queued = knee(objective).queues(harm);
    long now = relief.endEpochSecond();
    if (offered > SAFE_UTILIZATION * possibleRate()) {
      suspects(offered, now);
    }
    // A harm that has ended without another replica was a shortage only at an unproven rate.
    double lowest =
        relief.replicas() > harm.replicas() ? relief.rate() : Math.max(proven(), relief.rate());
    if ((queued ? offered : good) <= SAME_RATE * lowest
        || offered * unloaded.seconds() < IDLE
        || (offered < LIGHT_LOAD * proven() && !knee(objective).breaksPromise(harm))) {

      return false;
    }
    // Replicas that work on requests whose clients have left answer less than they could.
    boolean collapsed = good <= relief.rate();
    double idle = Math.min(Slowness.MIN_IN_PROGRESS / unloaded.seconds(), LIGHT_LOAD * offered);
    // Requests exceed a latency long before a replica is full.
    double utilization = objective.latency().isEmpty() ? SAFE_UTILIZATION : LIGHT_LOAD;
    double safe = Math.max(relief.rate(), collapsed ? idle : utilization * good);
    boolean provenStands =
        offered > SAME_RATE * proven() && (good >= proven() || (collapsed && hasServed()));
    Limit found = Limit.of(offered, good, unloaded.seconds(), now);
    if (formerRate > 0 && limit.isRefutedBy(found)) {
      limit = Limit.NONE;
      return false;
    }
    limit = collapsed ? limit : limit.and(found);
    double shown = Math.min(limit.rate() / SAME_RATE, (queued ? utilization : LIGHT_LOAD) * good);
    if (!provenStands) {
      fallTo(Math.min(proven(), safe), now);
    } else if (mayRise && shown > proven()) {
      prove(shown, now);
    }
    setCapacity(
        provenStands
            ? proven()
            : Math.max(proven(), Math.min(halfway(), (1 + MARGIN) * relief.rate())));
    return true;
  }

  /**
   * Tells whether replicas have answered next to nothing at a light load, as if a dependency had
   * stalled. The end of such a harm is a coincidence, unless another came within the hour before.
   */
  boolean wasStalled(Sample harm, Sample relief) {
    boolean stalled =
        hasServed()
            && harm.highestRate() < LIGHT_LOAD * proven()
            && harm.highestRate() * (1 - harm.failedShare()) <= relief.rate() / 2;
    return stalled && suspects(proven(), relief.endEpochSecond());
  }

  /**
   * Returns false if a rate is suspect already, so that the blips of a dependency do not add up.
   */
  private boolean suspects(double rate, long epochSecond) {
    boolean first = !suspect.backoff().holds(epochSecond);
    suspect = first ? Limit.of(rate, rate, unloaded.seconds(), epochSecond) : suspect;
    return first;
  }

  /** Lowers the proven rate at once. Faster responses will still raise it in proportion. */
  void fallTo(double rate, long epochSecond) {
    formerStretch = highestRate >= formerRate ? stretch : formerStretch;
    boolean confirmed = limit.isConfirmed() && limit.isFresh(epochSecond);
    formerRate = confirmed || !hasServed() ? 0 : Math.max(highestRate, formerRate);
    highestRate *= rate / proven();
    stretch = 1;
    prove(rate, epochSecond);
    setCapacity(rate);
  }

  /**
   * Returns a copy for requests that take some times the work of those of another model. Slower
   * responses may have told of that already, and do not count again.
   *
   * @param addedSeconds the time that this work adds to a response
   */
  CapacityModel atMost(CapacityModel other, double work, double addedSeconds) {
    CapacityModel copy = copy();
    double usual = other.unloaded.seconds();
    double seconds = Math.max(unloaded.seconds(), Math.min(work * usual, usual + addedSeconds));
    copy.measure(new Unloaded(unloaded.usual().withResponseSeconds(seconds)));
    copy.highestRate = Math.min(highestRate, other.proven() / work);
    copy.formerRate = 0;
    copy.setCapacity(Math.min(capacity(), other.capacity() / work));
    return copy;
  }

  /** Learns from replicas that are known to be short, and to which none can be added. */
  void staysShort(Sample harm) {
    double good = harm.rate() * (1 - harm.failedShare());
    if (good < proven() && harm.failedShare() < 0.5) {
      fallTo(SAFE_UTILIZATION * good, harm.endEpochSecond());
    }
  }
}
