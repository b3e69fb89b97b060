package io.productify.optimizer.plan.learning;

import io.productify.optimizer.learn.capacity.AllowedLoad;
import io.productify.optimizer.learn.capacity.Capacity;
import io.productify.optimizer.learn.capacity.CapacityLearner;
import io.productify.optimizer.learn.capacity.Causes;
import io.productify.optimizer.learn.capacity.Conditions;
import io.productify.optimizer.learn.capacity.Conditions.Approach;
import io.productify.optimizer.learn.capacity.Objective;
import io.productify.optimizer.learn.capacity.Probe;
import io.productify.optimizer.learn.capacity.Sample;
import io.productify.optimizer.learn.capacity.Turnover;
import io.productify.optimizer.learn.headroom.Margin;
import io.productify.optimizer.learn.headroom.Measurement;
import io.productify.optimizer.learn.objectives.PastCapacity;
import io.productify.optimizer.learn.outcomes.Interval;
import io.productify.optimizer.learn.outcomes.ServingReplicas;
import io.productify.optimizer.learn.outcomes.ShedLoad;
import io.productify.optimizer.learn.outcomes.WindowMeans;
import io.productify.optimizer.learn.resource.MeasuredCapacity;
import io.productify.optimizer.learn.trial.Trial;
import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Outcomes;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.Slowness;
import io.productify.optimizer.plan.engine.Fleet;
import io.productify.optimizer.plan.engine.Plan;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.request.PlanningContext;
import io.productify.optimizer.plan.request.PlanningParameters;
import io.productify.optimizer.plan.safety.Cause;
import io.productify.optimizer.plan.safety.Floor;
import io.productify.optimizer.plan.safety.Observation;
import io.productify.optimizer.plan.safety.Rollback;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Learns from the counted requests of one plan: the {@link CapacityLearner} judges the newest
 * interval, its requests are booked, and its tests and the {@link Rollback} give the floors.
 */
final class RequestLearning {

  /**
   * If a canary serves a larger share of the requests, their rate is not that of these replicas.
   */
  private static final double FOREIGN_SHARE = 0.02;

  /** One retry of each failed request gives at least this multiple of the load, if most fail. */
  private static final double RETRIED_LOAD = 1.5;

  /** A release has replaced at least this share of the replicas. */
  private static final double RELEASED_SHARE = 0.5;

  /** A full pool shows within this time. */
  private static final int RECENT_SECONDS = 300;

  /**
   * All that was read.
   *
   * @param window the load without the refused requests
   * @param outcomes empty if they could not be read
   * @param earlier the capacity by the history, if it was asked for and has come
   * @param recalls whether it was asked for
   */
  record Read(
      MetricsWindow window,
      Optional<Outcomes> outcomes,
      ResponseTimes times,
      Optional<PastCapacity> earlier,
      boolean recalls,
      boolean withoutLossMargin,
      List<String> blindSpots) {}

  private final PlanningContext context;
  private final PlanningParameters parameters;
  private final Fleet fleet;
  private final ServiceRequests kind;
  private final boolean learns;
  private final Learned learned;
  private final Read read;
  private final WindowMeans means;
  private final CapacityLearner learner;
  private final NewestInterval newest;
  private final Conditions conditions;
  private final ReplicaResources resources;
  private final Survival survival;
  private final ScaleUps scaleUps;
  private final int running;
  private final long end;

  RequestLearning(
      ReplicaResources.Asked asked, ServiceRequests kind, Read read, ResourceReadings series) {
    this.context = asked.context();
    this.parameters = context.parameters();
    this.fleet = asked.fleet();
    this.kind = kind;
    this.learns = kind.findsCapacity();
    this.learned = kind.learned();
    this.scaleUps = new ScaleUps(context, fleet, learned.safety());
    this.read = read;
    this.means = new WindowMeans(read.window);
    this.learner = learned.capacity().copy();
    this.running = context.request().counts().current();
    this.end = read.window.grid().endEpochSecond();
    this.newest =
        NewestInterval.of(
            context,
            learned,
            new NewestInterval.Source(
                read.window,
                read.outcomes,
                read.times.baselineSeconds(),
                conditions(false, Approach.TESTED, MeasuredCapacity.NONE).coldSeconds()));

    this.survival =
        kind.countsErrors()
            ? Survival.of(
                context, fleet, learned.safety(), new Survival.Read(read.window, series.cpu()))
            : Survival.NONE;
    Objective objective = objective();
    this.resources =
        new ReplicaResources(
            asked,
            learned,
            series,
            new ReplicaResources.Requests(
                read.window,
                read.times,
                newest,
                kind,
                learner.isLoadInflated() || isShared(),
                read.times.areSlow() && learner.wasScaleUpIneffective(objective, end),
                survival.hasADeathSince(learned.safety())));
    this.conditions =
        conditions(
            newest.requests().filter(known -> known.most() > 0).isPresent() && !isShared(),
            approach(),
            resources.capacity());
  }

