package io.productify.optimizer.api.plan;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.productify.control.Limits;
import io.productify.optimizer.learn.capacity.Capacity;
import io.productify.optimizer.learn.cpu.CpuFigures;
import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.pipeline.Decision;
import io.productify.optimizer.pipeline.ExpectedLoad;
import io.productify.optimizer.plan.engine.PlanProblem;
import io.productify.optimizer.plan.request.Horizon;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The rule by which a caller follows a rising load while it gets no plan.
 *
 * @param query gives the load: requests or items per second, or cores; missing if it must not be
 *     followed
 * @param requestsPerSecondPerReplica the load to give a replica
 * @param spareReplicas on top of those for the load
 * @param fromEpochSecond the end of a pause of scale-ups; 0 without one
 */
public record LoadRuleBody(
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String query,
    double requestsPerSecondPerReplica,
    int spareReplicas,
    int maxReplicas,
    long fromEpochSecond) {

  private static final LoadRuleBody NONE = new LoadRuleBody(null, 0, 0, 0, 0);

  /** Nothing foresees a rise then, so the count leaves room for a quarter more load. */
  private static final double UTILIZATION = 0.8;

  /** Returns null if the caller's last rule stays, because there was no plan and no pause. */
  static @Nullable LoadRuleBody of(Decision decision, MetricsSource source) {
    Instant now = decision.stamp().now();
    boolean paused = decision.parameters().pause().stopsScaleUps(now);
    if (decision.fallback() && decision.floors().isEmpty() && !paused) {
      return null;
    }
    return decision
        .load()
        .filter(_ -> decision.floors().isPresent() && !guessesAWorker(decision))
        .flatMap(load ->
            source
                .loadQuery(decision.request().target())
                .flatMap(query -> of(decision, load, query)))
        .orElse(NONE);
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
  private static Optional<LoadRuleBody> of(Decision decision, ExpectedLoad load, String query) {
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
    double present = latest / (count - spare);
    Instant now = decision.stamp().now();
    Instant pauseEnd = decision.parameters().pause().upUntil();
    return Optional.of(
        new LoadRuleBody(
            query,
            Math.clamp(present, UTILIZATION * capacity, capacity),
            spare,
            highestCount(decision, load, problem),
            now.isBefore(pauseEnd) ? pauseEnd.getEpochSecond() : 0));
  }

  private static int highestCount(Decision decision, ExpectedLoad load, PlanProblem problem) {
    Horizon horizon =
        Horizon.of(
            decision.request().options().cacheSeconds(),
            decision.stepSeconds(),
            decision.parameters());
    long affordable =
        decision.parameters().budgetReplicaSteps(problem.replica(), horizon).orElse(Long.MAX_VALUE)
            / horizon.steps();
    int harmless =
        load.lesson().next().safety().contention().most(decision.stamp().now().getEpochSecond());
    int allowed = Math.min(Limits.MAX_COUNT, decision.request().counts().limits().ceiling());
    int useful = load.lesson().need().mostUseful();
    return (int) Math.min(Math.min(affordable, useful), Math.min(allowed, harmless));
  }
}
