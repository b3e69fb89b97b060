package io.productify.optimizer.state;

import io.productify.optimizer.forecast.accuracy.AccuracyTracker;
import io.productify.optimizer.learn.latency.LatencyBaseline;
import io.productify.optimizer.learn.objectives.LearnedLatency;
import io.productify.optimizer.load.Allocation;
import io.productify.optimizer.load.BoundedMap;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.quality.LoadImputation;
import io.productify.optimizer.plan.engine.reactive.MemoryByCount;
import io.productify.optimizer.plan.engine.reactive.ReactiveState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * The state of all applications, and its only way to and from the store. When the registry is full,
 * the least recently used application is dropped. So is one that has long been idle, if a store has
 * its state: the store refuses the first document of such an application, and gives back its own.
 * Thread-safe.
 */
public final class ApplicationRegistry {

  /**
   * Longer than the pause of a monthly job. They are counted, so a jump of the clock is one day.
   */
  private static final int IDLE_DAYS = 35;

  private static final Duration SWEEP_INTERVAL = Duration.ofDays(1);

  private final StateStore store;
  private final Map<ScalingTarget, Entry> entries;
  private final ApplicationNames names;

  /** Applications share these two, so they have the keys of their records. */
  private final Map<ScalingTarget, Allocation> sizes;

  private final Map<String, LatencyBaseline> baselines;
  private long created;
  private Instant sweptAt = Instant.EPOCH;

  /** One application; guarded by the registry. */
  private static final class Entry {
    final AccuracyTracker accuracy = new AccuracyTracker();
    final LearnedState learned;
    final Map<String, ReactiveState> shadows = new TreeMap<>();
    Lease lease = Lease.NONE;
    LoadImputation imputation = LoadImputation.NEW;
    Optional<StateRecord.LatencyLimit> latencyLimit = Optional.empty();
    Optional<LearnedLatency> latency = Optional.empty();

    ReactiveState reactive = ReactiveState.NEW;
    OptionalInt answered = OptionalInt.empty();

    int idleDays;

    Entry(LearnedState learned) {
      this.learned = learned;
    }

    Optional<StateRecord> acted(ScalingTarget target) {
      return reactive
          .acted()
          .map(change -> new StateRecord.Acted(target, change, reactive.firedAt(change.at())));
    }
  }

  public ApplicationRegistry(int capacity, StateStore store) {
    if (capacity < 1) {
      throw new IllegalArgumentException(
          "optimizer.serving-capacity must be at least 1, was " + capacity);
    }
    this.store = store;
    this.entries = BoundedMap.keepingIdleEntries(capacity);
    this.names = new ApplicationNames(capacity, store, this::knows);
    this.sizes = BoundedMap.keepingIdleEntries(capacity);
    this.baselines = BoundedMap.keepingIdleEntries(capacity);
  }

  private synchronized Entry entry(ScalingTarget target) {
    return entries.computeIfAbsent(
        target, unknown -> new Entry(new LearnedState(target, ++created, store)));
  }

  public ApplicationNames names() {
    return names;
  }

  private synchronized boolean knows(ScalingTarget target) {
    return entries.containsKey(target);
  }

  private static ScalingTarget sizeKey(ScalingTarget target) {
    return new ScalingTarget(target.group(), target.sizeOwner(), target.task());
  }

  /**
   * Returns the state for a request, with what other instances have saved.
   *
   * @param planned the time for which the caller follows an answer
   * @param dryRun whether the learners are frozen, and an unknown application stays unknown
   */
  public CompletionStage<ApplicationState> load(
      ScalingTarget target, Instant now, Duration planned, boolean dryRun) {
    return store
        .load(target, this::restore)
        .thenApply(answers -> read(target, lease -> lease.renew(now, planned, answers), dryRun));
  }

  private synchronized ApplicationState read(
      ScalingTarget target, UnaryOperator<Lease> renewal, boolean dryRun) {
    Entry entry =
        dryRun && !entries.containsKey(target)
            ? new Entry(new LearnedState(target, 0, store))
            : entry(target);
    Lease lease = renewal.apply(entry.lease);
    return new ApplicationState(
        lease,
        new Measurements(
            entry.imputation,
            Optional.ofNullable(sizes.get(sizeKey(target))),
            Optional.ofNullable(baselines.get(target.app())),
            entry.latencyLimit,
            entry.latency),
        entry.reactive,
        new Learners(entry.accuracy, entry.learned.headroom(), dryRun),
        entry.learned.current(target, lease.renewed()));
  }

