package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.capacity.Conditions.Approach;
import io.productify.optimizer.learn.capacity.Shortage.Losses;
import io.productify.optimizer.learn.headroom.Margin;
import io.productify.optimizer.learn.objectives.PastCapacity;
import io.productify.optimizer.learn.resource.HiddenPool;
import io.productify.optimizer.learn.resource.MeasuredCapacity;
import io.productify.optimizer.learn.trial.Contention;
import io.productify.optimizer.learn.trial.ScaleUpTest;
import io.productify.optimizer.learn.trial.Trial;
import io.productify.optimizer.load.LatencyObjective;
import io.productify.optimizer.load.Slowness;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/**
 * Updates the {@link LearnedReplica} from samples of requests, and runs the scale-up and scale-down
 * tests.
 *
 * <pre>
 * a sample shows                                     consequence
 * degradation that a {@link Verdict} explains        none
 * degradation that starts or stops may explain       none
 * short degradation within the service's noise       none
 * other degradation                                  a {@link Shortage} starts a scale-up test
 * work that these replicas may not have done         none
 * anything else                                      it joins a two-minute window that updates the estimate
 * </pre>
 *
 * <p>After a healthy window a {@link Probe} may test fewer replicas. Not thread-safe; each request
 * works on a copy.
 */
public final class CapacityLearner {

  /** A window with few requests updates the estimate after this time. */
  private static final int LONG_WINDOW_SECONDS = 600;

  /** If a larger share of the replicas has just started, their response times are ignored. */
  private static final double MANY_STARTED = 0.1;

  /** A fall of the capacity to this share is named in the reason. */
  private static final double LARGE_FALL = 0.8;

  private LearnedReplica model = LearnedReplica.NONE;
  private LoadCurve curve = new LoadCurve();
  private Shortage shortage = Shortage.NONE;
  private Verdict verdict = Verdict.NONE;
  private Probe probe = Probe.NONE;

  private Capacity.Drop drop = new Capacity.Drop(0, 0, false);

  /**
   * The capacity before the open trial, during which it already follows the work of a request; 0 if
   * it was a guess.
   */
  private double beforeTheTrial;

  /** The samples since the last update of the estimate. */
  private Sample window = Sample.NONE;

  /** Requests per second that a rate limiter refused in the newest sample. */
  private double limited;

  /** Whether many requests of the newest sample failed, and no more were answered than before. */
  private boolean failing;

  /** Whether most requests of that sample failed, at replicas that were full. */
  private boolean collapsed;

  /** Whether that sample had many requests without work. */
  private boolean free;

  /** The latency and the weight of a slow request that the model has learned with. */
  private double latencySeconds;

  private double slowWeight;

  /** A hash of the limits that the policy states; 0 until it is known. */
  private int settings;

  private Approach approach = Approach.TESTED;

  /** When the approach last changed so that the history must be asked again; else 0. */
  private long approachEpochSecond;

  /** The requests in progress at the allowed load; 0 until a plan has told it. Not saved. */
  private double allowedInProgress;

  /** The replicas whose flat number of busy workers has begun the open test. Not saved. */
  private Trial.Reading flat = Trial.Reading.NONE;

  /** The healthy window that this request has completed. */
  private Optional<Sample> served = Optional.empty();

  /** The round of a scale-up test that this request has ended. */
  private Trial concluded = Trial.NONE;

  public CapacityLearner copy() {
    CapacityLearner copy = new CapacityLearner();
    copy.model = model;
    copy.curve = curve.copy();
    copy.shortage = shortage;
    copy.verdict = verdict;
    copy.probe = probe;

    copy.drop = drop;
    copy.beforeTheTrial = beforeTheTrial;
    copy.window = window;
    copy.limited = limited;
    copy.failing = failing;
    copy.collapsed = collapsed;
    copy.free = free;

    copy.latencySeconds = latencySeconds;
    copy.slowWeight = slowWeight;
    copy.settings = settings;
    copy.allowedInProgress = allowedInProgress;
    copy.flat = flat;
    copy.approach = approach;
    copy.approachEpochSecond = approachEpochSecond;
    return copy;
  }

