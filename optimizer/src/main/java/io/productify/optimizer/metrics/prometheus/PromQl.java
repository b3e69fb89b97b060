package io.productify.optimizer.metrics.prometheus;

import io.productify.optimizer.metrics.MetricNames;
import io.productify.optimizer.metrics.ScalingTarget;
import io.productify.optimizer.metrics.Series;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes PromQL queries. */
final class PromQl {

  /** The characters that Go's {@code regexp.QuoteMeta} escapes, the engine being RE2. */
  private static final String RE2_SPECIAL = "\\.+*?()|[]{}^$";

  /** Label that tells which of several joined queries a series answers. */
  static final String SERIES = "series";

  private static final Pattern METRIC_NAME = Pattern.compile("[a-zA-Z_:][a-zA-Z0-9_:]*");
  private static final Pattern LABEL_NAME = Pattern.compile("[a-zA-Z_][a-zA-Z0-9_]*");
  private static final Pattern MATCHER =
      Pattern.compile("\\s*(" + LABEL_NAME + ")\\s*(=~|!~|!=|=)\\s*(.*?)\\s*", Pattern.DOTALL);

  private final SeriesSettings series;

  PromQl(SeriesSettings series) {
    this.series = series;
  }

  /**
   * Joins queries into one, because Prometheus answers ten joined queries in the time of two.
   *
   * @param queries by the value that the label {@value #SERIES} of their answers gets
   */
  static String together(Map<String, String> queries) {
    return queries.entrySet().stream()
        .map(
            query ->
                "label_replace(%s,\"%s\",%s,\"\",\"\")"
                    .formatted(query.getValue(), SERIES, quoted(query.getKey())))
        .collect(Collectors.joining(" or "));
  }

  /** Returns a query for each metric of an application's load, by metric name. */
  Map<String, String> load(String app, int rateWindowSeconds) {
    Map<String, String> queries = new LinkedHashMap<>();
    Series.allMetrics()
        .forEach(
            metric -> queries.put(series.nameOf(metric), load(metric, app, rateWindowSeconds)));
    return queries;
  }

  /**
   * Returns one number for an application: the sum of a gauge or of a rate, or the quotient of two
   * such sums.
   */
  String total(Series load, String app, int rateWindowSeconds) {
    return load.metrics().stream()
        .map(metric -> "sum(%s)".formatted(load(metric, app, rateWindowSeconds)))
        .collect(Collectors.joining(" / "));
  }

  /**
   * Returns the value of a gauge, or the rate of a counter, summed by application.
   *
   * @param rateWindowSeconds span of a rate, at least two scrapes
   */
  String load(Series.Metric metric, String app, int rateWindowSeconds) {
    String selector = ofApp(series.nameOf(metric), app);
    String value =
        metric.counter() ? "rate(%s[%ds])".formatted(selector, rateWindowSeconds) : selector;
    return "sum by (" + series.appLabel() + ") (" + value + ")";
  }

  /**
   * Returns the mean seconds between two samples of the counter of requests in the last hour.
   *
   * @param resolutionSeconds seconds between two looks at the counter
   */
  String secondsBetweenSamples(String app, int resolutionSeconds) {
    String times =
        "timestamp(%s)[1h:%ds]".formatted(ofApp(series.requestCounter(), app), resolutionSeconds);
    return "min((max_over_time(%1$s) - min_over_time(%1$s)) / changes(%1$s))".formatted(times);
  }

  /** Returns the selector of a metric of an application. */
  String ofApp(String metric, String app) {
    return metric + "{" + appMatcher(series.appLabel(), app) + furtherMatchers() + "}";
  }

  /** Returns the condition that a label names an application, or one of its aliases. */
  String appMatcher(String label, String app) {
    String alternatives =
        series.labelValuesOf(app).stream().map(PromQl::literal).collect(Collectors.joining("|"));
    return label + "=~" + quoted(alternatives);
  }

  private String furtherMatchers() {
    return series.matchers().stream()
        .map(text -> "," + matcher(text))
        .collect(Collectors.joining());
  }

  /** Returns the selector of an allocation metric, of every group if the group is unknown. */
  static String allocation(String metric, ScalingTarget target) {
    String group =
        target.group().isEmpty()
            ? ""
            : MetricNames.TASK_GROUP_LABEL + "=" + quoted(target.group()) + ",";
    return metric + "{" + group + MetricNames.TASK_LABEL + "=" + quoted(target.task()) + "}";
  }

  /** Refuses a configured name that no metric can have. */
  static void requireMetricName(String configKey, String name) {
    if (!METRIC_NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          configKey + " must be a Prometheus metric name, was " + name);
    }
  }

  /** Refuses a configured name that no label can have. */
  static void requireLabelName(String configKey, String name) {
    if (!LABEL_NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          configKey + " must be a Prometheus label name, was " + name);
    }
  }

  /**
   * Writes a configured condition on a label, such as {@code label=value}; quotes around the value
   * are optional.
   */
  static String matcher(String text) {
    Matcher given = MATCHER.matcher(text);
    if (!given.matches()) {
      throw new IllegalArgumentException(
          "optimizer.label-matchers must be label=value, label!=value, label=~regex or"
              + " label!~regex, was "
              + text);
    }
    String value = given.group(3);
    boolean hasQuotes = value.length() >= 2 && value.startsWith("\"") && value.endsWith("\"");
    return given.group(1)
        + given.group(2)
        + quoted(hasQuotes ? value.substring(1, value.length() - 1) : value);
  }

  /** Escapes a text so that a regular expression matches exactly that text. */
  static String literal(String text) {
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

  /** Writes a PromQL string. */
  static String quoted(String text) {
    String escaped =
        text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n").replace("\r", "\\r");
    return '"' + escaped + '"';
  }
}
