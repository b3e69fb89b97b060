package io.productify.optimizer.adapters.prometheus.settings;

import io.productify.optimizer.load.source.LabelMatcher;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;

/**
 * Reads the values of parsed YAML. A mistake is an {@code IllegalArgumentException} that names its
 * place.
 */
final class YamlFields {

  private YamlFields() {}

  /** Returns the entries of a file on the class path. */
  static Map<?, ?> shipped(String name) {
    try (InputStream yaml = YamlFields.class.getResourceAsStream(name)) {
      return entries(Objects.requireNonNull(yaml));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Reads the entries of a user's file, which a key of the configuration names. */
  static <T> T file(String configKey, Path file, Function<Map<?, ?>, T> reading) {
    try (InputStream yaml = Files.newInputStream(file)) {
      return within(configKey, () -> reading.apply(entries(yaml)));
    } catch (IOException e) {
      throw new IllegalArgumentException(configKey + " cannot be read: " + file, e);
    }
  }

  private static Map<?, ?> entries(InputStream yaml) {
    LoaderOptions options = new LoaderOptions();
    options.setAllowDuplicateKeys(false);
    try {
      Object root = new Yaml(new SafeConstructor(options)).load(yaml);
      return map(root == null ? Map.of() : root);
    } catch (YAMLException e) {
      throw new IllegalArgumentException(
          "it is not valid YAML: " + String.valueOf(e.getMessage()).replaceAll("\\s+", " "), e);
    }
  }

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
