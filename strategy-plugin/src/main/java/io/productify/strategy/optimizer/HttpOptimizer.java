package io.productify.strategy.optimizer;

import io.productify.client.OptimizerConnection;
import io.productify.client.OptimizerConnection.Call;
import io.productify.client.OptimizerConnection.Timeouts;
import io.productify.client.PlanJson;
import io.productify.strategy.optimizer.PlanReply.Failed;
import io.productify.strategy.optimizer.PlanReply.Planned;
import io.productify.strategy.policy.StrategyConfig;
import io.productify.strategy.policy.StrategyConfig.CheckIdentity.Application;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Asks the optimizer of a check, through the lane of its address.
 *
 * @param warn receives problems that do not prevent a request
 */
public record HttpOptimizer(
    OptimizerLanes lanes, OptimizerConnection connection, Consumer<String> warn)
    implements Optimizer {

  /** Two attempts fit into the default run_deadline. */
  public static final Timeouts TIMEOUTS = Timeouts.DEFAULT.withAttempt(Duration.ofSeconds(2));

  @Override
  public CompletableFuture<PlanReply> request(OptimizeRequest request) {
    StrategyConfig config = request.config();
    Application application = request.identity().application();
    Call call =
        new Call(
            config.optimizeUri(),
            OptimizerConnection.application(application.group(), application.name()),
            () -> config.token(warn),
            () -> RequestJson.write(request));
    return lanes.ask(
        config.optimizerOrigin(),
        request.identity(),
        config.planning().runDeadline(),
        thread ->
            connection
                .post(call, thread)
                .<PlanReply>thenApply(
                    answer -> new Planned(PlanJson.read(answer, config.planning().cacheSeconds())))
                .exceptionally(Failed::of));
  }
}
