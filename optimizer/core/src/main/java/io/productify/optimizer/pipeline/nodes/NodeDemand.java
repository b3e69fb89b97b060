package io.productify.optimizer.pipeline.nodes;

import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Signal;
import io.productify.optimizer.pipeline.Decision;
import io.productify.optimizer.pipeline.DecisionListener;
import io.productify.optimizer.plan.engine.policy.PolicyField;
import io.productify.optimizer.plan.engine.reactive.NodeNeed;
import io.productify.optimizer.plan.engine.reactive.ReactiveRules;
import io.productify.optimizer.plan.engine.reactive.RuleInput;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;

/**
 * The demand for nodes of each pool, from the verdicts of engines with triggers. It keeps a limited
 * number of pools. Thread-safe.
 */
public final class NodeDemand implements DecisionListener {

  /** Without a limit, requests could name any number of pools. */
  private static final int MOST_POOLS = 256;

  private static final double ROUNDING = 1e-9;

  private final PoolRules rules;
  private final BiConsumer<NodeDemand, String> onNewPool;
  private final Map<String, PoolDemand> demands = new HashMap<>();
  private final Map<ScalingTarget, Growth> growths = new HashMap<>();
  private final Map<String, Instant> letGo = new HashMap<>();

  /**
   * Creates an empty book.
   *
   * @param rules the rules for all pools
   * @param onNewPool receives the name of each new pool
   */
  public NodeDemand(PoolRules rules, BiConsumer<NodeDemand, String> onNewPool) {
    this.rules = rules;
    this.onNewPool = onNewPool;
  }

  @Override
  public void decided(Decision decision) {
    decision.ruleInput().ifPresent(input -> decided(decision, input));
  }

  private void decided(Decision decision, RuleInput ruleInput) {
    ScalingTarget target = decision.request().target();
    Instant now = decision.stamp().now();
    String pool = ruleInput.policy().pool();
    Optional<NodeNeed> need = current(decision, ruleInput);
    Optional<NodeNeed> planned = planned(decision, ruleInput);
    if (remember(pool, demand -> demand.after(target, need.or(() -> planned), now, rules))) {
      onNewPool.accept(this, pool);
    }
  }

  /**
   * A caller that reports its signals knows the room, so a count at its maximum is no sign of a
   * full pool.
   */
  private static Optional<NodeNeed> current(Decision decision, RuleInput ruleInput) {
    return decision.request().reported().signals().isPresent()
        ? ReactiveRules.stuck(ruleInput)
        : ruleInput.recommendation().nodeNeed();
  }

  /** The share of a pool's free room that the plan of one application will take. */
  private record Growth(String pool, double share, Instant at) {}

  /**
   * Returns a need if the plans of the pool together take more than its room before a new node
   * could start.
   */
  private synchronized Optional<NodeNeed> planned(Decision decision, RuleInput ruleInput) {
    ScalingTarget target = decision.request().target();
    OptionalDouble room = ruleInput.signals().of(Signal.ROOM);
    long startup = ruleInput.policy().duration(PolicyField.NODE_STARTUP_SECONDS).toSeconds();
    long steps =
        Math.floorDiv(startup - 1, decision.stepSeconds())
            + 1
            + decision.served().first()
            + rules.pendingCycles();
    int more =
        Arrays.stream(decision.plan().wholePlan()).limit(steps).max().orElse(0)
            - ruleInput.signals().total();
    growths.remove(target);
    if (room.isEmpty() || more <= 0 || decision.load().isEmpty()) {
      return Optional.empty();
    }
    Instant now = decision.stamp().now();
    String pool = ruleInput.policy().pool();
    growths.values().removeIf(growth -> growth.at().plus(rules.forget()).isBefore(now));
    double taken =
        growths.values().stream()
            .filter(growth -> growth.pool().equals(pool))
            .mapToDouble(Growth::share)
            .sum();
    growths.put(target, new Growth(pool, Math.min(1, more / room.getAsDouble()), now));
    int missing = more - (int) Math.max(0, room.getAsDouble() * (1 - taken) + ROUNDING);
    return missing > 0
        ? Optional.of(new NodeNeed(NodeNeed.Kind.FORECAST, missing))
        : Optional.empty();
  }

  /** Returns the need of one application for nodes, once it has lasted long enough. */
  public synchronized Optional<NodeNeed> of(ScalingTarget target, String pool) {
    return demand(pool).due(target, rules);
  }

  /** Returns whether the pool is a new one. */
  private synchronized boolean remember(String pool, UnaryOperator<PoolDemand> evaluated) {
    boolean known = demands.containsKey(pool);
    if (!known && demands.size() >= MOST_POOLS) {
      return false;
    }
    demands.put(pool, evaluated.apply(demand(pool)));
    return !known;
  }

  /** Returns whether a pool needs more nodes. */
  public synchronized boolean wanted(String pool, Instant now) {
    return demand(pool).wanted(now, rules);
  }

  /** Returns the number of replicas in a pool that wait for a node. */
  public synchronized int shortfallReplicas(String pool, Instant now) {
    return demand(pool).shortfallReplicas(now, rules);
  }

  /** Returns whether any replica of a pool waits for a node. */
  public synchronized boolean pending(String pool, Instant now) {
    return demand(pool).pending(now, rules);
  }

  /** Returns the time since a pool last needed more nodes; empty if it never did. */
  public synchronized Optional<Duration> sinceWanted(String pool, Instant now) {
    PoolDemand demand = demand(pool);
    return demand.wanted(now, rules)
        ? Optional.of(Duration.ZERO)
        : demand.risen().map(at -> Duration.between(at, now));
  }

  /** Returns the time since the last removal of a node from a pool was approved; empty if none. */
  public synchronized Optional<Duration> sinceLetGo(String pool, Instant now) {
    return Optional.ofNullable(letGo.get(pool)).map(at -> Duration.between(at, now));
  }

  /** Records that the removal of a node was approved. */
  public synchronized void letGo(String pool, Instant now) {
    if (letGo.containsKey(pool) || letGo.size() < MOST_POOLS) {
      letGo.put(pool, now);
    }
  }

  private PoolDemand demand(String pool) {
    return demands.getOrDefault(pool, PoolDemand.NONE);
  }
}
