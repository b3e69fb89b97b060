package io.productify.optimizer.pipeline.nodes;

import io.productify.optimizer.load.NodeSource;
import io.productify.optimizer.load.NodeSource.ClusterNode;
import io.productify.optimizer.pipeline.SignalCollector;
import io.productify.optimizer.plan.engine.PlanProblem.NodeTarget;
import io.productify.optimizer.plan.engine.policy.PolicyField;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Finds the count that the node settings of a policy ask for.
 *
 * @param warnings receives the mistakes in a policy, for every request again
 */
public record NodeShare(NodeSource source, Consumer<String> warnings)
    implements SignalCollector.NodeTargets {

  @Override
  public CompletionStage<Optional<NodeTarget>> target(
      Map<PolicyField, Object> policy, Instant now) {
    Optional<NodeSettings> settings = Optional.empty();
    try {
      settings = NodeSettings.of(policy);
    } catch (IllegalArgumentException e) {
      warnings.accept("node share: " + e.getMessage());
    }
    // A fixed count needs no nodes, so it also works if they cannot be read.
    if (settings.isEmpty() || settings.get().rule() instanceof NodeRule.Fixed) {
      return CompletableFuture.completedStage(settings.map(fixed -> target(fixed.rule(), 0)));
    }
    NodeSettings share = settings.get();
    return source
        .nodes(now)
        .thenApply(nodes ->
            share.count(nodes).stream().mapToObj(count -> target(share.rule(), count)).findFirst())
        .exceptionally(failure -> Optional.empty());
  }

  @Override
  public NodeShare among(List<ClusterNode> reported) {
    return new NodeShare(now -> CompletableFuture.completedStage(reported), warnings);
  }

  static NodeTarget target(NodeRule rule, int eligibleNodes) {
    return new NodeTarget(rule.desired(eligibleNodes), rule.grounds(eligibleNodes));
  }
}
