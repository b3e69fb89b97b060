package io.productify.optimizer.plan.overload;

import io.productify.optimizer.learn.capacity.Capacity;
import io.productify.optimizer.learn.capacity.CapacityLearner;
import io.productify.optimizer.learn.capacity.Conditions;
import io.productify.optimizer.learn.capacity.Objective;
import io.productify.optimizer.learn.capacity.Probe;
import io.productify.optimizer.learn.capacity.ReplicaKnowledge;
import io.productify.optimizer.learn.capacity.Sample;
import io.productify.optimizer.learn.capacity.ServingReplicas;
import io.productify.optimizer.learn.capacity.StartupTime;
import io.productify.optimizer.learn.headroom.Measurement;
import io.productify.optimizer.learn.outcomes.Interval;
import io.productify.optimizer.learn.outcomes.Refusals;
import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.load.Outcomes;
import io.productify.optimizer.load.Slowness;
import io.productify.optimizer.plan.engine.Fleet;
import io.productify.optimizer.plan.engine.Plan;
import io.productify.optimizer.plan.request.PlanningContext;
import io.productify.optimizer.plan.request.PlanningParameters;
import io.productify.optimizer.plan.safety.Observation;
import io.productify.optimizer.plan.safety.Rollback;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The stage {@code overload} where requests are counted: passes their outcomes to the learners of
 * capacity and startup time, and says what follows for the count.
 */
final class MeasuredOverload {

  private final PlanningContext context;
  private final OverloadSignals signals;
  private final CountedRequests counted;
  private final Conditions conditions;
  private final CapacityLearner learner;
  private final JudgedOutcomes requests;
  private final Symptoms symptoms;
  private final Optional<String> latencyDoubt;
  private final int running;
  private final boolean learns;
  private final int newSeconds;
  private final long end;

  MeasuredOverload(PlanningContext context, OverloadSignals signals, CountedRequests counted) {
    PlanningParameters parameters = context.parameters();
    this.context = context;
    this.signals = signals;
    this.counted = counted;
    Objective objective =
        new Objective(
            parameters.serviceLevel(),
            parameters.latency(),
            parameters.serviceLevelWindowDays(),
            signals.capacity());
    int patience = Conditions.SETTLING_SECONDS + startupSeconds();
    this.requests =
        new JudgedOutcomes(
            counted,
            new Refusals.Conditions(
                parameters.refusalsAreOverload(),
                patience,
                context.request().counts().limits().ceiling(),
                Slowness.FACTOR * signals.baselineSeconds()));
    this.symptoms = new Symptoms(objective, signals);
    this.latencyDoubt =
        counted
            .outcomes()
            .flatMap(Outcomes::slow)
            .flatMap(slow -> parameters.latency().flatMap(slow::missingBound));
    this.conditions =
        new Conditions(
            objective,
            signals.baselineSeconds(),
            signals.seconds(),
            patience,
            latencyDoubt.isEmpty() && !requests.refusals().hideAnOverload(),
            counted.budgetLeft(),
            counted
                .outcomes()
                .filter(read -> read.replicas().replacedShare().orElse(0) >= 0.5)
                .isPresent());
    this.learner = counted.known().capacity().copy();
    this.running = context.request().counts().current();
    this.learns = parameters.learnsCapacity();
    this.newSeconds = counted.newSeconds(context);
    this.end = counted.grid().endEpochSecond();
  }

  private int startupSeconds() {
    return context.parameters().startupDelaySteps() * context.horizon().stepSeconds();
  }

  /**
   * Returns the conclusion.
   *
   * @param byResponseTime the conclusion that holds if no capacity is learned
   */
  Overload detect(Fleet fleet, Supplier<Overload> byResponseTime, OverloadState state) {
    Optional<Outcomes> outcomes =
        counted
            .outcomes()
            .filter(
                read -> newSeconds > 0 && !counted.quality().has(DataQuality.Defect.UNCONFIRMED));
    ReplicaKnowledge next = next(outcomes);
    ServingReplicas serving =
        next.serving()
            .since(end - Math.max(newSeconds, outcomes.map(Outcomes::spanSeconds).orElse(0)));
    outcomes.ifPresent(read -> requests.add(read, span(read, serving), signals.baselineSeconds()));
    if (newSeconds == 0) {
      counted.outcomes().ifPresent(requests::repeat);
    }
    double lost = learn(next.serving());
    CountedState after =
        new CountedState(
            next,
            rollback(outcomes, serving),
            gaps(outcomes),
            requests.next(),
            counted.state().workers());
    double load = signals.requestsPerSecond() + after.unanswered().shed().at(end);
    Optional<Capacity> capacity = capacity(load);
    Overload.Findings measured =
        new Overload.Findings(
            capacity,
            measurement(outcomes, capacity, lost),
            after.rollback().floor(load, end),
            learns ? probe(fleet, load) : 0,
            after,
            remarks(next),
            Optional.empty());
    Overload found = learns ? conclude(fleet, load, state) : byResponseTime.get();
    int tried = requests.refusals().trialReplicas();
    return new Overload(
        tried > found.minReplicas() ? trying(tried) : found.note(),
        Math.max(found.minReplicas(), Math.min(tried, fleet.highestNext())),
        found.quality().and(quality(next)),
        found.next(),
        Optional.of(measured));
  }

