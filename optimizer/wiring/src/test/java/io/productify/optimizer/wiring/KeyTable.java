package io.productify.optimizer.wiring;

import static io.productify.optimizer.wiring.TieredTable.code;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import io.productify.optimizer.adapters.prometheus.settings.SignalSeries;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import io.smallrye.config.WithDefault;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The table of configuration keys for the reference page. Names, order and meanings come from the
 * source and its Javadoc, defaults from the annotations.
 */
final class KeyTable {

  private final SourceFile source;
  private final Map<String, List<String>> rows = new LinkedHashMap<>();

  private KeyTable(SourceFile source) {
    this.source = source;
  }

  /** Returns all keys but the planning parameters, which {@link SettingTable} has. */
  static TieredTable keys() throws IOException {
    KeyTable table = new KeyTable(SourceFile.of(OptimizerConfig.class));
    table.add("optimizer.", table.source.type(), OptimizerConfig.class);
    return new TieredTable("keys", List.of("key", "default", "meaning"), table.rows);
  }

  private void add(String prefix, ClassTree group, Class<?> type) {
    for (Tree member : group.getMembers()) {
      if (member instanceof MethodTree key) {
        add(prefix, key, method(type, key.getName().toString()));
      }
    }
  }

  private void add(String prefix, MethodTree key, Method method) {
    String name = prefix + kebab(method.getName());
    Class<?> type = method.getReturnType();
    if (type.getEnclosingClass() == OptimizerConfig.class) {
      add(name + ".", group(type.getSimpleName()), type);
      return;
    }
    switch (name) {
      case "optimizer.series" ->
          Series.allMetrics()
              .forEach(
                  metric -> row(name + "." + metric.key(), metric.defaultName(), metric.meaning()));
      case "optimizer.weight" ->
          Arrays.stream(Series.values())
              .flatMap(series -> series.weight().stream())
              .forEach(weight ->
                  row(name + "." + weight.key(), "" + weight.defaultValue(), weight.meaning()));
      case "optimizer.signals" ->
          Arrays.stream(SignalSeries.values())
              .forEach(
                  metric -> row(name + "." + metric.key(), metric.defaultName(), metric.meaning()));
      case "optimizer.plan", "optimizer.service-level", "optimizer.service-level-window-days" -> {}
      default ->
          row(
              type == Map.class ? name + ".<name>" : name,
              defaultOf(method),
              source.meaning(name, key));
    }
  }

  private void row(String key, String defaultValue, String meaning) {
    rows.put(key, List.of(code(key), code(defaultValue), meaning));
  }

  private static String defaultOf(Method method) {
    return Optional.ofNullable(method.getAnnotation(WithDefault.class))
        .map(WithDefault::value)
        .orElse("");
  }

  private static Method method(Class<?> type, String name) {
    try {
      return type.getDeclaredMethod(name);
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException(e);
    }
  }

  private ClassTree group(String name) {
    return source.type().getMembers().stream()
        .filter(ClassTree.class::isInstance)
        .map(ClassTree.class::cast)
        .filter(type -> type.getSimpleName().contentEquals(name))
        .findFirst()
        .orElseThrow();
  }

  private static String kebab(String name) {
    return name.replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
  }
}