  private Approach approach() {
    if (!learns) {
      return Approach.CONFIGURED;
    }
    return resources.isPoolHidden() ? Approach.UNTESTED : Approach.TESTED;
  }

  private Objective objective() {
    return new Objective(
        parameters.serviceLevel(),
        parameters.latency().filter(any -> kind.countsErrors()),
        parameters.serviceLevelWindowDays(),
        read.times.capacity());
  }

  private Conditions conditions(
      boolean measuresRate, Approach approach, MeasuredCapacity measured) {
    return new Conditions(
        objective(),
        read.times.baselineSeconds(),
        read.times.seconds(),
        Trial.SETTLING_SECONDS + parameters.startupDelaySteps() * context.horizon().stepSeconds(),
        scaleUps.allowance().most(),
        parameters.refusalsAreOverload(),
        approach,
        measuresRate,
        missingBound().isEmpty(),
        read.withoutLossMargin,
        context.request().reported().rollingOut()
            || read.outcomes
                .filter(known -> known.replicas().replacedShare().orElse(0) >= RELEASED_SHARE)
                .isPresent(),
        measured);
  }

  private boolean assists() {
    return context.request().reported().assist().isPresent();
  }

  private boolean isShared() {
    return read.outcomes
        .map(Outcomes::rates)
        .filter(rates -> rates.elsewhere() > FOREIGN_SHARE * rates.accepted())
        .isPresent();
  }

  private Optional<String> missingBound() {
    return read.outcomes
        .flatMap(Outcomes::slow)
        .flatMap(slow -> parameters.latency().flatMap(slow::missingBound));
  }