  /** Until a sample has begun the learner, each plan makes its own guess. */
  private Optional<Capacity> capacity(double load) {
    CapacityLearner begun = learner.copy();
    begun.begin(
        load / Math.max(1, running - context.parameters().spareReplicas().within(running)),
        conditions,
        end);
    return begun.capacity(conditions.objective(), end).filter(any -> learns);
  }

  /**
   * No probe goes below the running replicas while their number or their load is in doubt, or if
   * nobody would follow it.
   */
  private int probe(Fleet fleet, double load) {
    boolean steady =
        fleet.pending() == 0
            && !context.request().reported().orderRefused()
            && !context.request().reported().observed()
            && counted.quality().isComplete()
            && counted.outcomes().isPresent();
    int lowest =
        steady
            ? Math.max(fleet.limits().min(), counted.state().rollback().floor(load, end))
            : running;
    int replicas =
        learner.probe(
            new Probe.Situation(
                end,
                running,
                lowest,
                context.parameters().spareReplicas().within(running),
                load,
                counted.newestLoad(),
                counted.peak()),
            conditions);
    return steady ? replicas : 0;
  }

  private JudgedOutcomes.Span span(Outcomes read, ServingReplicas serving) {
    // Within one step, replicas go at its beginning and come at its end.
    int most =
        read.spanSeconds() <= counted.grid().stepSeconds() ? serving.fewest() : serving.most();
    boolean known =
        serving.areKnownSince(end - Math.max(newSeconds, read.spanSeconds()))
            && counted.quality().measuresLoad();
    return new JudgedOutcomes.Span(newSeconds, serving.fewest(), known ? most : 0);
  }

  /** Teaches the learner, and returns the requests that were bad for lack of replicas. */
  private double learn(ServingReplicas serving) {
    if (learns) {
      requests
          .newest()
          .filter(now -> now.load() > 0 && now.fewest() > 0 && counted.quality().measuresLoad())
          .ifPresent(
              now -> learner.begin(now.load() / Math.max(running, now.fewest()), conditions, end));
      counted.earlier().ifPresent(earlier -> learner.recall(earlier, conditions, end));
    }
    if (requests.wasMistaken()) {
      learner.cancelTrial();
    }
    double lost = 0;
    for (Interval each : requests.judged()) {
      lost += lost(each, serving);
    }
    return lost + learner.expire(end, counted.state().gaps().pauseSeconds(), conditions);
  }

  private Measurement measurement(
      Optional<Outcomes> outcomes, Optional<Capacity> capacity, double lost) {
    Optional<Outcomes.Span> piece = counted.state().gaps().piece(context);
    return new Measurement(
        requests.requests(lost),
        outcomes
            .flatMap(Outcomes::backfill)
            .flatMap(read -> piece.map(span -> requests.backfill(read, span))),
        capacity.map(Capacity::badShare),
        learns && Double.isInfinite(signals.capacity()),
        conditions.objective().latency());
  }

  private List<String> remarks(ReplicaKnowledge next) {
    return Stream.of(
            Optional.of(requests.refusals().limited())
                .filter(rate -> rate > 0)
                .map(Symptoms::limiter),
            latencyDoubt,
            Optional.of(
                    "the history has not told a capacity: it needs an hour of load with the counts of replicas")
                .filter(any -> CountedRequests.recalls(context, next)))
        .flatMap(Optional::stream)
        .toList();
  }

  private OutcomeGaps gaps(Optional<Outcomes> outcomes) {
    OutcomeGaps gaps = counted.state().gaps();
    long until = counted.known().untilEpochSecond();
    if (outcomes.isPresent()) {
      return gaps.read(context, new OutcomeGaps.Gap(until > 0 ? until : end, end - newSeconds));
    }
    return counted.outcomes().isPresent() ? gaps : gaps.unread(context);
  }

