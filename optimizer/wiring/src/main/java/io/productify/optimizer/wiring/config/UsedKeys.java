package io.productify.optimizer.wiring.config;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Notes the keys that a command reads, so that it can name the variables which it has not used. A
 * process runs one command. Thread-safe.
 */
public final class UsedKeys {

  private static final Set<String> USED = ConcurrentHashMap.newKeySet();

  private UsedKeys() {}

  /** Returns a configuration that notes each key which is read from it. */
  static <T> T noting(Class<T> group, Object config, String prefix) {
    return group.cast(
        Proxy.newProxyInstance(
            group.getClassLoader(),
            new Class<?>[] {group},
            (proxy, method, arguments) -> {
              Object value = method.invoke(config, arguments);
              String key = ConfigKeys.keyOf(prefix, method);
              if (OptimizerConfig.class.equals(method.getReturnType().getEnclosingClass())) {
                return noting(method.getReturnType(), value, key + ".");
              }
              note(key);
              return value;
            }));
  }

  /** Notes a key, with all that begin with it. */
  public static void note(String key) {
    USED.add(ConfigKeys.variable(key));
  }

  /** Returns the variables of the optimizer among some whose keys have not been read. */
  public static List<String> unused(Set<String> variables) {
    return variables.stream()
        .filter(ConfigKeys::isVariable)
        .filter(name ->
            USED.stream()
                .noneMatch(used -> (ConfigKeys.variable(name) + "_").startsWith(used + "_")))
        .sorted()
        .toList();
  }
}
