package io.productify.optimizer.capacity;

import io.productify.optimizer.capacity.Trial.Harm;
import io.productify.optimizer.headroom.Checkpoint;
import io.productify.optimizer.metrics.LatencyCapacity;
import io.productify.optimizer.metrics.LatencyObjective;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Learns the rate of one replica up to which the objectives hold, from counted requests.
 *
 * <pre>
 *   a sample shows                      consequence
 *   what the curve expects              it joins the histogram
 *   far more harm                       a trial with more replicas
 *     and they end it                   the histogram begins anew, with a lower capacity
 *     and they do not                   the harm is background, and the replicas go
 *   and none come in time            the trial ends without a verdict
 *   much faster answers, for a while    the histogram begins anew, without a limit
 * </pre>
 *
 * <p>The capacity falls to the limit of the {@link HarmCurve} at once. It rises in small steps: to
 * that limit, or without one to a little more than the highest rate that did no harm. Not
 * thread-safe; each request works on a copy.
 */
public final class CapacityLearner {

  /** The running replicas are taken to be so busy at first, which keeps their count. */
  private static final double FIRST_UTILIZATION = 0.85;

  /** Even a single worker has room while this many requests are in progress. */
  private static final double IN_PROGRESS = 0.5;

  private static final double RISE_PER_MINUTE = 0.02;
  private static final double LARGEST_RISE = 0.05;

  /** The capacity may exceed the proven rate by these shares: without queueing, and with much. */
  private static final double LARGEST_PROBE = 0.25;

  private static final double SMALLEST_PROBE = 0.03;

  /** The share of the error budget that rates above the proven one may spend. */
  private static final double PROBE_BUDGET = 0.1;

  /** Harm is unexpected above this many times the expected share at a slightly higher rate. */
  private static final double TOLERATED = 3;

  private static final double SLIGHTLY = 1.03;

  /** Standard deviations from which harm is no chance. */
  static final double SIGNIFICANT = 3;

  /** Below this share of the capacity, no request is bad for lack of replicas. */
  private static final double AMPLE = 0.75;

  /** Response times that differ by this factor at the same rate are those of another release. */
  private static final double OTHER_RELEASE = 1.2;

  private static final int FASTER_SECONDS = 600;

  /** Without a latency, answers are slow if their mean is this many times the unloaded one. */
  private static final double FAR = 3;

  private static final double LARGE_DROP = 0.9;
  private static final int DAY_SECONDS = 86_400;

  private RateHistogram seen = new RateHistogram();
  private Background background = Background.NONE;
  private Optional<Trial> trial = Optional.empty();
  private TrialBackoff backoff = TrialBackoff.NONE;
  private Capacity.Drop drop = new Capacity.Drop(0, 0, false);

  /** Requests per second of one replica; 0 until the first sample. */
  private double capacity;

  /** The latency and the weight of a slow request that the histogram was counted with. */
  private double latencySeconds;

  private double slowWeight;

  /** Unexpected bad requests of the last samples, and their variance: a CUSUM. */
  private double unexpected;

  private double variance;
  private double probeLoss;
  private long fasterSeconds;

  /**
   * The circumstances of a sample.
   *
   * @param usualSeconds the usual response time of the last days
   * @param waitingSeconds the response time now, without those that no queue explains
   * @param patienceSeconds time in which more replicas must end a harm
   * @param mayProbe whether some of the error budget is left, and a harm would be seen
   */
  public record Conditions(
      Objective objective,
      double usualSeconds,
      double waitingSeconds,
      int patienceSeconds,
      boolean mayProbe) {}

  /** Returns a learner that knows the same. */
  public CapacityLearner copy() {
    CapacityLearner copy = new CapacityLearner();
    copy.seen = seen.copy();
    copy.background = background;
    copy.trial = trial.map(Trial::copy);
    copy.drop = drop;
    copy.backoff = backoff;
    copy.capacity = capacity;
    copy.latencySeconds = latencySeconds;
    copy.slowWeight = slowWeight;
    copy.unexpected = unexpected;
    copy.variance = variance;
    copy.probeLoss = probeLoss;
    copy.fasterSeconds = fasterSeconds;
    return copy;
  }

