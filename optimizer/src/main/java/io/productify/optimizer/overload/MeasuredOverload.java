package io.productify.optimizer.overload;

import io.productify.optimizer.capacity.Capacity;
import io.productify.optimizer.capacity.CapacityLearner;
import io.productify.optimizer.capacity.Objective;
import io.productify.optimizer.capacity.ReplicaKnowledge;
import io.productify.optimizer.capacity.Sample;
import io.productify.optimizer.capacity.ServingReplicas;
import io.productify.optimizer.capacity.StartupTime;
import io.productify.optimizer.engine.Fleet;
import io.productify.optimizer.engine.Plan;
import io.productify.optimizer.headroom.Measurement;
import io.productify.optimizer.metrics.DataQuality;
import io.productify.optimizer.metrics.Outcomes;
import io.productify.optimizer.request.PlanningContext;
import io.productify.optimizer.request.PlanningParameters;
import io.productify.optimizer.safety.Observation;
import io.productify.optimizer.safety.Rollback;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The stage {@code overload} where requests are counted: passes their outcomes to the learners of
 * capacity and startup time, and says what follows for the count.
 */
final class MeasuredOverload {

  /** Time in which more replicas must end a harm, beyond their startup time. */
  private static final int PATIENCE_SECONDS = 60;

  /** Outcomes may be missing for so long until no count falls. */
  private static final int STALE_SECONDS = 120;

  private final PlanningContext context;
  private final OverloadSignals signals;
  private final CountedRequests counted;
  private final CapacityLearner.Conditions conditions;
  private final CapacityLearner learner;
  private final int running;
  private final boolean learns;
  private final int newSeconds;
  private final long end;

  MeasuredOverload(PlanningContext context, OverloadSignals signals, CountedRequests counted) {
    PlanningParameters parameters = context.parameters();
    this.context = context;
    this.signals = signals;
    this.counted = counted;
    this.conditions =
        new CapacityLearner.Conditions(
            new Objective(
                parameters.serviceLevel(),
                parameters.latency(),
                parameters.serviceLevelWindowDays(),
                signals.capacity()),
            signals.baselineSeconds(),
            signals.seconds(),
            PATIENCE_SECONDS + startupSeconds(),
            counted.budgetLeft());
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
    counted
        .earlier()
        .filter(any -> learns)
        .ifPresent(earlier -> learner.recall(earlier, conditions.objective()));
    ReplicaKnowledge next = next(outcomes);
    double lost =
        outcomes.map(read -> lost(read, next.serving())).orElse(0.0)
            + learner.expire(
                end, conditions.patienceSeconds() + counted.state().gaps().pauseSeconds());
    Rollback rollback = rollback(outcomes, next.serving());
    Optional<Capacity> capacity = learner.capacity(conditions, end).filter(any -> learns);
    Overload.Measured measured =
        new Overload.Measured(
            capacity,
            measurement(outcomes, capacity, lost),
            rollback.floor(signals.requestsPerSecond(), end),
            new CountedState(next, rollback, gaps(outcomes)));
    Overload found = learns ? conclude(fleet, capacity, state) : byResponseTime.get();
    return new Overload(
        found.note(),
        found.minReplicas(),
        found.quality().and(quality(next)),
        found.next(),
        Optional.of(measured));
  }

  /**
   * The first outcomes are from before the promise. A trial may end, and book its loss, without
   * any.
   */
  private Measurement measurement(
      Optional<Outcomes> outcomes, Optional<Capacity> capacity, double lost) {
    Optional<Measurement.Requests> newest =
        outcomes
            .filter(any -> counted.known().untilEpochSecond() > 0)
            .map(read -> requests(read, new Outcomes.Span(newSeconds, 0), lost))
            .or(
                () ->
                    Optional.of(new Measurement.Requests(0, 0, 0, 0, lost))
                        .filter(any -> lost > 0));
    Optional<Outcomes.Span> piece = counted.state().gaps().piece(context);
    return new Measurement(
        newest,
        outcomes
            .flatMap(Outcomes::backfill)
            .flatMap(read -> piece.map(span -> requests(read, span, 0))),
        capacity.map(Capacity::badShare),
        capacity.filter(known -> known.basis() == Capacity.Basis.LOWER_BOUND).isPresent(),
        conditions.objective().latency());
  }

  private static Measurement.Requests requests(Outcomes read, Outcomes.Span span, double lost) {
    double all = read.requestsPerSecond() * span.seconds();
    return new Measurement.Requests(
        span.ageSeconds(), all, all * read.failedShare(), all * read.slowShare().orElse(0), lost);
  }

