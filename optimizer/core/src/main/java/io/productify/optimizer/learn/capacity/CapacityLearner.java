package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.headroom.Measurement;
import io.productify.optimizer.learn.objectives.LatencyCapacity;
import io.productify.optimizer.load.LatencyObjective;
import io.productify.optimizer.load.Slowness;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Sorts samples into evidence for the {@link CapacityModel}, and runs its experiments.
 *
 * <pre>
 * a sample shows                          consequence
 * harm that its rate does not explain     a {@link Shortage}: more replicas are tried
 * harm that starts or stops may explain   nothing
 * anything else                           it joins a window of two minutes, which teaches
 * </pre>
 *
 * <p>After a healthy window a {@link Probe} may try fewer replicas. Not thread-safe; each request
 * works on a copy.
 */
public final class CapacityLearner {

  private CapacityModel model = new CapacityModel();
  private LoadCurve curve = new LoadCurve();
  private Shortage shortage = Shortage.NONE;
  private Probe probe = Probe.NONE;
  private Capacity.Drop drop = new Capacity.Drop(0, 0, false);

  /** The samples since the last lesson. */
  private Sample window = Sample.NONE;

  /** The latency and the weight of a slow request that the model has learned with. */
  private double latencySeconds;

  private double slowWeight;

  /** The healthy window that this request has completed. */
  private Optional<Sample> served = Optional.empty();

  public CapacityLearner copy() {
    CapacityLearner copy = new CapacityLearner();
    copy.model = model.copy();
    copy.curve = curve.copy();
    copy.shortage = shortage;
    copy.probe = probe;
    copy.drop = drop;
    copy.window = window;
    copy.latencySeconds = latencySeconds;
    copy.slowWeight = slowWeight;
    return copy;
  }

  void exchange(Checkpoint state) {
    model.exchange(state);
    curve.exchange(state.part("histogram"));
    shortage = shortage.exchange(state.part("shortage"));
    probe = probe.exchange(state.part("probe"));
    drop =
        new Capacity.Drop(
            state.whole("drop.at", drop.epochSecond()),
            state.number("drop.before", drop.before()),
            state.flag("drop.release", drop.release()));
    window = window.exchange(state, "window");
    latencySeconds = state.number("latency_seconds", latencySeconds);
    slowWeight = state.number("slow_weight", slowWeight);
  }

  /** Returns a number that changes whenever the state is worth saving again. */
  int revision() {
    return Objects.hash(
        Math.round(Math.log1p(model.capacity()) / Math.log(CapacityModel.SAME)),
        model.limit(),
        shortage.trial().newestEpochSecond(),
        probe);
  }

  /**
   * Begins, unless it has: with a saved capacity, a typed one, or one that keeps the count at this
   * rate of a replica.
   */
  public void begin(double rate, Conditions conditions, long epochSecond) {
    Objective objective = conditions.objective();
    double latency = objective.latency().map(LatencyObjective::seconds).orElse(0.0);
    double weight = latency > 0 ? objective.slowWeight() : 0;
    if (!model.hasBegun()
        || (float) latency != (float) latencySeconds
        || (float) weight != (float) slowWeight) {
      double given = model.capacity() > 0 ? model.capacity() : objective.ceiling();
      double keeping =
          Math.max(
              rate / Measurement.LEARNING_UTILIZATION,
              Slowness.MIN_IN_PROGRESS / conditions.usualSeconds());
      boolean known = Double.isFinite(given);
      shortage = Shortage.NONE;
      window = Sample.NONE;
      model = new CapacityModel();
      model.begin(
          known ? given : rate, known ? given : keeping, conditions.usualSeconds(), epochSecond);
    }
    latencySeconds = latency;
    slowWeight = weight;
  }

  /** Begins anew with what a history has shown, unless harm was seen since. */
  public void recall(LatencyCapacity earlier, Conditions conditions, long epochSecond) {
    double rate = earlier.requestsPerSecond();
    begin(rate, conditions, epochSecond);
    if (!shortage.isOpen()
        && !model.limit().isKnown()
        && (earlier.isLimit() || rate > model.proven())) {
      model.begin(
          rate,
          earlier.isLimit() ? rate : model.capacity(),
          conditions.usualSeconds(),
          epochSecond);
    }
  }