  public void exchange(Checkpoint state) {
    model = model.exchange(state);
    curve.exchange(state.part("histogram"));
    shortage = shortage.exchange(state.part("shortage"), state.part("verdict"));
    verdict = verdict.exchange(state.part("verdict"));
    probe = probe.exchange(state.part("probe"));

    drop =
        new Capacity.Drop(
            state.whole("drop.at", drop.epochSecond()),
            state.number("drop.before", drop.before()),
            state.flag("drop.release", drop.release()));
    beforeTheTrial = state.number("before_the_trial", beforeTheTrial);
    window = window.exchange(state, "window");
    limited = state.number("limited", limited);

    latencySeconds = state.number("latency_seconds", latencySeconds);
    slowWeight = state.number("slow_weight", slowWeight);
    settings = (int) state.whole("settings", settings);
    approach = state.choice("approach", approach);
  }

  /** Returns a number that changes whenever the state is worth saving again. */
  public int revision() {
    return Objects.hash(
        Math.round(Math.log1p(model.track().served()) / Math.log(ProvenRate.SAME_RATE)),
        model.limit(),
        model.cap(),
        shortage.trial().newestEpochSecond(),
        shortage.test().backoff(),
        verdict,
        limited > 0 && verdict.limited() > Conclusion.NOTABLE_SHARE * model.lastLoad(),
        probe,
        model.failures().suspicion().rate(),
        settings);
  }

  /** Initializes the estimate if there is none, with the rate that a replica has now. */
  public void begin(double rate, Conditions conditions, long epochSecond) {
    Objective objective = conditions.objective();
    double latency = objective.latency().map(LatencyObjective::seconds).orElse(0.0);
    double weight = latency > 0 ? objective.slowWeight() : 0;
    if (!model.hasBegun()
        || (float) latency != (float) latencySeconds
        || (float) weight != (float) slowWeight) {
      shortage = shortage.closed();
      window = Sample.NONE;
      probe = probe.withoutFailure(probe.sinceEpochSecond());
      double first = model.proven() > 0 ? model.trusted() : Math.min(rate, objective.ceiling());
      model =
          LearnedReplica.of(first, conditions.usualSeconds(), epochSecond).following(conditions);
    }
    latencySeconds = latency;
    slowWeight = weight;
  }

  /** Bootstraps the estimate from the history, unless requests have degraded since the start. */
  public void recall(PastCapacity earlier, Conditions conditions, long epochSecond) {
    begin(earlier.capacity().requestsPerSecond(), conditions, epochSecond);
    model =
        shortage.isOpen() || model.limit().isKnown() || model.isCapped()
            ? model.with(model.baseline().with(earlier.hours()))
            : model.recalling(earlier, conditions.usualSeconds()).following(conditions);
  }

  /** Tells whether its baseline has only the present hour, as after an upgrade or days of rest. */
  public boolean lacksHours() {
    return model.baseline().hours().beginAt(model.now());
  }

  /** Takes the baseline from a history, and keeps the capacity. */
  public void recallHours(PastCapacity earlier) {
    model = model.with(model.baseline().with(earlier.hours()));
  }

  /**
   * Lets the baseline and the cap follow the clock, and the allowed load the policy.
   *
   * @param limits a hash of the limits that the policy states
   */
  public void advanceTo(long epochSecond, int limits, Conditions conditions) {
    // Tests may have proven a rate at which a hidden pool was full.
    boolean lostSight = approach == Approach.TESTED && conditions.approach() == Approach.UNTESTED;
    if (model.hasBegun()
        && (lostSight || (approach == Approach.CONFIGURED && approach != conditions.approach()))) {
      model = lostSight ? LearnedReplica.NONE : model;
      approachEpochSecond = epochSecond;
    }
    approach = conditions.approach();
    model =
        (settings == 0 || settings == limits ? model : model.afterANewSetting())
            .at(epochSecond)
            .following(conditions);
    settings = limits;
    allowedInProgress = model.hasBegun() ? model.allowedInProgress(conditions) : 0;
  }

