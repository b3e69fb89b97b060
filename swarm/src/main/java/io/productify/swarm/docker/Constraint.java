package io.productify.swarm.docker;

import java.util.regex.Pattern;

/** A placement constraint, such as {@code node.labels.pool==gpu}. */
public record Constraint(String key, boolean equal, String value) {

  private static final Pattern OPERATOR = Pattern.compile("[=!]=");

  static Constraint parse(String text) {
    String[] sides = OPERATOR.split(text, 2);
    return new Constraint(sides[0].strip(), !text.contains("!="), sides[sides.length - 1].strip());
  }

  public boolean namesPool() {
    return equal && (key.equals("node.labels.pool") || key.equals("engine.labels.pool"));
  }

  boolean allows(Node node) {
    return equal == value.equalsIgnoreCase(node.facts().getOrDefault(key, ""));
  }

  /** Tells whether a new worker that is like a node would be allowed. */
  boolean allowsTwinOf(Node node) {
    return switch (key) {
      case "node.id", "node.hostname", "node.ip" -> !equal;
      case "node.role" -> equal == value.equalsIgnoreCase("worker");
      // A manager sets node labels by hand, so a new machine has none.
      default ->
          (key.startsWith("node.labels.") && !key.equals("node.labels.pool"))
              ? !equal
              : allows(node);
    };
  }
}
