package io.productify.optimizer.adapters.recording;

import io.productify.optimizer.forecast.LoadHistory;
import io.productify.optimizer.load.TimeGrid;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The fields of the core's values. Their names are the keys of a recording. */
final class Fields {
  private static final ClassValue<List<Field>> OF_CLASS =
      new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
          if (!type.getName().startsWith("io.productify.")) {
            throw new IllegalArgumentException("a recording cannot hold a " + type.getSimpleName());
          }
          List<Field> fields =
              Arrays.stream(type.getDeclaredFields())
                  .filter(field -> !Modifier.isStatic(field.getModifiers()))
                  .toList();
          fields.forEach(field -> field.setAccessible(true));
          return fields;
        }
      };

  private Fields() {}

  static List<Field> of(Class<?> type) {
    return OF_CLASS.get(type);
  }

  static @Nullable Object get(Field field, Object owner) {
    try {
      return field.get(owner);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  /** A {@link LoadHistory} without its packing and its cache. */
  record History(TimeGrid grid, double[] rates, Optional<LoadHistory> replicas) {
    static History of(LoadHistory history) {
      return new History(
          history.grid(),
          history.requestsPerSecond(),
          Optional.of(history.replicas()).filter(counts -> !counts.isEmpty()));
    }

    LoadHistory packed() {
      return rates.length == 0
          ? LoadHistory.NONE
          : new LoadHistory(grid, rates).servedBy(replicas.orElse(LoadHistory.NONE));
    }
  }
}
