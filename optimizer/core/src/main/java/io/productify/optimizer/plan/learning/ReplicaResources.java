package io.productify.optimizer.plan.learning;

import io.productify.optimizer.forecast.ForecastTask;
import io.productify.optimizer.learn.capacity.CapacityLearner;
import io.productify.optimizer.learn.cpu.CpuWindow;
import io.productify.optimizer.learn.cpu.ExpensiveHours;
import io.productify.optimizer.learn.cpu.LearnedCpu;
import io.productify.optimizer.learn.cpu.Saturation;
import io.productify.optimizer.learn.outcomes.Interval;
import io.productify.optimizer.learn.outcomes.ServingReplicas;
import io.productify.optimizer.learn.outcomes.WindowMeans;
import io.productify.optimizer.learn.resource.DemandEstimate;
import io.productify.optimizer.learn.resource.HiddenPool;
import io.productify.optimizer.learn.resource.LearnedDemands;
import io.productify.optimizer.learn.resource.MeasuredCapacity;
import io.productify.optimizer.learn.resource.Resource;
import io.productify.optimizer.learn.resource.Usage;
import io.productify.optimizer.learn.resource.Work;
import io.productify.optimizer.learn.trial.Trial;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.ResourceUse;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.source.Orchestrator;
import io.productify.optimizer.plan.engine.Fleet;
import io.productify.optimizer.plan.reason.CpuReason;
import io.productify.optimizer.plan.request.PlanningContext;
import io.productify.optimizer.plan.request.PlanningParameters;
import io.productify.optimizer.plan.safety.Floor;
import io.productify.optimizer.plan.safety.UtilizationGuard;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * Measures the CPU and the {@link Pools} of the replicas in one plan, beside their counted
 * requests.
 */
final class ReplicaResources {
  private static final String CPU = Resource.CPU;

  /** Rates show a new count within this time. */
  private static final int LAG_SECONDS = 45;

  /** For this time new replicas may be slow by themselves, and more of them would be too. */
  static final int COLD_SECONDS = 180;

  /** A request for a plan, with the history of its load. */
  record Asked(PlanningContext context, Fleet fleet, ForecastTask.Past past) {}

  /**
   * The requests that the resources are compared with.
   *
   * @param inflated whether many of them may take no work
   * @param unrelieved whether they are slow, and more replicas did not help
   * @param died whether a replica has just died
   */
  record Requests(
      MetricsWindow window,
      ResponseTimes times,
      NewestInterval newest,
      ServiceRequests kind,
      boolean inflated,
      boolean unrelieved,
      boolean died) {}

  private final Asked asked;
  private final ScaleUps scaleUps;
  private final PlanningParameters parameters;
  private final ResourceReadings series;
  private final Requests requests;
  private final CpuWindow cpu;
  private final Pools pools;
  private final List<ResourceUse> pooled;
  private final long end;
  private final LearnedCpu before;
  private final boolean isPoolHidden;
  private final boolean isFlat;
  private final Saturation.Snapshot fullest;
  private final Saturation saturation;
  private final LearnedDemands demands;

