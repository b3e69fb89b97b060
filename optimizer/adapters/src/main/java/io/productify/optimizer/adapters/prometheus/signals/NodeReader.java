package io.productify.optimizer.adapters.prometheus.signals;

import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.client.QueryApi;
import io.productify.optimizer.adapters.prometheus.client.QueryFailure;
import io.productify.optimizer.adapters.prometheus.client.SampleSeries;
import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.productify.optimizer.adapters.prometheus.settings.SignalSeries;
import io.productify.optimizer.adapters.prometheus.settings.SignalSettings;
import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.load.NodeSource.ClusterNode;
import io.productify.optimizer.load.NodeUsageSource.NodeUsage;
import io.productify.optimizer.load.NodeUsageSource.Use;
import io.smallrye.mutiny.Uni;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the nodes from the host metrics of Nomad's clients. A partial answer is a failure. */
public record NodeReader(QueryApi client, SignalSettings settings) {

  static final String ACTIVE = "node_status=\"ready\",node_scheduling_eligibility=\"eligible\"";

  /** Nomad's reading of a core covers only its last collection interval. */
  private static final String CPU_RANGE = "[2m]";

  public Uni<List<ClusterNode>> nodes(Instant now) {
    String total = settings.metric(SignalSeries.HOST_MEMORY_TOTAL);
    return client
        .instant(List.of(total), total, now)
        .map(answer -> {
          if (answer.requireWhole().isEmpty()) {
            throw new MetricsUnavailableException(
                "no series of any node: set publish_node_metrics in Nomad's telemetry",
                List.of(total));
          }
          return answer.series().stream().map(this::node).toList();
        });
  }

  private ClusterNode node(SampleSeries series) {
    boolean schedulable =
        series.label("node_status").equals("ready")
            && series.label("node_scheduling_eligibility").equals("eligible");
    return new ClusterNode(
        name(series),
        schedulable,
        new ClusterNode.Place(
            series.label("node_class"), series.label("node_pool"), series.label("datacenter")),
        Optional.empty());
  }

  /** With {@code disable_hostname}, Nomad leaves out the label {@code host}. */
  private String name(SampleSeries series) {
    String name = series.label(settings.nodeLabel());
    return name.isEmpty() ? series.label("node_id") : name;
  }

  public Uni<Map<String, NodeUsage>> usage(String pool, Instant now) {
    String active = "{" + ACTIVE + ",node_pool=" + PromQl.quoted(pool) + "}";
    String used = settings.metric(SignalSeries.HOST_MEMORY_USED);
    String total = settings.metric(SignalSeries.HOST_MEMORY_TOTAL);
    String idle = settings.metric(SignalSeries.HOST_CPU_IDLE);
    String busy = "(1 - avg_over_time(%s%s%s) / 100)".formatted(idle, active, CPU_RANGE);
    return Uni.combine()
        .all()
        .unis(
            byNode(used, used + active, now),
            byNode(total, total + active, now),
            byNode(idle, "sum without (cpu) " + busy, now),
            byNode(idle, "count without (cpu) " + busy, now))
        .collectFailures()
        .with(NodeReader::joined)
        .onFailure()
        .transform(QueryFailure::joined);
  }

  private Uni<Map<String, Double>> byNode(String metric, String query, Instant now) {
    return client
        .instant(List.of(metric), query, now)
        .map(answer -> {
          Map<String, Double> byNode = new HashMap<>();
          for (SampleSeries one : answer.requireWhole()) {
            PrometheusAnswer.finite(List.of(one)).forEach(value -> byNode.put(name(one), value));
          }
          return byNode;
        });
  }

  private static Map<String, NodeUsage> joined(
      Map<String, Double> usedBytes,
      Map<String, Double> totalBytes,
      Map<String, Double> usedCores,
      Map<String, Double> cores) {
    return Stream.concat(totalBytes.keySet().stream(), usedBytes.keySet().stream())
        .distinct()
        .collect(
            Collectors.toMap(
                node -> node,
                node ->
                    new NodeUsage(
                        new Use(known(usedBytes, node), known(totalBytes, node)),
                        Optional.of(new Use(known(usedCores, node), known(cores, node))))));
  }

  private static OptionalDouble known(Map<String, Double> values, String node) {
    Double value = values.get(node);
    return value == null ? OptionalDouble.empty() : OptionalDouble.of(value);
  }
}
