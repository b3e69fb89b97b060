package io.productify.strategy.optimizer;

import io.productify.control.Moment;
import io.productify.control.State;
import io.productify.strategy.optimizer.PlanReply.Failed;
import io.productify.strategy.optimizer.PlanReply.Planned;
import io.productify.strategy.policy.StrategyConfig.CheckIdentity;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The follower's state of each check, and the requests for new plans. All callers of a check share
 * one request, and its plan is kept even if no caller waits any more. When the memory is full, it
 * forgets the check that was not evaluated for the longest time.
 */
public final class CheckStates {

  /** More checks than one agent has. */
  static final int MAX_CHECKS = 10_000;

  /** Steps of all plans together, so that long plans of many checks do not fill the heap. */
  static final int MAX_STEPS = 1_000_000;

  private final Supplier<Moment> clock;
  private int steps;
  private long plans;
  private final Map<String, Long> newestPlans = new LinkedHashMap<>(16, 0.75f, true);
  private final Map<CheckIdentity, State> states = new LinkedHashMap<>(16, 0.75f, true);
  private final Map<CheckIdentity, CompletableFuture<PlanReply>> underWay =
      new ConcurrentHashMap<>();

  /**
   * A value, and the state that the next evaluation of the same check starts from.
   *
   * @param <T> type of the value
   */
  public record Changed<T>(T value, State next) {}

  public CheckStates(Supplier<Moment> clock) {
    this.clock = clock;
  }

  public Moment now() {
    return clock.get();
  }

  /** Returns the state of a check, {@link State#NONE} for a new one. */
  public synchronized State of(CheckIdentity identity) {
    return states.getOrDefault(identity, State.NONE);
  }

  /** Changes the state of a check under one lock, so that its evaluations come one by one. */
  public synchronized <T> T change(CheckIdentity identity, Function<State, Changed<T>> rule) {
    State before = of(identity);
    Changed<T> changed = rule.apply(before);
    states.put(identity, changed.next());
    steps += stepsOf(changed.next()) - stepsOf(before);
    while (states.size() > MAX_CHECKS || steps > MAX_STEPS) {
      Map.Entry<CheckIdentity, State> oldest = states.entrySet().iterator().next();
      steps -= stepsOf(oldest.getValue());
      states.remove(oldest.getKey());
    }
    return changed.value();
  }

  /** Changes the state of a check, and returns the one from before. */
  public State update(CheckIdentity identity, UnaryOperator<State> change) {
    return change(identity, before -> new Changed<>(before, change.apply(before)));
  }

  private static int stepsOf(State state) {
    return state.kept().map(kept -> kept.plan().desired().size()).orElse(0);
  }

  /** Asks for a plan, or joins the request that is under way for the same check. */
  public CompletableFuture<PlanReply> ask(OptimizeRequest request, Optimizer optimizer) {
    CheckIdentity identity = request.identity();
    CompletableFuture<PlanReply> promise = new CompletableFuture<>();
    CompletableFuture<PlanReply> running = underWay.putIfAbsent(identity, promise);
    if (running != null) {
      return running.copy();
    }
    Moment asked = now();
    State state = of(identity);
    Optional<State.KeptPlan> arrivedMeanwhile = state.kept().filter(any -> !state.needsPlan(now()));
    CompletableFuture<PlanReply> reply =
        arrivedMeanwhile.isPresent()
            ? CompletableFuture.completedFuture(new Planned(arrivedMeanwhile.get().plan()))
            : CompletableFuture.completedFuture(request).thenCompose(optimizer::request);
    CompletableFuture<PlanReply> answer = promise.copy();
    Duration deadline = request.config().planning().runDeadline();
    var _ =
        reply
            .exceptionally(Failed::of)
            .thenAccept(given -> {
              if (given instanceof Planned) {
                countPlanFrom(request.config().optimizerOrigin());
              }
              settle(identity, given, now().since(asked.nanos()).compareTo(deadline) > 0);
            });
    return answer;
  }

  /**
   * A late plan serves, but the next evaluation asks again. Otherwise the plans of a fleet that is
   * too large for one deadline would all end together, and many would be late each time.
   */
  private void settle(CheckIdentity identity, PlanReply reply, boolean late) {
    if (reply instanceof Planned planned) {
      Moment now = now();
      update(
          identity,
          state -> {
            State keeping = state.keeping(planned.plan(), now);
            return !state.needsPlan(now) ? state : late ? keeping.outdated() : keeping;
          });
    }
    CompletableFuture<PlanReply> promise = underWay.remove(identity);
    if (promise != null) {
      promise.complete(reply);
    }
  }

  private synchronized void countPlanFrom(String address) {
    newestPlans.put(address, ++plans);
    if (newestPlans.size() > OptimizerLanes.LANES) {
      newestPlans.remove(newestPlans.keySet().iterator().next());
    }
  }

  /** Returns a number that rises with each plan from an optimizer's address; 0 before the first. */
  public synchronized long newestPlanFrom(String address) {
    return newestPlans.getOrDefault(address, 0L);
  }

  /** Returns the number of checks that have a state. */
  synchronized int size() {
    return states.size();
  }
}