  public long approachEpochSecond() {
    return approachEpochSecond;
  }

  /**
   * Returns the busy workers from which a replica with a pool of unknown size looks full.
   *
   * @param noise the share by which they change from minute to minute
   */
  public double fullWorkers(double noise) {
    boolean hasRoom = model.limit().isKnown() || model.stated().rate() > 0;
    double rise =
        hasRoom ? 0 : Math.min(Slowness.KNEE, ProvenRate.SAME_RATE + 2 * Knee.SIGNIFICANT * noise);
    return allowedInProgress > 0
        ? Math.max(
            allowedInProgress
                * (approach == Approach.CONFIGURED ? 1 : Math.max(AllowedLoad.STEP, rise)),
            Slowness.KNEE * Slowness.MIN_IN_PROGRESS)
        : Double.POSITIVE_INFINITY;
  }

  /**
   * Follows the scale-up test against full replicas. If their busy workers were flat, and more
   * replicas then count more requests, the earlier rate was all that their pool serves.
   *
   * @param load the good responses per second now
   */
  public void follow(Trial round, boolean isFlat, double load) {
    if (flat.replicas() > 0 && Probe.rises(flat.throughput(), load)) {
      double rate = flat.throughput() / flat.replicas();
      model = model.limited(rate, HiddenPool.safeShare(rate * model.seconds()) * rate, false);
      flat = Trial.Reading.NONE;
    } else if (!round.isOpen()) {
      flat = Trial.Reading.NONE;
    } else if (isFlat) {
      flat = round.before();
    }
  }

  /**
   * Learns from a sample.
   *
   * @param counted with all refusals
   * @param turnover the starts and stops of replicas that may have degraded it
   */
  public Causes observe(Sample counted, Turnover turnover, Conditions conditions) {
    double limitedBefore = limited;
    limited = limited(counted, conditions);
    Sample sample = counted.withoutRefusals(limited);
    if (sample.requests() == 0 || !model.hasBegun()) {
      return Causes.NONE;
    }
    if (!shortage.isOpen()) {
      beforeTheTrial = basis() == Capacity.Basis.GUESS ? 0 : model.capacity(conditions);
    }
    free = model.hasFreeRequests(sample);

    model =
        free ? model : model.with(model.baseline().withErrorsOf(sample, conditions.objective()));
    failing =
        model.knee(conditions.objective()).excess(sample) > Unloaded.OUTAGE
            && (1 - sample.failedShare()) * sample.load() < ProvenRate.SAME_RATE * model.lastLoad();
    collapsed =
        Trial.mostFail(sample.failedShare()) && fullness(sample, conditions) != Fullness.ROOM;
    double shedShare = counted.refused() > 0 ? sample.refused() / counted.refused() : 0;
    if (!shortage.isOpen()
        && verdictAt(sample.endEpochSecond()).showsASharedLimit(sample, conditions.measured())) {
      window = Sample.NONE;
      return Causes.ofNewest(shedShare, 0);
    }
    boolean ends =
        forgetEndedErrors(sample, conditions.objective())
            || limitedBefore > Math.max(sample.refused(), 2 * limited);
    if (ends && !shortage.isOpen() && model.knee(conditions.objective()).isDegraded(sample)) {
      // The sample in which an explained degradation ends still contains a part of it.
      window = Sample.NONE;
      return Causes.ofNewest(fullness(counted, conditions) == Fullness.ROOM ? 0 : shedShare, 0);
    }
    double lost = shortage.isOpen() ? 0 : outsideATrial(sample, turnover, conditions);
    if (shortage.isOpen()) {
      return duringATrial(sample, turnover, shedShare, conditions);
    }
    Causes causes = Causes.ofNewest(shedShare, lost);
    return probe.hasRemoved(sample) ? causes.ofAProbe(0) : causes;
  }

