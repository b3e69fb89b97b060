package io.productify.optimizer.state;

import io.productify.optimizer.capacity.ReplicaKnowledge;
import io.productify.optimizer.engine.reactive.ReactiveState;
import io.productify.optimizer.forecast.accuracy.AccuracyTracker;
import io.productify.optimizer.headroom.HeadroomEstimator;
import io.productify.optimizer.metrics.Allocation;
import io.productify.optimizer.metrics.BoundedMap;
import io.productify.optimizer.metrics.LoadImputation;
import io.productify.optimizer.metrics.ScalingTarget;
import io.productify.optimizer.overload.LatencyBaseline;
import io.productify.optimizer.overload.OverloadState;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * The state of all applications, and its only way to and from the store. When the registry is full,
 * the least recently used application is dropped. Thread-safe.
 */
public final class ApplicationRegistry {

  private final StateStore store;
  private final Map<ScalingTarget, Entry> entries;

  /** Applications share these two, so they have the keys of their records. */
  private final Map<ScalingTarget, Allocation> sizes;

  private final Map<String, LatencyBaseline> baselines;

  /** One application; guarded by the registry. */
  private static final class Entry {
    final AccuracyTracker accuracy = new AccuracyTracker();
    final HeadroomEstimator headroom = new HeadroomEstimator();
    final Map<String, ReactiveState> shadows = new TreeMap<>();
    Lease lease = Lease.NONE;
    LoadImputation imputation = LoadImputation.NEW;
    Optional<StateRecord.LatencyLimit> latencyLimit = Optional.empty();
    OverloadState overload = OverloadState.NONE;
    ReactiveState reactive = ReactiveState.NEW;
    OptionalInt answered = OptionalInt.empty();
    ReplicaKnowledge replicas = ReplicaKnowledge.NONE;
  }

  public ApplicationRegistry(int capacity, StateStore store) {
    if (capacity < 1) {
      throw new IllegalArgumentException(
          "optimizer.serving-capacity must be at least 1, was " + capacity);
    }
    this.store = store;
    this.entries = BoundedMap.leastRecentlyUsed(capacity);
    this.sizes = BoundedMap.leastRecentlyUsed(capacity);
    this.baselines = BoundedMap.leastRecentlyUsed(capacity);
  }

  private synchronized Entry entry(ScalingTarget target) {
    return entries.computeIfAbsent(target, unknown -> new Entry());
  }

  private static ScalingTarget sizeKey(ScalingTarget target) {
    return new ScalingTarget(target.group(), target.sizeOwner(), target.task());
  }

  /**
   * Returns the state for a request, with what other instances have saved.
   *
   * @param dryRun whether the learners are frozen, and an unknown application stays unknown
   */
  public CompletionStage<ApplicationState> load(ScalingTarget target, Instant now, boolean dryRun) {
    return store
        .load(target, this::restore)
        .thenApply(answers -> read(target, now, answers, dryRun));
  }

  private synchronized ApplicationState read(
      ScalingTarget target, Instant now, boolean storeAnswers, boolean dryRun) {
    Entry entry = dryRun && !entries.containsKey(target) ? new Entry() : entry(target);
    return new ApplicationState(
        entry.lease.renew(now, storeAnswers),
        new Measurements(
            entry.imputation,
            Optional.ofNullable(sizes.get(sizeKey(target))),
            Optional.ofNullable(baselines.get(target.app())),
            entry.latencyLimit),
        entry.overload,
        entry.reactive,
        new Learners(entry.accuracy, entry.headroom, dryRun),
        entry.replicas);
  }

  /** Applies the changes of a request, and saves those that must survive a restart. */
  public void commit(ScalingTarget target, StateChanges changes, Instant now) {
    Consumer<StateRecord> save = record -> store.save(record, now);
    Entry entry = entry(target);
    synchronized (this) {
      entry.lease = changes.lease().orElse(entry.lease);
      entry.overload = changes.overload().orElse(entry.overload);
      changes.measurements().ifPresent(next -> commit(target, entry, next, save));
      ReplicaKnowledge known = entry.replicas;
      entry.replicas = changes.replicas().orElse(known);
      if (changes.replicas().isPresent() && entry.replicas.revision() != known.revision()) {
        save.accept(new StateRecord.LearnedReplica(target, entry.replicas.text()));
      }
      ReactiveState before = entry.reactive;
      entry.reactive = changes.reactive().apply(before);
      entry
          .reactive
          .acted()
          .filter(change -> !before.acted().equals(Optional.of(change)))
          .ifPresent(
              change ->
                  save.accept(
                      new StateRecord.Acted(target, change, entry.reactive.firedAt(change.at()))));
      if (changes.answered().isPresent() && !changes.answered().equals(entry.answered)) {
        entry.answered = changes.answered();
        save.accept(new StateRecord.AskedCount(target, entry.answered.getAsInt()));
      }
    }
    entry
        .headroom
        .dueCheckpoint()
        .ifPresent(text -> save.accept(new StateRecord.HeadroomState(target, text)));
  }

