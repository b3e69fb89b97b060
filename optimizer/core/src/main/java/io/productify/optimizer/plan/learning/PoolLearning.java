package io.productify.optimizer.plan.learning;

import io.productify.optimizer.learn.capacity.Capacity;
import io.productify.optimizer.learn.capacity.Causes;
import io.productify.optimizer.learn.capacity.Objective;
import io.productify.optimizer.learn.capacity.Trial;
import io.productify.optimizer.learn.headroom.Measurement;
import io.productify.optimizer.learn.outcomes.Interval;
import io.productify.optimizer.learn.pool.PoolWindow;
import io.productify.optimizer.learn.pool.Served;
import io.productify.optimizer.learn.pool.ShownCapacity;
import io.productify.optimizer.learn.pool.trial.BadRequests;
import io.productify.optimizer.learn.pool.trial.FullPool;
import io.productify.optimizer.learn.pool.trial.LearnedPool;
import io.productify.optimizer.learn.resource.MeasuredCapacity;
import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.load.MetricsSource.MetricsReading;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Outcomes;
import io.productify.optimizer.load.Slowness;
import io.productify.optimizer.plan.engine.Fleet;
import io.productify.optimizer.plan.engine.Plan;
import io.productify.optimizer.plan.request.PlanningContext;
import io.productify.optimizer.plan.request.PlanningParameters;
import io.productify.optimizer.plan.safety.Floor;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Learns from requests that are counted inside the replicas, in one plan: adds their work to the
 * {@link ShownCapacity}, tries more replicas while they look full, and books the requests.
 */
final class PoolLearning {
  private static final int COLD_SECONDS = 180;

  /** A new replica may take this multiple of the usual time. */
  private static final double COLD_FACTOR = 7;

  private static final double TELLING_REQUESTS = 100;

  /** A replica that was just ordered stays unless the work is lower by this factor. */
  private static final double NOISE = 1.1;

  /**
   * All that was read.
   *
   * @param outcomes empty if they could not be read
   * @param history empty unless it has just come
   */
  record Read(
      MetricsReading reading,
      Optional<Outcomes> outcomes,
      ResponseTimes times,
      Optional<ShownCapacity> history,
      ResourceReadings resources) {}

  private final PlanningContext context;
  private final PlanningParameters parameters;
  private final Fleet fleet;
  private final Learned learned;
  private final LearnedPool known;
  private final Read read;
  private final NewestInterval newest;
  private final PoolReading work;
  private final PoolWindow window;
  private final Objective objective;
  private final ReplicaResources resources;
  private final MeasuredCapacity measured;
  private final Survival survival;
  private final ScaleUps scaleUps;

  private final double started;
  private final long end;

  PoolLearning(ReplicaResources.Asked asked, Learned learned, Read read) {
    MetricsWindow counted = read.reading.window();
    this.context = asked.context();
    this.parameters = context.parameters();
    this.fleet = asked.fleet();
    this.learned = learned;
    this.known = learned.pool();
    this.scaleUps = new ScaleUps(context, fleet, learned.safety());
    this.read = read;
    this.end = counted.grid().endEpochSecond();
    this.newest =
        NewestInterval.of(
            context,
            learned,
            new NewestInterval.Source(
                counted, read.outcomes, read.times.baselineSeconds(), COLD_SECONDS));
    this.work = new PoolReading(read, newest, fleet.running(), known.shown().seconds());
    this.window = work.window();

    this.started = work.startedShare(COLD_SECONDS);
    this.objective =
        new Objective(
            parameters.serviceLevel(),
            parameters.latency(),
            parameters.serviceLevelWindowDays(),
            read.times.capacity());
    this.survival =
        Survival.of(
            context, fleet, learned.safety(), new Survival.Read(counted, read.resources.cpu()));
    this.resources =
        new ReplicaResources(
            asked,
            learned,
            read.resources,
            new ReplicaResources.Requests(
                counted,
                read.times,
                newest,
                false,
                known.bad().last(),
                false,
                survival.hasADeathSince(learned.safety())));
    this.measured = resources.capacity();
  }

