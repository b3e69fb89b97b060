package io.productify.optimizer.adapters.prometheus.queries;

import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.promql.Grouping;
import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.productify.optimizer.adapters.prometheus.promql.ScrapeTargets;
import io.productify.optimizer.adapters.prometheus.settings.ResourceSeries;
import io.productify.optimizer.adapters.prometheus.settings.ResourceSeries.Measure;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.load.source.Selector;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The queries for the resources of a list of applications. Each has one series for each. */
public final class ResourceQueries {

  /** Holds two samples of replicas that are scraped once a minute, whatever a proxy's rhythm. */
  private static final int RANGE_SECONDS = 150;

  /** Two Services of one pod make two copies of its series. */
  private static final ScrapeTargets TARGETS = ScrapeTargets.ANY.behindServices();

  private final Optional<CpuSeries> pods;
  private final Members members;

  /**
   * @param applications all of one {@link OwnSeries#kind}
   */
  public ResourceQueries(SeriesSettings settings, List<OwnSeries> applications) {
    this.pods =
        Optional.of(applications.stream().flatMap(each -> each.pods().stream()).toList())
            .filter(workloads -> !workloads.isEmpty())
            .map(workloads -> new CpuSeries(settings, workloads));
    this.members =
        pods.flatMap(CpuSeries::members)
            .orElseGet(() -> Members.of(applications.stream().map(OwnSeries::matchers).toList()));
  }

  public static String found(ResourceSeries resource) {
    return "resource found " + resource.id();
  }

  public static String busy(ResourceSeries resource) {
    return "resource busy " + resource.id();
  }

  public static String limit(ResourceSeries resource) {
    return "resource limit " + resource.id();
  }

  /** Asks which resources the replicas have exported in the last minutes. */
  public ListQuery<PrometheusAnswer> search(List<ResourceSeries> resources) {
    return new ListQuery<>(search(resources, members.grouping()), members::split);
  }

  /** Asks the same for each value of some labels. */
  public Map<String, String> search(List<ResourceSeries> resources, Grouping grouping) {
    Map<String, String> named = new LinkedHashMap<>();
    for (ResourceSeries resource : resources) {
      named.put(
          found(resource),
          grouping.aggregate(
              "count",
              resource.use().stream()
                  .map(series -> select(series, ResourceQueries::newest))
                  .collect(Collectors.joining(" or "))));
    }
    return named;
  }

  /** Asks for the busy slots of the mean replica, and for the slots of the smallest. */
  public ListQuery<PrometheusAnswer> use(List<ResourceSeries> resources) {
    Grouping grouping = members.grouping();
    String byReplica = grouping.by(ScrapeTargets.TARGET_LABELS);
    Map<String, String> named = new LinkedHashMap<>();
    for (ResourceSeries resource : resources) {
      boolean pools = !resource.poolLabels().isEmpty();
      String busy = busyOfPools(resource);
      named.put(
          busy(resource),
          grouping.aggregate(
              "avg", serving(pools ? "max %s (%s)".formatted(byReplica, busy) : busy)));
      if (!resource.limit().gauges().isEmpty()) {
        String ofBusiest = pools ? " and topk %s (1, %s)".formatted(byReplica, busy) : "";
        named.put(limit(resource), grouping.aggregate("min", limitOfPools(resource) + ofBusiest));
      }
    }
    return new ListQuery<>(named, members::split);
  }

  private String busyOfPools(ResourceSeries resource) {
    String use =
        ofPools(
            resource,
            resource.use(),
            resource.measure() == Measure.BUSY_SECONDS
                ? counter -> "irate(%s[%ds])".formatted(counter, RANGE_SECONDS)
                : ResourceQueries::newest);
    return resource.measure() == Measure.IDLE
        ? "clamp_min(%s - %s, 0)".formatted(limitOfPools(resource), use)
        : use;
  }

  private String limitOfPools(ResourceSeries resource) {
    return ofPools(resource, resource.limit().gauges(), gauge -> newest(gauge) + " > 0");
  }

  /** A server that has no such pool exports -1. */
  private static String newest(String gauge) {
    return "last_over_time(%s[%ds]) >= 0".formatted(gauge, RANGE_SECONDS);
  }

  /** A range ignores the mark that ends a series, so the series itself must be there too. */
  private String ofPools(
      ResourceSeries resource, List<Selector> alternatives, UnaryOperator<String> value) {
    List<String> labels =
        Stream.concat(members.grouping().labels().stream(), resource.poolLabels().stream())
            .toList();
    return alternatives.stream()
        .map(series -> select(series, text -> value.apply(text) + " and " + text))
        .map(series -> TARGETS.ratesBy(labels, series))
        .collect(Collectors.joining(" or ", "(", ")"));
  }

  /** A pod that starts or ends is scraped too, and its idle workers would lower the mean. */
  private String serving(String ofReplicas) {
    return pods.map(series ->
            "%s unless on (namespace,pod) (%s or %s)"
                .formatted(
                    ofReplicas,
                    series.readiness(ready -> ready + " == 0").orElseThrow(),
                    series.deleted().orElseThrow()))
        .orElse(ofReplicas);
  }

  private String select(Selector series, UnaryOperator<String> expression) {
    return pods.map(workloads -> workloads.ofPods(series, expression))
        .orElseGet(
            () -> "(" + expression.apply(PromQl.selector(series.where(members.matchers()))) + ")");
  }
}
