package io.productify.optimizer.adapters.prometheus;

import io.productify.optimizer.load.source.LabelMatcher;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the values of parsed YAML. A mistake is an {@code IllegalArgumentException} that names its
 * place.
 */
final class YamlFields {

  private YamlFields() {}

  static <T> List<T> each(Map<?, ?> fields, String key, Function<String, T> reading) {
    return within(
        key, () -> list(fields.get(key)).stream().map(YamlFields::text).map(reading).toList());
  }

  static List<String> labels(Map<?, ?> fields, String key) {
    return within(
        key,
        () -> {
          List<String> labels = list(fields.get(key)).stream().map(YamlFields::text).toList();
          labels.forEach(LabelMatcher::requireLabel);
          return labels;
        });
  }

  static Map<?, ?> fields(@Nullable Object given, List<String> known) {
    Map<?, ?> fields = map(given);
    for (Object key : fields.keySet()) {
      if (!known.contains(String.valueOf(key))) {
        throw new IllegalArgumentException(
            "there is no key %s; there are %s".formatted(key, String.join(", ", known)));
      }
    }
    return fields;
  }

  static Map<?, ?> map(@Nullable Object given) {
    if (given instanceof Map<?, ?> map) {
      return map;
    }
    throw new IllegalArgumentException("expected keys with values, found " + given);
  }

  /** A single value is a list of one. */
  static List<?> list(@Nullable Object given) {
    if (given instanceof List<?> list) {
      return list;
    }
    return given == null ? List.of() : List.of(given);
  }

  static String text(@Nullable Object given) {
    if (given instanceof Map || given instanceof List) {
      throw new IllegalArgumentException("must be a text: put it in single quotes");
    }
    return given == null ? "" : given.toString().strip();
  }

  static <T> T within(String place, Supplier<T> reading) {
    try {
      return reading.get();
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(place + ": " + e.getMessage(), e);
    }
  }

  static boolean flag(Map<?, ?> fields, String key) {
    Object given = fields.get(key);
    if (given != null && !(given instanceof Boolean)) {
      throw new IllegalArgumentException(key + " must be true or false, was " + given);
    }
    return Boolean.TRUE.equals(given);
  }
}
