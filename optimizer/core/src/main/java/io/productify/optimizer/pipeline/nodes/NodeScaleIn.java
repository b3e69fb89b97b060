package io.productify.optimizer.pipeline.nodes;

import io.productify.optimizer.load.NodeUsageSource;
import io.productify.optimizer.load.NodeUsageSource.NodeUsage;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Decides whether a node may be removed. Without data the answer is no.
 *
 * @param demand the demand for nodes
 * @param usage reads the memory and CPU of the nodes
 * @param rules the rules for all pools
 */
public record NodeScaleIn(NodeDemand demand, NodeUsageSource usage, ScaleInCheck.Rules rules) {

  /** Returns whether a node of a pool may go; never fails. */
  public CompletionStage<ScaleInCheck.Answer> answer(String pool, String node, Instant now) {
    return judged(pool, now, nodes -> decided(pool, node, nodes, now));
  }

  /** Returns only whether the others can carry the load of a node. It starts no cooldown. */
  public CompletionStage<ScaleInCheck.Answer> capacity(String pool, String node, Instant now) {
    return judged(
        pool,
        now,
        nodes ->
            new ScaleInCheck(node, nodes, false, Optional.empty(), Optional.empty(), rules)
                .capacity());
  }

  private CompletionStage<ScaleInCheck.Answer> judged(
      String pool, Instant now, Function<Map<String, NodeUsage>, ScaleInCheck.Answer> check) {
    return usage
        .usage(pool, now)
        .thenApply(check)
        .exceptionally(
            failure -> new ScaleInCheck.Answer(false, "the memory of the nodes cannot be read"));
  }

  /** Returns the same check for nodes that the caller reports. */
  public NodeScaleIn among(Map<String, NodeUsage> nodes) {
    return new NodeScaleIn(demand, (pool, now) -> CompletableFuture.completedStage(nodes), rules);
  }

  /** Synchronized, so that the second of two concurrent requests knows the first answer. */
  private ScaleInCheck.Answer decided(
      String pool, String node, Map<String, NodeUsage> nodes, Instant now) {
    synchronized (demand) {
      ScaleInCheck check =
          new ScaleInCheck(
              node,
              nodes,
              demand.pending(pool, now),
              demand.sinceWanted(pool, now),
              demand.sinceLetGo(pool, now),
              rules);
      ScaleInCheck.Answer answer = check.answer();
      if (answer.approved()) {
        demand.letGo(pool, now);
      }
      return answer;
    }
  }
}
