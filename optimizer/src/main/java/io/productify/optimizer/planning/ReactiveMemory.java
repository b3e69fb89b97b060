package io.productify.optimizer.planning;

import io.productify.optimizer.engine.reactive.ReactivePolicy;
import io.productify.optimizer.engine.reactive.ReactiveState;
import io.productify.optimizer.engine.reactive.RuleInput;
import io.productify.optimizer.engine.reactive.Trigger;
import io.productify.optimizer.metrics.BoundedMap;
import io.productify.optimizer.metrics.ScalingTarget;
import io.productify.optimizer.planning.Committer.DecisionListener;
import java.util.Map;
import java.util.Set;

/**
 * The memory of the reactive rules for each application: how long each condition has held, and the
 * last answer. The least recently used application is dropped when it is full. Thread-safe.
 */
public final class ReactiveMemory implements DecisionListener {

  private final Map<ScalingTarget, ReactiveState> states;
  private final Keeper keeper;

  /** Port: stores changes, so that cooldowns continue after a restart. */
  @FunctionalInterface
  public interface Keeper {

    /** Stores nothing. */
    Keeper NONE = (target, change, fired) -> {};

    /**
     * Stores a change of a count.
     *
     * @param fired the triggers that caused it
     */
    void acted(ScalingTarget target, ReactiveState.Acted change, Set<Trigger> fired);
  }

  /**
   * Creates a memory that is lost at a restart.
   *
   * @param capacity number of applications, at least 1
   */
  public ReactiveMemory(int capacity) {
    this(capacity, Keeper.NONE);
  }

  /**
   * Creates an empty memory.
   *
   * @param capacity number of applications, at least 1
   * @param keeper stores every change of a count
   */
  public ReactiveMemory(int capacity, Keeper keeper) {
    this.keeper = keeper;
    this.states = BoundedMap.leastRecentlyUsed(capacity);
  }

  /** Records the signals of an evaluation, and returns them with the earlier ones. */
  synchronized RuleInput ruleInput(
      PlanRequest request, ReactiveState.Seen seen, ReactivePolicy policy) {
    ScalingTarget target = request.target();
    ReactiveState before = states.getOrDefault(target, ReactiveState.NEW);
    ReactiveState after = before.after(seen, policy);
    // A dry run with other values must not restart the timers of an application that is served.
    if (!request.options().dryRun() || before.target().isEmpty()) {
      states.put(target, after);
    }
    RuleInput ruleInput = after.ruleInput(seen, policy);
    // A reset by a deploy is no change by hand.
    return request.reported().countReset()
        ? new RuleInput(ruleInput.signals(), policy, ruleInput.timers())
        : ruleInput;
  }

  /** Returns the count of the last answer; 0 if it is not known. */
  synchronized int lastCount(ScalingTarget target) {
    return states.getOrDefault(target, ReactiveState.NEW).target().orElse(0);
  }

  /** Keeps the answer of an engine without triggers, so that a reset count can be restored. */
  @Override
  public void decided(Decision decision) {
    if (decision.ruleInput().isEmpty() && decision.plan().plan().isPresent()) {
      restore(decision.request().target(), decision.desired()[0]);
    }
  }

  /** Starts the cooldowns from the answer. With no running replica nothing was scaled. */
  @Override
  public synchronized void decided(Decision decision, RuleInput ruleInput) {
    if (ruleInput.signals().running() == 0) {
      return;
    }
    ScalingTarget target = decision.request().target();
    int total = ruleInput.signals().total();
    int answered = decision.desired()[0];
    // In observe mode the answer is the current count, so nothing changes.
    boolean served = answered == decision.plan().desired()[0];
    Set<Trigger> fired = ruleInput.recommendation().fired();
    ReactiveState.Acted change =
        new ReactiveState.Acted(total, served ? answered : total, decision.stamp().now());
    states.computeIfPresent(target, (key, state) -> state.answered(change, fired));
    if (change.from() != change.to()) {
      keeper.acted(target, change, fired);
    }
  }

  /**
   * Restores a change from before a restart or by another instance, unless a newer one is known.
   */
  public synchronized void restore(
      ScalingTarget target, ReactiveState.Acted change, Set<Trigger> fired) {
    states.put(target, states.getOrDefault(target, ReactiveState.NEW).restored(change, fired));
  }

  /** Restores the last answer from before a restart or by another instance. */
  public synchronized void restore(ScalingTarget target, int count) {
    states.put(target, states.getOrDefault(target, ReactiveState.NEW).restored(count));
  }
}