  /** Drops the verdict, because replicas have reached the limit of a resource since. */
  public void clearVerdict(long epochSecond) {
    verdict = verdict.onlyOnRefusals();
    if (verdict.limited() == 0) {
      shortage = shortage.with(ScaleUpTest.NONE.with(shortage.trial()));
    }
    probe = probe.ended(epochSecond);
  }

  /** Drops the verdict of a round that made it worse, once a count in between may be tried. */
  public void follow(Contention contention, long epochSecond) {
    Trial allowed = contention.trial();
    if (allowed.isOpen()
        && contention.hold().holds(epochSecond)
        && shortage.test().backoff().sinceEpochSecond() <= allowed.before().epochSecond()) {
      clearVerdict(epochSecond);
    }
  }

  /**
   * Proves a part of the spikes that recur, which the means of a window or a history hide.
   *
   * @param spike the load of their highest minute
   * @param around the mean load of the time in which it was served well
   * @param replicas those that served it
   */
  public void proveSpikes(double spike, double around, double replicas, Conditions conditions) {
    if (spike > (1 + ProvenRate.MARGIN) * around
        && around / replicas <= (1 + ProvenRate.MARGIN) * model.trusted()
        && seeing(conditions).seesOverload()
        && !model.isCapped()) {
      model = model.proving(Slowness.SAFE_UTILIZATION * spike / replicas);
    }
  }

  /** Returns the healthy window that this request has completed. */
  public Optional<Sample> served() {
    return served;
  }

  /** Ends what the last sample has shown, because an interval has had no request. */
  public void observeNoRequest() {
    limited = 0;
    failing = false;
    collapsed = false;
    free = false;
  }

  /** Returns whether a sample shows that the usual errors, or those of the verdict, are over. */
  private boolean forgetEndedErrors(Sample sample, Objective objective) {
    if (free) {
      return false;
    }
    Unloaded unloaded = model.baseline().unloaded();
    Verdict before = verdict;
    model = model.with(model.baseline().with(unloaded.at(sample, objective)));
    verdict = verdict.after(sample, objective);
    return !verdict.equals(before) || !unloaded.equals(model.baseline().unloaded());
  }

  private double limited(Sample counted, Conditions conditions) {
    Fullness seen = fullness(counted, conditions);
    // A trial compares refusals, so it leaves a rate limiter no more than its noise.
    Fullness strict =
        seen == Fullness.ROOM && shortage.isOpen() && limited > 0 ? Fullness.LIKELY_FULL : seen;
    return conditions
        .refusalsAreOverload()
        .map(overload -> overload ? 0 : counted.refused())
        .orElseGet(() -> verdictAt(counted.endEpochSecond()).limited(counted, strict, limited > 0));
  }

  private Verdict verdictAt(long epochSecond) {
    return shortage.test().isPaused(epochSecond) ? verdict : Verdict.NONE;
  }

  private Fullness fullness(Sample sample, Conditions conditions) {
    return Fullness.of(sample, limited, model, conditions.objective());
  }

  /** Returns the requests that were lost for lack of replicas. */
  private double outsideATrial(Sample sample, Turnover turnover, Conditions conditions) {
    Knee knee = model.knee(conditions.objective());
    double lost = knee.lost(turnover.excusingSlowness(sample));
    // Closing streams add their lifetime to the response time.
    Sample sure =
        turnover.excusing(
            knee.stretch(sample) > Slowness.FACTOR
                ? sample.withResponseSeconds(
                    Math.min(sample.responseSeconds(), conditions.waitingSeconds()))
                : sample);

    boolean showsCapacity = showsCapacity(sample, conditions) && !turnover.rollingOut();

    if (probe.hasRemoved(sample) && knee.isPassed(sure)) {
      undoProbe(sample, conditions);
      return lost;
    }
    if (knee.isDegraded(sure)) {
      return afterHarm(sample, lost, conditions);
    }
    boolean excused =
        (!sure.equals(sample) && !knee.isHealthy(sample))
            || (turnover.started() > MANY_STARTED && knee.stretch(sample) > 1 + MANY_STARTED);
    boolean anew = probe.replicas() > 0 && sample.replicas() < window.replicas();
    window = excused ? Sample.NONE : anew ? sample : window.plus(sample);
    if (!excused && !knee.isHealthy(sample) && knee.isDegraded(window)) {
      Sample harm = window;
      window = Sample.NONE;
      return afterHarm(harm, lost, conditions);
    }
    if (!excused && showsCapacity) {
      addToTheCurve(sample, conditions);
      learnFromWindow(conditions);
    } else if (knee.isHealthy(window)) {
      window = Sample.NONE;
    }
    return model.isLight(sample) ? 0 : lost;
  }

