package io.productify.optimizer.view.baseline;

import io.productify.optimizer.plan.engine.policy.SettingType;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * An engine or a baseline with its own settings, as in {@code hpa:target=0.7:stabilization=60}.
 *
 * @param text the option as it was typed
 * @param name the part before the first colon
 * @param values settings by key
 */
public record NamedSettings(String text, String name, Map<String, String> values) {

  /**
   * Reads an option.
   *
   * @throws IllegalArgumentException if a setting is not {@code key=value}; the message names it
   */
  public static NamedSettings parse(String text) {
    String[] parts = text.strip().split(":", -1);
    Map<String, String> values = new LinkedHashMap<>();
    for (int i = 1; i < parts.length; i++) {
      String[] pair = parts[i].split("=", 2);
      if (pair.length < 2 || pair[0].isEmpty()) {
        throw new IllegalArgumentException(
            "%s: a setting must be key=value, was '%s'".formatted(text.strip(), parts[i]));
      }
      values.put(pair[0], pair[1]);
    }
    return new NamedSettings(text.strip(), parts[0], values);
  }

  /**
   * Returns a setting, or its default if it is not set.
   *
   * @throws IllegalArgumentException if the value is not legal; the message names the key
   */
  public Number get(String key, SettingType type, Number standard) {
    String value = values.get(key);
    if (value == null) {
      return standard;
    }
    return (Number)
        type.parse(value)
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "%s: %s must be %s, was '%s'".formatted(text, key, type.legal(), value)));
  }

  /** Returns a cooldown, seconds, or its default if it is not set. */
  public int cooldown(String key, int standard) {
    return get(key, SettingType.whole(0, 86_400).in(ChronoUnit.SECONDS), standard).intValue();
  }

  /**
   * Refuses unknown settings.
   *
   * @throws IllegalArgumentException if there is one; the message lists the known ones
   */
  public void requireKeys(String... known) {
    Set<String> keys = new TreeSet<>(Set.of(known));
    for (String key : values.keySet()) {
      if (!keys.contains(key)) {
        throw new IllegalArgumentException(
            "%s: there is no setting %s, there are %s".formatted(text, key, keys));
      }
    }
  }
}
