package io.productify.strategy.optimizer;

import io.productify.strategy.optimizer.PlanReply.Planned;
import io.productify.strategy.plan.StepPlan;
import io.productify.strategy.plan.StepPlan.PlanStep;
import io.productify.strategy.policy.StrategyConfig.CheckIdentity;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * The newest plan of each check, and the requests for new plans. All callers of a check share one
 * request, and its plan is kept even if no caller waits any more. When the book is full, it drops
 * the plan that was not read for the longest time.
 */
public final class PlanCache {

  /** More checks than one agent has. */
  static final int MOST_PLANS = 10_000;

  /** Steps of all plans together, so that long plans of many checks do not fill the heap. */
  static final int MOST_STEPS = 1_000_000;

  private record Kept(StepPlan plan, long sinceNanos, boolean outdated) {}

  private final LongSupplier nanoClock;
  private int steps;
  private final Map<CheckIdentity, Kept> plans = new LinkedHashMap<>(16, 0.75f, true);
  private final Map<CheckIdentity, CompletableFuture<PlanReply>> underWay =
      new ConcurrentHashMap<>();

  /** Creates an empty book with a monotonic clock. */
  public PlanCache(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  /** Returns the step in force now, or nothing if no plan covers this moment. */
  public synchronized Optional<PlanStep> stepNow(CheckIdentity identity) {
    Kept kept = plans.get(identity);
    return kept == null
        ? Optional.empty()
        : kept.plan().stepAfter(nanoClock.getAsLong() - kept.sinceNanos());
  }

  /** Returns the step in force now, or nothing if a new plan is needed. */
  public synchronized Optional<PlanStep> upToDate(CheckIdentity identity) {
    Kept kept = plans.get(identity);
    return kept == null || kept.outdated() ? Optional.empty() : stepNow(identity);
  }

  /** Makes a check ask for a new plan. Its plan stays in force until one arrives. */
  public synchronized void outdate(CheckIdentity identity) {
    plans.computeIfPresent(identity, (key, kept) -> new Kept(kept.plan(), kept.sinceNanos(), true));
  }

  /** Returns the age of the check's plan, or zero if there is none. */
  public synchronized Duration ageNow(CheckIdentity identity) {
    Kept kept = plans.get(identity);
    return kept == null
        ? Duration.ZERO
        : Duration.ofNanos(Math.max(0, nanoClock.getAsLong() - kept.sinceNanos()));
  }

  /** Asks for a plan, or joins the request that is under way for the same check. */
  public CompletableFuture<PlanReply> ask(OptimizeRequest request, Optimizer optimizer) {
    CheckIdentity identity = request.identity();
    CompletableFuture<PlanReply> promise = new CompletableFuture<>();
    CompletableFuture<PlanReply> running = underWay.putIfAbsent(identity, promise);
    if (running != null) {
      return running.copy();
    }
    Optional<PlanStep> arrivedMeanwhile = upToDate(identity);
    CompletableFuture<PlanReply> reply =
        arrivedMeanwhile.isPresent()
            ? CompletableFuture.completedFuture(new Planned(arrivedMeanwhile.get().plan()))
            : CompletableFuture.completedFuture(request).thenCompose(optimizer::request);
    CompletableFuture<PlanReply> answer = promise.copy();
    var unused = reply.exceptionally(Failures::ofFault).thenAccept(r -> settle(identity, r));
    return answer;
  }

  private void settle(CheckIdentity identity, PlanReply reply) {
    if (reply instanceof Planned planned && upToDate(identity).isEmpty()) {
      put(identity, planned.plan());
    }
    CompletableFuture<PlanReply> promise = underWay.remove(identity);
    if (promise != null) {
      promise.complete(reply);
    }
  }

  /** Keeps a plan whose first step starts now. */
  synchronized void put(CheckIdentity identity, StepPlan plan) {
    forget(identity);
    plans.put(identity, new Kept(plan, nanoClock.getAsLong(), false));
    steps += plan.desired().size();
    while (plans.size() > MOST_PLANS || steps > MOST_STEPS) {
      forget(plans.keySet().iterator().next());
    }
  }

  private void forget(CheckIdentity identity) {
    Kept kept = plans.remove(identity);
    steps -= kept == null ? 0 : kept.plan().desired().size();
  }

  /** Returns the number of plans in the book. */
  synchronized int size() {
    return plans.size();
  }
}