  /**
   * Starts a scale-up test at the first sign of trouble, without the patience that noise gets. A
   * queue that grows may end in a collapse before new replicas serve, so it doubles the count.
   */
  private void undoProbe(Sample harm, Conditions conditions) {
    Knee knee = model.knee(conditions.objective());

    int before = knee.queues(harm) ? 2 * harm.replicas() : model.lastServed().replicas();
    probe = probe.failed(harm, model.lastLoad());
    window = Sample.NONE;
    shortage =
        shortage.begun(harm, knee, conditions).raisedTo(Math.min(conditions.maxReplicas(), before));
  }

  private void addToTheCurve(Sample sample, Conditions conditions) {
    if (conditions.approach() != Approach.CONFIGURED) {
      curve.add(
          sample, model.knee(conditions.objective()).excess(sample), model.capacity(conditions));
    }
  }

  private boolean showsCapacity(Sample sample, Conditions conditions) {
    return conditions.measuresRate() && !model.hasFreeRequests(sample);
  }

  /**
   * A window that is neither healthy nor explained by its rate keeps growing, until its degradation
   * is significant.
   */
  private void learnFromWindow(Conditions conditions) {
    Objective objective = conditions.objective();
    boolean proves = window.requests() >= objective.proofRequests();
    if (window.seconds() < (proves ? 2 * Trial.SETTLING_SECONDS : LONG_WINDOW_SECONDS)) {
      return;
    }
    forgetEndedErrors(window, objective);
    if (probe.hasRemoved(window) && model.knee(objective).isPassed(window)) {
      undoProbe(window, conditions);
      return;
    }
    Proof proof = new Proof(window, seeing(conditions), probe.rate());
    LearnedReplica updated = proof.update(model);
    boolean waited = proof.madeRequestsWait(model);
    served = Optional.of(window).filter(updated.knee(objective)::isHealthy).filter(any -> !waited);
    // The queue of such a step may still overflow before its replicas are back.
    probe = waited ? probe.failed(window, window.load()) : probe;
    probe = served.isPresent() ? probe.recovered() : probe;
    if (served.isPresent()
        || !updated.failures().equals(model.failures())
        || window.seconds() > Duration.ofHours(1).toSeconds()) {
      model = updated;
      window = Sample.NONE;
    }
  }

  /** Beside many refusals of a rate limiter, those of full replicas would not show. */
  private Conditions seeing(Conditions conditions) {
    return conditions.without(
        false,
        conditions.refusalsAreOverload().isEmpty()
            && limited > Conclusion.NOTABLE_SHARE * model.lastLoad());
  }

  /**
   * Noise does not change the capacity. Its small losses count against the error budget, because a
   * slight shortage looks the same.
   */
  private double afterHarm(Sample harm, double lost, Conditions conditions) {
    boolean noise =
        probe.replicas() == 0
            ? model.isNoise(harm, conditions)
            : model.classify(harm, conditions) == Baseline.Signal.NOISE;
    model =
        model.with(
            model
                .baseline()
                .afterHarm(harm, model.knows(harm, conditions), conditions.objective()));
    if (noise) {
      return model.isLight(harm) || lost > Unloaded.FEW_ERRORS * harm.requests() ? 0 : lost;
    }
    return startTrialUnlessExplained(harm, lost, conditions);
  }