  ReplicaResources(Asked asked, Learned learned, ResourceReadings series, Requests requests) {
    PlanningContext context = asked.context;
    this.asked = asked;
    this.scaleUps = new ScaleUps(context, asked.fleet, learned.safety());
    this.parameters = context.parameters();
    this.series = series;
    this.requests = requests;
    this.end = requests.window.grid().endEpochSecond();
    TimeGrid now = TimeGrid.endingAt(context.now(), context.horizon().stepSeconds(), 1);
    this.cpu =
        new CpuWindow(
            series.cpu().orElseGet(() -> new MetricsWindow(now, Map.of())),
            asked.fleet.running(),
            context.startupSeconds());
    this.pools =
        new Pools(
            requests.window,
            series.exported(),
            parameters.concurrencyPerReplica(),
            since(LAG_SECONDS).fewest(),
            requests.kind.seesWaiting());
    this.pooled =
        requests.kind.findsCapacity()
            ? pools.all().stream().filter(pool -> used(pool) >= 0).toList()
            : List.of();
    this.before = learned.cpu();
    // A pool whose series are missing for some minutes is still known.
    this.isPoolHidden =
        !requests.kind.seesWaiting()
            && pooled.stream().noneMatch(ResourceUse::holdsRequests)
            && learned.demands().of(Pools.WORKERS).demand().isEmpty();
    InferredUse inferred = new InferredUse(requests, asked.fleet.running(), wasFull());
    Optional<HiddenPool> hidden = isPoolHidden ? Optional.of(inferred.pool()) : Optional.empty();
    this.isFlat = hidden.filter(pool -> pool.isSaturated(asked.fleet.running())).isPresent();
    this.fullest =
        fullest(
            hidden
                .map(pool -> learned.capacity().fullWorkers(pool.noise()))
                .map(full ->
                    Math.max(isFlat ? 1 : 0, inferred.ofThePool(full, since(LAG_SECONDS).most())))
                .or(() ->
                    requests.kind.countsErrors()
                        ? Optional.empty()
                        : Optional.of(inferred.byResponseTime())));
    double answers =
        interval().map(each -> each.requests() - each.bad()).orElse(times().requestsPerSecond());
    Saturation known =
        requests.died
            ? before.saturation().with(before.saturation().test().afterADeath(scaleUps.allowance()))
            : before.saturation();
    this.saturation = known.after(fullest, situation(scaleUps, answers));
    this.demands =
        learned
            .demands()
            .after(
                Stream.concat(
                        cpu.warmCores().stream().mapToObj(any -> ofCpu(learned.demands().of(CPU))),
                        pooled.stream()
                            .map(each -> ofPool(each, learned.demands().of(Pools.keyOf(each)))))
                    .toList(),
                end);
  }

  static Saturation.Situation situation(ScaleUps scaleUps, double work) {
    return new Saturation.Situation(
        work, scaleUps.allowance(), Trial.SETTLING_SECONDS + scaleUps.context().startupSeconds());
  }

  private ResponseTimes times() {
    return requests.times;
  }

  private Optional<Interval> interval() {
    return requests.newest.requests();
  }

  private ServingReplicas since(int seconds) {
    return requests.newest.intervals().serving().since(end - seconds);
  }

  /**
   * A proxy sees the queue of a full pool, so only that of the replicas' own counter is watched.
   */
  private Saturation.Snapshot fullest(Optional<Double> inferredShare) {
    return Stream.concat(
            pooled.stream()
                .filter(any -> !requests.kind.seesWaiting())
                .map(pool -> use(pool.name(), lasting(pool))),
            inferredShare.stream().map(share -> use("busy workers", share)))
        .reduce(scaleUps.use(cpu), (one, other) -> other.share() >= one.share() ? other : one);
  }

  private Saturation.Snapshot use(String resource, double share) {
    return new Saturation.Snapshot(resource, end, since(LAG_SECONDS).fewest(), share, 0);
  }

  /** Tells whether requests may wait in front of a pool whose size is not known. */
  boolean isPoolHidden() {
    return isPoolHidden;
  }

  /** Lets the learner follow the test against a full resource. */
  void tell(CapacityLearner learner) {
    if (saturation.test().isOpen() && !before.saturation().test().isOpen()) {
      learner.clearVerdict(end);
    }
    learner.follow(
        saturation.test().trial(),
        isFlat,
        interval().map(Interval::reading).orElse(Trial.Reading.NONE).throughput());
  }

  /**
   * Returns the lowest utilization that the newest points and counts allow; 0 if a point is
   * missing. If the pool was full before, it is the highest: a request counts when it ends, and
   * those that wait for a database end in waves.
   */
  private double lasting(ResourceUse pool) {
    boolean wasFull = wasFull();
    int replicas =
        wasFull
            ? since(LAG_SECONDS).fewest()
            : Math.max(asked.fleet.running(), since(LAG_SECONDS).most());
    DoubleStream points =
        Arrays.stream(newest(pool.busy(), wasFull ? 2 * LAG_SECONDS : LAG_SECONDS));
    double share =
        (wasFull ? points.max() : points.min()).orElse(0)
            * since(LAG_SECONDS).fewest()
            / Math.max(1, replicas)
            / pool.limit();
    return share > 0 ? share : 0;
  }

  private boolean wasFull() {
    return before.saturation().test().isOpen() || before.saturation().test().isPaused(end);
  }

  private double[] newest(double[] points, int seconds) {
    int length = Math.max(1, seconds / requests.window.grid().stepSeconds());
    return Arrays.copyOfRange(points, Math.max(0, points.length - length), points.length);
  }