  void exchange(Checkpoint state) {
    capacity = state.number("capacity", capacity);
    latencySeconds = state.number("latency_seconds", latencySeconds);
    slowWeight = state.number("slow_weight", slowWeight);
    probeLoss = state.number("probe_loss", probeLoss);
    drop =
        new Capacity.Drop(
            state.whole("drop.at", drop.epochSecond()),
            state.number("drop.before", drop.before()),
            state.flag("drop.release", drop.release()));
    backoff = backoff.exchange(state.part("backoff"));
    background = background.exchange(state.part("background"));
    Trial open = trial.map(Trial::copy).orElseGet(() -> new Trial(Harm.NONE, 0, 0));
    open.exchange(state.part("trial"));
    trial = Optional.of(open).filter(saved -> saved.harm().replicas() > 0);
    seen.exchange(state.part("histogram"));
  }

  /** Returns the capacity as it is saved; 0 if there is none yet. */
  double saved() {
    return capacity;
  }

  /** Begins with a guess, requests per second. */
  public void assume(double requestsPerSecond) {
    capacity = requestsPerSecond;
    seen.center(capacity);
  }

  /** Begins with what a history has shown, unless harm was seen since. */
  public void recall(LatencyCapacity earlier, Objective objective) {
    adopt(objective);
    if (trial.isEmpty() && !curve(objective).hasLimit()) {
      double rate = earlier.requestsPerSecond();
      double first =
          Double.isFinite(objective.ceiling()) ? objective.ceiling() : Math.max(capacity, rate);
      assume(earlier.isLimit() ? rate : first);
      double requests = 10 * objective.proofRequests();
      seen.add(rate, requests, 0, 0);
      if (earlier.isLimit()) {
        seen.add(
            rate * (1 + 2 * SMALLEST_PROBE),
            requests,
            requests * Math.min(1, 10 * objective.allowed()),
            0);
      }
    }
  }

  /** Bad requests of other objectives say nothing about these. */
  private void adopt(Objective objective) {
    double latency = objective.latency().map(LatencyObjective::seconds).orElse(0.0);
    double weight = latency > 0 ? objective.slowWeight() : 0;
    if ((float) latency != (float) latencySeconds || (float) weight != (float) slowWeight) {
      seen.clearFrom(0);
      background = Background.NONE;
      trial = Optional.empty();
    }
    latencySeconds = latency;
    slowWeight = weight;
  }

  private HarmCurve curve(Objective objective) {
    return new HarmCurve(seen, objective, Math.min(objective.allowed(), background.share()));
  }

  /**
   * Makes the first guess if there is none: the typed capacity, or else the one that keeps the
   * count.
   */
  public void begin(Sample sample, Objective objective) {
    adopt(objective);
    if (capacity == 0) {
      assume(
          Double.isFinite(objective.ceiling())
              ? objective.ceiling()
              : sample.leastRate() / FIRST_UTILIZATION);
    }
  }

  /**
   * Ends a trial and a verdict whose time is over, whether requests come or not.
   *
   * @param verdictSeconds time from the start of replicas until a request can judge them
   * @return the bad requests of such a trial, if its replicas had more load than their capacity
   */
  public double expire(long epochSecond, long verdictSeconds) {
    background = background.at(epochSecond);
    Optional<Trial> overdue = trial.filter(open -> open.isOverdue(epochSecond, verdictSeconds));
    if (overdue.isEmpty()) {
      return 0;
    }
    trial = Optional.empty();
    backoff = backoff.after(overdue.get(), epochSecond);
    return overdue.get().harm().rate() > capacity ? overdue.get().lost() : 0;
  }

  /** Ends a trial without a lesson, because its harm was none. */
  public void cancelTrial() {
    trial = Optional.empty();
    unexpected = 0;
  }

