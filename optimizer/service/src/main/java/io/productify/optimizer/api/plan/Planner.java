package io.productify.optimizer.api.plan;

import io.productify.optimizer.pipeline.Decision;
import io.productify.optimizer.pipeline.PlanningDispatcher;
import io.productify.optimizer.plan.request.OverloadedException;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.time.Scheduler;
import io.smallrye.mutiny.Uni;
import jakarta.inject.Singleton;
import java.util.concurrent.CompletionStage;

/**
 * Answers {@code POST /optimize}: by the dispatcher of the service, or in the demo by the simulated
 * installation.
 */
@Singleton
public record Planner(Optimizer optimizer, PlanningDispatcher dispatcher, Scheduler scheduler) {

  /** Port: the optimizer behind the route. It is chosen once, at the start. */
  public interface Optimizer {
    CompletionStage<Decision> answer(PlanRequest request, long arrivedNanos);
  }

  CompletionStage<Decision> answer(PlanRequest request, long arrivedNanos) {
    return optimizer.answer(request, arrivedNanos);
  }

  /** Returns the clock on which the time limit of a request runs. */
  long nanoTime() {
    return scheduler.nanoTime();
  }

  /** Gives up the reading of a request when its time limit has passed. */
  public Uni<PlanRequest> inTime(Uni<PlanRequest> reading) {
    Uni<PlanRequest> overdue =
        Uni.createFrom()
            .emitter(limit -> {
              Runnable refuse =
                  () -> limit.fail(new OverloadedException("too many bodies wait to be read"));
              limit.onTermination(scheduler.schedule(dispatcher.timeLimit(), refuse)::cancel);
            });
    return Uni.join().first(overdue, reading).toTerminate();
  }
}