  private void commit(
      ScalingTarget target, Entry entry, Measurements next, Consumer<StateRecord> save) {
    entry.imputation = next.imputation();
    if (next.size().isPresent()
        && !next.size().get().equals(sizes.put(sizeKey(target), next.size().get()))) {
      save.accept(
          new StateRecord.ReplicaSize(
              target.group(), target.sizeOwner(), target.task(), next.size().get()));
    }
    if (next.baseline().isPresent()) {
      double seconds = next.baseline().get().seconds();
      LatencyBaseline before = baselines.put(target.app(), next.baseline().get());
      if (before == null || before.seconds() != seconds) {
        save.accept(new StateRecord.ResponseTime(target.app(), seconds));
      }
    }
    if (next.latencyLimit().isPresent() && !next.latencyLimit().equals(entry.latencyLimit)) {
      entry.latencyLimit = next.latencyLimit();
      save.accept(next.latencyLimit().get());
    }
  }

  /** Ends when other instances can read the last change of a count, or after a short time. */
  public CompletionStage<Void> flush(ScalingTarget target) {
    return store.flush(target);
  }

  /** Takes over a record from before a restart, or from another instance. */
  public void restore(StateRecord record) {
    if (record instanceof StateRecord.HeadroomState saved) {
      entry(saved.target()).headroom.restore(saved.state());
      return;
    }
    synchronized (this) {
      if (record instanceof StateRecord.ReplicaSize size) {
        sizes.put(new ScalingTarget(size.group(), size.owner(), size.task()), size.allocation());
      } else if (record instanceof StateRecord.ResponseTime usual && usual.seconds() > 0) {
        // All instances learn it from the same requests.
        baselines.putIfAbsent(usual.app(), LatencyBaseline.restored(usual.seconds()));
      } else if (record instanceof StateRecord.AskedCount asked) {
        Entry entry = entry(asked.target());
        entry.answered = OptionalInt.of(asked.count());
        entry.reactive = entry.reactive.restored(asked.count());
      } else if (record instanceof StateRecord.Acted acted) {
        Entry entry = entry(acted.target());
        entry.reactive = entry.reactive.restored(acted.change(), acted.triggers());
      } else if (record instanceof StateRecord.LatencyLimit limit) {
        entry(limit.target()).latencyLimit = Optional.of(limit);
      } else if (record instanceof StateRecord.LearnedReplica learned) {
        Entry entry = entry(learned.target());
        entry.replicas =
            ReplicaKnowledge.read(learned.state())
                .map(entry.replicas::updatedBy)
                .orElse(entry.replicas);
      }
    }
  }

  /**
   * Saves what is otherwise saved once an hour, before a shutdown. Each record has the time of its
   * last request, so it replaces no later one of another instance. An application whose stored
   * state was not read is left out.
   */
  public void saveAll() {
    Map<ScalingTarget, Entry> all;
    synchronized (this) {
      all = Map.copyOf(entries);
    }
    all.forEach(
        (target, entry) -> {
          if (entry.lease.synced()) {
            if (entry.replicas.untilEpochSecond() > 0) {
              store.save(
                  new StateRecord.LearnedReplica(target, entry.replicas.text()),
                  entry.lease.renewed());
            }
            entry
                .headroom
                .checkpoint()
                .ifPresent(
                    text ->
                        store.save(
                            new StateRecord.HeadroomState(target, text), entry.lease.renewed()));
          }
        });
  }

  /** Returns the count of the last answer. */
  public synchronized OptionalInt lastAnswer(ScalingTarget target) {
    return entries.containsKey(target) ? entry(target).answered : OptionalInt.empty();
  }

  /** Returns the accuracy of the forecasts, to be shown. */
  public AccuracyTracker accuracy(ScalingTarget target) {
    return entry(target).accuracy;
  }

  /** Changes the timers of a shadow engine, and returns them as they were before. */
  public synchronized ReactiveState updateShadow(
      ScalingTarget target, String engine, UnaryOperator<ReactiveState> change) {
    ReactiveState before = entry(target).shadows.getOrDefault(engine, ReactiveState.NEW);
    entry(target).shadows.put(engine, change.apply(before));
    return before;
  }
}
