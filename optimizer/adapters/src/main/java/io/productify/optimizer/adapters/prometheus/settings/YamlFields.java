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
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;

/**
 * The keys and values of a map in parsed YAML. A mistake is an {@code IllegalArgumentException}
 * that names its place.
 */
record YamlFields(Map<?, ?> values) {

  /** Returns the fields of a map that has only known keys. */
  static YamlFields of(@Nullable Object given, List<String> known) {
    for (Object key : map(given).keySet()) {
      require(
          known.contains(String.valueOf(key)),
          "there is no key %s; there are %s".formatted(key, String.join(", ", known)));
    }
    return new YamlFields(map(given));
  }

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

  boolean has(String key) {
    return values.containsKey(key);
  }

  /** Reads a text; that of a missing key is empty. */
  <T> T one(String key, Function<String, T> reading) {
    return within(key, () -> reading.apply(text(values.get(key))));
  }

  <T> Optional<T> optional(String key, Function<String, T> reading) {
    return values.get(key) == null ? Optional.empty() : Optional.of(one(key, reading));
  }

  <T> List<T> each(String key, Function<String, T> reading) {
    return within(key, () -> list(key).stream().map(YamlFields::text).map(reading).toList());
  }

  List<String> labels(String key) {
    return each(
        key,
        label -> {
          LabelMatcher.requireLabel(label);
          return label;
        });
  }

  boolean flag(String key) {
    Object given = values.get(key);
    require(
        given == null || given instanceof Boolean, key + " must be true or false, was " + given);
    return Boolean.TRUE.equals(given);
  }

  /** A single value is a list of one. */
  List<?> list(String key) {
    Object given = values.get(key);
    return given instanceof List<?> list ? list : Stream.ofNullable(given).toList();
  }

  static void require(boolean valid, String mistake) {
    if (!valid) {
      throw new IllegalArgumentException(mistake);
    }
  }

  static Map<?, ?> map(@Nullable Object given) {
    if (given instanceof Map<?, ?> map) {
      return map;
    }
    throw new IllegalArgumentException("expected keys with values, found " + given);
  }

  private static String text(@Nullable Object given) {
    require(
        !(given instanceof Map || given instanceof List),
        "must be a text: put it in single quotes");
    return given == null ? "" : given.toString().strip();
  }

  static <T> T within(String place, Supplier<T> reading) {
    try {
      return reading.get();
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(place + ": " + e.getMessage(), e);
    }
  }
}
