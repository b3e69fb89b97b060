package io.productify.swarm.docker;

import java.math.BigInteger;
import java.net.InetAddress;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A placement constraint, such as {@code node.labels.pool==gpu}. */
public record Constraint(String key, boolean equal, String value) {

  private static final Pattern OPERATOR = Pattern.compile("[=!]=");
  private static final Pattern LABEL = Pattern.compile("(?i)((?:node|engine)\\.labels\\.)(.*)");

  /** Swarm ignores the case of a key, except in the name of a label. */
  static Constraint parse(String text) {
    String[] sides = OPERATOR.split(text, 2);
    String key = sides[0].strip();
    Matcher label = LABEL.matcher(key);
    return new Constraint(
        label.matches()
            ? label.group(1).toLowerCase(Locale.ROOT) + label.group(2)
            : key.toLowerCase(Locale.ROOT),
        !text.contains("!="),
        sides[sides.length - 1].strip());
  }

  public boolean namesPool() {
    return equal && (key.equals("node.labels.pool") || key.equals("engine.labels.pool"));
  }

  boolean allows(Node node) {
    String fact = node.facts().getOrDefault(key, "");
    if (!key.equals("node.ip")) {
      return equal == value.equalsIgnoreCase(fact);
    }
    try {
      return equal == covers(InetAddress.ofLiteral(fact).getAddress());
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  /** The value is an address, or a subnet such as {@code 10.0.0.0/24}. */
  private boolean covers(byte[] node) {
    String[] parts = value.split("/", 2);
    byte[] subnet = InetAddress.ofLiteral(parts[0]).getAddress();
    int hostBits = parts.length == 1 ? 0 : Byte.SIZE * subnet.length - Integer.parseInt(parts[1]);
    return subnet.length == node.length
        && new BigInteger(1, subnet).xor(new BigInteger(1, node)).bitLength() <= hostBits;
  }

  /** Tells whether a new worker that is like a node would be allowed. */
  boolean allowsTwinOf(Node node) {
    return switch (key) {
      case "node.id", "node.hostname" -> !equal;
      // A new machine has another address in the same subnet.
      case "node.ip" -> value.contains("/") ? allows(node) : !equal;
      case "node.role" -> equal == value.equalsIgnoreCase("worker");
      // A manager sets node labels by hand, so a new machine has none.
      default ->
          (key.startsWith("node.labels.") && !key.equals("node.labels.pool"))
              ? !equal
              : allows(node);
    };
  }
}
