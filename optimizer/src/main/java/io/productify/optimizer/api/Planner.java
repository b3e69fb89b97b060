package io.productify.optimizer.api;

import io.productify.optimizer.planning.Decision;
import io.productify.optimizer.planning.PlanningDispatcher;
import io.productify.optimizer.request.PlanRequest;
import jakarta.inject.Singleton;
import java.time.Duration;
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
  private volatile Optional<Function<PlanRequest, CompletionStage<Decision>>> simulated =
      Optional.empty();

  Planner(PlanningDispatcher dispatcher) {
    this.dispatcher = dispatcher;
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

  Duration timeLimit() {
    return dispatcher.timeLimit();
  }
}
