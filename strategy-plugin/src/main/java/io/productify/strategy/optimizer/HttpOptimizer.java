package io.productify.strategy.optimizer;

import io.productify.client.CallFailure;
import io.productify.client.Json;
import io.productify.client.OptimizerConnection;
import io.productify.client.OptimizerConnection.Call;
import io.productify.client.OptimizerConnection.Timeouts;
import io.productify.client.PlanJson;
import io.productify.control.Plan;
import io.productify.strategy.nomad.JobPolicy;
import io.productify.strategy.optimizer.PlanReply.Failed;
import io.productify.strategy.optimizer.PlanReply.Planned;
import io.productify.strategy.policy.StrategyConfig;
import io.productify.strategy.policy.StrategyConfig.CheckIdentity;
import io.productify.strategy.policy.StrategyConfig.CheckIdentity.Application;
import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Asks the optimizer of a check, through the lane of its address.
 *
 * @param connections returns the connection for a run_deadline
 * @param warn receives problems that do not prevent a request
 */
public record HttpOptimizer(
    OptimizerLanes lanes,
    Function<Duration, OptimizerConnection> connections,
    Consumer<String> warn)
    implements Optimizer {

  /** That of the longest run_deadline. A shorter attempt closes its connection itself. */
  public static final Duration LONGEST_ATTEMPT = Duration.ofSeconds(150);

  /**
   * The agent evaluates all of its policies at once, which may be more than the optimizer answers
   * within a run_deadline. The others wait on, so that their plans are there before an evaluation
   * 15 s later. After that the count in a request would be older than the optimizer's metrics.
   */
  private static final Duration SHORTEST_PATIENCE = Duration.ofSeconds(12);

  /** Returns the time for which a request may wait behind those of other checks. */
  static Duration patience(Duration runDeadline) {
    return Collections.max(List.of(SHORTEST_PATIENCE, runDeadline));
  }

  /**
   * Returns limits in which two attempts fit into a run_deadline. One below the default shortens
   * none, because a late plan is kept for the next evaluation.
   */
  public static Timeouts timeouts(Duration runDeadline) {
    Duration call = Collections.max(List.of(Timeouts.DEFAULT.call(), runDeadline));
    return Timeouts.of(call).withAttempt(call.minusSeconds(1).dividedBy(2));
  }

  @Override
  public CompletableFuture<PlanReply> request(OptimizeRequest request) {
    StrategyConfig config = request.config();
    URI url = URI.create(config.optimizeUri() + (request.readsLoad() ? "?load_rule=true" : ""));
    Call call = call(url, request.identity(), config, () -> RequestJson.write(request));
    return lanes.ask(
        config.optimizerOrigin(),
        request.identity(),
        patience(config.planning().runDeadline()),
        thread ->
            connections
                .apply(config.planning().runDeadline())
                .post(call, thread)
                .<PlanReply>thenApply(answer -> planned(answer, config))
                .exceptionally(Failed::of));
  }

  private static Planned planned(Json answer, StrategyConfig config) {
    Plan plan = PlanJson.read(answer, config.planning().cacheSeconds());
    return new Planned(
        plan,
        PlanJson.loadRule(answer.at("load_rule")),
        plan.isBlind() && !answer.has("load_rule"));
  }

  /**
   * Says that Nomad no longer has a check, and returns whether that needs no further attempt. It
   * blocks.
   */
  public boolean reportRemoved(CheckIdentity identity, JobPolicy policy, StrategyConfig config) {
    Call call =
        call(
            config.optimizeUri().resolve("events"),
            identity,
            config,
            () -> RequestJson.removed(identity, policy));
    return connections
        .apply(config.planning().runDeadline())
        .post(call, Runnable::run)
        .handle(
            (_, fault) -> fault == null || CallFailure.of(fault).kind() == CallFailure.Kind.REFUSED)
        .join();
  }

  private Call call(URI url, CheckIdentity identity, StrategyConfig config, Supplier<String> body) {
    Application application = identity.application();
    return new Call(
        url,
        OptimizerConnection.application(application.group(), application.name()),
        () -> config.token(warn),
        body);
  }
}
