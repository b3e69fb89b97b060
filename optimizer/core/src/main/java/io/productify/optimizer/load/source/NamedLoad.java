package io.productify.optimizer.load.source;

import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The load of an application as its policy names it: {@code SOURCE:NAME}, {@code cpu} or {@code
 * query}.
 *
 * @param source name of a {@link LoadSource}, {@value #DEFAULT} or {@value #QUERY}
 * @param name value of the label that names the application; for {@value #QUERY} the query, and for
 *     CPU the orchestrator
 */
public record NamedLoad(String source, String name) {

  /** The source whose series the configuration names. */
  public static final String DEFAULT = "default";

  /** The load is the result of the check's own query, in requests per second. */
  public static final String QUERY = "query";

  /** The load is the CPU that the replicas use. */
  public static final String CPU = "cpu";

  /** No source of a user can have this name, so one that is called cpu stays theirs. */
  private static final String CPU_SOURCE = "CPU";

  /** Half of what a request may hold, so that a query which its sender has cut is never run. */
  public static final int LONGEST_QUERY = 2048;

  public static final List<String> BUILT_IN = List.of(DEFAULT, QUERY);
  static final Pattern SOURCE = Pattern.compile("[a-z][a-z0-9_-]{0,63}");

  /** An alternative that makes 0 of missing data. */
  private static final Pattern OR_ZERO =
      Pattern.compile(
          "(?i)(?<![\\w:])or\\s*+(?:on\\s*+\\(\\s*+\\)\\s*+)?(\\(\\s*+)?"
              + "vector\\s*+\\(\\s*+0++(?:\\.0*+)?\\s*+\\)");

  /** The query of a check whose load has a source: it would be a load that never changes. */
  private static final Pattern CONSTANT = Pattern.compile("[\\s(]*+(vector)?+[\\s()0-9.]*+");

  /** A string or a comment of PromQL. */
  private static final Pattern NO_CODE =
      Pattern.compile(
          "\"(?:[^\"\\\\]++|\\\\.)*+\"|'(?:[^'\\\\]++|\\\\.)*+'|`[^`]*+`|#[^\\n]*+",
          Pattern.DOTALL);

  /** A series selector with matchers or a range. A bare name is skipped: it may be a label. */
  private static final Pattern SELECTOR =
      Pattern.compile(
          "(?<![\\w:])(?!(?i:or|and|unless|bool|atan2)\\b)[a-zA-Z_:][\\w:]*+(?:\\s*+\\{[^}]*+}|(?=\\s*+\\[))"
              + "|\\{[^}]*+}");

  /**
   * Reads the value of {@code load}.
   *
   * @param checkQuery the query of the scaling check; it counts only for {@value #QUERY}
   * @throws IllegalArgumentException with the legal form
   */
  public static NamedLoad parse(String text, String checkQuery) {
    String[] parts = text.strip().split(":", 2);
    String source = parts[0].strip().toLowerCase(Locale.ROOT);
    if (source.equals(QUERY) && parts.length == 1) {
      return ofQuery(checkQuery);
    }
    if (source.equals(CPU) && parts.length == 1) {
      return cpu(Orchestrator.NOMAD);
    }
    if (parts.length == 1
        || parts[1].isBlank()
        || source.equals(QUERY)
        || !SOURCE.matcher(source).matches()) {
      throw new IllegalArgumentException(
          "must be SOURCE:NAME such as traefik:shop@nomad, or cpu, or query; was " + text);
    }
    return new NamedLoad(source, parts[1].strip());
  }

  public static NamedLoad cpu(Orchestrator orchestrator) {
    return new NamedLoad(CPU_SOURCE, orchestrator.label());
  }

  /** Returns this load for the replicas of an orchestrator, which matters only for CPU. */
  public NamedLoad on(Orchestrator orchestrator) {
    return isCpu() ? cpu(orchestrator) : this;
  }

  private static NamedLoad ofQuery(String checkQuery) {
    if (checkQuery.isBlank() || checkQuery.length() > LONGEST_QUERY) {
      throw new IllegalArgumentException(
          "is query, so the query of the check must have 1 to %d characters; it had %d"
              .formatted(LONGEST_QUERY, checkQuery.strip().length()));
    }
    String query = NO_CODE.matcher(checkQuery).replaceAll(NamedLoad::withoutComment).strip();
    String code = withBlankStrings(query);
    if (!isBalanced(code)) {
      throw new IllegalArgumentException(
          "is query, and the parentheses in the query of the check do not match");
    }
    String load = withoutTrailingZero(query, code);
    if (CONSTANT.matcher(load).matches()) {
      throw new IllegalArgumentException(
          "is query, and the query of the check is a constant: let it return requests per second");
    }
    return new NamedLoad(QUERY, load);
  }

  private static String withBlankStrings(String query) {
    return NO_CODE.matcher(query).replaceAll(text -> "_".repeat(text.group().length()));
  }

  /** Returns the series selectors of this load, which must be a query. */
  public List<String> selectors() {
    return SELECTOR
        .matcher(withBlankStrings(name))
        .results()
        .map(found -> name.substring(found.start(), found.end()))
        .distinct()
        .toList();
  }

  private static String withoutComment(MatchResult found) {
    return found.group().startsWith("#") ? "" : Matcher.quoteReplacement(found.group());
  }

  private static boolean isBalanced(String code) {
    int depth = 0;
    for (int i = 0; i < code.length() && depth >= 0; i++) {
      depth += code.charAt(i) == '(' ? 1 : code.charAt(i) == ')' ? -1 : 0;
    }
    return depth == 0;
  }

  /**
   * Removes {@code or vector(0)} where only closing parentheses follow it: missing is not zero.
   *
   * @param code the query with its strings blanked
   */
  private static String withoutTrailingZero(String query, String code) {
    Matcher zero = OR_ZERO.matcher(code);
    while (zero.find()) {
      String rest = code.substring(zero.end());
      if (rest.matches("[\\s)]*+")) {
        String closing = rest.replaceAll("\\s", "").substring(zero.group(1) == null ? 0 : 1);
        return withoutTrailingZero(
            query.substring(0, zero.start()).strip() + closing,
            code.substring(0, zero.start()).strip() + closing);
      }
    }
    return query;
  }

  /** Tells whether its source names the workload itself. */
  public boolean isOfAMesh() {
    return source.equals("istio") || source.equals("linkerd");
  }

  public boolean isQuery() {
    return source.equals(QUERY);
  }

  public boolean isCpu() {
    return source.equals(CPU_SOURCE);
  }

  /** Returns the orchestrator of a load that is CPU. */
  public Orchestrator orchestrator() {
    return Orchestrator.ofSource(name);
  }

  /** Returns the value of {@code load}. */
  public String text() {
    if (isCpu()) {
      return CPU;
    }
    return isQuery() ? QUERY : source + ":" + name;
  }

  /** Says that this load has no histogram of response times, and how to mend that. */
  public String missingBuckets() {
    return "Prometheus has no buckets of the load %s: export them, or name a load that has them"
        .formatted(text());
  }
}
