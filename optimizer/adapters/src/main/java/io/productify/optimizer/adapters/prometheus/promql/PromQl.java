package io.productify.optimizer.adapters.prometheus.promql;

import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.Naming;
import io.productify.optimizer.load.source.Selector;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes PromQL queries. */
public final class PromQl {

  /** The characters that Go's {@code regexp.QuoteMeta} escapes, the engine being RE2. */
  private static final String RE2_SPECIAL = "\\.+*?()|[]{}^$";

  /** Label that tells which of several joined queries a series answers. */
  public static final String SERIES = "series";

  private static final Pattern METRIC_NAME = Pattern.compile("[a-zA-Z_:][a-zA-Z0-9_:]*");
  private static final Pattern LABEL_NAME = Pattern.compile("[a-zA-Z_][a-zA-Z0-9_]*");
  private static final Pattern MATCHER =
      Pattern.compile("\\s*(" + LABEL_NAME + ")\\s*(=~|!~|!=|=)\\s*(.*?)\\s*", Pattern.DOTALL);

  /** The end of a metric that a native histogram holds within itself. */
  private static final Pattern HISTOGRAM_PART = Pattern.compile("(.+)_(sum|count)");

  /** The labels that tell one replica or proxy from another. */
  public static final List<String> REPORTER_LABELS = List.of("instance", "pod", "alloc_id");

  private static final String REPORTER = "(" + String.join(", ", REPORTER_LABELS) + ")";

  /** VictoriaMetrics refuses a longer query, unless -search.maxQueryLen allows it. */
  static final int MAX_BYTES = 16_384;

  private static final String OR = " or ";

  private PromQl() {}

  /**
   * Joins queries into one, because Prometheus answers ten joined queries in the time of two.
   *
   * @param queries by the value that the label {@value #SERIES} of their answers gets
   */
  public static String together(Map<String, String> queries) {
    return queries.entrySet().stream()
        .map(query -> labelled(query.getValue(), SERIES, query.getKey()))
        .collect(Collectors.joining(OR));
  }

  /** Joins queries into as few as the stores accept. */
  public static List<String> packed(Map<String, String> queries) {
    List<String> texts = new ArrayList<>();
    int bytes = 0;
    for (Map.Entry<String, String> query : queries.entrySet()) {
      String next = labelled(query.getValue(), SERIES, query.getKey());
      bytes += OR.length() + bytesOf(next);
      if (texts.isEmpty() || bytes > MAX_BYTES) {
        texts.add(next);
        bytes = bytesOf(next);
      } else {
        texts.add(texts.removeLast() + OR + next);
      }
    }
    return texts;
  }

  /** Tells whether none of some queries is too long by itself. */
  public static boolean eachFits(Map<String, String> queries) {
    return queries.entrySet().stream()
        .allMatch(query ->
            bytesOf(query.getValue()) + bytesOf(labelled("", SERIES, query.getKey())) <= MAX_BYTES);
  }

  public static boolean fits(String query) {
    return bytesOf(query) <= MAX_BYTES;
  }

  private static int bytesOf(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }

  /** Gives each series of a query a label. */
  public static String labelled(String query, String label, String value) {
    return "label_replace(%s,\"%s\",%s,\"\",\"\")".formatted(query, label, quoted(value));
  }

  /** Gives a label that a scrape has renamed its own name again. */
  public static String renamedBack(String series, String label) {
    return "label_replace(%s,\"%s\",\"$1\",\"%s\",\"(.+)\")"
        .formatted(series, label, Naming.EXPORTED + label);
  }

  /** Writes the clause of an aggregation. */
  public static String by(List<String> labels) {
    return "by " + labels(labels);
  }

  /** Writes a list of labels in parentheses. */
  public static String labels(List<String> labels) {
    return labels.stream()
        .distinct()
        .map(label -> label.contains(".") ? quoted(label) : label)
        .collect(Collectors.joining(",", "(", ")"));
  }

