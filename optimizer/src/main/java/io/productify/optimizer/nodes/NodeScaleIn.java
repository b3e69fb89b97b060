package io.productify.optimizer.nodes;

import io.productify.optimizer.metrics.NodeMemorySource;
import io.productify.optimizer.metrics.NodeMemorySource.NodeMemory;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Decides whether a node may be removed. Without data the answer is no.
 *
 * @param demand the demand for nodes
 * @param memory reads the memory of the nodes
 * @param rules the rules for all pools
 */
public record NodeScaleIn(NodeDemand demand, NodeMemorySource memory, ScaleInCheck.Rules rules) {

  /** Returns whether a node of a pool may go; never fails. */
  public CompletionStage<ScaleInCheck.Answer> answer(String pool, String node, Instant now) {
    return memory
        .memory(pool, now)
        .thenApply(nodes -> decided(pool, node, new Known(nodes, now)))
        .exceptionally(
            failure -> new ScaleInCheck.Answer(false, "the memory of the nodes cannot be read"));
  }

  /** Returns the same check for nodes that the caller reports. */
  public NodeScaleIn among(Map<String, NodeMemory> nodes) {
    return new NodeScaleIn(demand, (pool, now) -> CompletableFuture.completedStage(nodes), rules);
  }

  private record Known(Map<String, NodeMemory> nodes, Instant now) {}

  /** Synchronized, so that the second of two concurrent requests knows the first answer. */
  private ScaleInCheck.Answer decided(String pool, String node, Known known) {
    synchronized (demand) {
      ScaleInCheck check =
          new ScaleInCheck(
              node,
              known.nodes(),
              demand.pending(pool, known.now()),
              demand.sinceWanted(pool, known.now()),
              demand.sinceLetGo(pool, known.now()),
              rules);
      ScaleInCheck.Answer answer = check.answer();
      if (answer.approved()) {
        demand.letGo(pool, known.now());
      }
      return answer;
    }
  }
}