  Lesson lesson() {
    Causes causes = learn();
    Optional<Interval> judged =
        newest
            .requests()
            .filter(any -> kind.countsErrors())
            .map(counted -> counted.withRefused(causes.shedShare() * counted.refused()));
    ShedLoad shed =
        learner.knowsARateLimiter() && !learned.capacity().knowsARateLimiter()
            ? ShedLoad.NONE
            : judged
                .map(each -> learned.shed().after(each, read.window.grid()))
                .orElse(learned.shed());
    double load = read.times.requestsPerSecond() + shed.at(end);
    Optional<Capacity> capacity = capacity(load);
    int expensive = resources.expensiveReplicas(learner.usualRate(conditions.objective()));
    Rollback rollback =
        judged.map(each -> rollback(each, causes.corrected() && learns)).orElse(learned.rollback());
    int knownGood = rollback.floor(assists() ? learner.withoutInflation(load) : load, end);
    int probe = probe(load, Math.max(knownGood, survival.deaths().floor(load, end)));
    int tried = learner.trialReplicas(learns ? Math.max(load, means.newestLoad()) : 0, conditions);
    Lesson lesson =
        new Lesson(
                resources.addedTo(
                    new Learned(
                        newest.intervals(),
                        newest.startup(),
                        learner,
                        (learned.recalled() && learner.approachEpochSecond() != end)
                            || read.earlier.isPresent(),
                        learned.queue(),
                        newest.abandonment(),
                        shed,
                        learned.safety().with(rollback),
                        learned.cpu(),
                        learned.demands())),
                new RequestNeed(
                    parameters,
                    capacity,
                    probe,
                    means.peak(),
                    means.of(Series.REQUEST_RATE, Probe.PAUSE_SECONDS),
                    learner.keepsMargin(),
                    context.horizon().answerSteps()
                        + context.orderSteps()
                        + 1
                        + (conditions.patienceSeconds() + context.leadSeconds(learned.startup()))
                            / context.horizon().stepSeconds(),
                    Optional.of(resources.hidesRequests()).filter(any -> !kind.seesWaiting())),
                List.of(
                    new Floor(
                        scaleUps.floor(tried),
                        Cause.TRIAL,
                        "testing whether more replicas reduce errors or latency"),
                    ofTheCapacity(load),
                    new Floor(context.inOneOrder(knownGood, fleet), Cause.ROLLBACK),
                    new Floor(context.inOneOrder(expensive, fleet), Cause.EXPENSIVE_HOUR),
                    new Floor(
                        resources.areInDoubt() ? context.standing(fleet) : 0, Cause.UNMEASURED)),
                ((tried > 0 && read.times.areSlow()) || resources.hidesRequests()
                        ? DataQuality.SATURATED
                        : DataQuality.COMPLETE)
                    .and(learner.isLoadInflated() ? DataQuality.INCIDENT : DataQuality.COMPLETE)
                    .and(newest.staleness(read.window)),
                Optional.of(
                        new Measurement(
                            new Bookkeeping(
                                    context,
                                    read.window,
                                    newest,
                                    learned.intervals(),
                                    fleet.limits().ceiling())
                                .of(
                                    judged,
                                    causes,
                                    capacity
                                        .map(Capacity::requestsPerSecond)
                                        .orElse(read.times.capacity()),
                                    parameters
                                        .refusalsAreOverload()
                                        .orElse(learner.limited() == 0)),
                            capacity.map(Capacity::badShare),
                            false,
                            usedShare(capacity),
                            parameters.latency()))
                    .filter(any -> kind.countsErrors()),
                new Lesson.Remarks(
                    note(tried),
                    sentences(),
                    read.blindSpots,
                    learner.limited(),
                    incident(tried, knownGood).or(resources::incident)))
            .with(survival);
    double allowed =
        learner
            .allowed(conditions)
            .filter(any -> learns)
            .map(AllowedLoad::rate)
            .orElse(read.times.capacity());
    return scaleUps.addedTo(
        resources.checked(lesson, learner.withoutInflation(means.newestLoad()), allowed),
        resources.worseOr(learner.concluded()),
        newest.requests().map(Interval::reading).orElse(Trial.Reading.NONE),
        learner.hasCollapsed());
  }

  /**
   * Returns the replicas that the evidence keeps. The counted load falls when a hidden pool
   * shrinks, so no count follows it before that would show, or falls by over a third at a time.
   */
  private Floor ofTheCapacity(double load) {
    double recent =
        learner.withoutInflation(
            Math.max(load, means.peak(Trial.SETTLING_SECONDS, RECENT_SECONDS, 0)));
    int standing = context.standing(fleet);
    return switch (conditions.approach()) {
      case TESTED ->
          new Floor(
              Math.min(standing, learner.keptReplicas(load, conditions, end)),
              Cause.PROVEN_RATE,
              "fewer are not known to be enough");
      case UNTESTED -> {
        int lately = newest.intervals().serving().since(end - conditions.coldSeconds()).most();
        yield new Floor(
            Math.min(
                standing, Math.max(2 * lately / 3, learner.keptReplicas(recent, conditions, end))),
            Cause.RECENT_WORK);
      }
      case CONFIGURED -> {
        double rate =
            learner
                .allowed(conditions)
                .map(AllowedLoad::rate)
                .filter(lowered -> lowered < read.times.capacity())
                .orElse(Double.POSITIVE_INFINITY);
        int needed =
            (int) Math.max(Math.ceil(load / rate), Math.min(standing, Math.ceil(recent / rate)));
        yield new Floor(scaleUps.floor(needed), Cause.OVERLOADED);
      }
    };
  }

  private double usedShare(Optional<Capacity> capacity) {
    return capacity
        .map(known ->
            Math.min(learner.usedShare(known.requestsPerSecond(), conditions), known.usedShare()))
        .orElse(1.0);
  }