  private double mean(double[] points, int seconds) {
    return Arrays.stream(newest(points, seconds))
        .filter(each -> each >= 0)
        .average()
        .orElse(Double.NaN);
  }

  private DemandEstimate ofCpu(DemandEstimate known) {
    if (cpu.isFull()) {
      return saturation.test().isPaused(end) ? known.asUsual() : known.fullAt(end);
    }
    return measured(known, cpu.steadyCores(), true);
  }

  private DemandEstimate ofPool(ResourceUse pool, DemandEstimate known) {
    boolean full = lasting(pool) >= Resource.FULL;
    if (requests.unrelieved || (full && saturation.test().isPaused(end))) {
      return known.asUsual();
    }
    ServingReplicas serving = requests.newest.intervals().serving();
    boolean warm =
        serving.startedShare(asked.fleet.running(), end, COLD_SECONDS) == 0
            && !serving.wereRolledOut(end, COLD_SECONDS);
    return full ? known.fullAt(end) : measured(known, pool.busy(), warm);
  }

  /** Adds the newest interval, if the same replicas have done all of its work. */
  private DemandEstimate measured(DemandEstimate known, double[] useOfOne, boolean warm) {
    return interval()
        .filter(each -> warm && !requests.inflated && each.most() > 0 && each.load() > 0)
        .filter(each -> isSteady(since(each.seconds() + LAG_SECONDS)))
        .map(each ->
            new Usage(
                each.seconds(),
                each.seconds() * each.load(),
                each.seconds() * each.most() * mean(useOfOne, each.seconds()),
                each.seconds() * each.load() * each.responseSeconds()))
        .filter(usage -> usage.use() >= 0)
        .map(known::after)
        .orElse(known);
  }

  private boolean isSteady(ServingReplicas serving) {
    return serving.fewest() == asked.fleet.running() && serving.most() == asked.fleet.running();
  }

  private double used(ResourceUse pool) {
    return mean(pool.busy(), Trial.SETTLING_SECONDS);
  }

  private ResourceLimits limits() {
    return new ResourceLimits(
        parameters,
        demands,
        new ResourceLimits.Cpu(cpu, request(), saturation.limit(cpu)),
        times().baselineSeconds(),
        requests.kind.seesWaiting());
  }

  MeasuredCapacity capacity() {
    ResourceLimits limits = limits();
    return new MeasuredCapacity(
        Stream.concat(
                limits.ofCpu().stream(),
                pooled.stream()
                    .flatMap(pool -> limits.of(pool, used(pool), pools.imbalance()).stream()))
            .toList(),
        times().requestsPerSecond(),
        limits.earlierTarget(),
        demands.fullEpochSecond(),
        new Work(
            0,
            demands.of(CPU).steadyPerRequest(),
            demands.of(Pools.WORKERS).steadyPerRequest(),
            request() > 0 ? 1 / request() : 0),
        requests.kind.seesWaiting() ? openSeconds() : 0);
  }

  /**
   * A stream adds its whole life to the response time when it closes, which only a long mean shows.
   */
  private double openSeconds() {
    return new WindowMeans(requests.window).of(Series.RESPONSE_TIME, Integer.MAX_VALUE);
  }

  /**
   * Returns the measurements for the {@link UtilizationGuard}.
   *
   * @param allowedRate the requests per second that a replica may be given
   * @param trying whether another scale-up test is open
   */
  UtilizationGuard.Reading reading(double load, double allowedRate, boolean trying) {
    double limit = saturation.limit(cpu);
    double ceiling =
        limits()
            .ofCpu()
            .map(each -> each.ceiling() * each.limit())
            .orElse(cpu.highestShare() * limit);
    Stream<UtilizationGuard.Use> ofCpu =
        cpu.warmCores().stream()
            .mapToObj(cores ->
                new UtilizationGuard.Use(
                    CPU, cores, cpu.lastingCores(), useAt(allowedRate, CPU), ceiling, limit));
    Stream<UtilizationGuard.Use> ofPools =
        pooled.stream()
            .map(pool ->
                new UtilizationGuard.Use(
                    pool.name(),
                    used(pool),
                    lasting(pool) * pool.limit(),
                    useAt(allowedRate, Pools.keyOf(pool)),
                    Resource.HIGHEST_UTILIZATION * pool.limit(),
                    pool.limit()));
    return new UtilizationGuard.Reading(
        load,
        allowedRate,
        Stream.concat(ofCpu, ofPools).toList(),
        scaleUps.tests(saturation, trying, requests.unrelieved));
  }

