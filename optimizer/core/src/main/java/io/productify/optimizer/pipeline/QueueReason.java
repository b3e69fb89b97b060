package io.productify.optimizer.pipeline;

import io.productify.optimizer.learn.queue.QueueState;
import io.productify.optimizer.plan.engine.PlanProblem;
import io.productify.optimizer.plan.safety.SafePlan;

/**
 * The sentence that explains the workers of a queue: {@code 80.0 items/s arrive, backlog 1200, the
 * oldest waits 15 s: 5 workers, ...}.
 */
final class QueueReason {

  private QueueReason() {}

  static String forPlan(ExpectedLoad expected, PlanProblem problem, int firstStep, SafePlan safe) {
    QueueState queue = expected.overload().queue().orElseThrow();
    QueueState.Figures figures = queue.figures();
    int count = safe.raw()[0];
    return "%s items/s arrive, backlog %d, the oldest waits %d s: %d %s of %s items/s%s"
            .formatted(
                Reason.plain(expected.collected().load().latest()),
                figures.backlog(),
                figures.waitSeconds(),
                count,
                count == 1 ? "worker" : "workers",
                Reason.plain(queue.capacity()),
                switch (queue.basis()) {
                  case TYPED -> "";
                  case LOWER_BOUND -> " (learned, and may be more)";
                  case LIMIT -> " (learned from a backlog)";
                })
        + problem
            .terms()
            .headroom()
            .map(
                headroom ->
                    "; "
                        + headroom.grounds().get(0)
                        + Reason.kept(
                            headroom,
                            "done within %d s".formatted(queue.maxWaitSeconds()),
                            "late for lack of workers"))
            .orElse("")
        + Reason.bounds(expected, problem, firstStep, safe);
  }
}