  Lesson lesson() {
    LearnedPool seen = seen();
    FullPool.Snapshot look = look(seen);
    boolean died = survival.hasADeathSince(learned.safety());
    LearnedPool next =
        (died ? seen.with(seen.full().afterADeath(look.allowed())) : seen).after(look);
    boolean full =
        look.sign().hidesRequests()
            || (next.full().sign().hidesRequests()
                && next.full().test().replicas() > fleet.running());
    boolean undecided =
        next.bad().seconds() > 0
            ? !next.bad().last() || next.full().test().replicas() > 0
            : next.full().test().replicas() > 0;
    double each = rate(next, next.shown().seconds());
    Lesson lesson =
        new Lesson(
                resources.addedTo(
                    learned.with(newest, undecided ? next : next.with(next.bad().booked()))),
                new PoolNeed(
                    Optional.of(capacity(next.shown(), each))
                        .filter(any -> parameters.learnsCapacity()),
                    look.sign().hidesRequests(),
                    window.load(60 * PoolWindow.MINUTES),
                    parameters.spareReplicas()),
                floors(next, full),
                (full ? DataQuality.SATURATED : DataQuality.COMPLETE)
                    .and(newest.staleness(read.reading.window())),
                Optional.of(measurement(next, undecided, each)),
                remarks(next, full))
            .with(survival);
    Trial own = next.full().test().trial();
    return scaleUps.addedTo(
        scaleUps.checked(
            lesson, resources.reading(window.load(60), each, next.full().test().isOpen())),
        resources.worseOr(own),
        look.reading(),
        look.sign().hidesRequests() && Trial.mostFail(look.badShare()));
  }

  /** Cold replicas are slow by themselves, and more of them would be too. */
  private double whenWarm(double seconds) {
    Served before = known.full().before();
    double warm =
        known.full().test().replicas() > 0 && before.rate() > 0
            ? before.workers() / before.rate()
            : 0;
    return Math.max(
        Math.min(Math.max(warm, known.shown().seconds()), seconds),
        seconds / (1 + (COLD_FACTOR - 1) * started));
  }

  /** Returns the response time to plan with. A few requests move it only a little. */
  private double seconds() {
    double last = known.shown().seconds();
    double now = window.seconds();
    if (!work.isTimed() || !(now > 0)) {
      return last > 0 ? last : ShownCapacity.UNTIMED_SECONDS;
    }
    double weight = Math.min(1, 60 * window.load(60) / TELLING_REQUESTS);
    return known.shown().isTimed() ? last + weight * (whenWarm(now) - last) : now;
  }

  /** Returns the state with the newest requests, and with the history. */
  private LearnedPool seen() {
    BadRequests bad =
        newest
            .requests()
            .map(seen -> parameters.refusalsAreOverload().orElse(true) ? seen : seen.withRefused(0))
            .filter(any -> newest.isPromised())
            .map(seen -> known.bad().after(seen, objective, started > 0))
            .orElse(known.bad());
    boolean late =
        newest
            .requests()
            .filter(seen -> objective.slowWeight() * seen.slowShare() > objective.allowed())
            .isPresent();
    ShownCapacity shown =
        known.shown().at(seconds()).aged(end).with(late ? Served.NONE : work.proven());
    Optional<ShownCapacity> history =
        read.history.filter(past -> !past.peaks().isEmpty() && (past.isTimed() || !work.isTimed()));
    boolean begins =
        !known.begun() && window.isLongEnough() && read.reading.window().quality().measuresLoad();
    if (history.isPresent()) {
      shown = shown.with(history.get());
    } else if (!known.begun()) {
      Served found = work.recent(shown.seconds());
      shown =
          shown.withUsual(
              new Served(
                  Math.max(found.rate(), shown.usual().rate()),
                  Math.max(found.workers(), shown.usual().workers())));
    }
    // Without response times nothing shows that the usual work had room.
    boolean mayBeFull =
        work.isTimed()
            ? work.hasABusyWorker() && window.areHeldBack()
            : !shown.isTimed() && !shown.peaks().isEmpty();
    return new LearnedPool(
        mayBeFull || survival.deaths().goOnSince(learned.safety().deaths())
            ? shown.withUsual(Served.NONE)
            : shown,
        known.begun() || begins || history.isPresent(),
        known.recalled() || read.history.isPresent(),
        known.full(),
        bad,
        known.cap());
  }

  /** A typed capacity counts as a peak at the usual response time. */
  private ShownCapacity withTyped(ShownCapacity shown) {
    double typed = objective.ceiling();
    return Double.isFinite(typed)
        ? shown.withTyped(typed, work.isTimed() ? read.times.baselineSeconds() : shown.seconds())
        : shown;
  }

