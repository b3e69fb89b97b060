package io.productify.optimizer.pipeline.nodes;

import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.plan.engine.reactive.NodeNeed;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The demand for more nodes in one node pool. Immutable: each evaluation of an application makes a
 * new demand from the last one.
 *
 * <p>The signal is raised when an application needs nodes. It is lowered when none has needed any
 * for a while, and then stays low during a cooldown.
 *
 * @param wants need of each application in the pool
 * @param risen when the signal was last raised; empty if it never was
 * @param lastWanted when nodes were last needed while the signal was raised; empty while it is low
 */
public record PoolDemand(
    Map<ScalingTarget, Want> wants, Optional<Instant> risen, Optional<Instant> lastWanted) {

  /** No application needs nodes. */
  public static final PoolDemand NONE =
      new PoolDemand(Map.of(), Optional.empty(), Optional.empty());

  /**
   * The need of one application.
   *
   * @param need reason and number of replicas
   * @param cycles evaluations in a row with this need
   * @param at time of the last evaluation
   */
  public record Want(NodeNeed need, int cycles, Instant at) {}

  public PoolDemand {
    wants = Map.copyOf(wants);
  }

  /**
   * Returns the demand after an application was evaluated.
   *
   * @param need its need for nodes, if any
   */
  public PoolDemand after(
      ScalingTarget target, Optional<NodeNeed> need, Instant now, PoolRules rules) {
    Map<ScalingTarget, Want> next = new HashMap<>(wants);
    next.values().removeIf(want -> expired(want, now, rules));
    need.ifPresentOrElse(
        wanted -> next.put(target, new Want(wanted, 1 + cyclesOf(target, wanted), now)),
        () -> next.remove(target));
    return signalled(next, now, rules);
  }

  /** Returns the evaluations in a row, up to the last one, in which this need was the same. */
  private int cyclesOf(ScalingTarget target, NodeNeed need) {
    return Optional.ofNullable(wants.get(target))
        .filter(want -> want.need().kind() == need.kind())
        .map(Want::cycles)
        .orElse(0);
  }

  private static boolean expired(Want want, Instant now, PoolRules rules) {
    return Duration.between(want.at(), now).compareTo(rules.forget()) > 0;
  }

  private PoolDemand signalled(Map<ScalingTarget, Want> next, Instant now, PoolRules rules) {
    boolean due = next.values().stream().anyMatch(want -> due(want, rules));
    if (due && lastWanted.isEmpty() && !coolingDown(now, rules)) {
      return new PoolDemand(next, Optional.of(now), Optional.of(now));
    }
    if (due && lastWanted.isPresent()) {
      return new PoolDemand(next, risen, Optional.of(now));
    }
    return new PoolDemand(next, risen, stillUp(now, rules) ? lastWanted : Optional.empty());
  }

  /** Returns the need of one application, if it counts. */
  public Optional<NodeNeed> due(ScalingTarget target, PoolRules rules) {
    return Optional.ofNullable(wants.get(target)).filter(want -> due(want, rules)).map(Want::need);
  }

  /**
   * A waiting allocation may find a node soon, and a plan may change: both count only after several
   * evaluations.
   */
  private static boolean due(Want want, PoolRules rules) {
    NodeNeed.Kind kind = want.need().kind();
    return kind == NodeNeed.Kind.REJECTED
        || kind == NodeNeed.Kind.AT_MAX
        || want.cycles() >= rules.pendingCycles();
  }

  private boolean coolingDown(Instant now, PoolRules rules) {
    return risen
        .filter(at -> Duration.between(at, now).compareTo(rules.cooldown()) < 0)
        .isPresent();
  }

  private boolean stillUp(Instant now, PoolRules rules) {
    return lastWanted
        .filter(at -> Duration.between(at, now).compareTo(rules.release()) < 0)
        .isPresent();
  }

  /** Tells whether the pool needs more nodes. */
  public boolean wanted(Instant now, PoolRules rules) {
    return stillUp(now, rules)
        || (lastWanted.isPresent() && dueNow(now, rules).findAny().isPresent());
  }

  private Stream<Want> dueNow(Instant now, PoolRules rules) {
    return wants.values().stream().filter(want -> due(want, rules) && !expired(want, now, rules));
  }

  /** Returns the replicas that wait for a node; 0 if the pool needs no more nodes. */
  public int shortfallReplicas(Instant now, PoolRules rules) {
    return wanted(now, rules)
        ? dueNow(now, rules).mapToInt(want -> want.need().replicas()).sum()
        : 0;
  }

  /** Tells whether any allocation of the pool waits for a node, even for a short time. */
  public boolean pending(Instant now, PoolRules rules) {
    return wants.values().stream()
        .anyMatch(want -> want.need().kind() != NodeNeed.Kind.AT_MAX && !expired(want, now, rules));
  }
}