  /**
   * Intervals whose refusals have waited for their cause come late, with the count of their time.
   */
  private Rollback rollback(Optional<Outcomes> outcomes, ServingReplicas serving) {
    Rollback rollback = counted.state().rollback();
    for (Interval each : requests.judged()) {
      boolean newest = each.endEpochSecond() == end;
      rollback =
          rollback.after(
              new Observation(
                  each,
                  outcomes.map(Outcomes::spanSeconds).orElse(each.seconds()),
                  signals.seconds(),
                  newest && each.most() > 0 ? serving.most() : each.most(),
                  newest ? running + context.request().counts().pending() : each.fewest(),
                  conditions.objective().serviceLevel(),
                  learns));
    }
    return rollback;
  }

  private ReplicaKnowledge next(Optional<Outcomes> outcomes) {
    ReplicaKnowledge known = counted.known();

    StartupTime startup = known.startup();
    ServingReplicas serving =
        counted.state().gaps().continues(context) ? known.serving() : ServingReplicas.UNKNOWN;
    Outcomes.Replicas replicas = outcomes.map(Outcomes::replicas).orElse(Outcomes.Replicas.UNKNOWN);
    if (outcomes.isPresent()) {
      startup =
          startup.after(
              running,
              replicas,
              context.now().getEpochSecond(),
              context.parameters().isStartupTyped() ? startupSeconds() : 0);
    }
    if (newSeconds > 0) {
      // Without outcomes no count is dropped, because the next ones will cover this time.
      serving =
          serving.with(
              startup.serving(running, replicas),
              end,
              outcomes
                  .map(read -> Math.max(newSeconds, read.spanSeconds()) + conditions.coldSeconds())
                  .orElse(Integer.MAX_VALUE));
    }
    return new ReplicaKnowledge(
        learner,
        startup,
        serving,
        known.firstEpochSecond() == 0 && outcomes.isPresent() ? end : known.firstEpochSecond(),
        outcomes.isPresent() ? end : known.untilEpochSecond(),
        known.recalled() || counted.earlier().isPresent());
  }

  /** Returns the requests that were bad for lack of replicas, and learns from them. */
  private double lost(Interval seen, ServingReplicas serving) {
    double load = seen.offered();
    if (!(load > 0 && seen.counted() > 0)) {
      return 0;
    }
    if (seen.fewest() == 0 || !learns || !counted.quality().measuresLoad()) {
      double each = capacity(load).map(Capacity::requestsPerSecond).orElse(signals.capacity());
      return seen.counted()
          * Math.min(
              seen.badShare(),
              seen.fewest() == 0 ? 1 : Math.max(0, 1 - seen.fewest() * each / load));
    }
    if (seen.most() == 0) {
      return 0;
    }
    Sample sample =
        new Sample(
            seen.endEpochSecond(),
            seen.seconds(),
            seen.counted(),
            seen.fewest(),
            2 * load / (seen.fewest() + seen.most()),
            seen.badShare(),
            seen.slowShare(),
            seen.responseSeconds() > 0 ? seen.responseSeconds() : signals.baselineSeconds());
    return learner.observe(sample, serving.turnover(sample, conditions.coldSeconds()), conditions);
  }

  private Optional<Plan.Note> trying(int replicas) {
    return Optional.of(
        Plan.Note.responseTime(
            "%s: trying whether %d replicas help"
                .formatted(symptoms.of(requests.newest()), replicas)));
  }

  private DataQuality quality(ReplicaKnowledge next) {
    boolean stale =
        signals.requestsPerSecond() > 0
            && Math.abs(end - next.untilEpochSecond())
                > Math.max(2 * Conditions.SETTLING_SECONDS, counted.grid().stepSeconds());
    return DataQuality.ofInput(Optional.of("the errors could not be read").filter(why -> stale));
  }

  private Overload conclude(Fleet fleet, double load, OverloadState state) {
    int tried = learner.trialReplicas(Math.max(load, counted.newestLoad()));
    if (tried > 0) {
      boolean waiting = signals.seconds() > Slowness.FACTOR * signals.baselineSeconds();
      return new Overload(
          trying(tried),
          context.parameters().isScaleUpTyped()
              ? Math.min(tried, fleet.highestNext())
              : fleet.limits().clamp(tried),
          waiting ? DataQuality.SATURATED : DataQuality.COMPLETE,
          state);
    }
    boolean inVain =
        requests
            .newest()
            .filter(symptoms::isDegraded)
            .filter(read -> learner.wasTriedInVain(end))
            .isPresent();

    return new Overload(
        Optional.of(
                Plan.Note.noRelief(
                    symptoms.of(requests.newest())
                        + ", and more replicas did not help: the promise is out of our hands"))
            .filter(note -> inVain),
        Math.min(learner.keptReplicas(load, conditions, end), fleet.withPending()),
        DataQuality.COMPLETE,
        state);
  }
}