  /**
   * Returns an expression of the series of a counter, or else of the native histogram that holds
   * it.
   */
  public static String eitherForm(
      Selector counter, Dialect dialect, Function<Selector, String> expression) {
    return Stream.concat(
            Stream.of(counter),
            nativeHistogram(counter).filter(any -> dialect.nativeHistograms()).stream())
        .map(expression)
        .collect(Collectors.joining(OR, "(", ")"));
  }

  /** Counts the series of an expression of a counter, in either form, by some labels. */
  public static String countBy(
      List<String> labels, Selector counter, UnaryOperator<String> expression) {
    return "count %s %s"
        .formatted(
            by(labels),
            eitherForm(counter, Dialect.NEWEST, each -> expression.apply(selector(each))));
  }

  /** Returns the newest sample within some seconds that end some seconds ago. */
  public static String last(Selector series, int withinSeconds, int ageSeconds) {
    return "last_over_time(%s[%ds]%s)"
        .formatted(
            selector(series), withinSeconds, ageSeconds == 0 ? "" : " offset " + ageSeconds + "s");
  }

  /** Writes a selector. Every value in it stays text. */
  public static String selector(Selector series) {
    String matchers =
        series.matchers().stream().map(PromQl::matcher).collect(Collectors.joining(","));
    return METRIC_NAME.matcher(series.metric()).matches()
        ? series.metric() + "{" + matchers + "}"
        : "{__name__=" + quoted(series.metric()) + (matchers.isEmpty() ? "" : ",") + matchers + "}";
  }

  public static String matcher(LabelMatcher matcher) {
    String label = matcher.hasDottedLabel() ? quoted(matcher.label()) : matcher.label();
    return label + matcher.operator() + quoted(matcher.value());
  }

  /** Returns an expression of a counter, or else of the native histogram that holds it. */
  public static String classicOrNative(
      Selector counter, Dialect dialect, Function<Selector, String> expression) {
    Matcher part = HISTOGRAM_PART.matcher(counter.metric());
    if (!dialect.nativeHistograms() || !part.matches()) {
      return expression.apply(counter);
    }
    Selector histogram = new Selector(part.group(1), counter.matchers());
    return "%s or histogram_%s(%s)"
        .formatted(expression.apply(counter), part.group(2), expression.apply(histogram));
  }

  static String rate(Selector series, int spanSeconds) {
    return "rate(%s[%ds])".formatted(selector(series), spanSeconds);
  }

  /** Returns the series of a counter that went back within a time. */
  public static String resets(Selector counter, int spanSeconds) {
    return "resets(%s[%ds]) > 0".formatted(selector(counter), spanSeconds);
  }

  /** Returns the native histogram that would hold a counter; empty if its name is no such part. */
  public static Optional<Selector> nativeHistogram(Selector counter) {
    Matcher part = HISTOGRAM_PART.matcher(counter.metric());
    return part.matches()
        ? Optional.of(new Selector(part.group(1), counter.matchers()))
        : Optional.empty();
  }

  /** Returns a quantile of a histogram, classic or else native. */
  public static String latency(
      Selector buckets, double quantile, int spanSeconds, Dialect dialect) {
    String classic =
        "histogram_quantile(%s, sum by (le) (%s))".formatted(quantile, rate(buckets, spanSeconds));
    String name = buckets.metric().replaceFirst("_bucket$", "");
    if (!dialect.nativeHistograms() || name.equals(buckets.metric())) {
      return classic;
    }
    return "%s or histogram_quantile(%s, %s)"
        .formatted(
            classic,
            quantile,
            nativeSum(new Selector(name, buckets.matchers()), spanSeconds, Grouping.NONE));
  }

