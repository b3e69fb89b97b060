package io.productify.optimizer.planning;

import io.productify.optimizer.engine.Engine.Need;
import io.productify.optimizer.engine.Limits;
import io.productify.optimizer.engine.PlanProblem.ClusterSignals;
import io.productify.optimizer.engine.node.NodeRule;
import io.productify.optimizer.engine.node.NodeSettings;
import io.productify.optimizer.engine.node.NodeView;
import io.productify.optimizer.engine.policy.PolicyCatalog;
import io.productify.optimizer.engine.policy.PolicyField;
import io.productify.optimizer.engine.reactive.ReactivePolicy;
import io.productify.optimizer.engine.reactive.ReactiveState;
import io.productify.optimizer.engine.reactive.RuleInput;
import io.productify.optimizer.metrics.NodeSource;
import io.productify.optimizer.metrics.ScalingTarget;
import io.productify.optimizer.metrics.Signal;
import io.productify.optimizer.metrics.SignalReading;
import io.productify.optimizer.metrics.SignalSource;
import io.productify.optimizer.planning.MetricsCollector.Sensing;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Reads signals and nodes for the engines that use them, and adds the policy of the application.
 *
 * @param sources sources of signals and nodes
 * @param policies the current policy file
 * @param memory earlier signals and answers of each application
 * @param warnings receives the mistakes in a policy, for every request again
 */
public record SignalCollector(
    Sources sources,
    Supplier<PolicyCatalog> policies,
    ReactiveMemory memory,
    Consumer<String> warnings)
    implements Sensing {

  /** Reported signals that are older count as missing. */
  private static final int FRESH_SECONDS = 300;

  /**
   * The sources of signals and nodes.
   *
   * @param signals signals of an application
   * @param nodes nodes of the cluster
   */
  public record Sources(SignalSource signals, NodeSource nodes) {}

  /**
   * Returns a reader with a memory of its own, for a shadow engine.
   *
   * @param capacity number of applications in its memory, at least 1
   */
  public SignalCollector apart(int capacity) {
    return new SignalCollector(sources, policies, new ReactiveMemory(capacity), warnings);
  }

  @Override
  public CompletionStage<ClusterSignals> read(PlanRequest request, Set<Need> needs, Instant now) {
    return read(request, needs, now, Optional.empty());
  }

  @Override
  public CompletionStage<ClusterSignals> read(
      PlanRequest request, Set<Need> needs, Instant now, Optional<SignalReading> known) {
    Map<PolicyField, Object> policy = policy(request);
    CompletionStage<Optional<RuleInput>> ruleInput =
        needs.contains(Need.SIGNALS)
            ? ruleInput(request, new ReactivePolicy(policy), now, known).thenApply(Optional::of)
            : CompletableFuture.completedStage(Optional.empty());
    CompletionStage<Optional<NodeView>> view =
        needs.contains(Need.NODES)
            ? view(policy, now)
            : CompletableFuture.completedStage(Optional.empty());
    return ruleInput.thenCombine(view, ClusterSignals::new);
  }

  /**
   * Resolves the policy. If a caller with signals names no highest count, that of the policy file
   * only stops growth: a mistyped label must not cut a service down to the default.
   */
  private Map<PolicyField, Object> policy(PlanRequest request) {
    PlanRequest.Counts counts = request.counts();
    Map<String, Object> asked = request.options().policy();
    Map<PolicyField, Object> policy =
        policies.get().resolve(request.target(), asked, counts.limits(), warnings);
    PolicyField max = PolicyField.MAX_REPLICAS;
    if (request.reported().signals().isPresent()
        && max.parse(asked.getOrDefault(max.key(), "")).isEmpty()) {
      ReactivePolicy resolved = new ReactivePolicy(policy);
      int kept =
          Math.max(
              counts.current() + counts.pending(),
              request.reported().countReset() ? lastCount(request.target()) : 0);
      policy.put(
          max, counts.limits().clamp(Math.max(kept, Math.max(resolved.min(), resolved.max()))));
    }
    return policy;
  }

  @Override
  public Limits limits(PlanRequest request) {
    ReactivePolicy policy = new ReactivePolicy(policy(request));
    Limits asked = request.counts().limits();
    if (policy.min() < 1 || policy.min() > policy.max()) {
      // Limits that contradict each other force no change, and still bound the growth.
      int total = request.counts().current() + request.counts().pending();
      return new Limits(
          asked.min(), asked.clamp(Math.max(total, Math.max(policy.min(), policy.max()))));
    }
    return new Limits(policy.min(), policy.max() == Limits.MOST_REPLICAS ? 0 : policy.max());
  }

  @Override
  public int lastCount(ScalingTarget target) {
    return memory.lastCount(target);
  }

  @Override
  public CompletionStage<OptionalDouble> processorPercent(PlanRequest request, Instant now) {
    return reported(request, now)
        .map(signals -> CompletableFuture.completedStage(signals.whole(Signal.AVERAGE_CPU)))
        .orElseGet(() -> sources.signals().read(request.target(), Signal.AVERAGE_CPU, now))
        .exceptionally(failure -> OptionalDouble.empty());
  }

  private static Optional<SignalReading> reported(PlanRequest request, Instant now) {
    return request
        .reported()
        .signals()
        .map(
            signals -> signals.between(now.getEpochSecond() - FRESH_SECONDS, now.getEpochSecond()));
  }

  private CompletionStage<RuleInput> ruleInput(
      PlanRequest request, ReactivePolicy policy, Instant now, Optional<SignalReading> known) {
    return reported(request, now)
        .or(() -> known)
        .map(CompletableFuture::completedStage)
        .orElseGet(() -> sources.signals().read(request.target(), now))
        .exceptionally(failure -> SignalReading.NONE)
        .thenApply(
            reading ->
                memory.ruleInput(
                    request,
                    new ReactiveState.Seen(
                        request.counts().current(), request.counts().pending(), reading, now),
                    policy));
  }

  private CompletionStage<Optional<NodeView>> view(Map<PolicyField, Object> policy, Instant now) {
    return settings(policy)
        .map(settings -> view(settings, now))
        .orElseGet(() -> CompletableFuture.completedStage(Optional.empty()));
  }

  private Optional<NodeSettings> settings(Map<PolicyField, Object> policy) {
    try {
      return NodeSettings.of(policy);
    } catch (IllegalArgumentException e) {
      warnings.accept("node share: " + e.getMessage());
      return Optional.empty();
    }
  }

  /** A fixed count needs no nodes, so it also works if they cannot be read. */
  private CompletionStage<Optional<NodeView>> view(NodeSettings settings, Instant now) {
    NodeRule rule = settings.rule();
    if (rule instanceof NodeRule.Fixed) {
      return CompletableFuture.completedStage(Optional.of(new NodeView(rule, 0)));
    }
    return sources
        .nodes()
        .nodes(now)
        .thenApply(
            nodes ->
                settings.count(nodes).stream()
                    .mapToObj(count -> new NodeView(rule, count))
                    .findFirst())
        .exceptionally(failure -> Optional.empty());
  }
}
