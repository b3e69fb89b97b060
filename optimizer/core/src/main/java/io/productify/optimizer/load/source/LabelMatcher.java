package io.productify.optimizer.load.source;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A condition on a label, as in a selector of PromQL.
 *
 * @param label name of the label; it may have dots, as OpenTelemetry's attributes have
 * @param operator {@code =}, {@code !=}, {@code =~} or {@code !~}
 * @param value any text; a regular expression for the last two operators
 */
public record LabelMatcher(String label, String operator, String value) {

  private static final String LABEL = "[a-zA-Z_][a-zA-Z0-9_.]*+";
  private static final Pattern LABEL_NAME = Pattern.compile(LABEL);
  private static final List<String> OPERATORS = List.of("=", "!=", "=~", "!~");

  /** One matcher of a list, up to the comma after it. A value without quotes holds no quote. */
  private static final Pattern NEXT =
      Pattern.compile(
          "\\s*+(?<quote>\"?+)(?<label>"
              + LABEL
              + ")\\k<quote>\\s*+(?<operator>(?>=~|!~|!=|=))\\s*+"
              + "(?:\"(?<double>(?:[^\"\\\\]++|\\\\.)*+)\"|'(?<single>[^']*+)'"
              + "|(?<bare>[^\"',=][^\"',]*+))\\s*+(?:,\\s*+|$)");

  /** A second matcher in a value without quotes, where the comma is missing. */
  private static final Pattern RUN_ON = Pattern.compile("[\\s;&]" + LABEL + "\\s*+(=|!=|!~)");

  /** Prometheus takes a brace that begins no repetition as text, as in /orders/{id}. */
  private static final Pattern BRACE_AS_TEXT = Pattern.compile("(?<![\\\\pP])\\{(?![0-9])");

  /** Each plan tries the same few expressions on the statuses of its requests. */
  private static final Map<String, Pattern> COMPILED = new ConcurrentHashMap<>();

  private static final int MAX_COMPILED = 256;

  public LabelMatcher {
    requireLabel(label);
    if (!OPERATORS.contains(operator)) {
      throw new IllegalArgumentException("the operator must be one of " + OPERATORS);
    }
  }

  /** Refuses a name that no label can have, and the label that holds the name of a metric. */
  public static void requireLabel(String label) {
    if (!LABEL_NAME.matcher(label).matches() || label.equals("__name__")) {
      throw new IllegalArgumentException("must name a label, was " + label);
    }
  }

  /**
   * Reads a list such as {@code env=prod,path!="/health"}. Braces around the list and quotes around
   * a value are optional; a value with a comma needs quotes.
   *
   * @throws IllegalArgumentException with the part that is no matcher
   */
  public static List<LabelMatcher> parseAll(String text) {
    String list = text.strip();
    if (list.startsWith("{") && list.endsWith("}")) {
      list = list.substring(1, list.length() - 1).strip();
    }
    List<LabelMatcher> matchers = new ArrayList<>();
    Matcher next = NEXT.matcher(list);
    for (int at = 0; at < list.length(); at = next.end()) {
      if (!next.region(at, list.length()).lookingAt() || runsOn(next.group("bare"))) {
        throw new IllegalArgumentException(
            "must be label=value, label!=value, label=~regex or label!~regex, separated by commas,"
                + " with double quotes around a value that is empty or holds a comma; was "
                + list.substring(at));
      }
      matchers.add(checked(next));
    }
    return List.copyOf(matchers);
  }

  private static boolean runsOn(@Nullable String bare) {
    return bare != null && RUN_ON.matcher(bare).find();
  }

  private static LabelMatcher checked(Matcher found) {
    String value = found.group("single");
    if (found.group("double") != null) {
      value = found.group("double").replaceAll("\\\\([\"\\\\])", "$1");
    } else if (value == null) {
      value = found.group("bare").strip();
    }
    LabelMatcher matcher = new LabelMatcher(found.group("label"), found.group("operator"), value);
    if (matcher.operator.endsWith("~")) {
      try {
        compiled(value);
      } catch (PatternSyntaxException e) {
        throw new IllegalArgumentException(
            "has an invalid regular expression for %s: %s"
                .formatted(matcher.label, e.getDescription()));
      }
    }
    return matcher;
  }

  private static Pattern compiled(String regex) {
    if (COMPILED.size() > MAX_COMPILED) {
      COMPILED.clear();
    }
    return COMPILED.computeIfAbsent(regex, LabelMatcher::compile);
  }

  private static Pattern compile(String regex) {

    return Pattern.compile(BRACE_AS_TEXT.matcher(regex).replaceAll("\\\\{").replace("(?P<", "(?<"));
  }

  /** Tells whether a value of the label meets the condition; a missing label is an empty text. */
  public boolean matches(String text) {
    return predicate().test(text);
  }

  /** Returns {@link #matches} for many values. */
  public Predicate<String> predicate() {
    Predicate<String> equal =
        operator.endsWith("~") ? compiled(value).asMatchPredicate() : value::equals;
    return operator.startsWith("!") ? equal.negate() : equal;
  }

  /**
   * Tells whether it only leaves some series out. {@code path!=""} does more: it asks for the
   * label.
   */
  public boolean isNegative() {
    return operator.startsWith("!") && matches("");
  }

  /** Returns the opposite condition. */
  public LabelMatcher negated() {
    return new LabelMatcher(
        label,
        switch (operator) {
          case "=" -> "!=";
          case "!=" -> "=";
          case "=~" -> "!~";
          default -> "=~";
        },
        value);
  }

  /** Writes a list in the form that {@link #parseAll} reads. */
  public static String text(List<LabelMatcher> matchers) {
    return matchers.stream().map(LabelMatcher::toString).collect(Collectors.joining(","));
  }

  /** Tells whether the name of the label needs quotes in PromQL, which only Prometheus 3 reads. */
  public boolean hasDottedLabel() {
    return label.contains(".");
  }

  @Override
  public String toString() {
    boolean plain = value.matches("[\\w./:@|*+-]++");
    return label
        + operator
        + (plain ? value : '"' + value.replace("\\", "\\\\").replace("\"", "\\\"") + '"');
  }

  /** Returns a matcher that also selects the series without its label. */
  public LabelMatcher unlessAbsent() {
    String regex =
        operator.equals("=") ? value.replaceAll("[\\\\.+*?()|\\[\\]{}^$]", "\\\\$0") : value;
    return isNegative() ? this : new LabelMatcher(label, "=~", regex + "|");
  }
}
