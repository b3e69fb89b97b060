package io.productify.strategy.optimizer;

import io.productify.strategy.optimizer.PlanReply.Failed;
import io.productify.strategy.telemetry.Meter;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Makes plans on request. */
@FunctionalInterface
public interface Optimizer {

  /** Returns the plan, or the cause if there is none. An I/O error is a {@link Failed} reply. */
  CompletableFuture<PlanReply> request(OptimizeRequest request);

  /** Returns this optimizer with a count of the outcome and duration of each request. */
  default Optimizer countedBy(Supplier<Meter> meter) {
    return request -> {
      long start = System.nanoTime();
      return request(request)
          .whenComplete((reply, fault) -> {
            String outcome = reply instanceof Failed failed ? failed.kind().label() : "planned";
            Duration took = Duration.ofNanos(System.nanoTime() - start);
            meter.get().asked(fault == null ? outcome : "fault", took);
          });
    };
  }
}
