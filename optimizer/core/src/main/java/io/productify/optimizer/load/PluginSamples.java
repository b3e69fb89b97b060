package io.productify.optimizer.load;

import java.util.List;

/**
 * The samples that the Nomad Autoscaler agent read for its check. They may be newer than the
 * window.
 *
 * @param checkQuery the query the samples answer; empty if unknown
 * @param samples in any order
 */
public record PluginSamples(String checkQuery, List<Sample> samples) {

  /**
   * One measured value.
   *
   * @param epochSecond UTC epoch second
   * @param value in the unit of the check's query
   */
  public record Sample(long epochSecond, double value) {}

  public PluginSamples {
    samples = List.copyOf(samples);
  }

  /**
   * Returns the window with the samples as its newest request rates. It uses only samples of a
   * query for the request rate that are newer than the newest sample of the window and not lower;
   * if several fall on one point, the latest counts. A lower rate may be one of missing data: the
   * query may end in {@code or vector(0)}, and after a gap its rate covers only a part of its
   * range. A window without a request rate is returned as it is.
   *
   * @param requestRateMetric name under which Prometheus holds the counter of requests
   */
  public MetricsWindow joinedTo(MetricsWindow window, Identity identity, String requestRateMetric) {
    // The query of a policy that narrows or names its load may measure another one.
    boolean measuresRate =
        identity.isQualified()
            ? identity.loadOrDefault().isQuery()
            : !requestRateMetric.isEmpty() && checkQuery.contains(requestRateMetric);
    return measuresRate
        ? window
            .newestSampleEpochSecond(Series.REQUEST_RATE)
            .map(newest -> window.with(Series.REQUEST_RATE, joined(window, newest)))
            .orElse(window)
        : window;
  }

  private double[] joined(MetricsWindow window, long newest) {
    double[] rate = window.column(Series.REQUEST_RATE).orElseThrow();
    int last = window.grid().nearestIndex(newest);
    double known = rate[last];
    long[] measuredAt = new long[rate.length];
    for (Sample sample : samples) {
      int at = window.grid().nearestIndex(sample.epochSecond());
      boolean after = at > last && at < rate.length;
      boolean higher = sample.value() >= known && sample.value() > 0;
      if (after
          && higher
          && Double.isFinite(sample.value())
          && sample.epochSecond() >= measuredAt[at]) {
        rate[at] = sample.value();
        measuredAt[at] = sample.epochSecond();
      }
    }
    return rate;
  }
}
