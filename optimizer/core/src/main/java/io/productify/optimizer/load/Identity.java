package io.productify.optimizer.load;

import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.NamedLoad;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The facts that tell an application from all others.
 *
 * @param name as people and the configuration call it; several applications may have the same
 * @param namespace Nomad namespace; empty if unknown
 * @param job Nomad job; empty if unknown
 * @param load its load; empty for the default series of its name
 * @param matchers conditions that narrow the load
 */
public record Identity(
    String name,
    String namespace,
    String job,
    Optional<NamedLoad> load,
    List<LabelMatcher> matchers) {

  private static final Pattern NOT_IN_ROUTE = Pattern.compile("[^A-Za-z0-9_.:@-]");

  public Identity {
    matchers = List.copyOf(matchers);
  }

  /** Returns the identity of an application that has only a name. */
  public static Identity named(String name) {
    return new Identity(name, "", "", Optional.empty(), List.of());
  }

  /** Returns the name of an application whose policy gives none. */
  public static String nameFor(NamedLoad load, String job) {
    String name = load.isQuery() || load.isCpu() ? job : load.name();
    return name.isEmpty() ? load.text() : inRoute(name.substring(0, Math.min(256, name.length())));
  }

  /** Tells whether it has more than a name. */
  public boolean isQualified() {
    return !namespace.isEmpty() || !job.isEmpty() || load.isPresent() || !matchers.isEmpty();
  }

  /**
   * Returns the key of the application in caches, routes, metrics and the store: its name or, if it
   * has more than that, {@code NAME.JOB.NAMESPACE~DIGEST}. No name holds a tilde. Stored state is
   * found by this key, so its form must not change.
   */
  public String key() {
    if (!isQualified()) {
      return name;
    }
    String readable =
        Stream.of(name, job.equals(name) ? "" : job, namespace)
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining("."));
    String all =
        String.join(
            "\n",
            name,
            namespace,
            job,
            load.map(NamedLoad::source).orElse(""),
            load.map(NamedLoad::name).orElse(""),
            matchersText());
    return inRoute(readable) + "~" + digest(all);
  }

  private String matchersText() {
    return matchers.stream()
        .map(matcher -> matcher.label() + " " + matcher.operator() + " " + matcher.value())
        .sorted()
        .collect(Collectors.joining("\n"));
  }

  /** Returns eight hexadecimal digits that tell its matchers from others, in any order. */
  public String matchersDigest() {
    return digest(matchersText());
  }

  /**
   * Returns a text that tells its load and its own name from others. A name that may come from the
   * job is left out. It is stored, so its form must not change.
   */
  public String loadDigest() {
    boolean implied =
        load.filter(named -> named.isQuery() || named.isCpu() || nameFor(named, job).equals(name))
            .isPresent();
    return digest(
        String.join(
            "\n",
            implied ? "" : name,
            load.map(named -> named.source() + ":" + named.name()).orElse("")));
  }

  private static String digest(String text) {
    byte[] bytes = new byte[2 * text.length()];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) (text.charAt(i / 2) >> (i % 2 == 0 ? 8 : 0));
    }
    return UUID.nameUUIDFromBytes(bytes).toString().substring(0, 8);
  }

  /** Replaces the characters that a route cannot hold. */
  public static String inRoute(String text) {
    return NOT_IN_ROUTE.matcher(text).replaceAll("_");
  }

  /** Returns the load; for a policy that names none, the default series of its name. */
  public NamedLoad loadOrDefault() {
    return load.orElseGet(() -> new NamedLoad(NamedLoad.DEFAULT, name));
  }
}
