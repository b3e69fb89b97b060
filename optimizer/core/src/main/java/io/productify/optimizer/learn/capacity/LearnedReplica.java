package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.capacity.Conditions.Approach;
import io.productify.optimizer.learn.objectives.LatencyCapacity;
import io.productify.optimizer.learn.objectives.PastCapacity;
import io.productify.optimizer.learn.resource.HiddenPool;
import io.productify.optimizer.learn.resource.MeasuredCapacity;
import io.productify.optimizer.learn.resource.Work;
import io.productify.optimizer.learn.trial.Cap;
import io.productify.optimizer.load.Slowness;
import java.time.Duration;

/**
 * All that gives the capacity of a replica. {@link Proof} and {@link RelievedHarm} have the
 * transitions, and {@code replica-cases.txt} an example of each. Immutable.
 *
 * <p>As in the congestion control BBR, the unloaded response time ({@link Baseline}) and the load
 * that a replica bears ({@link ProvenRate}) are estimated apart. So a release or a slow dependency
 * moves one number, and its end moves it back.
 *
 * @param stated the rate of the policy, with the work of a request when it was set
 * @param lastServed the last healthy window
 * @param measured the work of a request by its resources; not saved
 */
record LearnedReplica(
    Baseline baseline, TrackRecord track, ReplicaLoad stated, Sample lastServed, Work measured) {

  static final LearnedReplica NONE =
      new LearnedReplica(
          Baseline.NONE, TrackRecord.NONE, ReplicaLoad.NONE, Sample.NONE, Work.UNKNOWN);

  /** From this stretch on, requests clearly wait. */
  static final double CLEAR_WAITING = 1.2;

  /** The work of a request varies by up to this factor without a cause. */
  private static final double WORK_NOISE = 1.1;

  /**
   * A load that has grown by this factor, while its response time has fallen by it, brings no work.
   */
  private static final double FREE_LOAD = 1.25;

  /** A resource that allows more than this multiple of the proven rate is hardly the limit. */
  private static final double FARTHEST_TARGET = 5;

  /** Begins with a rate that may be wrong. */
  static LearnedReplica of(double rate, double unloadedSeconds, long epochSecond) {
    return NONE.with(Baseline.NONE.withSeconds(unloadedSeconds).at(epochSecond)).proving(rate);
  }

  /** Begins anew with what a history has shown. */
  LearnedReplica recalling(PastCapacity past, double usualSeconds) {
    LatencyCapacity shown = past.capacity();
    double rate = Math.max(shown.safeRate(), shown.isLimit() ? 0 : proven());
    double median = past.hours().medianSeconds() > 0 ? past.hours().medianSeconds() : usualSeconds;
    double seconds = past.hours().secondsAt(now()) > 0 ? past.hours().secondsAt(now()) : median;
    double inProgress =
        Math.max(
            past.concurrency() * shown.safeRate() / shown.requestsPerSecond(),
            rate * Math.min(seconds, median));
    return with(baseline.with(past.hours()).withSeconds(seconds))
        .with(
            track.recalling(rate, Work.UNKNOWN.withResponseSeconds(inProgress), now()),
            ReplicaLoad.NONE);
  }

  /** Goes on to the time of a plan. */
  LearnedReplica at(long epochSecond) {
    return hasBegun() ? with(baseline.at(epochSecond)) : this;
  }

  LearnedReplica with(Baseline other) {
    return new LearnedReplica(other, track, stated, lastServed, measured);
  }

  LearnedReplica with(ProvenRate other) {
    return with(new TrackRecord(other, failures()), stated);
  }

  private LearnedReplica with(TrackRecord other, ReplicaLoad limit) {
    return new LearnedReplica(baseline, other, limit, lastServed, measured);
  }

  LearnedReplica with(Failures other) {
    return with(new TrackRecord(provenRate(), other), stated);
  }

  LearnedReplica afterServing(Sample window) {
    return new LearnedReplica(baseline, track, stated, window, measured);
  }

  /** Another setting may be tried, whatever the last one has led to. */
  LearnedReplica afterANewSetting() {
    return with(track, ReplicaLoad.NONE).with(failures().with(Limit.NONE));
  }

  /**
   * Takes a measured baseline. Forgets the waiting and the cap if replicas have become a fifth
   * faster.
   */
  LearnedReplica measured(Baseline next) {
    boolean faster = Limit.SAME_SPEED * next.seconds() < seconds();
    return with(next)
        .with(provenRate().withStretch(faster ? 1 : stretch()))
        .with(faster ? failures().with(Suspicion.NONE, Cap.NONE) : failures());
  }

  /** Sets a cap after a first failure, which may be a coincidence. */
  LearnedReplica suspecting(Suspicion found, Cap cap) {
    return with(failures().with(found, cap));
  }

  /**
   * Tells whether trouble at a rate confirms the first failure. Unless it is severe, it must be of
   * the same kind. Mild trouble twice at a proven rate may be noise, unless a whole day has had
   * none.
   */
  boolean isConfirmedBy(double rate, Suspicion.Symptom second) {
    Suspicion.Symptom first = failures().suspicion().symptom();
    boolean quiet =
        isQuiet(second.waits()) && baseline.hours().hours().size() >= Duration.ofDays(1).toHours();
    boolean noise = first.isMild() && second.isMild() && rate <= proven() && !quiet;
    return failures().isRepeatedAt(rate)
        && (second == Suspicion.Symptom.SEVERE || (second.waits() == first.waits() && !noise));
  }

  /** Keeps plans at a safe rate below one that has failed. */
  LearnedReplica limited(double rate, double safe, boolean severe) {
    boolean untried = rate > track.served();
    double usual =
        baseline.usualSeconds() > 0 ? Math.min(seconds(), baseline.usualSeconds()) : seconds();
    // Only a higher rate than ever was served is too much at the usual response time too.
    Work request = measured.withResponseSeconds(untried ? usual : seconds());

    double share = (untried ? 1 : Math.min(1, safe / proven())) * limit().share();
    return lowered(safe)
        .with(
            failures()
                .with(Suspicion.NONE, Cap.NONE)
                .with(new Limit(rate, request, severe, share, now())));
  }

  /** Takes a limit that may have ended. Its end restores what replicas had served before it. */
  LearnedReplica withLimit(Limit next) {
    double factor = next.isKnown() ? 1 : 1 / limit().share();
    return with(provenRate().with(provenRate().load().times(factor))).with(failures().with(next));
  }

  /** Ends a limit whose trouble has come again far below it. */
  LearnedReplica afterCoincidences() {
    return withLimit(Limit.NONE)
        .suspecting(
            new Suspicion(limit().rate(), Suspicion.Symptom.WAITING, now(), 0, true), Cap.NONE);
  }

  /** Adds a rate that was served well. */
  LearnedReplica proving(double rate) {
    return proving(rate, provenRate().byATest());
  }

  LearnedReplica proving(double rate, boolean inATest) {
    return rate > proven() ? with(provenRate().proving(rate, work(), now(), inATest)) : this;
  }

  LearnedReplica lowered(double rate) {
    return with(provenRate().lowered(Math.min(1, rate / proven()), now()));
  }

  /** Ends what was proven at longer response times than some, because those hold workers. */
  LearnedReplica slowerThan(double seconds) {
    ReplicaLoad load = provenRate().load();
    return with(track, stated.withSeconds(Math.min(stated.seconds(), seconds)))
        .with(provenRate().with(load.withSeconds(Math.min(load.seconds(), seconds))));
  }

  /** Tells whether a resource is measured, and no other limit is suspected. */
  boolean trustsUtilization(Conditions conditions) {
    return conditions.measured().limiting().isPresent() && !failures().suggestAHiddenLimit();
  }

  AllowedLoad allowed(Conditions conditions) {
    MeasuredCapacity resources = conditions.measured();
    double idle =
        conditions.seesOverload()
            ? Math.min(
                AllowedLoad.NEARLY_IDLE / seconds(), resources.idleRate(AllowedLoad.NEARLY_IDLE))
            : 0;
    return track.allowed(
        new AllowedLoad.Given(
            Math.min(statedRate(conditions), resources.statedCapacity()),
            conditions.approach() == Approach.CONFIGURED
                ? Double.POSITIVE_INFINITY
                : Math.max(resources.earlierCapacity(), idle),
            resources.highestCapacity()),
        sureWork(),
        now());
  }

  /** Returns the rate of the policy at the present work of a request; infinite without one. */
  private double statedRate(Conditions conditions) {
    if (stated.rate() == 0 || conditions.approach() == Approach.CONFIGURED) {
      return conditions.objective().ceiling();
    }
    double rate = stated.rateAt(sureWork());
    double room =
        conditions.approach() == Approach.UNTESTED
            ? Math.max(
                HiddenPool.safeShare(rate * seconds()) * rate,
                Math.min(rate, Slowness.MIN_IN_PROGRESS / seconds()))
            : rate;
    return Math.min(stated.rate(), Math.max(proven(), room));
  }

  /** Returns the rate to plan with. What replicas have had in their first hour bounds no limit. */
  double capacity(Conditions conditions) {
    return isNew() || conditions.approach() != Approach.TESTED
        ? allowed(conditions).rate()
        : allowed(conditions).likelyRate();
  }

  /** Returns the requests in progress at the allowed load. They may wait at a limit on CPU. */
  double allowedInProgress(Conditions conditions) {
    double rate = allowed(conditions).rate();
    double waiting = conditions.measured().setting(rate).isPresent() ? Slowness.KNEE : stretch();
    return rate * Math.max(waiting * seconds(), conditions.usualSeconds());
  }

  /**
   * Tells whether the service is known to have no spikes of its response time, or else of errors.
   */
  boolean isQuiet(boolean waiting) {
    return !isNew() && (waiting ? baseline.noise().spike() : baseline.noise().burst()) == 0;
  }

  /** Tells whether it has no history, and has seen less than an hour or two itself. */
  boolean isNew() {
    return baseline.hours().hours().size() <= 2;
  }

  private boolean isNearAResource(Conditions conditions) {
    return conditions.measured().limiting().isPresent()
        && conditions.measured().targetRate() < FARTHEST_TARGET * track.served();
  }

  /** Tells whether a measured resource is likely the limit, because it is near the proven rate. */
  boolean isBoundByAResource(Conditions conditions) {
    return trustsUtilization(conditions) && isNearAResource(conditions);
  }

  /**
   * Takes the work of a request from the resources. Responses that get slower without using more of
   * a near resource lower no capacity, until another limit has shown.
   */
  LearnedReplica following(Conditions conditions) {
    if (!hasBegun()) {
      return this;
    }
    Work near = conditions.measured().workBelow(FARTHEST_TARGET * track.served());
    Work request = near.withResponseSeconds(seconds());
    double typed = conditions.objective().ceiling();
    ReplicaLoad proven = provenRate().load();
    ReplicaLoad limit =
        Double.isInfinite(typed)
            ? ReplicaLoad.NONE
            : stated.rate() > 0 && hasServed()
                ? stated.times(typed / stated.rate())
                : ReplicaLoad.of(typed, request).withSeconds(Math.max(seconds(), proven.seconds()));
    double kept =
        isNearAResource(conditions) && !limit().isKnown() && !failures().timeMatters()
            ? seconds()
            : 0;
    Work slowest =
        near.withResponseSeconds(
            baseline.noise().factor(2) * Math.max(seconds(), baseline.usualSeconds()));
    return new LearnedReplica(
            baseline,
            track,
            limit.withSeconds(Math.max(kept, limit.seconds())).completedBy(request),
            lastServed,
            near)
        .with(
            provenRate()
                .with(proven.withSeconds(Math.max(kept, proven.seconds())).completedBy(request)))
        .withLimit(limit().at(slowest));
  }

  /**
   * Tells whether the rate of a window is too light for a queue. While another limit may come
   * first, utilization tells that only near the rates of the baseline.
   */
  boolean isLight(Sample window, Conditions conditions) {

    boolean byUtilization =
        isBoundByAResource(conditions)
            && (Double.isFinite(conditions.measured().statedCapacity())
                || baseline.unloaded().covers(window))
            && window.rate() <= Slowness.LIGHT_LOAD * conditions.measured().targetRate();
    return byUtilization || isLight(window);
  }

  /** Tells whether a window has a rate that was always served, and no higher one is planned. */
  boolean hasTheUsualRate(Sample window, Conditions conditions) {
    AllowedLoad allowed = allowed(conditions);
    return !allowed.isStated()
        && allowed.rate() <= proven()
        && window.rate() <= trusted()
        && !hasSeenTheKnee()
        && !failures().suspicion().isOpen();
  }

  long now() {
    return baseline.epochSecond();
  }

  /** Returns the unloaded response time. */
  double seconds() {
    return baseline.seconds();
  }

  double proven() {
    return provenRate().load().rateAt(sureWork());
  }

  private Work work() {
    return measured.withResponseSeconds(seconds());
  }

  /** Returns the work of a request less its noise, so that noise adds no replica. */
  private Work sureWork() {
    return new Work(
        seconds() / Math.min(WORK_NOISE, baseline.noise().factor(1)),
        measured.cpuSeconds() / WORK_NOISE,
        measured.workerSeconds() / WORK_NOISE,
        measured.perCore());
  }

  /** Returns the proven rate, or a lower cap. */
  double trusted() {
    return Math.min(proven(), cap().lifted(now()));
  }

  boolean isCapped() {
    return trusted() < proven();
  }

  boolean hasBegun() {
    return proven() > 0 && provenRate().load().seconds() > 0;
  }

  /** Until a window has been healthy, the proven rate is a guess. */
  boolean hasServed() {
    return lastServed.requests() > 0;
  }

  ProvenRate provenRate() {
    return track.proven();
  }

  Failures failures() {
    return track.failures();
  }

  Limit limit() {
    return failures().limit();
  }

  Cap cap() {
    return failures().cap();
  }

  double stretch() {
    return provenRate().stretch();
  }

  Knee knee(Objective objective) {
    return baseline.knee(objective);
  }

  /** Above the capacity, or above a cap that lifts, an overload is likelier than a spike. */
  Baseline.Signal classify(Sample sample, Conditions conditions) {
    boolean above = isAboveTheCapacity(sample, conditions);
    Baseline usual = cap().isLifting(now()) ? baseline.impatient() : baseline;
    return (above ? baseline.withoutSpikes() : usual)
        .classify(sample, knows(sample, conditions), conditions.objective());
  }

  /**
   * Tells whether a harm may still pass by itself. Slow responses are likelier a spike than an
   * overload while a measured resource, or a configured capacity, has room.
   */
  boolean isNoise(Sample harm, Conditions conditions) {
    double configured = conditions.objective().ceiling();
    boolean room =
        conditions.approach() == Approach.CONFIGURED
            ? Double.isFinite(configured) && harm.rate() <= configured
            : trustsUtilization(conditions)
                && !failures().timeMatters()
                && !conditions.measured().wasFullSince(harm.beginEpochSecond());
    return (room ? with(baseline.expectingSpikes()) : this).classify(harm, conditions)
        == Baseline.Signal.NOISE;
  }

  /** Plans keep the mean load below a capacity that the user has stated, and near a served one. */
  private boolean isAboveTheCapacity(Sample sample, Conditions conditions) {
    double slack = allowed(conditions).isStated() || isCapped() ? 1 : 1 + ProvenRate.MARGIN;
    return sureRate(sample)
        > ProvenRate.SAME_RATE * slack * Math.max(trusted(), capacity(conditions));
  }

  /** Returns the rate of a sample without the retries of its errors, and without its chance. */
  private static double sureRate(Sample sample) {
    return sample.goodRate() / (1 + 1 / Math.sqrt(sample.requests()));
  }

  /** Tells whether a sample has a rate that plans give to replicas which have served well. */
  boolean knows(Sample sample, Conditions conditions) {
    return hasServed() && !isAboveTheCapacity(sample, conditions);
  }

  /**
   * Tells whether requests have waited at the proven rate, which is otherwise merely the highest
   * seen. At nearly idle replicas they have waited for something else.
   */
  boolean hasSeenTheKnee() {
    return stretch() > CLEAR_WAITING && proven() * seconds() >= Slowness.MIN_IN_PROGRESS;
  }

  Capacity.Evidence evidence() {
    return new Capacity.Evidence(provenRate().sinceEpochSecond(), trusted(), seconds());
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
            stretch() * Math.min(ofTheHour, provenRate().load().seconds()));
    return sample.load() > FREE_LOAD * lastServed.load()
        && FREE_LOAD * baseline.noise().factor(2) * sample.responseSeconds() < usual
        && Math.abs(sample.endEpochSecond() - lastServed.endEpochSecond())
            < LocalCalendar.HOUR_SECONDS + lastServed.seconds();
  }

  LearnedReplica exchange(Checkpoint state) {
    return new LearnedReplica(
        baseline.exchange(state),
        track.exchange(state),
        stated.exchange(state.part("stated")),
        lastServed.exchange(state, "last_served"),
        measured);
  }
}