  /** Starts a scale-up test, unless a verdict explains the degradation or the plan will end it. */
  private double startTrialUnlessExplained(Sample harm, double lost, Conditions conditions) {
    Knee knee = model.knee(conditions.objective());
    probe = probe.ended(harm.endEpochSecond());
    window = Sample.NONE;
    verdict = free ? verdict : verdict.after(harm, conditions.objective());

    if (verdictAt(harm.endEpochSecond()).explains(harm, knee)) {
      return 0;
    }
    boolean mild = knee.excess(harm) < Unloaded.OUTAGE && !knee.waits(harm, 2 * Slowness.FACTOR);
    Proof proof = new Proof(harm, conditions, 0);
    boolean beyondTheKnee =
        mild
            && !model.trustsUtilization(conditions)
            && showsCapacity(harm, conditions)
            && proof.isConclusive(model);
    model = beyondTheKnee ? proof.exceeded(model) : model;
    if (beyondTheKnee && harm.rate() > model.capacity(conditions)) {
      addToTheCurve(harm, conditions);
      return lost;
    }

    shortage = shortage.begun(harm, knee, conditions);
    return 0;
  }

  /**
   * Refusals are accounted for when the test ends, unless the replicas are known to be saturated.
   */
  private Causes duringATrial(
      Sample sample, Turnover turnover, double shedShare, Conditions conditions) {
    Knee knee = model.knee(conditions.objective());
    Fullness fullness = fullness(sample, conditions);
    boolean shed =
        conditions.refusalsAreOverload().isPresent()
            || fullness == Fullness.FULL
            || (fullness == Fullness.LIKELY_FULL && !shortage.hasRoom());
    Verdict held = verdictAt(sample.endEpochSecond());
    boolean waits = !shed && sample.refused() > 0;
    Losses newestLosses = Losses.of(sample, knee.lost(turnover.excusingSlowness(sample)), waits);
    shortage = shortage.with(shortage.losses().plus(newestLosses));
    if (sample.endEpochSecond() != shortage.harm().endEpochSecond()) {
      // The timeouts of a full pool come in waves, so all samples of one count are judged together.
      boolean pooled =
          conditions.measured().fillsAPool(sample.inProgress())
              && window.replicas() == sample.replicas();
      window = pooled ? window.plus(sample) : sample;
      shortage = shortage.after(window, turnover, knee, conditions);
    }
    // Requests that fail in a queue after a probe need no test to tell their cause.
    double own = probe.failedRate() > 0 && fullness == Fullness.FULL ? newestLosses.bad() : 0;
    probe = probe.booking(own);
    if (own > 0 && shortage.isOpen()) {
      double planned = model.lastLoad() / model.allowed(conditions).checkedRate();
      shortage = shortage.afterOwnLosses(sample, (int) Math.ceil(planned), conditions);
    }
    Causes newest = Causes.ofNewest(shed ? shedShare : 0, own).ofAProbe(0);
    return shortage.isOpen() ? newest : newest.plus(conclude(held, conditions));
  }

  /** Learns from a trial that has ended. */
  private Causes conclude(Verdict held, Conditions conditions) {
    double before = model.trusted();
    long since = shortage.first().endEpochSecond();
    Conditions known = seeing(conditions.without(free, false));
    Conclusion conclusion = new Conclusion(shortage, limited, model, known);
    probe = probe.unlessASurgeIn(shortage.newest());
    Conclusion.Result result = conclusion.draw(held, probe);
    Causes causes =
        probe.failedRate() > 0 ? result.causes().ofAProbe(probe.booked()) : result.causes();
    probe = probe.withoutFailure(model.now());

    model = conclusion.learned().following(conditions);
    concluded = shortage.trial();
    long end = shortage.newest().endEpochSecond();
    shortage = shortage.closed();
    window = Sample.NONE;
    result
        .finding()
        .ifPresent(found -> {
          verdict = found.verdict();
          shortage = shortage.with(shortage.test().paused(end, found.firstSeconds()));
        });
    limited = result.limited();
    if (model.trusted() < LARGE_FALL * before) {
      // Correcting a guess is no fall, and a further fall does not hide an earlier one.
      drop =
          beforeTheTrial == 0 || (isDropped(before, since) && !conditions.released())
              ? drop
              : new Capacity.Drop(since, Math.max(before, beforeTheTrial), conditions.released());
      curve.clear();
    }
    return causes;
  }

