package io.productify.optimizer.plan.learning;

import io.productify.optimizer.forecast.ForecastTask;
import io.productify.optimizer.learn.capacity.CapacityLearner;
import io.productify.optimizer.learn.cpu.CpuWindow;
import io.productify.optimizer.learn.cpu.ExpensiveHours;
import io.productify.optimizer.learn.cpu.LearnedCpu;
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
import io.productify.optimizer.learn.trial.ScaleUpTest;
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
import io.productify.optimizer.plan.safety.UtilizationGuard;
import io.productify.optimizer.plan.safety.UtilizationGuard.OtherTest;
import io.productify.optimizer.plan.safety.UtilizationGuard.Use;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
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
  private final UtilizationGuard before;
  private final boolean isPoolHidden;
  private final boolean isFlat;
  private final UtilizationGuard.Reading reading;
  private final UtilizationGuard guard;
  private final LearnedCpu learnedCpu;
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
    this.before = learned.safety().utilization();
    // A pool whose series are missing for some minutes is still known.
    this.isPoolHidden =
        !requests.kind.seesWaiting()
            && pooled.stream().noneMatch(ResourceUse::holdsRequests)
            && learned.demands().of(Pools.WORKERS).demand().isEmpty();
    InferredUse inferred = new InferredUse(requests, asked.fleet.running(), wasFull());
    Optional<HiddenPool> hidden = isPoolHidden ? Optional.of(inferred.pool()) : Optional.empty();
    this.isFlat = hidden.filter(pool -> pool.isSaturated(asked.fleet.running())).isPresent();
    Optional<Double> inferredShare =
        hidden
            .map(pool -> learned.capacity().fullWorkers(pool.noise()))
            .map(full ->
                Math.max(isFlat ? 1 : 0, inferred.ofThePool(full, since(LAG_SECONDS).most())))
            .or(() ->
                requests.kind.countsErrors()
                    ? Optional.empty()
                    : Optional.of(inferred.byResponseTime()));
    this.reading = reading(learned, inferredShare);
    this.guard =
        scaleUps.tested(requests.died ? before.afterADeath(scaleUps.allowance()) : before, reading);
    this.learnedCpu =
        learned.cpu().after(cpu, before.againstSaturation().trial(), saturation().trial());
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
   * A proxy sees the queue of a full pool, so only that of the replicas' own counter hides a load.
   */
  private UtilizationGuard.Reading reading(Learned learned, Optional<Double> inferredShare) {
    double limit = learned.cpu().fullCores(cpu);
    double ceiling =
        limits(learned.demands(), limit)
            .ofCpu()
            .map(each -> each.ceiling() * each.limit())
            .orElse(cpu.highestShare() * limit);
    int replicas = since(LAG_SECONDS).fewest();
    List<Use> uses = new ArrayList<>(List.of(scaleUps.use(cpu, ceiling, limit)));
    for (ResourceUse pool : pooled) {
      uses.add(
          new Use(
              pool.name(),
              replicas,
              used(pool),
              lasting(pool) * pool.limit(),
              Resource.HIGHEST_UTILIZATION * pool.limit(),
              pool.limit(),
              requests.kind.seesWaiting() ? 0 : lasting(pool)));
    }
    inferredShare.ifPresent(share -> uses.add(Use.ofAShare("busy workers", replicas, share)));
    OtherTest ended = requests.unrelieved ? OtherTest.INEFFECTIVE : OtherTest.NONE;
    return new UtilizationGuard.Reading(
        end,
        uses,
        interval().map(each -> each.requests() - each.bad()).orElse(times().requestsPerSecond()),
        learned.capacity().isTrying() ? OtherTest.OPEN : ended);
  }

  private ScaleUpTest saturation() {
    return guard.againstSaturation();
  }

  /** Tells whether requests may wait in front of a pool whose size is not known. */
  boolean isPoolHidden() {
    return isPoolHidden;
  }

  /** Lets the learner follow the test against a full resource. */
  void tell(CapacityLearner learner) {
    if (saturation().isOpen() && !before.againstSaturation().isOpen()) {
      learner.clearVerdict(end);
    }
    learner.follow(
        saturation().trial(),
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
    return before.againstSaturation().isOpen() || before.againstSaturation().isPaused(end);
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
      return saturation().isPaused(end) ? known.asUsual() : known.fullAt(end);
    }
    return measured(known, cpu.steadyCores(), true);
  }

  private DemandEstimate ofPool(ResourceUse pool, DemandEstimate known) {
    boolean full = lasting(pool) >= Resource.FULL;
    if (requests.unrelieved || (full && saturation().isPaused(end))) {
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
    return limits(demands, learnedCpu.fullCores(cpu));
  }

  private ResourceLimits limits(LearnedDemands known, double fullCores) {
    return new ResourceLimits(
        parameters,
        known,
        new ResourceLimits.Cpu(cpu, request(), fullCores),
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
   * Adds the floors of the {@link UtilizationGuard} to a lesson.
   *
   * @param allowedRate the requests per second that a replica may be given
   */
  Lesson checked(Lesson lesson, double load, double allowedRate) {
    Map<String, String> keys =
        pooled.stream().collect(Collectors.toMap(ResourceUse::name, Pools::keyOf, (one, _) -> one));
    return scaleUps.checked(
        lesson,
        guard,
        reading,
        new UtilizationGuard.Allowed(
            load, allowedRate, name -> useAt(allowedRate, keys.getOrDefault(name, name))));
  }

  /** Returns the use of a resource by one replica at a rate; infinite until its demand is known. */
  private double useAt(double rate, String resource) {
    return demands
        .of(resource)
        .demand()
        .map(demand -> rate * demand)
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
            Resource.HIGHEST_UTILIZATION * learnedCpu.fullCores(cpu));
    return estimate.demand().isPresent() && coresEach > 0
        ? new ExpensiveHours(asked.past, series.cpuHistory())
            .replicas(context.now().getEpochSecond(), ahead, coresEach)
        : 0;
  }

  /** Returns the fewest replicas that leave room in each container, also in a sidecar. */
  int lowestProbe() {
    return saturation().isPaused(end)
        ? 0
        : (int) Math.ceil(asked.fleet.running() * cpu.limitShare() / cpu.highestShare());
  }

  /** Returns the round against a full resource if it has made things worse, and else another. */
  Trial worseOr(Trial other) {
    boolean collapsed = interval().filter(each -> Trial.mostFail(each.badShare())).isPresent();
    return saturation().trial().madeItWorse() && !collapsed ? saturation().trial() : other;
  }

  /** Tells whether replicas may count fewer requests than come. */
  boolean hidesRequests() {
    return !requests.kind.seesWaiting() && guard.hidesLoad(reading);
  }

  /** Returns a state with what was learned of the resources. */
  Learned addedTo(Learned learned) {
    return learned.with(learnedCpu).with(demands);
  }

  /** Tells whether the series of a resource are missing. */
  boolean areInDoubt() {
    return demands.areInDoubt(end);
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
            Incident.remark(guard, reading).filter(_ -> requests.kind.countsErrors()))
        .flatMap(Optional::stream);
  }

  Optional<Incident> incident() {
    return Incident.of(guard, reading, learnedCpu.fullCores(cpu), unit());
  }

  private String unit() {
    return Orchestrator.ofSource(asked.context.request().check().source()).cpuUnit();
  }
}
