package io.productify.optimizer.wiring.config;

import io.productify.optimizer.adapters.file.TextFile;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.PropertiesConfigSource;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.DuplicateKeyException;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;

/**
 * The files of the configuration in a directory, as far as the library would lose a setting of
 * them.
 */
record ConfigFiles(Path directory) {

  private static final String PROPERTIES = "config/application.properties";
  private static final String VARIABLES = ".env";
  private static final List<String> YAML =
      List.of("config/application.yaml", "config/application.yml");

  /** Each is one above that of the library's own reading of the file. */
  private static final int PROPERTIES_ORDINAL = 261;

  private static final int VARIABLES_ORDINAL = 296;

  private static final Pattern LONE_RETURN = Pattern.compile("\r(?!\n)");

  /** Tells whether a source is the library's reading of a file that was read again. */
  static boolean isReplaced(ConfigSource source, Config config) {
    return StreamSupport.stream(config.getConfigSources().spliterator(), false)
        .anyMatch(other ->
            other.getOrdinal() == source.getOrdinal() + 1
                && Set.of(PROPERTIES_ORDINAL, VARIABLES_ORDINAL).contains(other.getOrdinal()));
  }

  /** Returns the files that have a byte order mark or old line ends, read again. */
  List<ConfigSource> decoded() {
    List<ConfigSource> sources = new ArrayList<>();
    misread(PROPERTIES)
        .ifPresent(
            keys -> sources.add(new PropertiesConfigSource(keys, PROPERTIES, PROPERTIES_ORDINAL)));
    misread(VARIABLES).ifPresent(keys -> sources.add(new EnvConfigSource(keys, VARIABLES_ORDINAL)));
    return sources;
  }

  private Optional<Map<String, String>> misread(String name) {
    return text(name)
        .filter(text -> !text.equals(asUtf8(name)) || LONE_RETURN.matcher(text).find())
        .map(text -> properties(text, key -> {}));
  }

  /** Returns a sentence for each key that a file has twice. */
  List<String> duplicates() {
    List<String> warnings = new ArrayList<>();
    for (String name : List.of(PROPERTIES, VARIABLES)) {
      properties(
          text(name).orElse(""),
          key -> warnings.add("%s has %s twice; the last one counts".formatted(name, key)));
    }
    for (String name : YAML) {
      text(name)
          .flatMap(ConfigFiles::lineOfDuplicate)
          .map(line -> "%s repeats a key in line %d; the last one counts".formatted(name, line))
          .ifPresent(warnings::add);
    }
    return warnings;
  }

  private static Optional<Integer> lineOfDuplicate(String yaml) {
    LoaderOptions strict = new LoaderOptions();
    strict.setAllowDuplicateKeys(false);
    try {
      new Yaml(new SafeConstructor(strict)).loadAll(yaml).forEach(document -> {});
      return Optional.empty();
    } catch (DuplicateKeyException e) {
      return Optional.of(e.getProblemMark().getLine() + 1);
    } catch (YAMLException e) {
      // The library reports all other mistakes.
      return Optional.empty();
    }
  }

  private static Map<String, String> properties(String text, Consumer<String> repeated) {
    Map<String, String> keys = new HashMap<>();
    Properties lines =
        new Properties() {
          @Override
          public synchronized Object put(Object key, Object value) {
            if (keys.put((String) key, (String) value) != null) {
              repeated.accept((String) key);
            }
            return value;
          }
        };
    try {
      lines.load(new StringReader(text));
      return keys;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Optional<String> text(String name) {
    Path file = directory.resolve(name);
    try {
      return Files.isRegularFile(file) && Files.isReadable(file)
          ? Optional.of(TextFile.read(file))
          : Optional.empty();
    } catch (CharacterCodingException e) {
      throw new IllegalArgumentException(name + ": " + TextFile.NOT_UNICODE);
    } catch (IOException e) {
      throw new UncheckedIOException(file + " cannot be read", e);
    }
  }

  private String asUtf8(String name) {
    try {
      return new String(Files.readAllBytes(directory.resolve(name)), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(name + " cannot be read", e);
    }
  }
}