  /**
   * Returns the lower bound of the bucket with a quantile, at the slowest replica or proxy: the
   * lowest quantile of a histogram that has only this bucket.
   */
  public static String latencyFloor(Selector buckets, double quantile, int spanSeconds) {
    String each =
        "sum by (le, %s) (%s)"
            .formatted(String.join(", ", REPORTER_LABELS), rate(buckets, spanSeconds));
    return "max(histogram_quantile(1e-9, %1$s >= bool ignoring (le) group_left () %2$s * max without (le) (%1$s)))"
        .formatted(each, quantile);
  }

  /** Converts a time that a source measures in another unit. */
  public static String inSeconds(String query, int unitsPerSecond) {
    return unitsPerSecond == 1 ? query : "(%s) / %d".formatted(query, unitsPerSecond);
  }

  /** Returns the share of a native histogram above a value. */
  public static String nativeShareAbove(
      Selector histogram, double value, int spanSeconds, Grouping grouping) {
    return "histogram_fraction(%s, +Inf, %s)"
        .formatted(value, nativeSum(histogram, spanSeconds, grouping));
  }

  /** The quantiles of a summary have this name too, and would make Prometheus warn. */
  private static String nativeSum(Selector histogram, int spanSeconds, Grouping grouping) {
    return grouping.sum("%1$s and histogram_count(%1$s)".formatted(rate(histogram, spanSeconds)));
  }

  /** Returns the number of replicas with at least half the rate of the busiest one. */
  public static String sharing(String rates) {
    return "count(%1$s >= scalar(max(%1$s)) / 2)"
        .formatted("sum by %s (%s)".formatted(REPORTER, rates));
  }

  /** Refuses a configured name that no metric can have. */
  public static void requireMetricName(String configKey, String name) {
    if (!METRIC_NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          configKey + " must be a Prometheus metric name, was " + name);
    }
  }

  /** Refuses a configured name that no label can have. */
  public static void requireLabelName(String configKey, String name) {
    if (!LABEL_NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          configKey + " must be a Prometheus label name, was " + name);
    }
  }

  /**
   * Reads a configured condition on a label, such as {@code label=value}; quotes around the value
   * are optional.
   */
  public static LabelMatcher configured(String text) {
    Matcher given = MATCHER.matcher(text);
    if (!given.matches()) {
      throw new IllegalArgumentException(
          "optimizer.label-matchers must be label=value, label!=value, label=~regex or"
              + " label!~regex, was "
              + text);
    }
    String value = given.group(3);
    boolean hasQuotes = value.length() >= 2 && value.startsWith("\"") && value.endsWith("\"");
    return new LabelMatcher(
        given.group(1), given.group(2), hasQuotes ? value.substring(1, value.length() - 1) : value);
  }

  /** Escapes a text so that a regular expression matches exactly that text. */
  public static String literal(String text) {
    StringBuilder escaped = new StringBuilder();
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (RE2_SPECIAL.indexOf(c) >= 0) {
        escaped.append('\\');
      }
      escaped.append(c);
    }
    return escaped.toString();
  }

  /** Returns the condition of a regular expression: an equality, if that matches only one text. */
  public static LabelMatcher matching(String label, String regex) {
    String text = regex.replace("\\", "");
    return literal(text).equals(regex)
        ? new LabelMatcher(label, "=", text)
        : new LabelMatcher(label, "=~", regex);
  }

  public static LabelMatcher equal(String label, String value) {
    return new LabelMatcher(label, "=", value);
  }

  /** Selects by a label that a scrape may have renamed. An empty value selects all. */
  public static Stream<Selector> whereExported(Selector series, String label, String value) {
    String exported = Naming.EXPORTED + label;
    return value.isEmpty()
        ? Stream.of(series)
        : Stream.of(
            series.where(List.of(equal(exported, value))),
            series.where(List.of(equal(exported, ""), equal(label, value))));
  }

  /** Writes a PromQL string. */
  public static String quoted(String text) {
    String escaped =
        text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n").replace("\r", "\\r");
    return '"' + escaped + '"';
  }
}
