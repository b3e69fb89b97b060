package io.productify.optimizer.adapters.recording;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The changes from one tree to the next. Of a map it has the changed keys, and null for a removed
 * one. Of a list it has the elements that have left its beginning, its size, and the changed
 * indexes, so a window that moves on costs only its newest points.
 */
final class Patch {
  private static final String SHIFT = "shift";
  private static final String SIZE = "size";

  /** A window that has moved further is written whole. */
  private static final int MAX_SHIFT = 64;

  private Patch() {}

  static Object between(@Nullable Object before, Object after) {
    if (before instanceof Map<?, ?> old && after instanceof Map<?, ?> next) {
      Map<Object, @Nullable Object> patch = new LinkedHashMap<>();
      old.keySet().stream()
          .filter(key -> !next.containsKey(key))
          .forEach(key -> patch.put(key, null));
      next.forEach((key, value) -> {
        if (!value.equals(old.get(key))) {
          patch.put(key, between(old.get(key), value));
        }
      });
      return patch;
    }
    return before instanceof List<?> old && after instanceof List<?> next && !next.isEmpty()
        ? betweenLists(old, next)
        : after;
  }

  private static Object betweenLists(List<?> old, List<?> next) {
    boolean ofMaps = next.get(0) instanceof Map;
    int best = 0;
    int[] fewest = changed(old, next, 0, next.size());
    for (int shift = 1; !ofMaps && shift <= Math.min(MAX_SHIFT, fewest.length); shift++) {
      int[] changed = changed(old, next, shift, fewest.length);
      if (changed.length < fewest.length) {
        best = shift;
        fewest = changed;
      }
    }
    if (!ofMaps && 2 * fewest.length > next.size()) {
      return next;
    }
    Map<String, Object> patch = new LinkedHashMap<>();
    patch.put(SHIFT, best);
    patch.put(SIZE, next.size());
    for (int i : fewest) {
      patch.put(Integer.toString(i), between(at(old, i + best), next.get(i)));
    }
    return patch;
  }

  private static int[] changed(List<?> old, List<?> next, int shift, int atMost) {
    return IntStream.range(0, next.size())
        .filter(i -> !next.get(i).equals(at(old, i + shift)))
        .limit(atMost)
        .toArray();
  }

  private static @Nullable Object at(List<?> list, int index) {
    return index < list.size() ? list.get(index) : null;
  }

  /** Returns the next tree, which shares its unchanged parts with the one before. */
  static Object apply(@Nullable Object before, Object patch) {
    if (before instanceof Map<?, ?> old && patch instanceof Map<?, ?> changes) {
      Map<Object, Object> next = new LinkedHashMap<>(old);
      changes.forEach((key, change) ->
          next.compute(key, (same, value) -> change == null ? null : apply(value, change)));
      return next;
    }
    if (before instanceof List<?> old
        && patch instanceof Map<?, ?> changes
        && changes.get(SHIFT) instanceof Integer shift
        && changes.get(SIZE) instanceof Integer size) {
      List<Object> next = new ArrayList<>();
      for (int i = 0; i < size; i++) {
        Object change = changes.get(Integer.toString(i));
        next.add(change == null ? old.get(i + shift) : apply(at(old, i + shift), change));
      }
      return next;
    }
    return patch;
  }
}
