package io.productify.optimizer.forecast.fit;

import io.productify.optimizer.forecast.ForecastTask;
import io.productify.optimizer.load.BoundedMap;
import io.productify.optimizer.load.ScalingTarget;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.Executor;

/**
 * Fits models while plans go on with the last fit, or without one. Applications without a usable
 * fit come first, the busiest of them before the others; then those whose load has changed; then
 * those whose fit is only old. Thread-safe.
 */
final class BackgroundFits {

  /** An older fit may be that of another time of day. */
  private static final int MAX_AGE_SECONDS = 3600;

  private enum Urgency {
    NO_FIT,
    CHANGED,
    OLD
  }

  /**
   * @param rank among equally urgent ones, the lowest first
   */
  private record Order(ScalingTarget target, Urgency urgency, double rank) {}

  private record Waiting(Order order, ForecastTask task) {}

  private final FitCache cache;
  private final Executor thread;
  private final FitListener listener;
  private final Queue<Order> queue =
      new PriorityQueue<>(Comparator.comparing(Order::urgency).thenComparingDouble(Order::rank));
  private final Map<ScalingTarget, Waiting> waiting = new HashMap<>();
  private final Map<ScalingTarget, Boolean> failed;

  /** The end of the last window that got no fit, epoch seconds. */
  private final Map<ScalingTarget, Long> unserved;

  /**
   * @param thread runs the fits, and rejects none
   */
  BackgroundFits(FitCache cache, Executor thread, FitListener listener) {
    this.cache = cache;
    this.thread = thread;
    this.listener = listener;
    this.unserved = Collections.synchronizedMap(BoundedMap.leastRecentlyUsed(cache.capacity()));
    this.failed = Collections.synchronizedMap(BoundedMap.leastRecentlyUsed(cache.capacity()));
  }

  /**
   * Returns the fit to forecast with, and orders a new one if that is due; empty while none is
   * usable. No application stays without one for ever: after a failure, or if a full cache might
   * drop the fit before its use, the plan waits for it.
   */
  Optional<CachedFit> fitFor(ForecastTask task) {
    Optional<CachedFit> usable =
        cache.kept(task.target()).filter(fit -> fit.serves(task) && isCurrent(fit, task));
    if (failed.containsKey(task.target()) || (usable.isEmpty() && cache.isFull())) {
      CachedFit fit = cache.fitFor(task);
      failed.remove(task.target());
      return Optional.of(fit);
    }
    Optional<RefitReason> reason = cache.reasonToFit(task);
    if (reason.isEmpty()) {
      listener.reused();
    } else if (enqueue(
        task,
        usable.isEmpty()
            ? Urgency.NO_FIT
            : reason.get() == RefitReason.AGE ? Urgency.OLD : Urgency.CHANGED)) {
      thread.execute(this::fitNext);
    }
    if (usable.isEmpty()) {
      unserved.put(task.target(), task.load().grid().endEpochSecond());
    } else {
      unserved.remove(task.target());
    }
    return usable;
  }

  /**
   * The fit that the last plan lacked serves the next one at any age; else a caller that seldom
   * asks would never have one.
   */
  private boolean isCurrent(CachedFit fit, ForecastTask task) {
    long end = fit.window().endEpochSecond();
    return Math.abs(task.load().grid().endEpochSecond() - end) <= MAX_AGE_SECONDS
        || Long.valueOf(end).equals(unserved.get(task.target()));
  }

  /** Keeps the newest task of an application, and returns false if it was waiting already. */
  private synchronized boolean enqueue(ForecastTask task, Urgency urgency) {
    Optional<Order> before = Optional.ofNullable(waiting.get(task.target())).map(Waiting::order);
    double rank =
        urgency == Urgency.NO_FIT
            ? -task.load().latest()
            : (double) task.load().grid().endEpochSecond();
    Order order =
        before
            .filter(known -> known.urgency().compareTo(urgency) <= 0)
            .orElseGet(() -> new Order(task.target(), urgency, rank));
    if (!before.equals(Optional.of(order))) {
      before.ifPresent(queue::remove);
      queue.add(order);
    }
    waiting.put(task.target(), new Waiting(order, task));
    return before.isEmpty();
  }

  private synchronized ForecastTask next() {
    return Objects.requireNonNull(waiting.remove(queue.remove().target())).task();
  }

  private void fitNext() {
    ForecastTask task = next();
    try {
      cache.fitFor(task);
    } catch (RuntimeException e) {
      failed.put(task.target(), true);
      listener.failed(e);
    }
  }
}
