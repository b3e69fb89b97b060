package io.productify.optimizer.wiring.config;

import io.smallrye.config.WithKeys;
import java.lang.reflect.Method;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The keys of {@link OptimizerConfig} with their types. */
public final class ConfigKeys {

  static final String PREFIX = "optimizer.";

  private static final Map<String, ChronoUnit> UNITS =
      Map.of(
          "ms", ChronoUnit.MILLIS,
          "seconds", ChronoUnit.SECONDS,
          "minutes", ChronoUnit.MINUTES,
          "days", ChronoUnit.DAYS);

  private static final Map<String, Class<?>> TYPES = new TreeMap<>();

  /** Beginnings of the keys that end in a name of the user's. */
  private static final Set<String> OPEN = new TreeSet<>();

  static {
    add(PREFIX, OptimizerConfig.class);
  }

  private ConfigKeys() {}

  private static void add(String prefix, Class<?> group) {
    for (Method method : group.getDeclaredMethods()) {
      String key = keyOf(prefix, method);
      Class<?> type = method.getReturnType();
      WithKeys listed = method.getAnnotation(WithKeys.class);
      if (OptimizerConfig.class.equals(type.getEnclosingClass())) {
        add(key + ".", type);
      } else if (listed != null) {
        names(listed).forEach(name -> TYPES.put(key + "." + name, String.class));
      } else if (type == Map.class) {
        OPEN.add(key + ".");
      } else {
        TYPES.put(key, type);
      }
    }
  }

  static String keyOf(String prefix, Method method) {
    return prefix + method.getName().replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
  }

  private static Iterable<String> names(WithKeys listed) {
    try {
      return listed.value().getDeclaredConstructor().newInstance().get();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(listed + " lists no keys", e);
    }
  }

  /** Returns all keys; one that ends in a name of the user's has {@code <name>} for it. */
  public static Set<String> all() {
    Set<String> all = new TreeSet<>(TYPES.keySet());
    OPEN.forEach(beginning -> all.add(beginning + "<name>"));
    return all;
  }

  /** Tells whether a key of a file is read. It may have the index of a list. */
  static boolean isKey(String key) {
    return TYPES.containsKey(key.replaceFirst("\\[\\d+]$", ""))
        || OPEN.stream().anyMatch(key::startsWith);
  }

  /** Tells whether a variable of the environment is read. */
  static boolean isVariable(String name) {
    String plain = variable(name).replaceFirst("_\\d+_$", "");
    return TYPES.keySet().stream().map(ConfigKeys::variable).anyMatch(plain::equals)
        || OPEN.stream().map(ConfigKeys::variable).anyMatch(plain::startsWith);
  }

  /** Returns the name of a key in the environment. */
  static String variable(String key) {
    return key.replaceAll("[^A-Za-z0-9<>]", "_").toUpperCase(Locale.ROOT);
  }

  static boolean isFlag(String key) {
    return TYPES.get(key) == boolean.class;
  }

  /** Returns the unit of a key that is a length of time; its name ends in it. */
  static Optional<ChronoUnit> unit(String key) {
    return Optional.ofNullable(TYPES.get(key))
        .filter(Class::isPrimitive)
        .map(type -> UNITS.get(key.substring(key.lastIndexOf('-') + 1)));
  }

  static boolean isWhole(String key) {
    return TYPES.get(key) != double.class;
  }

  static boolean isSecret(String key) {
    return key.startsWith(PREFIX + "prometheus-headers.")
        || key.endsWith("token")
        || key.endsWith("token-previous")
        || key.endsWith("password");
  }
}
