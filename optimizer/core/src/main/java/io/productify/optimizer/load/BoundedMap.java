package io.productify.optimizer.load;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Makes maps with a limited number of entries. */
public final class BoundedMap {

  private BoundedMap() {}

  /**
   * Returns a map that drops the least recently used entry when it is full. Not thread-safe.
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
    if (capacity < 1) {
      throw new IllegalArgumentException("capacity must be at least 1, was " + capacity);
    }
    return new LinkedHashMap<>(16, 0.75f, true) {
      @Override
      protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
        boolean full = size() > capacity;
        if (full) {
          onDrop.accept(eldest.getValue());
        }
        return full;
      }
    };
  }
}
