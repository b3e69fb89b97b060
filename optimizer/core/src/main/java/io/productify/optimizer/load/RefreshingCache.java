package io.productify.optimizer.load;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * A cache for values that change slowly and take long to read.
 *
 * <p>Only the first request for a key waits for a read, and only as long as its patience lasts.
 * Later reads run in the background. After a failure the old value stays, and the next attempt
 * follows after {@value #RETRY_SECONDS} seconds. The least recently used key is dropped when the
 * cache is full. Thread-safe.
 */
public final class RefreshingCache<K, V> {

  public static final int RETRY_SECONDS = 60;

  /** Maximum number of concurrent reads in the background, so that they do not delay requests. */
  public static final int MAX_REFRESHES = 16;

  /** The patience of a request that waits until its read has ended. */
  public static final Executor ENDLESS_PATIENCE = task -> {};

  private final Map<K, Entry<V>> entries;
  private final ToIntFunction<V> lifetimeSeconds;
  private final Executor patience;
  private int refreshes;

  /** The value of one key; guarded by the cache. */
  private static final class Entry<V> {
    private final CompletableFuture<Boolean> first = new CompletableFuture<>();
    private volatile Optional<V> known = Optional.empty();
    private boolean answered;
    private boolean reading = true;
    private long readEpochSecond;
    private long dueEpochSecond;

    CompletionStage<Optional<V>> answer() {
      return first.thenApply(done -> known);
    }
  }

  /** Creates an empty cache whose first requests wait until their read has ended. */
  public RefreshingCache(int capacity, ToIntFunction<V> lifetimeSeconds) {
    this(capacity, lifetimeSeconds, ENDLESS_PATIENCE);
  }

  /**
   * Creates an empty cache.
   *
   * @param capacity number of keys, at least 1
   * @param lifetimeSeconds age at which a value is read again
   * @param patience runs a task when a first request has waited long enough
   */
  public RefreshingCache(int capacity, ToIntFunction<V> lifetimeSeconds, Executor patience) {
    this.patience = patience;
    if (capacity < 1) {
      throw new IllegalArgumentException("capacity must be at least 1, was " + capacity);
    }
    this.entries = BoundedMap.leastRecentlyUsed(capacity);
    this.lifetimeSeconds = lifetimeSeconds;
  }

  /**
   * Returns the value of a key; empty if no read has succeeded yet. The stage never fails.
   *
   * @param source reads a new value, given the old one
   */
  public CompletionStage<Optional<V>> get(
      K key, Instant now, Function<Optional<V>, CompletionStage<V>> source) {
    Entry<V> entry;
    boolean read;
    CompletionStage<Optional<V>> answer;
    synchronized (this) {
      Entry<V> known = entries.get(key);
      entry = known == null ? new Entry<>() : known;
      read = known == null || refreshes(known, now);
      answer = entry.answer();
      entries.put(key, entry);
    }
    if (read) {
      // With thenCompose an exception of the source also ends as a failed read.
      CompletableFuture.completedStage(entry.known)
          .thenCompose(source)
          .handle((value, failure) -> Optional.ofNullable(failure == null ? value : null))
          .thenAccept(value -> keep(entry, value, now));
      if (!entry.first.isDone()) {
        patience.execute(() -> entry.first.complete(true));
      }
    }
    return answer;
  }

  /** Tells whether the first read of a key has begun, and has neither succeeded nor failed. */
  public synchronized boolean awaitsFirstRead(K key) {
    Entry<V> entry = entries.get(key);
    return entry != null && !entry.answered;
  }

  private boolean refreshes(Entry<V> entry, Instant now) {
    long second = now.getEpochSecond();
    // A last read in the future means that the clock was set back: read again.
    boolean due = second >= entry.dueEpochSecond || second < entry.readEpochSecond - RETRY_SECONDS;
    if (entry.reading || !due || refreshes >= MAX_REFRESHES) {
      return false;
    }
    entry.reading = true;
    refreshes++;
    return true;
  }

  private void keep(Entry<V> entry, Optional<V> read, Instant now) {
    synchronized (this) {
      refreshes -= entry.answered ? 1 : 0;
      entry.known = read.or(() -> entry.known);
      entry.answered = true;
      entry.reading = false;
      entry.readEpochSecond = now.getEpochSecond();
      entry.dueEpochSecond =
          entry.readEpochSecond + read.map(lifetimeSeconds::applyAsInt).orElse(RETRY_SECONDS);
    }
    entry.first.complete(true);
  }
}