  /**
   * Returns the capacity to plan with until there is a sample: the typed one, or else one that
   * keeps the count.
   */
  public Capacity guess(double replicaRate, Conditions conditions) {
    CapacityLearner first = new CapacityLearner();
    double ceiling = conditions.objective().ceiling();
    first.assume(
        Double.isFinite(ceiling)
            ? ceiling
            : Math.max(replicaRate / FIRST_UTILIZATION, IN_PROGRESS / conditions.usualSeconds()));
    return first.capacity(conditions, 0).orElseThrow();
  }

  /** Learns from a sample, and returns the requests that replicas were lacking for. */
  public double observe(Sample counted, Conditions conditions) {
    Objective objective = conditions.objective();
    begin(counted, objective);
    Sample sample =
        objective.latency().isPresent()
            ? counted
            : counted.withSlowShare(isFarSlower(counted, conditions) ? 1 : 0);
    seen.fade(sample.seconds());
    probeLoss *= Math.exp(-(double) sample.seconds() / (objective.windowDays() * DAY_SECONDS));
    double lost =
        trial.isPresent() ? judge(trial.get(), sample, conditions) : learn(sample, conditions);
    follow(sample, conditions);
    return lost;
  }

  /** The usual response time follows a queue that grows slowly, so it counts only half. */
  private double unloadedSeconds(Conditions conditions) {
    double unloaded = seen.unloadedSeconds();
    return unloaded > 0
        ? Math.max(unloaded, conditions.usualSeconds() / 2)
        : conditions.usualSeconds();
  }

  /** At a replica that is nearly idle no request waits, however much its response time varies. */
  private boolean isFarSlower(Sample sample, Conditions conditions) {
    double seconds = Math.min(sample.responseSeconds(), conditions.waitingSeconds());
    return seconds > FAR * unloadedSeconds(conditions) && sample.rate() * seconds >= IN_PROGRESS;
  }

  /** Returns the lost requests. */
  private double learn(Sample sample, Conditions conditions) {
    Objective objective = conditions.objective();
    HarmCurve curve = curve(objective);
    double share = sample.badShare(objective) - background.share();
    Harm harm = Harm.of(sample, share);
    double planned = planned(curve, conditions);
    if (backoff.lasts(sample.endEpochSecond())) {
      return sample.rate() > planned ? harm.lost(objective) : 0;
    }
    double expected = curve.at(SLIGHTLY * sample.rate(), planned);
    boolean probing =
        curve.proven() > 0 && !curve.hasLimit() && sample.rate() > SLIGHTLY * curve.proven();
    // Nothing explains a harm until some rate has done none.
    double explained = curve.proven() > 0 || curve.hasLimit() ? TOLERATED * expected : 0;
    double tolerated = objective.allowed() + background.share() + explained;
    unexpected = Math.max(0, unexpected + (share - tolerated) * sample.requests());
    variance = unexpected > 0 ? variance + sample.variance(objective) : 0;
    if (background.wasTried(sample, objective)) {
      unexpected = 0;
    } else if (unexpected > SIGNIFICANT * Math.sqrt(variance) && share > tolerated) {
      trial =
          Optional.of(
              new Trial(harm, sample.endEpochSecond() - sample.seconds(), harm.lost(objective)));
      unexpected = 0;
      return 0;
    }
    if (background.isHigh(objective)) {
      background = background.after(sample, objective);
      return sample.rate() > planned
          ? Math.min(harm.lost(objective), expected * sample.requests())
          : 0;
    }
    if (sample.rate() < AMPLE * planned) {
      background = background.after(sample, objective);
    }
    count(sample, share, curve, objective);
    double lost = sample.rate() < AMPLE * planned ? 0 : harm.lost(objective);
    probeLoss += probing ? lost : 0;
    return lost;
  }

