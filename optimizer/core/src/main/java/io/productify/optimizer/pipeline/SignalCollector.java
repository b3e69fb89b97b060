package io.productify.optimizer.pipeline;

import io.productify.optimizer.load.MetricsSource.MetricsQuery;
import io.productify.optimizer.load.NodeSource.ClusterNode;
import io.productify.optimizer.load.SignalReading;
import io.productify.optimizer.load.SignalSource;
import io.productify.optimizer.plan.engine.Engine.Need;
import io.productify.optimizer.plan.engine.PlanProblem.ClusterSignals;
import io.productify.optimizer.plan.engine.PlanProblem.NodeTarget;
import io.productify.optimizer.plan.engine.policy.PolicyField;
import io.productify.optimizer.plan.engine.reactive.ReactivePolicy;
import io.productify.optimizer.plan.engine.reactive.ReactiveState;
import io.productify.optimizer.plan.engine.reactive.RuleInput;
import io.productify.optimizer.plan.limits.PolicyResolver;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.request.PlanningContext;
import io.productify.optimizer.state.ApplicationRegistry;
import io.productify.optimizer.state.ApplicationState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Reads signals and nodes for the engines that use them. Nothing here fails: a value that cannot be
 * read is missing.
 */
public record SignalCollector(SignalSource source, NodeTargets nodes, PolicyResolver policies) {

  /** Reported signals that are older count as missing. */
  private static final int FRESH_SECONDS = 300;

  /** Port: finds the count that follows from the nodes; empty without nodes or a rule for them. */
  public interface NodeTargets {
    CompletionStage<Optional<NodeTarget>> target(Map<PolicyField, Object> policy, Instant now);

    /** Returns the same for nodes that the caller reports. */
    default NodeTargets among(List<ClusterNode> reported) {
      return this;
    }
  }

  /** The signals of one request, and the policy that judges them. */
  record Sampled(ReactiveState.Seen seen, ReactivePolicy policy, boolean countReset) {}

  /** The signals and nodes that an engine needs. */
  record Collected(Optional<Sampled> signals, Optional<NodeTarget> nodes) {

    static final Collected NONE = new Collected(Optional.empty(), Optional.empty());

    /** Returns the timers of the reactive rules after these signals. */
    ReactiveState advance(ReactiveState before) {
      return signals.map(read -> before.after(read.seen(), read.policy())).orElse(before);
    }

    /** Returns the input of the engine. A reset by a deploy is no change by hand. */
    ClusterSignals with(ReactiveState before) {
      return new ClusterSignals(
          signals.map(read -> {
            RuleInput input = advance(before).ruleInput(read.seen(), read.policy());
            return read.countReset()
                ? new RuleInput(input.signals(), read.policy(), input.timers())
                : input;
          }),
          nodes);
    }
  }

  /**
   * @param known the signals, if they came with the load
   */
  CompletionStage<Collected> collect(
      PlanningContext context, ApplicationState state, Optional<SignalReading> known) {
    Set<Need> needs = context.engine().needs();
    PlanRequest request = context.request();
    return Set.of(Need.LOAD).containsAll(needs)
        ? CompletableFuture.completedStage(Collected.NONE)
        : collect(
            request, needs, policies.policy(request, state.lastCount()), context.now(), known);
  }

  /** Returns the reader of a shadow engine, which has timers of its own. */
  public Shadows.SignalReader forShadow(String engine, ApplicationRegistry states) {
    return (request, needs, now) ->
        collect(request, needs, policies.policy(request, 0), now, Optional.empty())
            .thenApply(
                read -> read.with(states.updateShadow(request.target(), engine, read::advance)));
  }

  private CompletionStage<Collected> collect(
      PlanRequest request,
      Set<Need> needs,
      Map<PolicyField, Object> policy,
      Instant now,
      Optional<SignalReading> known) {
    PlanRequest.Counts counts = request.counts();
    CompletionStage<Optional<Sampled>> signals =
        needs.contains(Need.SIGNALS)
            ? reported(request, now)
                .or(() -> known)
                .map(CompletableFuture::completedStage)
                .orElseGet(() -> source.readWarm(request.target(), warmUp(policy), now))
                .exceptionally(failure -> SignalReading.NONE)
                .thenApply(
                    read -> new ReactiveState.Seen(counts.current(), counts.pending(), read, now))
                .thenApply(seen ->
                    Optional.of(
                        new Sampled(
                            seen, new ReactivePolicy(policy), request.reported().countReset())))
            : CompletableFuture.completedStage(Optional.empty());
    return signals.thenCombine(
        needs.contains(Need.NODES)
            ? request.reported().nodes().map(nodes::among).orElse(nodes).target(policy, now)
            : CompletableFuture.completedStage(Optional.<NodeTarget>empty()),
        Collected::new);
  }

  /** Returns a query that leaves out the signals of replicas in their warm-up. */
  MetricsQuery withWarmUp(MetricsQuery query, PlanRequest request) {
    return query.signals() ? query.withWarmUp(warmUp(policies.policy(request, 0))) : query;
  }

  private static Duration warmUp(Map<PolicyField, Object> policy) {
    return new ReactivePolicy(policy).duration(PolicyField.WARM_UP_SECONDS);
  }

  private static Optional<SignalReading> reported(PlanRequest request, Instant now) {
    long second = now.getEpochSecond();
    return request.reported().signals().map(read -> read.between(second - FRESH_SECONDS, second));
  }
}
