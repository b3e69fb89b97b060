package io.productify.optimizer.plan.learning;

import io.productify.optimizer.forecast.MeasuredLoad;
import io.productify.optimizer.learn.capacity.StartupTime;
import io.productify.optimizer.learn.cpu.Ceiling;
import io.productify.optimizer.learn.cpu.CpuFigures;
import io.productify.optimizer.learn.cpu.CpuWindow;
import io.productify.optimizer.learn.cpu.IdleUse;
import io.productify.optimizer.learn.cpu.LearnedCpu;
import io.productify.optimizer.learn.cpu.Saturation;
import io.productify.optimizer.learn.resource.Resource;
import io.productify.optimizer.load.Allocation;
import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.load.MetricNames;
import io.productify.optimizer.load.MetricsSource.MetricsReading;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.source.Orchestrator;
import io.productify.optimizer.plan.demand.InvalidCapacityException;
import io.productify.optimizer.plan.engine.Fleet;
import io.productify.optimizer.plan.reason.CpuReason;
import io.productify.optimizer.plan.request.PlanningContext;
import io.productify.optimizer.plan.request.PlanningParameters;
import io.productify.optimizer.plan.safety.Floor;
import io.productify.optimizer.plan.safety.UtilizationGuard;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * The CPU that the replicas use. No request is seen, so there are no probes: a replica serves the
 * work between its {@link IdleUse} and its {@link Ceiling}.
 */
record UsedCpu(PlanningContext asked, Learned learned) implements LoadKind {

  @Override
  public boolean findsCapacity() {
    return true;
  }

  /** The window knows of missing replicas, so it needs no reporters. */
  @Override
  public MetricsReading withLoad(MetricsReading reading) {
    boolean gauge = asked.target().identity().loadOrDefault().orchestrator() == Orchestrator.NOMAD;
    return new MetricsReading(
        cpu(gauge ? CpuWindow.withoutOddReadings(reading.window()) : reading.window()).withLoad(),
        reading.allocation(),
        Optional.empty(),
        reading.search(),
        Optional.empty(),
        reading.signals(),
        Optional.empty(),
        List.of());
  }

  private CpuWindow cpu(MetricsWindow window) {
    return new CpuWindow(window, asked.request().counts().current(), asked.startupSeconds());
  }

  /** Fails with {@code InvalidCapacityException} if the replicas have no CPU request. */
  @Override
  public CompletionStage<Evidence> read(
      MetricsReading reading, ResponseTimes times, Sources sources) {
    CpuWindow cpu = cpu(reading.window());
    double request =
        cpu.request(asked.request().reported().allocation())
            .or(() -> reading.allocation().map(Allocation::cores))
            .filter(cores -> cores > 0)
            .orElseThrow(this::withoutARequest);
    return CompletableFuture.completedStage((fleet, load) ->
        lesson(new Read(fleet, load, cpu, request))
            .with(
                Survival.of(
                    asked,
                    fleet,
                    learned.safety(),
                    new Survival.Read(reading.window(), Optional.of(reading.window())))));
  }

  private InvalidCapacityException withoutARequest() {
    return new InvalidCapacityException(
        "the load cpu is measured against the CPU request of a replica, and there is none: "
            + switch (asked.target().identity().loadOrDefault().orchestrator()) {
              case KUBERNETES -> "set resources.requests.cpu in the containers of the pod";
              case SWARM -> "set deploy.resources.reservations.cpus in the service";
              case NOMAD ->
                  "set resources.cpu in the tasks, and let Prometheus have "
                      + MetricNames.ALLOCS_CPU_ALLOCATED;
            });
  }

  /**
   * @param request the cores of a replica
   */
  private record Read(Fleet fleet, MeasuredLoad load, CpuWindow cpu, double request) {}