  private OutcomeGaps gaps(Optional<Outcomes> outcomes) {
    OutcomeGaps gaps = counted.state().gaps();
    long until = counted.known().untilEpochSecond();
    if (outcomes.isPresent()) {
      return gaps.read(context, new OutcomeGaps.Gap(until > 0 ? until : end, end - newSeconds));
    }
    return counted.outcomes().isPresent() ? gaps : gaps.unread(context);
  }

  private boolean areCountsKnown(Outcomes outcomes, ServingReplicas serving) {
    return serving.areKnownSince(end - Math.max(newSeconds, outcomes.spanSeconds()));
  }

  private Rollback rollback(Optional<Outcomes> outcomes, ServingReplicas serving) {
    Rollback before = counted.state().rollback();
    return outcomes
        .map(
            read ->
                before.after(
                    new Observation(
                        end,
                        newSeconds,
                        read,
                        signals.seconds(),
                        areCountsKnown(read, serving) && counted.quality().measuresLoad()
                            ? serving.most()
                            : 0,
                        running + context.request().counts().pending(),
                        conditions.objective().serviceLevel())))
        .orElse(before);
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
                  .map(read -> Math.max(newSeconds, read.spanSeconds()))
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
  private double lost(Outcomes outcomes, ServingReplicas serving) {
    double load = outcomes.requestsPerSecond();
    if (!(load > 0)) {
      return 0;
    }
    if (serving.fewest() == 0) {
      return load * newSeconds * outcomes.failedShare();
    }
    if (!learns || !counted.quality().measuresLoad()) {
      double each =
          learner
              .capacity(conditions, 0)
              .filter(any -> learns)
              .map(Capacity::requestsPerSecond)
              .orElse(signals.capacity());
      return load
          * newSeconds
          * Math.min(outcomes.failedShare(), Math.max(0, 1 - serving.fewest() * each / load));
    }
    // Within one step, replicas go at its beginning and come at its end.
    boolean oneStep = outcomes.spanSeconds() <= counted.grid().stepSeconds();
    Sample sample =
        new Sample(
            end,
            newSeconds,
            load,
            serving.fewest(),
            oneStep ? serving.fewest() : serving.most(),
            outcomes.failedShare(),
            outcomes.slowShare().orElse(0),
            outcomes.responseSeconds().orElse(0),
            outcomes.replicas().replacedShare().orElse(0) >= 0.5);
    learner.begin(sample, conditions.objective());
    return areCountsKnown(outcomes, serving) ? learner.observe(sample, conditions) : 0;
  }

  private DataQuality quality(ReplicaKnowledge next) {
    boolean stale =
        signals.requestsPerSecond() > 0
            && Math.abs(end - next.untilEpochSecond())
                > Math.max(STALE_SECONDS, counted.grid().stepSeconds());
    return DataQuality.ofInput(Optional.of("the errors could not be read").filter(why -> stale));
  }

  private Overload conclude(Fleet fleet, Optional<Capacity> capacity, OverloadState state) {
    double load = signals.requestsPerSecond();
    Symptoms symptoms = new Symptoms(conditions.objective(), signals);
    int tried = learner.trialReplicas(load);
    if (tried > 0) {
      boolean waiting = signals.seconds() > LatencyBaseline.FAR * signals.baselineSeconds();
      return new Overload(
          Optional.of(
              Plan.Note.responseTime(
                  "%s: trying whether %d replicas help"
                      .formatted(symptoms.of(counted.outcomes()), tried))),
          Math.min(tried, fleet.highestNext()),
          waiting ? DataQuality.SATURATED : DataQuality.COMPLETE,
          state);
    }
    boolean inVain =
        counted
            .outcomes()
            .filter(symptoms::isHarmed)
            .filter(read -> learner.wasTriedInVain(read.failedShare(), conditions.objective()))
            .isPresent();
    int unproven =
        capacity
            .map(known -> learner.unprovenReplicas(load, known, end))
            .orElse(load > 0 ? running : 0);
    return new Overload(
        Optional.of(
                Plan.Note.noRelief(
                    symptoms.of(counted.outcomes())
                        + ", and more replicas did not help: the promise is out of our hands"))
            .filter(note -> inVain),
        Math.min(unproven, fleet.withPending()),
        DataQuality.COMPLETE,
        state);
  }
}
