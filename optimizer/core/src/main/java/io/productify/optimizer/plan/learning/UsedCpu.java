package io.productify.optimizer.plan.learning;

import io.productify.optimizer.forecast.MeasuredLoad;
import io.productify.optimizer.learn.capacity.StartupTime;
import io.productify.optimizer.learn.cpu.Ceiling;
import io.productify.optimizer.learn.cpu.CpuFigures;
import io.productify.optimizer.learn.cpu.CpuWindow;
import io.productify.optimizer.learn.cpu.IdleUse;
import io.productify.optimizer.learn.cpu.LearnedCpu;
import io.productify.optimizer.learn.resource.Resource;
import io.productify.optimizer.learn.resource.Work;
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
import io.productify.optimizer.plan.safety.Cause;
import io.productify.optimizer.plan.safety.Floor;
import io.productify.optimizer.plan.safety.UtilizationGuard;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * The CPU that the replicas use. It shows no errors and no waiting, so nothing enters a baseline,
 * and no step can be checked. A replica serves the work between its {@link IdleUse} and its {@link
 * Ceiling}.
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

    ScaleUps scaleUps = new ScaleUps(asked, read.fleet, learned.safety());
    boolean observed = asked.request().reported().observed();
    LearnedCpu recalled = recalled(read, observed);
    UtilizationGuard before = learned.safety().utilization();
    UtilizationGuard.Reading reading = measured(read, ceiling(read, recalled), scaleUps);
    UtilizationGuard guard = scaleUps.tested(before, reading);
    LearnedCpu known =
        recalled.after(
            read.cpu, before.againstSaturation().trial(), guard.againstSaturation().trial());
    Ceiling ceiling = ceiling(read, known);
    double idle = IdleUse.after(known.idleCores(), read.cpu, ceiling.cores());
    boolean firstDay = known.track().served() == 0;
    boolean first = known.firstCount() == 0 && firstDay && !observed;
    String unit = asked.target().identity().loadOrDefault().orchestrator().cpuUnit();
    CpuNeed need =
        new CpuNeed(
            read.cpu,
            new CpuFigures(unit, read.load.latest(), read.cpu.warmCores(), idle, ceiling));
    boolean guessed =
        asked.parameters().maxCpuShare().isEmpty()
            && asked.parameters().targetCpuShare().isEmpty()
            && firstDay;
    Lesson lesson =
        new Lesson(
            learned
                .with(startup(read.cpu), learned.capacity())
                .with(known.with(idle, first ? read.fleet.running() : known.firstCount())),
            need,
            guessed ? List.of(new Floor(read.fleet.withPending(), Cause.FIRST_DAY)) : List.of(),
            guard.hidesLoad(reading) ? DataQuality.SATURATED : DataQuality.COMPLETE,
            Optional.empty(),
            new Lesson.Remarks(
                Optional.empty(),
                Stream.concat(
                        CpuReason.ofTheBusiest(read.cpu).stream(),
                        Incident.remark(guard, reading).stream())
                    .toList(),
                List.of(),
                0,
                Incident.of(guard, reading, known.fullCores(read.cpu), unit)));
    double allowed = reachable(ceiling, idle);
    return scaleUps
        .addedTo(
            scaleUps.checked(
                lesson,
                guard,
                reading,
                new UtilizationGuard.Allowed(read.load.latest(), allowed, _ -> allowed)),
            guard.test().trial(),
            reading.ofTheTest(),
            false)
        .withFloorsOfTheLoad(
            asked, need.limited(read.fleet), need.work(read.load), Double.POSITIVE_INFINITY);
  }

  /** Plans keep replicas below the ceiling, so their own history would lower it day by day. */
  private LearnedCpu recalled(Read read, boolean observed) {
    LearnedCpu known = learned.cpu();
    double ran =
        observed || known.track().served() == 0
            ? Ceiling.learned(
                read.load.past().history(),
                read.cpu,
                known.firstCount(),
                read.cpu.usable(read.request))
            : 0;
    return ran > 0
        ? known.with(known.track().recalling(ran, Work.UNKNOWN, asked.now().getEpochSecond()))
        : known;
  }

  private Ceiling ceiling(Read read, LearnedCpu known) {
    PlanningParameters parameters = asked.parameters();
    double request = read.cpu.usable(read.request);
    // The target of an HPA is a share of all containers.
    OptionalDouble target =
        parameters.targetCpuShare().stream().map(share -> share * read.request / request).findAny();
    return Ceiling.of(
        new Ceiling.Typed(parameters.maxCpuShare(), target),
        known.track(),
        request,
        known.fullCores(read.cpu) * (read.cpu.highestShare() / Resource.HIGHEST_UTILIZATION));
  }

  /** No count brings replicas below a ceiling that their idle use exceeds. */
  private static double reachable(Ceiling ceiling, double idleCores) {
    return idleCores < ceiling.cores() ? ceiling.cores() : Double.POSITIVE_INFINITY;
  }

  /** A priced plan may exceed the ceiling, so only its saturated replicas get more. */
  private UtilizationGuard.Reading measured(Read read, Ceiling ceiling, ScaleUps scaleUps) {
    UtilizationGuard.Use use =
        asked.parameters().serviceLevel() > 0
            ? scaleUps.use(read.cpu, reachable(ceiling, learned.cpu().idleCores()), ceiling.limit())
            : scaleUps.use(read.cpu, Double.POSITIVE_INFINITY, Double.POSITIVE_INFINITY);
    return new UtilizationGuard.Reading(
        read.cpu.grid().endEpochSecond(),
        List.of(use),
        use.now() * use.replicas(),
        UtilizationGuard.OtherTest.NONE);
  }

  private StartupTime startup(CpuWindow cpu) {
    return learned
        .startup()
        .after(asked.request().counts().current(), cpu.ready(), asked.now().getEpochSecond(), 0);
  }
}
