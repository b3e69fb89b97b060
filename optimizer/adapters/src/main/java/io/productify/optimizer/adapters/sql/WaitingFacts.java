package io.productify.optimizer.adapters.sql;

import io.productify.optimizer.adapters.sql.LastKnownTable.Known;
import io.productify.optimizer.state.StateRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Facts that are not written yet, only the newest of each key. Changes of counts are kept apart,
 * because they are written at once. Thread-safe.
 */
final class WaitingFacts {

  private final int capacity;
  private final Map<Object, Waiting> changes = new ConcurrentHashMap<>();
  private final Map<Object, Waiting> others = new ConcurrentHashMap<>();

  /**
   * A fact that waits.
   *
   * @param known the fact
   * @param written completes when this fact, or a later one with its key, is written
   */
  record Waiting(Known known, CompletableFuture<Void> written) {}

  /**
   * @param capacity largest number of changes, and of other facts
   */
  WaitingFacts(int capacity) {
    this.capacity = capacity;
  }

  private Map<Object, Waiting> like(StateRecord fact) {
    return fact.isChange() ? changes : others;
  }

  /** Takes a fact, which replaces an older one with its key. Without room, it is dropped. */
  void put(Known known) {
    Map<Object, Waiting> alike = like(known.fact());
    Object key = known.fact().key();
    if (alike.size() < capacity || alike.containsKey(key)) {
      Waiting next = new Waiting(known, new CompletableFuture<>());
      Waiting before = alike.put(key, next);
      if (before != null) {
        var _ = next.written().thenAccept(before.written()::complete);
      }
    }
  }

  /**
   * Returns the facts to write now. The order is the same in all instances, so that their
   * transactions cannot deadlock.
   *
   * @param all whether to include facts that are no changes
   */
  List<Waiting> due(boolean all) {
    List<Waiting> due = new ArrayList<>(changes.values());
    if (all) {
      due.addAll(others.values());
    }
    due.sort(Comparator.comparing(waiting -> waiting.known().fact().key().toString()));
    return due;
  }

  /** Removes the facts of an application. */
  void drop(String group, String app) {
    done(
        due(true).stream()
            .filter(waiting -> LastKnownTable.isAbout(waiting.known().fact(), group, app))
            .toList());
  }

  /** Removes facts that were written. */
  void done(List<Waiting> written) {
    for (Waiting waiting : written) {
      like(waiting.known().fact()).remove(waiting.known().fact().key(), waiting);
      waiting.written().complete(null);
    }
  }

  /** Completes when the change with this key is written; at once if none waits. */
  CompletableFuture<Void> written(Object key) {
    Waiting waiting = changes.get(key);
    return waiting == null ? CompletableFuture.completedFuture(null) : waiting.written().copy();
  }

  /** Returns those of the stored facts that are later than the ones that wait here. */
  List<StateRecord> later(List<Known> stored, long nowMillis) {
    return stored.stream().filter(each -> isLater(each, nowMillis)).map(Known::fact).toList();
  }

  private boolean isLater(Known stored, long nowMillis) {
    Waiting own = like(stored.fact()).get(stored.fact().key());
    // A document is judged by its version.
    return own == null
        || stored.fact() instanceof StateRecord.Document
        || (own.known().atMillis() < stored.atMillis()
            && stored.atMillis() <= nowMillis + LastKnownTable.SKEW_MILLIS);
  }
}
