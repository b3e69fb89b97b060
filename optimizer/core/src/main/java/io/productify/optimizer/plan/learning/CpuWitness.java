package io.productify.optimizer.plan.learning;

import io.productify.optimizer.forecast.ForecastTask;
import io.productify.optimizer.forecast.LoadHistory;
import io.productify.optimizer.learn.capacity.CapacityLearner;
import io.productify.optimizer.learn.capacity.Conditions;
import io.productify.optimizer.learn.capacity.RequestCost;
import io.productify.optimizer.learn.capacity.Trial;
import io.productify.optimizer.learn.cpu.Ceiling;
import io.productify.optimizer.learn.cpu.CostLine;
import io.productify.optimizer.learn.cpu.CpuWindow;
import io.productify.optimizer.learn.cpu.ExpensiveHours;
import io.productify.optimizer.learn.cpu.LearnedCpu;
import io.productify.optimizer.learn.cpu.Saturation;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.source.Orchestrator;
import io.productify.optimizer.plan.engine.Fleet;
import io.productify.optimizer.plan.reason.CpuReason;
import io.productify.optimizer.plan.request.PlanningContext;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The evidence of the CPU of replicas, beside their counted requests. It can lower a capacity,
 * raise a count and guide a probe, but only good requests prove a capacity.
 */
public final class CpuWitness {

  /** Replicas that use up to this share of their CPU have room. */
  private static final double LIGHT_USE = 0.65;

  /** CPU may be what bounds a service if it is this share of a request's time. */
  private static final double BOUND_SHARE = 1 / 3.0;

  /** The CPU of the last minutes, and of the last weeks. */
  public record Read(MetricsWindow window, LoadHistory history) {}

  private final PlanningContext context;
  private final Fleet fleet;
  private final CpuWindow cpu;
  private final ExpensiveHours hours;
  private final LearnedCpu before;
  private final LearnedCpu next;

  /**
   * @param answers the good answers per second
   */
  private CpuWitness(Asked asked, Read read, LearnedCpu before, double answers) {
    this.context = asked.context;
    this.fleet = asked.fleet;
    this.cpu = new CpuWindow(read.window, fleet.running(), context.startupSeconds());
    this.before = before;
    CostLine line = before.line().after(asked.past.history(), read.history);
    this.hours = new ExpensiveHours(asked.past, read.history, line.idleCores());
    this.next =
        new LearnedCpu(
            0, 0, 0, before.saturation().after(cpu, situation(context, fleet, answers)), line);
  }

  /** A request for a plan, with the history of its load. */
  record Asked(PlanningContext context, Fleet fleet, ForecastTask.Past past) {}

  /** Without series it says nothing, and ends by the clock what it has begun. */
  static CpuWitness of(Asked asked, Optional<Read> read, LearnedCpu known, double answers) {
    TimeGrid now = TimeGrid.endingAt(asked.context.now(), asked.context.horizon().stepSeconds(), 1);
    return new CpuWitness(
        asked,
        read.orElseGet(() -> new Read(new MetricsWindow(now, Map.of()), LoadHistory.NONE)),
        known,
        answers);
  }

  static Saturation.Situation situation(PlanningContext context, Fleet fleet, double work) {
    return new Saturation.Situation(
        work,
        fleet.running(),
        fleet.limits().ceiling(),
        Conditions.SETTLING_SECONDS + context.startupSeconds());
  }

  LearnedCpu next() {
    return next;
  }

  /** Returns the CPU of a request now, if it can be measured. */
  Optional<RequestCost.Reading> cost(MetricsWindow requests) {
    return next.line().newest(cpu, requests).filter(any -> requests.quality().measuresLoad());
  }

  /**
   * Tells a learner of replicas that have reached their limit, and of those that have ended that.
   *
   * @param load requests per second
   */
  void tell(CapacityLearner learner, double load) {
    long now = cpu.grid().endEpochSecond();
    Trial open = before.saturation().trial();
    if (!open.isOpen() && next.saturation().trial().isOpen()) {
      learner.voidVerdict(now);
    }
    if (open.isOpen() && next.saturation().trial().hasHelped()) {
      learner.capAt(rateAt(Ceiling.LIMIT_SHARE * next.saturation().limit(cpu), load));
    }
  }

  /** Returns the rate at which a replica would use some cores; infinite if that is not known. */
  private double rateAt(double cores, double load) {
    double used = cpu.warmCores().orElse(0) * Math.max(cpu.serving(), fleet.running());
    return used > 0 ? load * cores / used : Double.POSITIVE_INFINITY;
  }

  /** Returns the fewest replicas that a probe may try at a load, by the limit; 0 without one. */
  int lowestProbe(double load, double peak) {
    double byContainer = fleet.running() * cpu.limitShare() / Ceiling.LIMIT_SHARE;
    boolean spins = cpu.isFull() && !next.saturation().hidesLoad(cpu);
    return load > 0 && !spins ? (int) Math.ceil(byContainer * Math.max(1, peak / load)) : 0;
  }

  /**
   * Returns the rate at which a replica would still have room; 0 if CPU is little of a request's
   * time, because a pool can be full at little CPU.
   */
  double lightRate(double load, double responseSeconds) {
    double size = Double.isFinite(cpu.limit()) ? next.saturation().limit(cpu) : request();
    double used = cpu.warmCores().orElse(0) * cpu.serving();
    double fullest = cpu.limitShare() > 0 ? cpu.warmCores().orElse(0) / cpu.limitShare() : size;
    return used > BOUND_SHARE * load * responseSeconds
        ? load * LIGHT_USE * Math.min(size, fullest) / used
        : 0;
  }

  private double request() {
    return cpu.request(context.request().reported().allocation()).map(cpu::usable).orElse(0.0);
  }

  /**
   * Returns the replicas for expensive requests that are due; else 0.
   *
   * @param coresEach the work that a replica is known to do well; 0 if that is not known
   */
  int expensiveReplicas(double coresEach) {
    int ahead =
        Conditions.SETTLING_SECONDS
            + context.startupSeconds()
            + context.time().plannedSeconds()
            + context.request().reported().orderIntervalSeconds();
    return next.line().follows() && coresEach > 0
        ? hours.replicas(context.now().getEpochSecond(), ahead, coresEach)
        : 0;
  }

  /** Returns its remarks for an operator. */
  Stream<String> sentences(RequestCost cost) {
    String unit = Orchestrator.ofSource(context.request().check().source()).cpuUnit();
    return Stream.of(
            cpu.warmCores().stream()
                .mapToObj(cores -> CpuReason.ofAWitness(cores, unit, request(), cost.factor()))
                .findAny(),
            next.saturation().remark(cpu))
        .flatMap(Optional::stream);
  }

  Optional<Incident> incident() {
    return Incident.ofCpu(
        next.saturation(),
        cpu,
        Orchestrator.ofSource(context.request().check().source()).cpuUnit());
  }
}