  private Lesson lesson(Read read) {
    PlanningParameters parameters = asked.parameters();
    LearnedCpu known = learned.cpu();
    ScaleUps scaleUps = new ScaleUps(asked, read.fleet, learned.safety());
    Saturation.Snapshot use = scaleUps.use(read.cpu);
    double work = use.cores() * use.replicas();
    Saturation saturation =
        known.saturation().after(use, ReplicaResources.situation(scaleUps, work));
    boolean observed = asked.request().reported().observed();
    double request = read.cpu.usable(read.request);
    // Plans keep replicas below the ceiling, so their history would lower it day by day.
    double ran =
        observed || known.ceilingCores() == 0
            ? Ceiling.learned(read.load.past().history(), read.cpu, known.firstCount(), request)
            : 0;
    double ceilingCores = ran > 0 ? ran : known.ceilingCores();
    // The target of an HPA is a share of all containers.
    OptionalDouble target =
        parameters.targetCpuShare().stream().map(share -> share * read.request / request).findAny();
    Ceiling ceiling =
        Ceiling.of(
            new Ceiling.Typed(parameters.maxCpuShare(), target),
            ceilingCores,
            request,
            saturation.limit(read.cpu) * (read.cpu.highestShare() / Ceiling.LIMIT_SHARE));
    double idle = IdleUse.after(known.idleCores(), read.cpu, ceiling.cores());
    boolean first = known.firstCount() == 0 && ceilingCores == 0 && !observed;
    LearnedCpu next =
        new LearnedCpu(
            idle, ceilingCores, first ? read.fleet.running() : known.firstCount(), saturation);
    String unit = asked.target().identity().loadOrDefault().orchestrator().cpuUnit();
    CpuNeed need =
        new CpuNeed(
            read.cpu,
            new CpuFigures(unit, read.load.latest(), read.cpu.warmCores(), idle, ceiling));
    Lesson lesson =
        new Lesson(
            learned.with(startup(read.cpu), learned.capacity()).with(next),
            need,
            floors(read, next, scaleUps),
            saturation.hidesLoad(use) ? DataQuality.SATURATED : DataQuality.COMPLETE,
            Optional.empty(),
            new Lesson.Remarks(
                Optional.empty(),
                Stream.concat(
                        CpuReason.ofTheBusiest(read.cpu).stream(), saturation.remark(use).stream())
                    .toList(),
                List.of(),
                0,
                Incident.of(saturation, use, Incident.cpuLimit(saturation.limit(read.cpu), unit))));
    return scaleUps
        .addedTo(
            scaleUps.checked(
                lesson, measured(read, need.figures(), scaleUps.tests(saturation, false, false))),
            saturation.test().trial(),
            use.reading(work),
            false)
        .withFloorsOfTheLoad(
            asked, need.limited(read.fleet), need.work(read.load), Double.POSITIVE_INFINITY);
  }

  /** No count brings replicas below a ceiling that their idle use exceeds. */
  private static UtilizationGuard.Reading measured(
      Read read, CpuFigures cpu, UtilizationGuard.Tests tests) {
    double ceiling =
        cpu.idle() < cpu.ceiling().cores() ? cpu.ceiling().cores() : Double.POSITIVE_INFINITY;
    return new UtilizationGuard.Reading(
        read.load.latest(),
        ceiling,
        cpu.each().stream()
            .mapToObj(cores ->
                new UtilizationGuard.Use(
                    Resource.CPU,
                    cores,
                    read.cpu.lastingCores(),
                    ceiling,
                    ceiling,
                    cpu.ceiling().limit()))
            .toList(),
        tests);
  }

  private StartupTime startup(CpuWindow cpu) {
    return learned
        .startup()
        .after(asked.request().counts().current(), cpu.ready(), asked.now().getEpochSecond(), 0);
  }

  private List<Floor> floors(Read read, LearnedCpu next, ScaleUps scaleUps) {
    Fleet fleet = read.fleet;
    Saturation.Snapshot use = Saturation.Snapshot.of(read.cpu);
    int full = next.saturation().hidesLoad(use) ? fleet.withPending() : 0;
    PlanningParameters parameters = asked.parameters();
    boolean guessed =
        parameters.maxCpuShare().isEmpty()
            && parameters.targetCpuShare().isEmpty()
            && next.ceilingCores() == 0;
    return Stream.concat(
            Stream.of(Floor.ofTheFirstDay(fleet)).filter(any -> guessed),
            Stream.of(
                Floor.ofAFullResource(
                    Math.max(full, scaleUps.floor(next.saturation().test().replicas())),
                    use.limit())))
        .toList();
  }
}
