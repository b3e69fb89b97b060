package io.productify.optimizer.plan.reason;

import io.productify.optimizer.learn.queue.QueueState;

/**
 * The sentence that explains the workers of a queue: {@code 80.0 items/s arrive, backlog 1200, the
 * oldest waits 15 s: 5 workers, ...}.
 */
public final class QueueReason {

  private QueueReason() {}

  public static String of(Sized plan, QueueState queue) {
    QueueState.Figures figures = queue.figures();
    int count = plan.count();
    return "%s items/s arrive, backlog %d, the oldest waits %d s: %d %s of %s items/s%s"
            .formatted(
                Figures.plain(plan.load().latest()),
                figures.backlog(),
                figures.waitSeconds(),
                count,
                count == 1 ? "worker" : "workers",
                Figures.plain(queue.capacity()),
                switch (queue.basis()) {
                  case TYPED -> "";
                  case LOWER_BOUND, GUESS -> " (learned, and may be more)";
                  case LIMIT, MEASURED -> " (learned from a backlog)";
                })
        + plan.problem()
            .terms()
            .headroom()
            .map(headroom ->
                "; "
                    + headroom.grounds().get(0)
                    + Figures.kept(
                        headroom,
                        "done within %d s".formatted(queue.maxWaitSeconds()),
                        "late for lack of workers",
                        "served"))
            .orElse("");
  }
}
