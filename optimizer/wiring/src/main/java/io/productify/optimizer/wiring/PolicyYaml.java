package io.productify.optimizer.wiring;

import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * Parses the YAML of policies. A value stays the text that was typed, and its field gives it a
 * type: {@code no} is a flag for {@code enabled}, and a name for {@code node_class}.
 */
final class PolicyYaml extends SafeConstructor {

  private static final Set<Tag> GUESSED = Set.of(Tag.BOOL, Tag.INT, Tag.FLOAT, Tag.TIMESTAMP);

  private PolicyYaml(LoaderOptions options) {
    super(options);
  }

  /**
   * Returns the content; null for a text without any.
   *
   * @throws YAMLException if the text is no YAML, or has a key twice
   */
  static @Nullable Object parse(String text) {
    LoaderOptions options = new LoaderOptions();
    options.setAllowDuplicateKeys(false);
    return new Yaml(new PolicyYaml(options)).load(text);
  }

  /** Returns a mistake with its place, on one line. */
  static String explain(YAMLException mistake) {
    if (mistake instanceof MarkedYAMLException marked && marked.getProblemMark() != null) {
      Mark place = marked.getProblemMark();
      String problem = marked.getProblem();
      return "line %d, column %d: %s"
          .formatted(
              place.getLine() + 1,
              place.getColumn() + 1,
              problem.contains("<block ")
                  ? "the indentation does not fit the lines above"
                  : problem);
    }
    return String.valueOf(mistake.getMessage()).lines().findFirst().orElse("");
  }

  @Override
  protected @Nullable Object constructObject(Node node) {
    // Only YAML reads such numbers as 1_000 and 0x10.
    return node instanceof ScalarNode scalar
            && GUESSED.contains(node.getTag())
            && !scalar.getValue().matches(".*[_:x].*")
        ? scalar.getValue()
        : super.constructObject(node);
  }
}
