package io.productify.optimizer.adapters.recording;

import io.productify.optimizer.forecast.LoadHistory;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.time.Duration;
import java.time.ZoneId;
import java.time.temporal.Temporal;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Copies a value of the core into maps, lists, numbers and texts. An empty optional is left out.
 *
 * @param texts replaces a text, given the field that holds it
 */
record TreeWriter(BiFunction<String, String, String> texts) {
  static final TreeWriter PLAIN = new TreeWriter((field, text) -> text);

  /** Tells a duration from a text, where a setting may be either. */
  static final String DURATION = "duration";

  Map<String, Object> write(Object value) {
    Map<String, Object> tree = new LinkedHashMap<>();
    for (Field field : Fields.of(value.getClass())) {
      present(Fields.get(field, value))
          .ifPresent(part ->
              tree.put(
                  field.getName(),
                  write(part, value.getClass().getSimpleName() + "." + field.getName())));
    }
    return tree;
  }

  private static Optional<?> present(@Nullable Object value) {
    if (value instanceof OptionalInt number) {
      return number.stream().boxed().findAny();
    }
    if (value instanceof OptionalDouble number) {
      return number.stream().boxed().findAny();
    }
    return value instanceof Optional<?> optional ? optional : Optional.ofNullable(value);
  }

  private Object write(Object value, String field) {
    if (value instanceof Number || value instanceof Boolean) {
      return value;
    }
    if (value instanceof String text) {
      return texts.apply(field, text);
    }
    if (value instanceof Enum<?> constant) {
      return constant.name();
    }
    if (value instanceof Temporal || value instanceof ZoneId) {
      return value.toString();
    }
    if (value instanceof Duration) {
      return Map.of(DURATION, value.toString());
    }
    if (value instanceof Map<?, ?> map) {
      Map<String, Object> tree = new TreeMap<>();
      map.forEach(
          (key, each) -> tree.put(write(key, field).toString(), write(each, field + "." + key)));
      return tree;
    }
    if (value instanceof double[] numbers) {
      return Arrays.stream(numbers).boxed().toList();
    }
    if (value instanceof Collection<?> all) {
      return all.stream().map(each -> write(each, field)).toList();
    }
    if (value.getClass().isArray()) {
      return IntStream.range(0, Array.getLength(value))
          .mapToObj(i -> write(Array.get(value, i), field))
          .toList();
    }
    return write(value instanceof LoadHistory history ? Fields.History.of(history) : value);
  }
}
