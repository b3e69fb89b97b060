package io.productify.optimizer.simulation;

import io.productify.optimizer.plan.engine.Engine;
import io.productify.optimizer.plan.engine.Plan;
import io.productify.optimizer.plan.engine.PlanProblem;
import io.productify.optimizer.simulation.fault.Events;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.time.VirtualScheduler;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** An engine whose plans take virtual time while the solver is slow. */
record TimedEngine(Engine engine, Events events, VirtualScheduler scheduler) implements Engine {

  @Override
  public String name() {
    return engine.name();
  }

  @Override
  public Set<Need> needs() {
    return engine.needs();
  }

  @Override
  public Optional<Engine> standIn() {
    return engine.standIn();
  }

  @Override
  public Plan plan(PlanProblem problem) {
    events
        .amount(Fault.SLOW_SOLVER, scheduler.instant().getEpochSecond())
        .ifPresent(seconds -> scheduler.spend(Duration.ofMillis(Math.round(1000 * seconds))));
    return engine.plan(problem);
  }
}
