package io.productify.optimizer.pipeline;

import io.productify.optimizer.learn.capacity.Capacity;
import io.productify.optimizer.learn.cpu.Ceiling;
import io.productify.optimizer.learn.cpu.CpuFigures;
import io.productify.optimizer.learn.cpu.CpuWindow;
import io.productify.optimizer.learn.headroom.SloStatus;
import io.productify.optimizer.learn.resource.Resource;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.source.Orchestrator;
import io.productify.optimizer.plan.engine.PlanProblem;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.learning.Need;
import io.productify.optimizer.plan.learning.ResourceReadings;
import io.productify.optimizer.plan.reason.LimitAdvice;
import io.productify.optimizer.plan.reason.PresentUse;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.request.PlanningParameters;
import io.productify.optimizer.plan.safety.SafePlan.ServedSteps;
import java.util.Optional;
import java.util.OptionalDouble;

/** Tells what a limit would save in a plan whose policy states none. */
record UnstatedLimit(
    PlanRequest request,
    PlanningParameters parameters,
    ExpectedLoad load,
    PlanProblem problem,
    ServedSteps served) {

  /** Returns the sentence; empty unless the line would lower the count of a healthy service. */
  Optional<String> advice() {
    if (problem.terms().slo().isEmpty() || parameters.statesALimit() || !isCalm()) {
      return Optional.empty();
    }
    Need need = load.lesson().need();
    return need.cpu()
        .map(UnstatedLimit::ofCpu)
        .or(() -> need.capacity().filter(this::mayBeHigher).flatMap(this::ofRequests))
        .flatMap(this::sentence);
  }

  /** Beside an HPA, its target holds the count. */
  private boolean isCalm() {
    return load.collected().load().quality().doubt().isEmpty()
        && load.lesson().remarks().incident().isEmpty()
        && problem.terms().slo().filter(SloStatus::looksFull).isEmpty()
        && request.reported().assist().isEmpty();
  }

  private boolean mayBeHigher(Capacity capacity) {
    return parameters.learnsCapacity()
        && (capacity.basis() == Capacity.Basis.LOWER_BOUND
            || capacity.basis() == Capacity.Basis.MEASURED);
  }

  private static LimitAdvice ofCpu(CpuFigures cpu) {
    Ceiling ceiling = cpu.ceiling();
    double cores =
        Math.min(
            LimitAdvice.CPU_SHARE * ceiling.request(),
            Resource.HIGHEST_UTILIZATION * ceiling.limit());
    return LimitAdvice.ofCpu(cpu.workEach(cores), 0);
  }

  private Optional<LimitAdvice> ofRequests(Capacity capacity) {
    CollectedLoad collected = load.collected();
    ResourceReadings resources = collected.resources();
    int running = problem.fleet().running();
    OptionalDouble cpuShare =
        resources
            .cpu()
            .map(window -> new CpuWindow(window, running, 0))
            .map(cpu -> PresentUse.cpuShare(cpu, request.reported().allocation()))
            .orElse(OptionalDouble.empty());
    boolean timed = collected.present().contains(Series.RESPONSE_TIME);
    return new PresentUse(
            collected.load().latest() / running,
            timed ? capacity.evidence().unloadedSeconds() : 0,
            cpuShare,
            resources.exported())
        .advice(capacity.requestsPerSecond());
  }

  private Optional<String> sentence(LimitAdvice advice) {
    Limits limits = problem.fleet().limits();
    int needed = served.needOfTheLoad(problem);
    int spare = parameters.spareReplicas().within(needed);
    double room = (needed - spare) * problem.replica().requestsPerSecond();
    // The target of an HPA includes its headroom, and a stated limit does not.
    int then =
        advice.replicas(
            parameters.targetCpuShare().isPresent() ? LimitAdvice.HEADROOM * room : room);
    // Until a day of CPU is known, only a stated limit lets the count fall.
    int held =
        load.lesson()
                .need()
                .cpu()
                .filter(cpu -> cpu.ceiling().basis() == Ceiling.Basis.DEFAULT)
                .isPresent()
            ? problem.fleet().running()
            : 0;
    return advice.sentence(
        Orchestrator.ofSource(request.check().source()),
        limits.clamp(Math.max(held, needed)),
        limits.clamp(Math.max(1, then + parameters.spareReplicas().onTopOf(then))));
  }
}
