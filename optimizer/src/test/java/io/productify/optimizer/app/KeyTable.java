package io.productify.optimizer.app;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.DocTrees;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import io.productify.optimizer.app.config.OptimizerConfig;
import io.productify.optimizer.metrics.Series;
import io.productify.optimizer.metrics.prometheus.SignalSeries;
import io.productify.optimizer.request.Parameter;
import io.smallrye.config.WithDefault;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * The table of configuration keys for the reference page. Names, order and meanings come from the
 * source and its Javadoc, defaults from the annotations.
 */
final class KeyTable {

  private static final Path SOURCE =
      Path.of("src/main/java/io/productify/optimizer/app/config/OptimizerConfig.java");
  private static final Path PARAMETERS =
      Path.of("src/main/java/io/productify/optimizer/request/Parameter.java");
  private static final String HEAD = "| key | default | meaning |\n|---|---|---|\n";

  private final DocTrees docs;
  private final CompilationUnitTree unit;
  private final CompilationUnitTree parameters;
  private final StringBuilder rows = new StringBuilder(HEAD);

  private KeyTable(DocTrees docs, CompilationUnitTree unit, CompilationUnitTree parameters) {
    this.docs = docs;
    this.unit = unit;
    this.parameters = parameters;
  }

  /** Returns the page with a new table. The text above the table stays. */
  static String written(String page) throws IOException {
    int table = page.indexOf(HEAD);
    if (table < 0) {
      throw new IllegalStateException("the page has no table of keys");
    }
    return page.substring(0, table) + table();
  }

  private static String table() throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
      JavacTask task =
          (JavacTask)
              compiler.getTask(
                  null, files, null, null, null, files.getJavaFileObjects(SOURCE, PARAMETERS));
      Iterator<? extends CompilationUnitTree> units = task.parse().iterator();
      CompilationUnitTree unit = units.next();
      KeyTable table = new KeyTable(DocTrees.instance(task), unit, units.next());
      ClassTree root = (ClassTree) unit.getTypeDecls().get(0);
      table.add("optimizer.", root, OptimizerConfig.class);
      return table.rows.toString();
    }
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
              .forEach(
                  weight ->
                      row(name + "." + weight.key(), "" + weight.defaultValue(), weight.meaning()));
      case "optimizer.signals" ->
          Arrays.stream(SignalSeries.values())
              .forEach(
                  metric -> row(name + "." + metric.key(), metric.defaultName(), metric.meaning()));
      case "optimizer.plan" -> {
        for (Parameter parameter : OptimizerConfig.PlanKeys.PARAMETERS) {
          row(
              name + "." + OptimizerConfig.PlanKeys.of(parameter),
              parameter.standard().map(String::valueOf).orElse(""),
              meaning(parameter.key(), TreePath.getPath(parameters, constant(parameter))));
        }
      }
      default ->
          row(
              type == Map.class ? name + ".<name>" : name,
              defaultOf(method),
              meaning(name, TreePath.getPath(unit, key)));
    }
  }

  private void row(String key, String defaultValue, String meaning) {
    String shown = defaultValue.isEmpty() ? "unset" : "`" + defaultValue + "`";
    rows.append("| `%s` | %s | %s |%n".formatted(key, shown, meaning));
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
    List<? extends Tree> members = ((ClassTree) unit.getTypeDecls().get(0)).getMembers();
    return members.stream()
        .filter(ClassTree.class::isInstance)
        .map(ClassTree.class::cast)
        .filter(type -> type.getSimpleName().contentEquals(name))
        .findFirst()
        .orElseThrow();
  }

  private Tree constant(Parameter parameter) {
    return ((ClassTree) parameters.getTypeDecls().get(0))
        .getMembers().stream()
            .filter(
                member ->
                    member instanceof VariableTree constant
                        && constant.getName().contentEquals(parameter.name()))
            .findFirst()
            .orElseThrow();
  }

  private String meaning(String name, TreePath key) {
    String javadoc = docs.getDocComment(key);
    if (javadoc == null) {
      throw new IllegalStateException(name + " has no Javadoc that says what it means");
    }
    return javadoc
        .strip()
        .replaceAll("\\s+", " ")
        .replaceAll("\\{@code ([^}]*)}", "`$1`")
        .replaceAll("<a href=\"([^\"]*)\">([^<]*)</a>", "[$2]($1)")
        .replaceAll("\\.$", "");
  }

  private static String kebab(String name) {
    return name.replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
  }
}
