package io.productify.optimizer.load.source;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The series of one metric that meet some conditions.
 *
 * @param metric name of the metric; it may have dots
 */
public record Selector(String metric, List<LabelMatcher> matchers) {

  private static final Pattern METRIC = Pattern.compile("[a-zA-Z_:][a-zA-Z0-9_:.]*");

  public Selector {
    if (!METRIC.matcher(metric).matches()) {
      throw new IllegalArgumentException("must begin with the name of a metric, was " + metric);
    }
    matchers = List.copyOf(matchers);
  }

  /** Reads {@code metric} or {@code metric{matchers}}. */
  public static Selector parse(String text) {
    int brace = text.indexOf('{');
    return brace < 0
        ? new Selector(text.strip(), List.of())
        : new Selector(
            text.substring(0, brace).strip(), LabelMatcher.parseAll(text.substring(brace)));
  }

  /** Returns the series that also meet further conditions. */
  public Selector where(List<LabelMatcher> further) {
    return new Selector(metric, Stream.concat(matchers.stream(), further.stream()).toList());
  }

  /** Returns a part of a histogram: {@code _sum}, {@code _count} or {@code _bucket}. */
  public Selector part(String suffix) {
    return new Selector(metric + suffix, matchers);
  }

  /** Returns the conditions by which these series are a part of others; empty if they are none. */
  public Optional<List<LabelMatcher>> beyond(Selector whole) {
    return metric.equals(whole.metric) && matchers.containsAll(whole.matchers)
        ? Optional.of(matchers.stream().filter(each -> !whole.matchers.contains(each)).toList())
        : Optional.empty();
  }

  /** Returns these series without some of their conditions. */
  public Selector without(List<LabelMatcher> dropped) {
    return new Selector(metric, matchers.stream().filter(each -> !dropped.contains(each)).toList());
  }
}
