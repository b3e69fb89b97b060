package io.productify.optimizer.api;

import io.productify.optimizer.planning.Decision;
import io.productify.optimizer.planning.OverloadedException;
import io.productify.optimizer.planning.PlanningDispatcher;
import io.productify.optimizer.request.PlanRequest;
import io.productify.optimizer.time.Scheduler;
import io.smallrye.mutiny.Uni;
import jakarta.inject.Singleton;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Answers {@code POST /optimize}: by the dispatcher of the service, or in the demo by the simulated
 * installation.
 */
@Singleton
public final class Planner {

  private final PlanningDispatcher dispatcher;
  private final Scheduler scheduler;
  private volatile Optional<Function<PlanRequest, CompletionStage<Decision>>> simulated =
      Optional.empty();

  Planner(PlanningDispatcher dispatcher, Scheduler scheduler) {
    this.dispatcher = dispatcher;
    this.scheduler = scheduler;
  }

  /** Sends all further requests to another optimizer. */
  public void redirectTo(Function<PlanRequest, CompletionStage<Decision>> optimizer) {
    simulated = Optional.of(optimizer);
  }

  CompletionStage<Decision> answer(PlanRequest request, long arrivedNanos) {
    return simulated
        .map(optimizer -> optimizer.apply(request))
        .orElseGet(() -> dispatcher.answer(request, arrivedNanos));
  }

  /** Returns the clock on which the time limit of a request runs. */
  long nanoTime() {
    return scheduler.nanoTime();
  }

  /** Gives up the reading of a request when its time limit has passed. */
  Uni<PlanRequest> inTime(Uni<PlanRequest> reading) {
    Uni<PlanRequest> overdue =
        Uni.createFrom()
            .emitter(
                limit -> {
                  Runnable refuse =
                      () -> limit.fail(new OverloadedException("too many bodies wait to be read"));
                  limit.onTermination(scheduler.schedule(dispatcher.timeLimit(), refuse)::cancel);
                });
    return Uni.join().first(overdue, reading).toTerminate();
  }
}