  /** Adds a sample to the histogram, or takes it for a sign that the histogram is out of date. */
  private void count(Sample sample, double share, HarmCurve curve, Objective objective) {
    boolean harmless = share <= objective.allowed();
    int bucket = seen.bucket(sample.leastRate());
    double usual = seen.responseSeconds(bucket);
    if (usual > 0 && sample.responseSeconds() > 0 && sample.isExact()) {
      boolean faster = harmless && sample.responseSeconds() * OTHER_RELEASE < usual;
      fasterSeconds = faster ? fasterSeconds + sample.seconds() : 0;
    }
    if (fasterSeconds >= FASTER_SECONDS) {
      seen.clearFrom(0);
      fasterSeconds = 0;
    } else if (harmless
        && curve.hasLimit()
        && curve.at(sample.leastRate() / SLIGHTLY, capacity)
            > Math.min(0.5, 50 * objective.allowed())
        && sample.requests() >= objective.proofRequests()) {
      seen.clearFrom(seen.bucket(curve.limit()));
    }
    if (fasterSeconds == 0 && (sample.isExact() || share <= 0)) {
      seen.add(
          sample.leastRate(),
          sample.requests(),
          share * sample.requests(),
          sample.responseSeconds());
    }
  }

  /** Returns the requests that the trial has shown to be lost. */
  private double judge(Trial open, Sample sample, Conditions conditions) {
    Objective objective = conditions.objective();
    Harm now = Harm.of(sample, sample.badShare(objective) - background.share());
    Trial.Verdict verdict = open.judge(sample, now, objective, conditions.patienceSeconds());
    trial = trial.filter(still -> verdict == Trial.Verdict.OPEN);
    Harm harm = open.harm();
    if (verdict == Trial.Verdict.HELPED
        || (verdict == Trial.Verdict.PASSED && isLasting(harm, now, objective))) {
      confirm(
          open,
          harm,
          new Harm(
              sample.leastRate(),
              sample.most(),
              now.requests(),
              now.share(),
              0,
              now.responseSeconds()),
          objective);
      drop =
          drop.epochSecond() == open.sinceEpochSecond()
              ? new Capacity.Drop(drop.epochSecond(), drop.before(), sample.released())
              : drop;
      return open.lost();
    }
    if (verdict == Trial.Verdict.IN_VAIN) {
      background = Background.shownBy(sample, objective);
      Harm enough =
          new Harm(harm.rate(), harm.replicas(), harm.requests(), 0, 0, harm.responseSeconds());
      open.lessened().ifPresent(earlier -> confirm(open, earlier, enough, objective));
      return open.lessened()
          .map(earlier -> (earlier.share() - harm.share()) * earlier.requests())
          .filter(lost -> lost > 0)
          .orElse(0.0);
    }
    return 0;
  }

  /**
   * A harm that ended with its load will come again, if replicas are still slower or were never
   * proven.
   */
  private boolean isLasting(Harm harm, Harm now, Objective objective) {
    double usual = Math.max(seen.responseSeconds(seen.bucket(now.rate())), seen.unloadedSeconds());
    return now.rate() * SLIGHTLY < harm.rate()
        && (curve(objective).proven() < harm.rate()
            || (usual > 0 && now.responseSeconds() > OTHER_RELEASE * usual));
  }

  /** Takes a harm for a lack of replicas. Requests that had none at its rate are out of date. */
  private void confirm(Trial ended, Harm harm, Harm relieved, Objective objective) {
    double before = capacity;
    boolean contradicted = curve(objective).proven() > harm.rate();
    if (contradicted) {
      seen.clearFrom(0);
    }
    capacity = Math.min(capacity, harm.rate());
    seen.center(capacity);
    double requests = Math.max(harm.requests(), 25 / harm.share());
    seen.add(harm.rate(), requests, requests * harm.share(), harm.responseSeconds());
    double rate = Math.min(harm.rate() / SLIGHTLY, Math.max(relieved.rate(), seen.rate(0)));
    seen.add(
        rate,
        Math.max(relieved.requests(), 2 * objective.proofRequests()),
        relieved.share() * relieved.requests(),
        relieved.responseSeconds());
    HarmCurve curve = curve(objective);
    if (contradicted && curve.hasLimit() && curve.limit() < LARGE_DROP * before) {
      drop = new Capacity.Drop(ended.sinceEpochSecond(), before, false);
    }
  }