  /** Applies the changes of a request, and saves those that must survive a restart. */
  public void commit(ScalingTarget target, StateChanges changes, Instant now) {
    Consumer<StateRecord> save = record -> store.save(record, now);
    Entry entry = entry(target);
    MemoryByCount memory;
    synchronized (this) {
      entry.idleDays = 0;
      entry.lease = changes.lease().orElse(entry.lease);

      changes.measurements().ifPresent(next -> commit(target, entry, next, save));

      ReactiveState before = entry.reactive;
      entry.reactive = changes.reactive().apply(before);
      memory = entry.reactive.since().memory();
      if (!entry.reactive.acted().equals(before.acted())) {
        entry.acted(target).ifPresent(save);
      }
      if (changes.answered().isPresent() && !changes.answered().equals(entry.answered)) {
        entry.answered = changes.answered();
        save.accept(new StateRecord.AskedCount(target, entry.answered.getAsInt()));
      }
    }
    if (changes.measurements().isPresent() || memory.before().isPresent()) {
      entry.learned.commit(target, changes.learning(), memory, now);
    }
    if (changes.learning().isPresent()) {
      names.planned(target, now);
    }
    removeIdle(now).forEach(idle -> idle.learned.save());
  }

  private synchronized List<Entry> removeIdle(Instant now) {
    if (store.equals(StateStore.NONE)
        || Duration.between(sweptAt, now).abs().compareTo(SWEEP_INTERVAL) < 0) {
      return List.of();
    }
    sweptAt = now;
    List<Entry> removed = new ArrayList<>();
    for (Map.Entry<ScalingTarget, Entry> known : List.copyOf(entries.entrySet())) {
      Entry entry = known.getValue();
      // The first day is the one of its last request.
      if (++entry.idleDays > IDLE_DAYS + 1) {
        entries.remove(known.getKey());
        removed.add(entry);
      }
    }
    return List.copyOf(removed);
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
    entry.latency = next.latency();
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
    if (record instanceof StateRecord.Name name) {
      names.restore(name);
      return;
    }
    if (record instanceof StateRecord.Document stored) {
      Entry entry = entry(stored.target());
      entry.learned.restore(stored).ifPresent(memory -> restore(entry, memory));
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
      }
    }
  }

  private synchronized void restore(Entry entry, MemoryByCount memory) {
    entry.reactive = entry.reactive.restored(memory);
  }

  /** Drops the state of an application's tasks without saving it. */
  public synchronized void forget(String group, String app) {
    names.forget(group, app);
    List.copyOf(entries.keySet()).stream()
        .filter(target -> target.group().equals(group) && target.app().equals(app))
        .forEach(entries::remove);
  }

  /** Returns the state that the last request has left. */
  public ApplicationState current(ScalingTarget target) {
    return read(target, UnaryOperator.identity(), true);
  }

  /** Returns what was learned of an application, as the store would keep it. */
  public String document(ScalingTarget target) {
    return entry(target).learned.document();
  }

  /** Takes over the whole state of a recording. */
  public synchronized void resume(ScalingTarget target, ApplicationState recorded) {
    Entry entry = new Entry(new LearnedState(target, recorded));
    entry.lease = recorded.lease();
    entry.reactive = recorded.reactive();
    commit(target, entry, recorded.measurements(), unsaved -> {});
    entries.put(target, entry);
  }

  /** Saves the documents that have changed, before a shutdown. */
  public void saveAll() {
    List<Entry> all;
    synchronized (this) {
      all = List.copyOf(entries.values());
    }
    all.forEach(entry -> entry.learned.save());
  }

  /** Saves all that is known, changed or not, for a store that has lost it. */
  public void saveAgain(Instant now) {
    List<StateRecord> records = new ArrayList<>();
    List<Entry> all;
    synchronized (this) {
      sizes.forEach((key, size) ->
          records.add(new StateRecord.ReplicaSize(key.group(), key.app(), key.task(), size)));
      baselines.forEach(
          (app, usual) -> records.add(new StateRecord.ResponseTime(app, usual.seconds())));
      entries.forEach((target, entry) -> {
        entry.answered.ifPresent(count -> records.add(new StateRecord.AskedCount(target, count)));
        entry.acted(target).ifPresent(records::add);
        entry.latencyLimit.ifPresent(records::add);
      });
      records.forEach(record -> store.save(record, now));
      all = List.copyOf(entries.values());
    }
    all.forEach(entry -> entry.learned.saveAgain(now));
    names.saveAgain(now);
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
