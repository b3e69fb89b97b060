package io.productify.optimizer.pipeline.outage;

import io.productify.control.Limits;
import io.productify.control.LoadRule;
import io.productify.optimizer.learn.capacity.Capacity;
import io.productify.optimizer.learn.cpu.CpuFigures;
import io.productify.optimizer.pipeline.Decision;
import io.productify.optimizer.pipeline.ExpectedLoad;
import io.productify.optimizer.pipeline.FloorPlanner;
import io.productify.optimizer.plan.engine.PlanProblem;
import io.productify.optimizer.plan.request.Horizon;
import java.time.Instant;
import java.util.Optional;

/** Derives from a plan the rule by which its caller follows a rising load. */
public final class LoadRules {

  /** A steady load is measured up to this factor above the value that a plan has read. */
  private static final double NOISE = 1.05;

  private LoadRules() {}

  /** Tells whether the caller's last rule stays, because there was no plan and no pause. */
  public static boolean keepsTheLastRule(Decision decision) {
    return decision.fallback()
        && decision.floors().isEmpty()
        && !decision.parameters().pause().stopsScaleUps(decision.stamp().now());
  }

  /** Returns the rule for the query of the load; empty if the load must not be followed. */
  public static Optional<LoadRule> of(Decision decision, String query) {
    return decision
        .load()
        .filter(_ -> decision.floors().isPresent() && !guessesAWorker(decision))
        .flatMap(load -> of(decision, load, query));
  }

  /** Until workers have been busy, their capacity may be far too low. */
  private static boolean guessesAWorker(Decision decision) {
    return decision
        .queue()
        .filter(queue -> queue.basis() == Capacity.Basis.LOWER_BOUND)
        .isPresent();
  }

  /**
   * The present load needs no more than the plan has, or each restart would raise a whole fleet.
   */
  private static Optional<LoadRule> of(Decision decision, ExpectedLoad load, String query) {
    PlanProblem problem = decision.problem().orElseThrow();
    // The query of CPU includes the idle use, as the ceiling does.
    double capacity =
        decision
            .cpu()
            .map(cpu -> cpu.ceiling().cores())
            .orElse(problem.replica().requestsPerSecond());
    if (!(capacity > 0) || Double.isInfinite(capacity)) {
      return Optional.empty();
    }
    int count = Math.max(1, decision.desired()[0]);
    int spare = Math.min(count - 1, decision.parameters().spareReplicas().within(count));
    double latest = decision.cpu().map(CpuFigures::used).orElse(load.collected().load().latest());
    double present = NOISE * latest / (count - spare);
    Instant pauseEnd = decision.parameters().pause().upUntil();
    return Optional.of(
        new LoadRule(
            query,
            Math.clamp(present, FloorPlanner.UTILIZATION * capacity, capacity),
            spare,
            highestCount(decision, load, problem),
            decision.stamp().now().isBefore(pauseEnd) ? pauseEnd.getEpochSecond() : 0));
  }

  private static int highestCount(Decision decision, ExpectedLoad load, PlanProblem problem) {
    Horizon horizon =
        Horizon.of(
            decision.request().options().cacheSeconds(),
            decision.stepSeconds(),
            decision.parameters());
    int worthwhile = FloorPlanner.mostReplicas(decision.parameters(), load, problem, horizon);
    int harmless =
        load.lesson().next().safety().contention().most(decision.stamp().now().getEpochSecond());
    int allowed = Math.min(Limits.MAX_COUNT, decision.request().counts().limits().ceiling());
    return Math.min(worthwhile, Math.min(allowed, harmless));
  }
}