  /**
   * Ends a trial that is overdue, whether requests come or not.
   *
   * @param pauseSeconds time between two plans
   */
  public Causes expire(long epochSecond, long pauseSeconds, Conditions conditions) {
    if (!shortage.isOpen()) {
      return Causes.NONE;
    }
    long patience = conditions.patienceSeconds() + pauseSeconds;
    shortage = shortage.with(shortage.test().unlessOverdue(epochSecond, patience));
    return shortage.isOpen()
        ? Causes.NONE
        : conclude(verdictAt(shortage.newest().endEpochSecond()), conditions);
  }

  /** Keeps the requests so far out of the error budget, because the SLO did not apply to them. */
  public void forgetLosses() {
    shortage = shortage.with(Losses.NONE);
  }

  /** Returns the count that a probe wants now; 0 without one. */
  public int probe(Probe.Situation now, Conditions conditions) {
    boolean allowed =
        conditions.approach() == Approach.TESTED
            && seeing(conditions).seesOverload()
            && model.hasBegun()
            && !shortage.isOpen()
            && Double.isInfinite(model.cap().lifted(now.epochSecond()));
    probe = allowed ? probe.next(now, served, model, conditions) : probe.ended(now.epochSecond());
    return probe.replicas();
  }

  /** Returns the load that a replica may be given; empty before it has begun. */
  public Optional<AllowedLoad> allowed(Conditions conditions) {
    return Optional.of(model)
        .filter(LearnedReplica::hasBegun)
        .map(known -> known.allowed(conditions));
  }

  /** Returns the learner after an order for more replicas, which ends or delays a probe. */
  public CapacityLearner withoutProbe(long epochSecond) {
    CapacityLearner copy = copy();
    copy.probe = probe.paused(epochSecond);
    return copy;
  }

  /**
   * Returns the capacity to plan with; empty before it has begun.
   *
   * @param most a further ceiling
   */
  public Optional<Capacity> capacity(Conditions conditions, double most, long epochSecond) {
    Objective objective = conditions.objective();
    MeasuredCapacity measured = conditions.measured();
    // Without a request so far, only the policy tells a capacity.
    double planned =
        Math.min(most, model.hasBegun() ? model.capacity(conditions) : objective.ceiling());
    return Optional.of(
            new Capacity(
                planned,
                // Scaled by the work of a request, a typed rate may differ in its last digits.
                planned >= (1 - 1e-6) * objective.ceiling()
                    ? Capacity.Basis.TYPED
                    : measured.setting(planned).isPresent() ? Capacity.Basis.MEASURED : basis(),
                conditions.approach() == Approach.TESTED,
                measured,
                model.evidence(),
                Optional.of(drop).filter(any -> isDropped(planned, epochSecond)),
                load ->
                    load > 0
                        ? Math.max(
                            LoadCurve.badShare(load, objective),
                            1 - objective.ceiling() / (load * planned))
                        : 0,
                curve::points))
        .filter(any -> planned > 0 && (model.hasBegun() || Double.isFinite(objective.ceiling())));
  }

  private Capacity.Basis basis() {
    if (model.isCapped() || model.limit().isKnown()) {
      return Capacity.Basis.LIMIT;
    }
    return model.hasServed() || model.baseline().usualSeconds() > 0
        ? Capacity.Basis.LOWER_BOUND
        : Capacity.Basis.GUESS;
  }

  private boolean isDropped(double capacity, long epochSecond) {
    return epochSecond - drop.epochSecond() < Duration.ofDays(1).toSeconds()
        && capacity < LARGE_FALL * drop.before();
  }

  /** Returns the replicas that a trial wants at a load; 0 without a trial. */
  public int trialReplicas(double load, Conditions conditions) {
    return isTrying()
        ? Math.max(shortage.trial().to(), (int) Math.ceil(load / model.capacity(conditions)))
        : 0;
  }

  /** Tells whether a scale-up test is open. */
  public boolean isTrying() {
    return shortage.isOpen();
  }