  /**
   * Learns from a sample, and returns the requests that replicas were lacking for.
   *
   * @param turnover the starts and stops that may have harmed it
   */
  public double observe(Sample sample, ServingReplicas.Turnover turnover, Conditions conditions) {
    begin(sample.rate(), conditions, sample.endEpochSecond());
    Knee knee = model.unloaded().knee(conditions.objective());
    if (shortage.isOpen()) {
      shortage = shortage.after(sample, knee, conditions.patienceSeconds());
      return shortage.isOpen() ? 0 : conclude(conditions);
    }
    if (model.limit().isKnown()) {
      curve.fit(
          sample.rate() / model.capacity(),
          knee.lost(sample) / sample.requests(),
          conditions.objective());
    }
    // Closing streams add their lifetime to the response time.
    Sample sure =
        turnover.excusing(
            knee.stretch(sample) > Slowness.FACTOR
                ? sample.in(Math.min(sample.responseSeconds(), conditions.waitingSeconds()))
                : sample);
    boolean excused =
        (!sure.equals(sample) && !knee.isHealthy(sample))
            || (turnover.started() > CapacityModel.STEP
                && knee.stretch(sample) > 1 + CapacityModel.STEP);
    if (knee.isDegraded(sure)) {
      window = knee.isDegraded(window) ? window.plus(sample) : sample;
      return suffer(sample, knee.lost(sample), conditions);
    }
    boolean anew =
        knee.isDegraded(window) || (probe.replicas() > 0 && sample.replicas() < window.replicas());
    window = excused ? Sample.NONE : anew ? sample : window.plus(sample);
    if (!excused && !knee.isHealthy(sample) && knee.isDegraded(window)) {
      return suffer(window, knee.lost(sample), conditions);
    }
    if (!excused) {
      curve.add(sample, knee.excess(sample), model.capacity());
      learnFromWindow(conditions);
    }
    return sample.rate() > Trial.RELIEF * model.proven() ? knee.lost(sample) : 0;
  }

  /** A window that is neither healthy nor explained by its rate grows, until it shows a harm. */
  private void learnFromWindow(Conditions conditions) {
    Objective objective = conditions.objective();
    boolean proves = window.requests() >= objective.proofRequests();
    if (window.seconds() < (proves ? 2 * Conditions.SETTLING_SECONDS : Trial.DEADLINE_SECONDS)) {
      return;
    }
    CapacityModel taught = model.copy();
    taught.observe(window, conditions);
    Knee knee = taught.unloaded().knee(objective);
    served = Optional.of(window).filter(knee::isHealthy);
    probe = knee.isPassed(window) ? probe.ended(window.endEpochSecond()) : probe;
    if (served.isPresent()
        || taught.capacity() < model.capacity()
        || !taught.limit().equals(model.limit())
        || window.seconds() > Duration.ofHours(1).toSeconds()) {
      model = taught;
      window = Sample.NONE;
    }
  }

  /**
   * Starts a trial, unless the plan will end the harm. After another trial, errors of replicas that
   * have room must last to get one.
   */
  private double suffer(Sample harm, double lost, Conditions conditions) {
    Knee knee = model.unloaded().knee(conditions.objective());
    long now = harm.endEpochSecond();
    probe = probe.ended(now);
    boolean saturated = knee.stretch(harm) > 2 * Slowness.FACTOR;
    if (knee.excess(harm) < Unloaded.OUTAGE && !knee.waits(harm, 2 * Slowness.FACTOR)) {
      model.exceeded(harm);
      if (harm.rate() > model.capacity()) {
        window = Sample.NONE;
        curve.add(harm, knee.excess(harm), model.capacity());
        return lost;
      }
    }
    boolean paused =
        shortage.ended(Trial.Verdict.EXPIRED, Trial.DEADLINE_SECONDS, now)
            || (shortage.ended(Trial.Verdict.HELPED, Duration.ofHours(1).toSeconds(), now)
                && window.seconds() <= conditions.coldSeconds());
    if (!paused
        || model.isFull(harm)
        || knee.waits(harm, Slowness.FACTOR)
        || new Knee(shortage.harm(), conditions.objective()).failsFarMore(harm)) {
      window = Sample.NONE;
      shortage = Shortage.of(harm, lost, saturated && model.isFull(harm));
    }
    return 0;
  }