  /** Returns the capacity that the user vouches for, until replicas were full below it; else 0. */
  private double stated(LearnedPool pool) {
    double stated =
        Double.isFinite(measured.statedCapacity())
            ? measured.statedCapacity()
            : Math.min(measured.highestCapacity(), measured.earlierCapacity());
    return pool.shown().bounded() ? 0 : stated;
  }

  private FullPool.Snapshot look(LearnedPool pool) {
    return new FullPool.Snapshot(
        end,
        sign(pool),
        work.fewest(),
        work.newest(),
        pool.bad().share(),
        PoolWindow.exceeds(window.loadOfMinute(0), window.loadOfMinute(1)),
        scaleUps.allowance(),
        COLD_SECONDS);
  }

  private FullPool.Sign sign(LearnedPool pool) {
    double resting = work.resting();
    if (resting > 0 && !pool.full().isSteadyAt(resting, end)) {
      return FullPool.Sign.RESTING;
    }
    boolean excused = !pool.full().test().isPaused(end);
    double busy = work.busy(excused ? whenWarm(work.seconds()) : work.seconds());
    double stated = Slowness.KNEE * stated(pool) * read.times.baselineSeconds();
    if (pool.begun()
        && busy >= Math.max(stated, withTyped(pool.shown()).fullWorkers(window.noise()))) {
      return FullPool.Sign.BUSY;
    }
    return pool.bad().last() ? FullPool.Sign.FAILING : FullPool.Sign.NONE;
  }

  /**
   * Returns the requests per second to plan for one replica. While more replicas do not help, it is
   * the rate that keeps the count.
   */
  private double rate(LearnedPool pool, double seconds) {
    double shown =
        Math.max(
            stated(pool),
            withTyped(pool.shown()).rate(seconds, PoolWindow.imbalance(read.reading.window())));
    // A single worker that is half busy needs no room below a typed capacity.
    double typed = Double.isFinite(objective.ceiling()) ? Slowness.MIN_IN_PROGRESS / seconds : 0;
    // The assumed response time may spare replicas, and never removes one.
    double guessed =
        pool.shown().isTimed()
            ? 0
            : Math.min(
                Slowness.MIN_IN_PROGRESS / read.times.baselineSeconds(),
                window.highestLoad() / Math.max(1, fleet.running()));
    double keeping =
        pool.full().test().isPaused(end)
            ? window.highestLoad() / pool.full().test().trial().from()
            : 0;
    return Math.min(
        Math.min(
            Math.min(objective.ceiling(), measured.highestCapacity()),
            Math.max(Math.max(shown, typed), Math.max(keeping, guessed))),
        Math.min(pool.cap().lifted(end), survival.deaths().cap().at(end)));
  }

  /** Returns the share of a load, given as a multiple of the capacity, that is above it. */
  private static double beyondCapacity(double load) {
    return Math.max(0, 1 - 1 / load);
  }

  private Capacity capacity(ShownCapacity shown, double each) {
    Capacity.Basis learnedAs =
        each >= survival.deaths().cap().at(end) ? Capacity.Basis.LIMIT : Capacity.Basis.LOWER_BOUND;
    return new Capacity(
        each,
        each >= objective.ceiling()
            ? Capacity.Basis.TYPED
            : measured.setting(each).isPresent() ? Capacity.Basis.MEASURED : learnedAs,
        false,
        measured,
        new Capacity.Evidence(
            newest.intervals().firstEpochSecond() > 0 ? newest.intervals().firstEpochSecond() : end,
            shown.peakRate(),
            work.isTimed() ? shown.seconds() : read.times.baselineSeconds()),
        Optional.empty(),
        PoolLearning::beyondCapacity,
        List::of);
  }

