package io.productify.optimizer.adapters.prometheus.settings;

import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.productify.optimizer.load.source.NamedLoad;
import java.util.Map;
import java.util.Optional;

/**
 * Names of the metrics that signals and nodes are read from.
 *
 * @param names metric names that differ from the default ones, by {@link SignalSeries#key}
 * @param nodeLabel label of a node's metrics that names the node
 */
public record SignalSettings(Map<String, String> names, String nodeLabel) {

  public SignalSettings {
    names.forEach((key, name) -> PromQl.requireMetricName("optimizer.signals." + key, name));
    PromQl.requireLabelName("optimizer.hosts.node-label", nodeLabel);
    names = Map.copyOf(names);
  }

  /** The metrics of Nomad. */
  public static SignalSettings defaults() {
    return new SignalSettings(Map.of(), "host");
  }

  /** Returns the name of a metric; empty if it has no default and was not configured. */
  public Optional<String> nameOf(SignalSeries series) {
    return Optional.of(names.getOrDefault(series.key(), series.defaultName()))
        .filter(name -> !name.isEmpty());
  }

  /** Returns the name of a metric that has a default. */
  public String metric(SignalSeries series) {
    return nameOf(series).orElseThrow();
  }

  /** Says that the histogram of response times is missing, and how to mend that. */
  public String missingHistogram(NamedLoad load) {
    if (!load.source().equals(NamedLoad.DEFAULT)) {
      return load.missingBuckets();
    }
    SignalSeries histogram = SignalSeries.RESPONSE_TIME_BUCKET;
    return "Prometheus has no %s: export it, or set optimizer.signals.%s"
        .formatted(metric(histogram), histogram.key());
  }
}