  /**
   * Learns from a trial that has ended, and returns the requests that replicas were lacking for.
   */
  private double conclude(Conditions conditions) {
    Shortage ended = shortage;
    if (ended.trial().verdict() == Trial.Verdict.EXPIRED) {
      model.untried(ended.harm());
      return model.isFull(ended.harm()) ? ended.lost() : 0;
    }
    double before = model.capacity();
    boolean sure = model.tried(List.of(ended.first(), ended.harm()), ended.relief(), conditions);
    if (model.capacity() < Trial.RELIEVED * before) {
      drop = new Capacity.Drop(ended.first().endEpochSecond(), before, conditions.released());
      curve.clear();
    }
    if (!sure || ended.relief().failedShare() > Unloaded.OUTAGE) {
      return 0;
    }
    // A shortage that the capacity now explains is no reason to doubt the next.
    shortage = Shortage.NONE;
    return ended.lost();
  }

  /**
   * Ends what is overdue, whether requests come or not, and returns the requests that full replicas
   * have lost in it.
   *
   * @param pauseSeconds time between two plans
   */
  public double expire(long epochSecond, long pauseSeconds, Conditions conditions) {
    model.expire(epochSecond, conditions.objective());
    if (shortage.isOpen()
        && shortage.trial().isOverdue(epochSecond, conditions.patienceSeconds() + pauseSeconds)) {
      shortage = shortage.expired(epochSecond);
      return conclude(conditions);
    }
    return 0;
  }

  /** Ends a trial without a lesson, because its harm was none. */
  public void cancelTrial() {
    shortage = Shortage.NONE;
  }

  /** Returns the count that a probe wants now; 0 without one. */
  public int probe(Probe.Situation now, Conditions conditions) {
    boolean allowed = conditions.mayProbe() && model.hasBegun() && !shortage.isOpen();
    probe =
        allowed
            ? probe.next(now, served, model, conditions.objective())
            : probe.ended(now.epochSecond());
    return probe.replicas();
  }

  /** Returns the learner after an order for more replicas, which ends a probe. */
  public CapacityLearner withoutProbe(long epochSecond) {
    CapacityLearner copy = copy();
    copy.probe = probe.ended(epochSecond);
    return copy;
  }

  /** Returns the capacity to plan with; empty before it has begun. */
  public Optional<Capacity> capacity(Objective objective, long epochSecond) {
    double planned = Math.min(objective.ceiling(), model.capacity());
    Capacity.Basis basis =
        model.limit().isKnown() ? Capacity.Basis.LIMIT : Capacity.Basis.LOWER_BOUND;
    return Optional.of(model)
        .filter(any -> planned > 0)
        .map(
            known ->
                new Capacity(
                    planned,
                    planned >= objective.ceiling() ? Capacity.Basis.TYPED : basis,
                    known.evidence(),
                    Optional.of(drop)
                        .filter(
                            last ->
                                epochSecond - last.epochSecond() < Duration.ofDays(1).toSeconds()
                                    && planned < Trial.RELIEVED * last.before()),
                    load ->
                        load > 0
                            ? Math.max(
                                curve.badShare(load, objective),
                                1 - objective.ceiling() / (load * planned))
                            : 0,
                    curve::points));
  }

  /** Returns the replicas that a trial wants at a load; 0 without a trial. */
  public int trialReplicas(double load) {
    return shortage.isOpen()
        ? Math.max(shortage.trial().to(), (int) Math.ceil(load / model.capacity()))
        : 0;
  }

  /**
   * Returns the replicas that no evidence allows to remove at a load. After a trial without a
   * verdict they go only with the load.
   */
  public int keptReplicas(double load, Conditions conditions, long epochSecond) {
    if (!model.hasBegun()) {
      return load > 0 ? Integer.MAX_VALUE : 0;
    }
    double rate =
        shortage.ended(Trial.Verdict.EXPIRED, Trial.DEADLINE_SECONDS, epochSecond)
            ? Trial.RELIEVED * shortage.harm().rate()
            : model.safeRate(conditions, epochSecond);
    return probe.replicas() > 0 ? probe.replicas() : (int) Math.ceil(load / rate);
  }

  /** Tells whether more replicas were lately tried, and did not help. */
  public boolean wasTriedInVain(long epochSecond) {
    return shortage.ended(Trial.Verdict.IN_VAIN, Duration.ofHours(1).toSeconds(), epochSecond);
  }
}