  /** The counted load falls when a pool shrinks, so no count follows it before that would show. */
  private List<Floor> floors(LearnedPool pool, boolean full) {
    int standing = context.standing(fleet);
    double slack = started > 0 || fleet.pending() > 0 ? NOISE : 1;
    int needed =
        IntStream.range(0, parameters.learnsCapacity() ? PoolWindow.MINUTES + 1 : 0)
            .filter(ago -> window.loadOfMinute(ago) > 0)
            .map(ago ->
                (int)
                    Math.ceil(
                        slack * window.loadOfMinute(ago) / rate(pool, window.secondsOfMinute(ago))))
            .max()
            .orElse(0);
    int held =
        pool.full().test().isPaused(end) ? pool.full().test().trial().from() : full ? standing : 0;
    int tried = Math.max(held, scaleUps.floor(pool.full().test().replicas()));
    boolean unjudged =
        !pool.begun() && Double.isInfinite(objective.ceiling()) && parameters.learnsCapacity();
    return Stream.concat(
            Stream.of(
                full || pool.full().sign().hidesRequests()
                    ? Floor.ofFullReplicas(tried)
                    : Floor.ofATrial(tried),
                Floor.ofTheProvenRate(unjudged ? standing : Math.min(standing, stepDown(pool))),
                Floor.ofRecentWork(Math.min(standing, needed))),
            resources.floors().stream())
        .toList();
  }

  /**
   * A stated limit is approached by a third of the replicas at a time, so that a full pool shows.
   */
  private int stepDown(LearnedPool pool) {
    int most = newest.intervals().serving().since(end - COLD_SECONDS).most();
    return stated(pool) > 0 ? 2 * most / 3 : 0;
  }

  private boolean isRateLimited(LearnedPool pool) {
    return !parameters.refusalsAreOverload().orElse(!pool.bad().areARateLimiters(end));
  }

  /** Unusual refusals wait for the end of their trial. */
  private Measurement measurement(LearnedPool pool, boolean undecided, double each) {
    BadRequests bad = pool.bad();
    boolean helped = known.full().test().replicas() > 0 && pool.full().test().trial().hasHelped();
    Causes causes =
        undecided
            ? Causes.NONE
            : new Causes(0, bad.refused(), helped ? bad.lost() : 0, 0, 0, false);
    Optional<Interval> judged =
        newest
            .requests()
            .map(seen -> isRateLimited(pool) || bad.seconds() > 0 ? seen.withRefused(0) : seen);
    boolean learns = parameters.learnsCapacity();
    return new Measurement(
        new Bookkeeping(
                context,
                read.reading.window(),
                newest,
                learned.intervals(),
                fleet.limits().ceiling())
            .of(judged, causes, learns ? each : objective.ceiling(), !isRateLimited(pool)),
        Optional.<DoubleUnaryOperator>of(PoolLearning::beyondCapacity).filter(any -> learns),
        false,
        capacity(pool.shown(), each).usedShare(),
        rate -> measured.withFixedUse(rate, each),
        parameters.latency());
  }

  private Lesson.Remarks remarks(LearnedPool pool, boolean full) {
    double limited = isRateLimited(pool) ? newest.requests().map(Interval::refused).orElse(0.0) : 0;
    Optional<String> bound =
        read.outcomes
            .flatMap(Outcomes::slow)
            .flatMap(slow -> parameters.latency().flatMap(slow::missingBound));
    return new Lesson.Remarks(
        note(pool, full),
        Stream.concat(
                Stream.concat(bound.stream(), resources.unusedSettings()),
                Stream.of(limited).filter(rate -> rate > 0).map(Symptoms::limiter))
            .toList(),
        read.reading.blindSpots(),
        limited,
        Incident.of(note(pool, full), () -> symptom(pool, full)).or(resources::incident));
  }

  private String symptom(LearnedPool pool, boolean full) {
    return (!full && pool.full().sign() == FullPool.Sign.FAILING) || !work.isTimed()
        ? new Symptoms(objective, read.times).of(newest.requests())
        : "a replica has %s busy workers"
            .formatted(
                ResponseTimes.twoDigits(
                    pool.full().test().replicas() > 0
                        ? pool.full().before().workers()
                        : work.newest().workers()));
  }

  private Optional<Plan.Note> note(LearnedPool pool, boolean full) {
    String symptom = symptom(pool, full);
    if (pool.full().test().replicas() > 0) {
      return Optional.of(
          Plan.Note.responseTime(
              "%s: trying whether %d replicas help"
                  .formatted(symptom, pool.full().test().replicas())));
    }
    return Optional.of(
            pool.full().test().isPaused(end)
                ? Plan.Note.noRelief(symptom + ", and more replicas did not help")
                : Plan.Note.responseTime(symptom + ", and more requests may be waiting"))
        .filter(any -> full);
  }
}
