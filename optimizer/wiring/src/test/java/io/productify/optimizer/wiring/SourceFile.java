package io.productify.optimizer.wiring;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.DocTrees;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** A parsed source file, from which the reference pages take their order and their words. */
record SourceFile(DocTrees docs, CompilationUnitTree unit) {

  /** Parses a class of this module or of the core. */
  static SourceFile of(Class<?> type) throws IOException {
    Path file = Path.of("src/main/java", type.getName().replace('.', '/') + ".java");
    return of(Files.exists(file) ? file : Path.of("../core").resolve(file));
  }

  static SourceFile of(Path file) throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
      JavacTask task =
          (JavacTask)
              compiler.getTask(null, files, null, null, null, files.getJavaFileObjects(file));
      return new SourceFile(DocTrees.instance(task), task.parse().iterator().next());
    }
  }

  ClassTree type() {
    return (ClassTree) unit.getTypeDecls().get(0);
  }

  VariableTree constant(String name) {
    return type().getMembers().stream()
        .filter(VariableTree.class::isInstance)
        .map(VariableTree.class::cast)
        .filter(constant -> constant.getName().contentEquals(name))
        .findFirst()
        .orElseThrow(
            () -> new IllegalStateException(type().getSimpleName() + " has no constant " + name));
  }

  /**
   * Returns the Javadoc of a member as Markdown. Its links begin in {@code docs}, and the pages are
   * one folder below.
   */
  String meaning(String name, Tree member) {
    String javadoc = docs.getDocComment(TreePath.getPath(unit, member));
    if (javadoc == null) {
      throw new IllegalStateException(name + " has no Javadoc that says what it means");
    }
    return javadoc
        .strip()
        .replaceAll("\\s+", " ")
        .replaceAll("\\{@code ([^}]*)}", "`$1`")
        .replaceAll("<a href=\"([^\"]*)\">([^<]*)</a>", "[$2](../$1)")
        .replace("](../reference/", "](")
        .replaceAll("\\.$", "");
  }
}