  private Causes learn() {
    learner.advanceTo(end, statedLimits(), conditions);
    Optional<Sample> sample =
        newest
            .requests()
            .filter(each -> each.offered() > 0 && each.counted() > 0 && each.fewest() > 0)
            .map(each -> each.asSample(read.times.baselineSeconds()));
    newest
        .requests()
        .filter(any -> sample.isPresent())
        .ifPresent(each ->
            learner.begin(
                recently(each.load()) / Math.max(running, each.fewest()), conditions, end));
    if (newest.requests().isPresent() && sample.isEmpty()) {
      learner.observeNoRequest();
    }
    read.earlier
        .map(past -> resources.isPoolHidden() ? past.withRoom() : past)
        .ifPresent(
            read.recalls
                ? earlier -> learner.recall(earlier, conditions, end)
                : learner::recallHours);
    resources.tell(learner);
    learner.follow(learned.safety().contention(), end);
    Causes causes = learner.expire(end, learned.intervals().pauseSeconds(), conditions);
    causes =
        causes.plus(
            sample
                .map(each ->
                    learner.observe(each, turnover(each.seconds(), each.replicas()), conditions))
                .orElse(Causes.NONE));

    RecurringPeaks peaks = new RecurringPeaks(means, learner, conditions);
    learner.served().ifPresent(peaks::proveWithin);
    read.earlier.filter(any -> read.recalls).ifPresent(past -> peaks.proveBefore(past, running));
    if (!newest.isPromised()) {
      learner.forgetLosses();
    }
    return causes;
  }

  private int statedLimits() {
    return Objects.hash(
        (float) parameters.capacityPerReplica(1).orElse(0),
        parameters.concurrencyPerReplica(),
        parameters.maxCpuShare(),
        parameters.targetCpuShare());
  }

  /**
   * Returns a load with the noise of the last minutes, which the same replicas will have served.
   */
  private double recently(double load) {
    return resources.isPoolHidden()
        ? Math.max(load, means.peak(Trial.SETTLING_SECONDS, RECENT_SECONDS, 0))
        : Math.min(
            Math.max(load, means.peak()) + Probe.chance(load) / 2,
            (1 + Margin.LEAST_WHILE_LEARNING) * load);
  }

  private Turnover turnover(int seconds, int fewest) {
    ServingReplicas serving = newest.intervals().serving();
    // A count is seen at the end of a long step, and has served none of its requests if it rose.
    int replicas = seconds < Trial.SETTLING_SECONDS ? running : fewest;
    return new Turnover(
        serving.startedShare(replicas, end, conditions.coldSeconds()),
        serving.stoppedShare(end, Math.max(seconds, Trial.SETTLING_SECONDS)),
        serving.wereRolledOut(end, conditions.coldSeconds()),
        serving.rollout().seconds());
  }

  /** Until a sample has begun the learner, each plan makes its own guess. */
  private Optional<Capacity> capacity(double load) {
    CapacityLearner begun = learner.copy();
    begun.begin(
        recently(load) / Math.max(1, running - parameters.spareReplicas().within(running)),
        conditions,
        end);
    double most = survival.deaths().cap().at(end);
    return begun.capacity(conditions, most, end).filter(any -> learns);
  }

  /**
   * No probe goes below the running replicas while their number or their load is in doubt, if
   * nobody would follow it, or if it could not be undone.
   */
  private int probe(double load, int knownGood) {
    if (!learns) {
      return 0;
    }
    PlanRequest.Reported reported = context.request().reported();
    boolean steady =
        fleet.pending() == 0
            && !reported.orderRefused()
            && !reported.observed()
            && !newest.intervals().serving().wereRolledOut(end, Probe.PAUSE_SECONDS)
            && !parameters.pause().stopsScaleUps(context.now())
            && parameters.typedRamp().maxUp() > 0
            && read.window.quality().isComplete()
            && read.outcomes.isPresent()
            && !resources.areInDoubt();
    int lowest =
        steady
            ? Math.max(Math.max(fleet.limits().min(), knownGood), resources.lowestProbe())
            : running;
    int replicas =
        learner.probe(
            new Probe.Situation(
                end,
                running,
                lowest,
                parameters.spareReplicas().within(running),
                means.earlier(Probe.PAUSE_SECONDS),
                load,
                means.newestLoad(),
                means.peak()),
            conditions);
    return steady ? replicas : 0;
  }

