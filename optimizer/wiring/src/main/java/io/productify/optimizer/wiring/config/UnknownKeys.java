package io.productify.optimizer.wiring.config;

import io.productify.control.NearestName;
import io.productify.optimizer.view.Excerpt;
import io.smallrye.config.EnvConfigSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.spi.ConfigSource;

/** Finds the variables and keys that are meant for the optimizer, and that it does not read. */
final class UnknownKeys {

  /** The launcher reads the first; plugin and swarmctl, which may share a file, the second. */
  private static final Set<String> OF_OTHERS =
      Set.of("OPTIMIZER_JAVA_OPTS", "OPTIMIZER_URL", "OPTIMIZER_TIMEOUT");

  private static final Set<String> OF_THE_SERVER = Set.of("quarkus.http.port", "quarkus.http.host");

  /** Similarity of a first word to {@code optimizer}; {@code optimiser} has 0.89. */
  private static final double MEANT_FOR_US = 0.85;

  private UnknownKeys() {}

  /** Returns one sentence for each. */
  static Set<String> of(Config config) {
    Set<String> warnings = new TreeSet<>();
    for (ConfigSource source : config.getConfigSources()) {
      // Quarkus copies the keys of other sources into those of its defaults.
      if (source.getOrdinal() <= 0 || ConfigFiles.isReplaced(source, config)) {
        continue;
      }
      for (String name : source.getPropertyNames()) {
        Optional<String> warning =
            source instanceof EnvConfigSource
                ? ofVariable(ConfigKeys.variable(name))
                : ofKey(name.replaceFirst("^%[\\w,-]+\\.", ""));
        warning.map(Excerpt::line).ifPresent(warnings::add);
      }
    }
    return warnings;
  }

  private static Optional<String> ofVariable(String name) {
    if (!isMeantForUs(name) || OF_OTHERS.contains(name) || ConfigKeys.isVariable(name)) {
      return Optional.empty();
    }
    return Optional.of(
        "%s is unknown and has no effect%s"
            .formatted(name, hint(nearest(name).map(ConfigKeys::variable))));
  }

  private static Optional<String> ofKey(String typed) {
    String key = typed.replace("\uFEFF", "");
    if (ConfigKeys.isKey(key)) {
      return key.equals(typed)
          ? Optional.empty()
          : Optional.of(key + " has no effect: save its file without a byte order mark");
    }
    if (ConfigKeys.isKey(ConfigKeys.PREFIX + key)) {
      return Optional.of(key + " has no effect" + hint(Optional.of(ConfigKeys.PREFIX + key)));
    }
    return Optional.of(key)
        .filter(UnknownKeys::isMeantForUs)
        .map(name -> name + " is unknown and has no effect" + hint(nearest(name)));
  }

  private static boolean isMeantForUs(String name) {
    String[] words = name.split("[._-]", 2);
    return words.length == 2 && NearestName.similarity(words[0], "optimizer") >= MEANT_FOR_US;
  }

  /** Compares the names without their first word, which all have in common. */
  private static Optional<String> nearest(String name) {
    Map<String, String> keys = new HashMap<>();
    ConfigKeys.all().forEach(key -> keys.put(afterFirstWord(key), key));
    OF_THE_SERVER.forEach(key -> keys.put(afterFirstWord(afterFirstWord(key)), key));
    return NearestName.of(afterFirstWord(name), keys.keySet()).map(keys::get);
  }

  private static String afterFirstWord(String name) {
    return name.split("[._-]", 2)[1];
  }

  private static String hint(Optional<String> nearest) {
    return nearest.map(" (did you mean %s?)"::formatted).orElse("");
  }
}
