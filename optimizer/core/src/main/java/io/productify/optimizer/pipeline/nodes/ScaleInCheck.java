package io.productify.optimizer.pipeline.nodes;

import io.productify.optimizer.load.NodeUsageSource.NodeUsage;
import io.productify.optimizer.load.NodeUsageSource.Use;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The question whether a node may be removed from its pool. Every check must pass. If data is
 * missing, the node stays, because one node too many costs less than an outage.
 *
 * @param node name of the node
 * @param nodes memory and CPU of the active nodes of the pool, by name
 * @param pending whether allocations of the pool wait for a node
 * @param sinceScaleOut time since the pool last needed more nodes; empty if it never did
 * @param sinceScaleIn time since a node was last removed; empty if none was
 * @param rules rules of the pool
 */
public record ScaleInCheck(
    String node,
    Map<String, NodeUsage> nodes,
    boolean pending,
    Optional<Duration> sinceScaleOut,
    Optional<Duration> sinceScaleIn,
    Rules rules) {

  private static final List<Function<ScaleInCheck, Optional<String>>> IN_ORDER =
      List.of(
          ScaleInCheck::recentScaleOut,
          ScaleInCheck::recentScaleIn,
          ScaleInCheck::unknownNode,
          ScaleInCheck::tooFewNodes,
          ScaleInCheck::pendingWork,
          ScaleInCheck::othersTooFull);

  private static final List<Function<ScaleInCheck, Optional<String>>> OF_CAPACITY =
      List.of(ScaleInCheck::unknownNode, ScaleInCheck::othersTooFull);

  private static final int MOST_NAMED = 5;

  /**
   * Rules for removing nodes from a pool.
   *
   * @param afterScaleOut cooldown after the pool needed more nodes
   * @param afterScaleIn cooldown after a node was removed
   * @param minNodes least number of nodes in the pool
   * @param reboundPercent use of memory and of CPU that every remaining node must stay below,
   *     percent
   */
  public record Rules(
      Duration afterScaleOut, Duration afterScaleIn, int minNodes, double reboundPercent) {

    public Rules {
      if (afterScaleOut.isNegative() || afterScaleIn.isNegative()) {
        throw new IllegalArgumentException(
            "cooldowns must be at least 0, were %s and %s".formatted(afterScaleOut, afterScaleIn));
      }
      if (minNodes < 1) {
        throw new IllegalArgumentException("min nodes must be at least 1, was " + minNodes);
      }
      if (!(reboundPercent > 0 && reboundPercent <= 100)) {
        throw new IllegalArgumentException(
            "rebound threshold must be above 0 and at most 100 percent, was " + reboundPercent);
      }
    }
  }

  public ScaleInCheck {
    nodes = Map.copyOf(nodes);
  }

  /**
   * The decision.
   *
   * @param approved whether the node may be removed
   * @param reason why, or why not
   */
  public record Answer(boolean approved, String reason) {}

  /** Returns whether the node may be removed. */
  public Answer answer() {
    return answer(IN_ORDER);
  }

  /** Returns only whether the other nodes can carry the load of the node. */
  public Answer capacity() {
    return answer(OF_CAPACITY);
  }

  private Answer answer(List<Function<ScaleInCheck, Optional<String>>> checks) {
    return checks.stream()
        .map(check -> check.apply(this))
        .flatMap(Optional::stream)
        .findFirst()
        .map(why -> new Answer(false, why))
        .orElseGet(() -> new Answer(true, "safe"));
  }

  /** A new node has little load yet, so the load of the pool cannot be judged. */
  private Optional<String> recentScaleOut() {
    return within(sinceScaleOut, rules.afterScaleOut(), "post-scale-out cooldown");
  }

  private Optional<String> recentScaleIn() {
    return within(sinceScaleIn, rules.afterScaleIn(), "scale-in cooldown");
  }

  private static Optional<String> within(
      Optional<Duration> since, Duration cooldown, String reason) {
    return since.filter(passed -> passed.compareTo(cooldown) < 0).map(passed -> reason);
  }

  private Optional<String> unknownNode() {
    if (nodes.containsKey(node)) {
      return Optional.empty();
    }
    String known =
        nodes.isEmpty()
            ? "none is known; check pool, and publish_node_metrics in Nomad's telemetry"
            : nodes.keySet().stream()
                .sorted()
                .limit(MOST_NAMED)
                .collect(Collectors.joining(", ", "they have names such as ", ""));
    return Optional.of("the node is not among the active nodes of the pool: " + known);
  }

  private Optional<String> tooFewNodes() {
    return nodes.size() <= rules.minNodes()
        ? Optional.of(
            "at minimum node count: %d of at least %d".formatted(nodes.size(), rules.minNodes()))
        : Optional.empty();
  }

  private Optional<String> pendingWork() {
    return pending ? Optional.of("allocations of the pool wait for a node") : Optional.empty();
  }

  private Optional<String> othersTooFull() {
    boolean hasCpu = nodes.values().stream().anyMatch(one -> one.cpu().isPresent());
    return tooFull("memory", NodeUsage::memory)
        .or(() -> hasCpu ? tooFull("CPU", one -> one.cpu().orElse(Use.UNKNOWN)) : Optional.empty());
  }

  /** Assumes that what the node uses of a resource moves evenly to the remaining nodes. */
  private Optional<String> tooFull(String resource, Function<NodeUsage, Use> use) {
    Map<String, Use> others = new TreeMap<>();
    nodes.forEach((name, usage) -> others.put(name, use.apply(usage)));
    for (Map.Entry<String, Use> one : others.entrySet()) {
      if (!one.getValue().known()) {
        return Optional.of("the %s of node %s is not known".formatted(resource, one.getKey()));
      }
    }
    Use removed = Objects.requireNonNull(others.remove(node));
    if (others.isEmpty()) {
      return Optional.of("there is no other node");
    }
    double moved = removed.used().orElseThrow() / others.size();
    return others.entrySet().stream()
        .filter(other -> percent(other.getValue(), moved) >= rules.reboundPercent())
        .findFirst()
        .map(other ->
            String.format(
                Locale.ROOT,
                "%s of node %s would be at %.1f %%, not below %.1f %%",
                resource,
                other.getKey(),
                percent(other.getValue(), moved),
                rules.reboundPercent()));
  }

  private static double percent(Use use, double moved) {
    return 100 * (use.used().orElseThrow() + moved) / use.total().orElseThrow();
  }
}
