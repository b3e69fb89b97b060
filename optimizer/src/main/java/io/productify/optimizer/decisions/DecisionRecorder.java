package io.productify.optimizer.decisions;

import io.productify.optimizer.metrics.BoundedMap;
import io.productify.optimizer.metrics.ScalingTarget;
import io.productify.optimizer.planning.Committer.DecisionListener;
import io.productify.optimizer.planning.Decision;
import io.productify.optimizer.planning.DecisionSummary;
import io.productify.optimizer.planning.Shadows.ShadowPlan;
import java.util.Collections;
import java.util.Map;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * Puts every decision and every failed request into the log, with the count that was answered
 * before. Thread-safe.
 */
public final class DecisionRecorder implements DecisionListener {

  private final LogQueue queue;
  private final Map<ScalingTarget, Integer> lastCounts;

  /**
   * @param queue takes the rows
   * @param capacity number of targets whose last count is remembered, at least 1
   */
  public DecisionRecorder(LogQueue queue, int capacity) {
    this.queue = queue;
    this.lastCounts = Collections.synchronizedMap(BoundedMap.leastRecentlyUsed(capacity));
  }

  @Override
  public void decided(Decision decision) {
    ScalingTarget target = decision.request().target();
    int count = decision.desired()[0];
    OptionalInt before = optional(lastCounts.put(target, count));
    if (before.isEmpty() || before.getAsInt() != count) {
      queue.remember(new StateRecord.AskedCount(target, count));
    }
    queue.add(DecisionSummary.of(decision).withAskedBefore(before));
  }

  @Override
  public void failed(DecisionSummary failure) {
    queue.add(failure.withAskedBefore(optional(lastCounts.get(failure.target()))));
  }

  @Override
  public void shadowed(ShadowPlan shadow) {
    queue.add(shadow);
  }

  /** Takes over a count from before a restart, or from another instance. */
  public void restore(StateRecord.AskedCount fact) {
    lastCounts.put(fact.target(), fact.count());
  }

  private static OptionalInt optional(@Nullable Integer count) {
    return count == null ? OptionalInt.empty() : OptionalInt.of(count);
  }
}