  /** Moves the capacity towards what the histogram allows. */
  private void follow(Sample sample, Conditions conditions) {
    Objective objective = conditions.objective();
    HarmCurve curve = curve(objective);
    double probeBudget =
        PROBE_BUDGET
            * objective.allowed()
            * sample.requestsPerSecond()
            * objective.windowDays()
            * DAY_SECONDS;
    double goal;
    if (curve.hasLimit()) {
      goal = curve.limit();
    } else {
      goal =
          Math.max(
              capacity,
              curve.proven() * (1 + (probeLoss < probeBudget ? probe(curve, conditions) : 0)));
    }
    boolean mayRise = conditions.mayProbe() && trial.isEmpty() && !background.isHigh(objective);
    double rise = mayRise ? Math.min(LARGEST_RISE, RISE_PER_MINUTE * sample.seconds() / 60) : 0;
    capacity = Math.min(objective.ceiling(), Math.min(goal, capacity * (1 + rise)));
    seen.cover(capacity, curve.hasLimit() ? curve.harmful() : capacity);
  }

  /** A response time above the unloaded one warns that a replica is nearly full. */
  private double probe(HarmCurve curve, Conditions conditions) {
    double seconds = curve.proven() > 0 ? seen.responseSeconds(seen.bucket(curve.proven())) : 0;
    double calm = seconds > 0 ? Math.min(1, unloadedSeconds(conditions) / seconds) : 1;
    return Math.max(SMALLEST_PROBE, LARGEST_PROBE * calm * calm);
  }

  /** Replicas that are nearly idle say little, and no replica is added for a rate so low. */
  private double planned(HarmCurve curve, Conditions conditions) {
    double least = curve.hasLimit() ? 0 : IN_PROGRESS / conditions.usualSeconds();
    return Math.min(conditions.objective().ceiling(), Math.max(capacity, least));
  }

  /** Returns the capacity to plan with; empty before the first sample. */
  public Optional<Capacity> capacity(Conditions conditions, long epochSecond) {
    if (capacity == 0) {
      return Optional.empty();
    }
    HarmCurve curve = curve(conditions.objective());
    double planned = planned(curve, conditions);
    double ceiling = conditions.objective().ceiling();
    Capacity.Basis basis = curve.hasLimit() ? Capacity.Basis.LIMIT : Capacity.Basis.LOWER_BOUND;
    return Optional.of(
        new Capacity(
            planned,
            planned >= ceiling ? Capacity.Basis.TYPED : basis,
            Optional.of(drop)
                .filter(
                    last ->
                        epochSecond - last.epochSecond() < DAY_SECONDS
                            && planned < LARGE_DROP * last.before()),
            load ->
                load > 0
                    ? Math.max(curve.at(load * planned, planned), 1 - ceiling / (load * planned))
                    : 0,
            this::points));
  }

  private List<Capacity.Point> points() {
    return IntStream.range(0, RateHistogram.BUCKETS)
        .filter(at -> seen.requests(at) >= 1)
        .mapToObj(
            at ->
                new Capacity.Point(
                    seen.rate(at),
                    seen.requests(at),
                    Math.max(0, Math.min(1, seen.bad(at) / seen.requests(at))),
                    seen.responseSeconds(at)))
        .toList();
  }

  /** Returns the replicas that a trial wants at a load; 0 without a trial. */
  public int trialReplicas(double requestsPerSecond) {
    return trial.map(open -> open.replicas(requestsPerSecond)).orElse(0);
  }

  /** Returns the replicas that no evidence allows to remove at a load; 0 if the plan decides. */
  public int unprovenReplicas(double requestsPerSecond, Capacity planned, long epochSecond) {
    int unproven =
        planned.basis() == Capacity.Basis.LOWER_BOUND && planned.requestsPerSecond() > capacity
            ? (int) Math.ceil(requestsPerSecond / (FIRST_UTILIZATION * capacity) / SLIGHTLY)
            : 0;
    return Math.max(unproven, backoff.replicas(requestsPerSecond, epochSecond));
  }

  /**
   * Tells whether a trial has shown that more replicas do not help against a harm with this share
   * of errors.
   */
  public boolean wasTriedInVain(double failedShare, Objective objective) {
    return background.wasTried(failedShare, objective);
  }
}