  /** Returns the round that this request has ended; else {@link Trial#NONE}. */
  public Trial concluded() {
    return concluded;
  }

  /** Returns the degraded requests that started the open round. */
  public Sample triedHarm() {
    return shortage.harm();
  }

  /**
   * Returns a capacity as a share of what a replica may serve. The rest is a margin: that below a
   * cap or a limit, or that which the replicas had before any plan.
   */
  public double usedShare(double planned, Conditions conditions) {
    if (!model.hasBegun()) {
      return 1;
    }
    if (model.isCapped() || model.limit().isKnown()) {
      return Math.min(
          1,
          planned
              / Math.max(
                  model.proven(),
                  Math.min(
                      model.limit().rate() / AllowedLoad.STEP, AllowedLoad.STEP * model.proven())));
    }
    return model.allowed(conditions).isStated() || model.hasSeenTheKnee()
        ? 1
        : 1 / (1 + Margin.LEAST_WHILE_LEARNING);
  }

  /** Returns the rate that a replica is known to serve well, at the usual work of a request. */
  public double usualRate(Objective objective) {
    return Math.min(objective.ceiling(), model.track().served());
  }

  /** Tells whether a probe would gain nothing by taking the margin after losses. */
  public boolean keepsMargin() {
    return model.hasSeenTheKnee() || model.failures().suggestAHiddenLimit();
  }

  /** Tells whether a trial is open, and the limits leave it no room. */
  public boolean lacksRoom() {
    return shortage.isOpen() && !shortage.hasRoom();
  }

  /** Returns the replicas that no evidence allows to remove at a load. */
  public int keptReplicas(double load, Conditions conditions, long epochSecond) {
    if (!model.hasBegun()) {
      return load > 0 ? Integer.MAX_VALUE : 0;
    }
    if (failing && shortage.test().isPaused(epochSecond)) {
      return 0;
    }

    // Requests may have become dearer since the last window.
    double inProgress =
        Math.max(
            Slowness.MIN_IN_PROGRESS,
            conditions.approach() == Approach.TESTED
                ? model.inProgress()
                : model.capacity(conditions) * model.seconds());
    double rate =
        Math.min(
            conditions.approach() == Approach.TESTED
                ? model.allowed(conditions).checkedRate()
                : model.capacity(conditions),
            Slowness.KNEE * inProgress / conditions.waitingSeconds());
    // A slow dependency lowers the counted load, which returns as soon as it is fast again.
    boolean heldBack =
        conditions.approach() == Approach.UNTESTED
            && shortage.test().isPaused(epochSecond)
            && conditions.waitingSeconds() > Slowness.KNEE * conditions.usualSeconds();
    return probe.replicas() > 0
        ? probe.replicas()
        : Math.max(heldBack ? verdict.harm().replicas() : 0, (int) Math.ceil(load / rate));
  }

  /** Tells whether a recent scale-up has not reduced the errors or the latency. */
  public boolean wasScaleUpIneffective(Objective objective, long epochSecond) {
    return shortage.test().isPaused(epochSecond)
        && verdict.relief().replicas() > verdict.harm().replicas()
        && (verdict.relief().badShare(objective) > objective.allowed()
            || model.knee(objective).queues(verdict.relief()));
  }

  /** Tells whether most of the newest requests failed, at replicas that were full. */
  public boolean hasCollapsed() {
    return collapsed;
  }

  /** Tells whether retries, or requests without work, may inflate the newest load. */
  public boolean isLoadInflated() {
    return failing || free;
  }

  /** Returns a load, and at most the last healthy one while it may be inflated. */
  public double withoutInflation(double load) {
    return isLoadInflated() ? Math.min(load, model.lastLoad()) : load;
  }

  /** Returns the requests per second that a rate limiter refused in the newest sample. */
  public double limited() {
    return limited;
  }

  /** Tells whether refusals are a rate limiter's, as far as anything is known of them. */
  public boolean knowsARateLimiter() {
    return verdict.limited() > 0;
  }
}