  /**
   * Once a test has corrected the capacity, the plan takes over from a restored count. Responses
   * that are long because of their work are no failure.
   */
  private Rollback rollback(Interval judged, boolean corrected) {
    int span = newest.outcomes().map(Outcomes::spanSeconds).orElse(0);
    long since = end - Math.max(span, judged.seconds());
    boolean proves = judged.most() > 0 && !learner.isTrying() && !learner.isLoadInflated();
    boolean cold = turnover(judged.seconds(), judged.fewest()).mayBeCold();
    return (corrected ? learned.rollback().released() : learned.rollback())
        .after(
            new Observation(
                judged,
                span,
                cold ? 0 : read.times.seconds() / resources.cpuFactor(),
                proves ? newest.intervals().serving().since(since).most() : 0,
                running + context.request().counts().pending(),
                parameters.serviceLevel(),
                learns));
  }

  /** Returns the newest requests, without those that a rate limiter has refused. */
  private Optional<Interval> seen() {
    return newest
        .requests()
        .or(() -> read.outcomes.map(again -> newest.alone(again, again.spanSeconds())))
        .map(each -> each.withRefused(Math.max(0, each.refused() - learner.limited())));
  }

  private Optional<Incident> incident(int tried, int knownGood) {
    Symptoms symptoms = new Symptoms(conditions.objective(), read.times);
    Optional<Interval> harmed = seen().filter(symptoms::isDegraded);
    if (harmed.filter(this::isARetryStorm).isPresent()) {
      return Optional.of(new Incident(symptoms.of(harmed), Incident.Outlook.RETRY_STORM));
    }
    return Incident.of(
            note(tried),
            () -> harmed.isPresent() ? symptoms.of(harmed) : symptoms.before(learner.triedHarm()))
        .or(() ->
            harmed
                .filter(any -> knownGood > running)
                .map(any -> new Incident(symptoms.of(harmed), Incident.Outlook.OPEN)));
  }

  /**
   * Tells whether the most replicas are overloaded by far more requests than they last served well,
   * and serve fewer than they did then. A higher demand alone would leave them as much good work.
   */
  private boolean isARetryStorm(Interval seen) {
    double offered = seen.requests() + seen.refused();
    return running >= fleet.limits().ceiling()
        && learner.hasCollapsed()
        && offered > RETRIED_LOAD * learner.withoutInflation(offered);
  }

  private Optional<Plan.Note> note(int tried) {
    Symptoms symptoms = new Symptoms(conditions.objective(), read.times);
    Optional<Interval> seen = seen();
    if (seen.filter(this::isARetryStorm).isPresent()) {
      return Optional.of(
          Plan.Note.noRelief(
              Cause.RETRY_STORM.text(symptoms.of(seen))
                  + ": scaling cannot end this, so shed load or pause the retries"));
    }
    if (tried > 0) {
      return Optional.of(
          Plan.Note.responseTime(
              learner.lacksRoom() || assists()
                  ? symptoms.of(seen) + ": " + scaleUps.obstacle()
                  : "%s: trying whether %d replicas help"
                      .formatted(symptoms.of(seen), Math.min(tried, fleet.limits().ceiling()))));
    }
    return seen.filter(symptoms::isDegraded)
        .filter(any -> learner.wasScaleUpIneffective(conditions.objective(), end))
        .map(any ->
            Plan.Note.noRelief(
                symptoms.of(seen)
                    + ", and more replicas did not help: scaling cannot restore the SLO"));
  }

  private List<String> sentences() {
    Stream<String> ofRequests =
        Stream.of(
                Optional.of(learner.limited()).filter(rate -> rate > 0).map(Symptoms::limiter),
                Optional.of(
                        "a canary serves a part of the requests, which count as load and not for the capacity")
                    .filter(any -> isShared()),
                missingBound(),
                Optional.of(read.times)
                    .filter(times ->
                        !kind.countsErrors()
                            && Slowness.FACTOR * times.seconds() < times.baselineSeconds())
                    .map(times ->
                        times.comparison()
                            + ": planned with "
                            + ResponseTimes.millis(times.baselineSeconds())),
                Optional.of(
                        "the history does not show a capacity: it needs an hour of load with the counts of replicas")
                    .filter(any -> read.recalls && read.earlier.isEmpty()))
            .flatMap(Optional::stream);
    return Stream.of(
            ofRequests,
            resources.sentences(),
            resources.unusedSettings().filter(any -> kind.countsErrors()))
        .flatMap(each -> each)
        .toList();
  }
}