  /** Returns the use of a resource by one replica at a rate; infinite until its demand is known. */
  private double useAt(double rate, String resource) {
    return demands
        .of(resource)
        .demand()
        .map(demand ->
            rate * demand.perRequest() + demand.fixed() / Math.max(1, asked.fleet.running()))
        .orElse(Double.POSITIVE_INFINITY);
  }

  private double request() {
    return cpu.request(asked.context.request().reported().allocation()).orElse(0.0);
  }

  /** Returns the CPU of a request, as a multiple of the usual one; 1 unless it is clearly more. */
  double cpuFactor() {
    return demands.of(CPU).rise();
  }

  /**
   * Returns the replicas for expensive requests that are due; else 0.
   *
   * @param usualRate the usual requests per second that a replica is known to serve well
   */
  int expensiveReplicas(double usualRate) {
    PlanningContext context = asked.context;
    int ahead =
        Trial.SETTLING_SECONDS
            + context.startupSeconds()
            + context.time().plannedSeconds()
            + context.request().reported().orderIntervalSeconds();
    DemandEstimate estimate = demands.of(CPU);
    double coresEach =
        Math.min(
            usualRate * estimate.usualPerRequest(),
            Resource.HIGHEST_UTILIZATION * saturation.limit(cpu));
    return estimate
        .demand()
        .filter(any -> coresEach > 0)
        .map(demand -> new ExpensiveHours(asked.past, series.cpuHistory(), demand.fixed()))
        .map(hours -> hours.replicas(context.now().getEpochSecond(), ahead, coresEach))
        .orElse(0);
  }

  /** Returns the fewest replicas that leave room in each container, also in a sidecar. */
  int lowestProbe() {
    return saturation.test().isPaused(end)
        ? 0
        : (int) Math.ceil(asked.fleet.running() * cpu.limitShare() / cpu.highestShare());
  }

  /** Returns the round against a full resource if it has made things worse, and else another. */
  Trial worseOr(Trial other) {
    boolean collapsed = interval().filter(each -> Trial.mostFail(each.badShare())).isPresent();
    return saturation.test().trial().madeItWorse() && !collapsed
        ? saturation.test().trial()
        : other;
  }

  /** Tells whether replicas may count fewer requests than come. */
  boolean hidesRequests() {
    return !requests.kind.seesWaiting() && saturation.hidesLoad(fullest);
  }

  /** Returns a state with what was learned of the resources. */
  Learned addedTo(Learned learned) {
    return learned.with(new LearnedCpu(0, 0, 0, saturation)).with(demands);
  }

  /** Tells whether the series of a resource are missing. */
  boolean areInDoubt() {
    return demands.areInDoubt(end);
  }

  List<Floor> floors() {
    int standing = asked.context.standing(asked.fleet);
    return List.of(
        Floor.ofAFullResource(
            Math.max(hidesRequests() ? standing : 0, scaleUps.floor(saturation.test().replicas())),
            fullest.limit()),
        Floor.ofUnmeasuredUse(areInDoubt() ? standing : 0));
  }

  Stream<String> unusedSettings() {
    return limits()
        .unusedSettings(pools.workers().isPresent())
        .filter(any -> times().requestsPerSecond() > 0);
  }

  /** Returns its remarks for an operator. */
  Stream<String> sentences() {
    return Stream.of(
            cpu.warmCores().stream()
                .mapToObj(cores ->
                    CpuReason.besideRequests(cores, unit(), cpu.usable(request()), cpuFactor()))
                .findAny(),
            CpuReason.ofTheBusiest(cpu),
            saturation.remark(fullest).filter(_ -> requests.kind.countsErrors()))
        .flatMap(Optional::stream);
  }

  Optional<Incident> incident() {
    return Incident.of(saturation, fullest, Incident.cpuLimit(saturation.limit(cpu), unit()));
  }

  private String unit() {
    return Orchestrator.ofSource(asked.context.request().check().source()).cpuUnit();
  }
}
