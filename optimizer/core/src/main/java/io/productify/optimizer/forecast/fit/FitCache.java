package io.productify.optimizer.forecast.fit;

import io.productify.optimizer.forecast.ForecastTask;
import io.productify.optimizer.forecast.ensemble.EnsembleFitter;
import io.productify.optimizer.forecast.ensemble.FittedEnsemble;
import io.productify.optimizer.load.BoundedMap;
import io.productify.optimizer.load.ScalingTarget;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the fitted models of each application. A fit is replaced after {@value
 * CachedFit#LIFETIME_SECONDS} seconds, or earlier for one of the reasons in {@link RefitReason};
 * the new search starts from the old parameters. Concurrent requests for one application wait for
 * the same fit. The least recently used fit is dropped when the cache is full. Thread-safe.
 */
public final class FitCache {

  private final EnsembleFitter fitter;
  private final int capacity;
  private final int lifetimeSeconds;
  private final FitListener listener;
  private final LongSupplier nanoTime;

  /** By group and application. */
  private final Map<List<String>, Slot> slots;

  /**
   * @param capacity applications at most, at least 1
   * @param nanoTime monotonic clock that measures the time of a fit, nanoseconds
   */
  public FitCache(
      EnsembleFitter fitter, int capacity, FitListener listener, LongSupplier nanoTime) {
    this(fitter, capacity, listener, nanoTime, CachedFit.LIFETIME_SECONDS);
  }

  /** Creates the cache of one application in a replay, where a step may outlast the usual fit. */
  public FitCache(EnsembleFitter fitter, int lifetimeSeconds) {
    this(fitter, 1, new FitListener() {}, () -> 0, lifetimeSeconds);
  }

  private FitCache(
      EnsembleFitter fitter,
      int capacity,
      FitListener listener,
      LongSupplier nanoTime,
      int lifetimeSeconds) {
    this.lifetimeSeconds = lifetimeSeconds;
    if (capacity < 1) {
      throw new IllegalArgumentException(
          "optimizer.fit-cache-capacity must be at least 1, was " + capacity);
    }
    this.fitter = fitter;
    this.capacity = capacity;
    this.listener = listener;
    this.nanoTime = nanoTime;
    this.slots = BoundedMap.leastRecentlyUsed(capacity);
  }

  /** Returns the kept fit if it is still good for the task, else a new one. */
  CachedFit fitFor(ForecastTask task) {
    return slot(task.target()).fitFor(task);
  }

  /** Returns the last fit, without waiting for one that is being made. */
  Optional<CachedFit> kept(ScalingTarget target) {
    return Optional.ofNullable(slot(target).kept);
  }

  /** Returns why {@link #fitFor} would make a new fit; empty if it would not. */
  Optional<RefitReason> reasonToFit(ForecastTask task) {
    return slot(task.target()).reason(kept(task.target()), task);
  }

  int capacity() {
    return capacity;
  }

  boolean isFull() {
    synchronized (slots) {
      return slots.size() == capacity;
    }
  }

  private Slot slot(ScalingTarget target) {
    synchronized (slots) {
      return slots.computeIfAbsent(key(target), absent -> new Slot());
    }
  }

  /** Marks the fit of an application as drifted, so that its next forecast replaces it. */
  public void expire(ScalingTarget target) {
    Slot slot;
    synchronized (slots) {
      slot = slots.get(key(target));
    }
    if (slot != null) {
      slot.drifted = true;
    }
  }

  /** Returns all kept fits, sorted by group and application. */
  public List<CachedFit> fits() {
    List<Slot> all;
    synchronized (slots) {
      all = List.copyOf(slots.values());
    }
    return all.stream()
        .flatMap(slot -> Stream.ofNullable(slot.kept))
        .sorted(
            Comparator.comparing((CachedFit fit) -> fit.target().group())
                .thenComparing(fit -> fit.target().app()))
        .toList();
  }

  private static List<String> key(ScalingTarget target) {
    return List.of(target.group(), target.app());
  }

  /** The fit of one application. Its lock is held during a fit. */
  private final class Slot {

    private volatile @Nullable CachedFit kept;

    /** Set without the lock, because reporting drift must not wait for a fit. */
    private volatile boolean drifted;

    synchronized CachedFit fitFor(ForecastTask task) {
      Optional<CachedFit> before = Optional.ofNullable(kept);
      Optional<RefitReason> reason = reason(before, task);
      if (reason.isEmpty()) {
        listener.reused();
        return before.orElseThrow();
      }
      return fit(task, before, reason.get());
    }

    /** Drift is the reason only if the load has not changed. */
    private Optional<RefitReason> reason(Optional<CachedFit> before, ForecastTask task) {
      if (before.isEmpty()) {
        return Optional.of(RefitReason.FIRST);
      }
      Optional<RefitReason> reason =
          before.get().lacksHistoryOf(task)
              ? Optional.of(RefitReason.GROWTH)
              : before.get().reasonToRefit(task.load(), lifetimeSeconds);
      boolean another = reason.isPresent() && reason.get() != RefitReason.AGE;
      if (drifted && !another) {
        return Optional.of(RefitReason.DRIFT);
      }
      boolean further = task.wanted().horizonSteps() > before.get().fitted().reachSteps();
      return further && reason.isEmpty() ? Optional.of(RefitReason.HORIZON) : reason;
    }

    private CachedFit fit(ForecastTask task, Optional<CachedFit> before, RefitReason reason) {
      long started = nanoTime.getAsLong();
      FittedEnsemble fitted = fitter.fit(task, before.map(CachedFit::fitted));
      double millis = (nanoTime.getAsLong() - started) / 1e6;
      CachedFit.Window window = CachedFit.Window.of(task.load());
      long since =
          reason == RefitReason.AGE || reason == RefitReason.HORIZON
              ? before.orElseThrow().sinceEpochSecond()
              : window.endEpochSecond();
      CachedFit made = new CachedFit(task.target(), fitted, window, reason, millis, since);
      kept = made;
      drifted = false;
      listener.fitted(reason, millis);
      return made;
    }
  }
}
