package io.productify.optimizer.load;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A map with a limited number of entries. A new entry replaces the least recently used one if the
 * map is full, or if that one is idle. So the applications that were deleted over a year take no
 * memory, however high the limit is. Not thread-safe.
 *
 * <p>Time is a Lamport clock, which advances with each use of the busiest entry.
 */
public final class BoundedMap<K, V> extends AbstractMap<K, V> {

  /** With one to three uses for a plan every 15 s, an entry is idle after one to three days. */
  static final long IDLE_TICKS = 17_280;

  private static final class Slot<V> {
    V value;
    long usedAt;

    Slot(V value) {
      this.value = value;
    }
  }

  private final Map<K, Slot<V>> slots = new LinkedHashMap<>(16, 0.75f, true);
  private final int capacity;
  private final long idleTicks;
  private final Consumer<V> onDrop;
  private long clock;

  private BoundedMap(int capacity, long idleTicks, Consumer<V> onDrop) {
    if (capacity < 1) {
      throw new IllegalArgumentException("capacity must be at least 1, was " + capacity);
    }
    this.capacity = capacity;
    this.idleTicks = idleTicks;
    this.onDrop = onDrop;
  }

  /**
   * Returns a map for values that can be made again.
   *
   * @param capacity largest number of entries, at least 1
   */
  public static <K, V> Map<K, V> leastRecentlyUsed(int capacity) {
    return leastRecentlyUsed(capacity, dropped -> {});
  }

  /**
   * Returns such a map that also reports the values it drops.
   *
   * @param capacity largest number of entries, at least 1
   * @param onDrop called with each dropped value
   */
  public static <K, V> Map<K, V> leastRecentlyUsed(int capacity, Consumer<V> onDrop) {
    return new BoundedMap<>(capacity, IDLE_TICKS, onDrop);
  }

  /** Returns a map that drops an entry only when it is full, for what must outlast a long pause. */
  public static <K, V> Map<K, V> keepingIdleEntries(int capacity) {
    return keepingIdleEntries(capacity, dropped -> {});
  }

  /** Returns such a map that also reports the values it drops. */
  public static <K, V> Map<K, V> keepingIdleEntries(int capacity, Consumer<V> onDrop) {
    return new BoundedMap<>(capacity, Long.MAX_VALUE, onDrop);
  }

  @Override
  public @Nullable V get(Object key) {
    Slot<V> slot = slots.get(key);
    return slot == null ? null : used(slot).value;
  }

  private Slot<V> used(Slot<V> slot) {
    slot.usedAt = Math.max(slot.usedAt + 1, clock);
    clock = slot.usedAt;
    return slot;
  }

  @Override
  public @Nullable V put(K key, V value) {
    Slot<V> known = slots.get(key);
    if (known != null) {
      V before = used(known).value;
      known.value = value;
      return before;
    }
    slots.put(key, used(new Slot<>(value)));
    Iterator<Slot<V>> oldestFirst = slots.values().iterator();
    Slot<V> oldest = oldestFirst.next();
    if (slots.size() > capacity || clock - oldest.usedAt > idleTicks) {
      oldestFirst.remove();
      onDrop.accept(oldest.value);
    }
    return null;
  }

  @Override
  public @Nullable V remove(Object key) {
    Slot<V> slot = slots.remove(key);
    return slot == null ? null : slot.value;
  }

  @Override
  public boolean containsKey(Object key) {
    return slots.containsKey(key);
  }

  @Override
  public void clear() {
    slots.clear();
  }

  /** Returns a view from which nothing can be removed, with the least recently used first. */
  @Override
  public Set<Entry<K, V>> entrySet() {
    return new AbstractSet<>() {
      @Override
      public int size() {
        return slots.size();
      }

      @Override
      public Iterator<Entry<K, V>> iterator() {
        return slots.entrySet().stream()
            .map(entry -> Map.entry(entry.getKey(), entry.getValue().value))
            .iterator();
      }
    };
  }
}
