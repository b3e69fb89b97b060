package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.latency.UsualHours;
import io.productify.optimizer.learn.objectives.LatencyCapacity;
import io.productify.optimizer.learn.objectives.PastCapacity;
import io.productify.optimizer.load.Slowness;

/**
 * The three values that give the capacity of a replica. Plans use the lower of the proven rate and
 * the cap. {@link Proof} and {@link RelievedHarm} have the transitions, and {@code
 * replica-cases.txt} an example of each. Immutable.
 *
 * @param lastServed the last healthy window
 * @param bottleneck matters only where a resource is measured
 */
record LearnedReplica(
    Baseline baseline, ProvenRate provenRate, Cap cap, Sample lastServed, Bottleneck bottleneck) {

  static final LearnedReplica NONE =
      new LearnedReplica(Baseline.NONE, ProvenRate.NONE, Cap.NONE, Sample.NONE, Bottleneck.NONE);

  /** From this stretch on, requests clearly wait. */
  private static final double CLEAR_WAITING = 1.2;

  /**
   * A load that has grown by this factor, while its response time has fallen by it, brings no work.
   */
  private static final double FREE_LOAD = 1.25;

  /** A resource that allows more than this multiple of the proven rate is hardly the limit. */
  private static final double FARTHEST_TARGET = 5;

  /** Begins with a rate that may be wrong, and a capacity of at least that. */
  static LearnedReplica of(double rate, double capacity, double unloadedSeconds, long epochSecond) {
    return NONE.with(Baseline.NONE.withSeconds(unloadedSeconds).at(epochSecond))
        .with(new ProvenRate(rate, rate * unloadedSeconds, capacity, 1, epochSecond, Limit.NONE));
  }

  /** Begins anew with what a history has shown. */
  LearnedReplica recalling(PastCapacity past, double usualSeconds) {
    LatencyCapacity shown = past.capacity();
    double rate = Math.max(shown.safeRate(), shown.isLimit() ? 0 : proven());
    double median = past.hours().medianSeconds() > 0 ? past.hours().medianSeconds() : usualSeconds;
    double seconds = past.hours().secondsAt(now()) > 0 ? past.hours().secondsAt(now()) : median;
    return with(baseline.with(past.hours()).withSeconds(seconds))
        .with(
            new ProvenRate(
                rate,
                Math.max(
                    past.concurrency() * shown.safeRate() / shown.requestsPerSecond(),
                    rate * Math.min(seconds, median)),
                shown.isLimit() ? rate : capacity(),
                stretch(),
                now(),
                shown.isLimit()
                    ? new Limit(
                        shown.requestsPerSecond(), shown.requestsPerSecond(), seconds, Backoff.NONE)
                    : limit()));
  }

  /** Goes on to the time of a plan. The cap of a document without a time begins now. */
  LearnedReplica at(long epochSecond) {
    if (!hasBegun()) {
      return this;
    }
    Baseline next = baseline.at(epochSecond);
    return new LearnedReplica(
        next,
        provenRate.with(limit().slowerBy(next.seconds() / seconds())),
        now() == 0 && cap.rate() > 0
            ? new Cap(cap.rate(), new Backoff(epochSecond, cap.backoff().seconds()))
            : cap,
        lastServed,
        bottleneck);
  }

  LearnedReplica with(Baseline other) {
    return new LearnedReplica(other, provenRate, cap, lastServed, bottleneck);
  }

  LearnedReplica with(ProvenRate other) {
    return new LearnedReplica(baseline, other, cap, lastServed, bottleneck);
  }

  /**
   * Takes a measured baseline. Forgets the waiting and the cap if replicas have become a fifth
   * faster.
   */
  LearnedReplica measured(Baseline next) {
    boolean faster = Limit.SAME_SPEED * next.seconds() < seconds();
    return new LearnedReplica(
        next,
        provenRate.with(limit().at(next.seconds())).withStretch(faster ? 1 : stretch()),
        faster ? Cap.NONE : cap,
        lastServed,
        bottleneck);
  }

  /**
   * Learns from harm at a rate that was proven. That sets a cap. It lowers the proven rate only if
   * it has returned twice, or if that rate was a guess.
   *
   * @param full whether the replicas were seen to be full
   */
  LearnedReplica capped(Limit found, double safe, boolean full, long beganEpochSecond) {
    Cap next = hasServed() ? cap.after(safe, full, beganEpochSecond, now()) : cap;
    LearnedReplica capped = new LearnedReplica(baseline, provenRate, next, lastServed, bottleneck);
    return next.isConfirmed() || !hasServed()
        ? capped.with(provenRate.with(limit().and(found))).lowered(safe)
        : capped;
  }

  /**
   * Returns a limit that is found now. Above the highest rate it outlasts a slow time, which does
   * not explain it.
   */
  Limit limitAt(double rate, double throughput) {
    boolean anyway = throughput > provenRate.highest() && baseline.usualSeconds() > 0;
    return Limit.of(
        rate, throughput, anyway ? Math.min(seconds(), baseline.usualSeconds()) : seconds(), now());
  }

  /**
   * The rate of a probe that did harm is a limit whatever its trial finds, which retries and a
   * backlog may mislead.
   */
  LearnedReplica afterAFailedProbe(Sample harm) {
    double rate = lastLoad() / harm.replicas();
    return rate > proven() ? with(provenRate.with(limit().and(limitAt(rate, rate)))) : this;
  }

  /** Adds a rate that was served well, unless a lower one has lately done harm. */
  LearnedReplica proving(double rate) {
    ProvenRate next = provenRate.proving(rate, seconds(), now());
    return limit().backoff().holds(now()) && rate >= limit().rate()
        ? this
        : with(next.withCapacity(next.capacity(seconds()), seconds()));
  }

  LearnedReplica lowered(double rate) {
    return with(provenRate.lowered(rate, seconds(), now()));
  }

  LearnedReplica with(Bottleneck other) {
    return new LearnedReplica(baseline, provenRate, cap, lastServed, other);
  }

  /** Tells whether a resource is measured, and no other limit is suspected. */
  boolean trustsUtilization(Conditions conditions) {
    return conditions.measured().limiting().isPresent() && !bottleneck.isSuspected();
  }

  /** Returns the capacity that the user vouches for, until a lower limit is confirmed; else 0. */
  double statedCapacity(Conditions conditions) {
    return bottleneck.confirmed() ? 0 : conditions.measured().statedCapacity();
  }

  /**
   * Returns the capacity that the resources give without a proof; 0 if they give none. That of an
   * exported limit stays below a cap, and within one step of the proven rate, because a faster
   * release may uncover another limit.
   */
  double measuredCapacity(Conditions conditions) {
    double exported =
        bottleneck.ruledOut() && isNearAResource(conditions)
            ? Math.min(
                Math.min(conditions.measured().targetCapacity(), cap.lifted(now())),
                trusted() / Slowness.LIGHT_LOAD)
            : 0;
    return Math.max(statedCapacity(conditions), exported);
  }

  private boolean isNearAResource(Conditions conditions) {
    return conditions.measured().limiting().isPresent()
        && conditions.measured().targetRate() < FARTHEST_TARGET * provenRate.highest();
  }

  /** Tells whether a measured resource is likely the limit, because it is near the proven rate. */
  boolean isBoundByAResource(Conditions conditions) {
    return trustsUtilization(conditions) && isNearAResource(conditions);
  }

  /**
   * Responses that get slower without using more of a near resource lower no capacity, until
   * another limit is confirmed.
   */
  LearnedReplica following(Conditions conditions) {
    return isNearAResource(conditions) && !bottleneck.confirmed()
        ? with(provenRate.keptAt(seconds()))
        : this;
  }

  /**
   * Tells whether a window is too light for a queue, so that it shows the unloaded time. While
   * another limit may come first, utilization tells that only near the rates of the baseline.
   */
  boolean isLight(Sample window, Conditions conditions) {
    boolean byUtilization =
        conditions.setsCapacity()
            ? isBoundByAResource(conditions)
                && (measuredCapacity(conditions) > 0 || baseline.unloaded().covers(window))
                && window.rate() <= Slowness.LIGHT_LOAD * conditions.measured().targetRate()
            : hadRoomFor(window, conditions);
    return byUtilization || isLight(window);
  }

  long now() {
    return baseline.epochSecond();
  }

  /** Returns the unloaded response time. */
  double seconds() {
    return baseline.seconds();
  }

  double proven() {
    return provenRate.rate(seconds());
  }

  double capacity() {
    return Math.min(provenRate.capacity(seconds()), cap.lifted(now()));
  }

  /** Returns the proven rate, or a lower cap. */
  double trusted() {
    return Math.min(proven(), cap.lifted(now()));
  }

  /**
   * A cap leaves a part of the proven rate unused, and that may lie below what full replicas have
   * shown.
   */
  double usedShare() {
    double shown = limit().safeRate(now()) * Math.min(1, limit().unloadedSeconds() / seconds());
    return trusted() / Math.max(proven(), Math.min(shown, ProvenRate.MAX_RISE * proven()));
  }

  boolean isCapped() {
    return trusted() < proven();
  }

  boolean hasBegun() {
    return proven() > 0 && provenRate.planned() > 0;
  }

  /** Until a window has been healthy, the proven rate is a guess. */
  boolean hasServed() {
    return lastServed.requests() > 0;
  }

  Limit limit() {
    return provenRate.limit();
  }

  double stretch() {
    return provenRate.stretch();
  }

  Knee knee(Objective objective) {
    return baseline.knee(objective);
  }

  /**
   * Tells whether a measured resource, or a capacity that is not learned, had room for a sample.
   * Slow responses are then likelier a spike than an overload.
   */
  boolean hadRoomFor(Sample sample, Conditions conditions) {
    return conditions.setsCapacity()
        ? trustsUtilization(conditions)
            && !conditions.measured().wasFullSince(sample.beginEpochSecond())
        : Double.isFinite(conditions.objective().ceiling())
            && sample.rate() <= conditions.objective().ceiling();
  }

  /** Classifies a sample for which replicas had room. */
  Baseline.Signal classifyWithRoom(Sample sample, Objective objective) {
    return baseline.expectingSpikes().classify(sample, knows(sample), objective);
  }

  /**
   * Above the capacity, as in a probe, or above a cap that lifts, an overload is likelier than a
   * spike.
   */
  Baseline.Signal classify(Sample sample, Objective objective) {
    boolean above = sureRate(sample) > ProvenRate.SAME_RATE * capacity();
    Baseline usual = cap.isLifting(now()) ? baseline.impatient() : baseline;
    return (above ? baseline.withoutSpikes() : usual).classify(sample, knows(sample), objective);
  }

  /** Returns the rate of a sample without the retries of its errors, and without its chance. */
  private static double sureRate(Sample sample) {
    return sample.goodRate() / (1 + 1 / Math.sqrt(sample.requests()));
  }

  /** Tells whether replicas have served the rate of a sample well. */
  boolean knows(Sample sample) {
    return hasServed()
        && sureRate(sample) <= Math.max(capacity(), ProvenRate.SAME_RATE * trusted());
  }

  /** A limit far above the capacity says nothing about where the knee is. */
  boolean isAtTheKnee() {
    return isCapped() || capacity() > Slowness.LIGHT_LOAD * limit().throughput();
  }

  /**
   * Tells whether requests have waited at the proven rate, which is otherwise merely the highest
   * seen. At nearly idle replicas they have waited for something else.
   */
  boolean hasSeenTheKnee() {
    return stretch() > CLEAR_WAITING && proven() * seconds() >= Slowness.MIN_IN_PROGRESS;
  }

  Capacity.Evidence evidence() {
    return new Capacity.Evidence(provenRate.sinceEpochSecond(), trusted(), seconds());
  }

  /** Returns the load of the last healthy window; 0 before the first. */
  double lastLoad() {
    return lastServed.load();
  }

  boolean isLight(Sample sample) {
    return sample.rate() <= Slowness.LIGHT_LOAD * trusted() && !isFull(sample);
  }

  /** Tells whether more requests are in progress than at the proven rate. */
  boolean isFull(Sample sample) {
    return sample.inProgress() > (1 + ProvenRate.MARGIN) * inProgress();
  }

  /** Returns the requests that may be in progress at the proven rate. */
  double inProgress() {
    return baseline.noise().factor(1) * Knee.inProgress(trusted() * seconds(), stretch());
  }

  /**
   * Tells whether a sample has gained requests that take no work, as in a load test on a cached
   * page. After an hour they are taken for the usual ones.
   */
  boolean hasFreeRequests(Sample sample) {
    double ofTheHour = baseline.usualSeconds() > 0 ? baseline.usualSeconds() : seconds();
    double usual =
        Math.min(
            lastServed.responseSeconds(),
            stretch() * Math.min(ofTheHour, provenRate.concurrencyLimit() / provenRate.highest()));
    return sample.load() > FREE_LOAD * lastServed.load()
        && FREE_LOAD * baseline.noise().factor(2) * sample.responseSeconds() < usual
        && Math.abs(sample.endEpochSecond() - lastServed.endEpochSecond())
            < UsualHours.HOUR_SECONDS + lastServed.seconds();
  }

  LearnedReplica exchange(Checkpoint state) {
    return new LoweredRate(state)
        .asACap(
            new LearnedReplica(
                baseline.exchange(state),
                provenRate.exchange(state),
                cap.exchange(state.part("cap")),
                lastServed.exchange(state, "last_served"),
                bottleneck.exchange(state.part("bottleneck"))));
  }
}
