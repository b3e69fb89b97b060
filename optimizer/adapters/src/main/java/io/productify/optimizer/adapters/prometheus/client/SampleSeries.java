package io.productify.optimizer.adapters.prometheus.client;

import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.source.LabelMatcher;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleBinaryOperator;
import java.util.function.Predicate;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * The samples of one series from Prometheus, in any order and at any distance.
 *
 * @param labels of the series
 * @param epochSeconds time of each sample, UTC epoch seconds
 * @param values value of each sample, {@code NaN} where it is missing
 */
public record SampleSeries(Map<String, String> labels, double[] epochSeconds, double[] values) {

  /**
   * Seconds after its last sample in which a series counts as interrupted and not as ended: the
   * time that Prometheus itself looks back.
   */
  private static final int LOOK_BACK_SECONDS = 300;

  /** Returns the value of a label; empty text where the series does not have it. */
  public String label(String name) {
    return labels.getOrDefault(name, "");
  }

  public List<String> labels(List<String> names) {
    return names.stream().map(this::label).toList();
  }

  /** Returns it as a series of one of several joined queries. */
  public SampleSeries answering(String query) {
    return with(PromQl.SERIES, query);
  }

  public SampleSeries with(String label, String value) {
    Map<String, String> named = new HashMap<>(labels);
    named.put(label, value);
    return new SampleSeries(named, epochSeconds, values);
  }

  SampleSeries followedBy(SampleSeries later) {
    return new SampleSeries(
        labels, joined(epochSeconds, later.epochSeconds), joined(values, later.values));
  }

  private static double[] joined(double[] first, double[] second) {
    return DoubleStream.concat(Arrays.stream(first), Arrays.stream(second)).toArray();
  }

  /** Returns a test whether a series meets all of some conditions. */
  public static Predicate<SampleSeries> meeting(List<LabelMatcher> matchers) {
    Predicate<SampleSeries> all = any -> true;
    for (LabelMatcher matcher : matchers) {
      Predicate<String> matches = matcher.predicate();
      all = all.and(series -> matches.test(series.label(matcher.label())));
    }
    return all;
  }

  /** Returns the samples at the nearest points of the grid; of two at one point the later. */
  public double[] onto(TimeGrid grid) {
    double[] column = grid.missing();
    double[] chosen = new double[grid.length()];
    Arrays.fill(chosen, Double.NEGATIVE_INFINITY);
    for (int i = 0; i < values.length; i++) {
      int at = grid.nearestIndex(epochSeconds[i]);
      boolean within = at >= 0 && at < column.length;
      if (within && Double.isFinite(values[i]) && epochSeconds[i] >= chosen[at]) {
        column[at] = values[i];
        chosen[at] = epochSeconds[i];
      }
    }
    return column;
  }

  /**
   * Sums several series on a grid.
   *
   * <p>A gap in one series is a gap in the sum, which would be too low otherwise, unless the others
   * alone reach the last sum: a rise still counts. A series adds nothing before its first sample
   * and more than five minutes after its last.
   */
  public static double[] sum(List<SampleSeries> parts, TimeGrid grid) {
    double[] sum = grid.missing();
    boolean[] gap = new boolean[grid.length()];
    for (SampleSeries part : parts) {
      double[] column = part.onto(grid);
      IntSummaryStatistics known =
          IntStream.range(0, column.length)
              .filter(i -> !Double.isNaN(column[i]))
              .summaryStatistics();
      int last =
          Math.min(known.getMax() + LOOK_BACK_SECONDS / grid.stepSeconds(), column.length - 1);
      for (int i = known.getMin(); i <= last; i++) {
        gap[i] |= Double.isNaN(column[i]);
        if (!Double.isNaN(column[i])) {
          sum[i] = Double.isNaN(sum[i]) ? column[i] : sum[i] + column[i];
        }
      }
    }
    double lastWhole = Double.NaN;
    for (int i = 0; i < sum.length; i++) {
      if (!gap[i]) {
        lastWhole = sum[i];
      } else if (!(sum[i] >= lastWhole)) {
        sum[i] = Double.NaN;
      }
    }
    return sum;
  }

  public static double[] merged(
      Collection<double[]> columns, DoubleBinaryOperator merge, TimeGrid grid) {
    return columns.stream().reduce(grid.missing(), (a, b) -> merged(a, b, merge));
  }

  /** As in an aggregation, a column without a value at a point is left out there. */
  public static double[] merged(double[] a, double[] b, DoubleBinaryOperator merge) {
    double[] both = new double[a.length];
    Arrays.setAll(
        both,
        i ->
            Double.isNaN(a[i])
                ? b[i]
                : Double.isNaN(b[i]) ? a[i] : merge.applyAsDouble(a[i], b[i]));
    return both;
  }
}
