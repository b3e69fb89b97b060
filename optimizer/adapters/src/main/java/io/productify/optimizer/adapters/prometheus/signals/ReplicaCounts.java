package io.productify.optimizer.adapters.prometheus.signals;

import io.productify.optimizer.adapters.prometheus.promql.NomadSeries;
import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.productify.optimizer.adapters.prometheus.queries.LoadQueries;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.MetricNames;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.load.source.Naming;
import io.productify.optimizer.load.source.Selector;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the query for the replicas that ran in the past. The first of these with series counts:
 * the gauge of a proxy; the replicas' own series and Nomad's; kube-state-metrics. Series of several
 * jobs or namespaces are left out. So is a single server or reporter, which may be a load balancer
 * or a collector.
 *
 * @param span the length of a point of the history, seconds
 */
public record ReplicaCounts(ScalingTarget target, LoadQueries load, int span) {

  /** A gauge is read so often within a point. */
  private static final int SAMPLES = 5;

  /** The gauges of kube-state-metrics, by the label that names the workload. */
  private static final List<Map.Entry<String, String>> WORKLOADS =
      List.of(
          Map.entry("deployment", "kube_deployment_status_replicas_available"),
          Map.entry("statefulset", "kube_statefulset_status_replicas_ready"));

  /**
   * Returns the mean count of each point.
   *
   * @param instances the number of replicas that count requests; empty behind a proxy
   */
  String mean(Optional<String> instances) {
    return Stream.of(
            load.ready("max").map(gauge -> meanOf(gauge, span) + " > 1").stream(),
            Stream.of(ofReplicas(instances.map(count -> count + " > 1"))),
            names().flatMap(name -> WORKLOADS.stream().map(kind -> workload(kind, name))))
        .flatMap(Function.identity())
        .collect(Collectors.joining(" or ", "(", ")"));
  }

  /**
   * Returns it only where Nomad has series, for a caller that cannot compare it with the running
   * replicas.
   */
  String onNomad(Optional<String> instances) {
    return "(%s and (%s))".formatted(ofReplicas(instances), allocations());
  }

  /**
   * Returns the higher of two counts, because a Nomad client that is not scraped hides its
   * allocations.
   */
  private String ofReplicas(Optional<String> instances) {
    Map<String, String> counts = new LinkedHashMap<>();
    counts.put("allocations", allocations());
    instances.ifPresent(query -> counts.put("instances", query));
    return "max(%s)".formatted(PromQl.together(counts));
  }

  private String allocations() {
    return nomadTargets().map(this::allocations).collect(Collectors.joining(" or "));
  }

  /** Returns the mean of an expression within a span. */
  public static String meanOf(String gauge, int span) {
    return "avg_over_time((%s)[%ds:%ds])".formatted(gauge, span, Math.max(1, span / SAMPLES));
  }

  /** Returns the names of the application and of its load, without Traefik's provider. */
  private Stream<String> names() {
    return Stream.concat(
            Stream.of(target.name()),
            target
                .identity()
                .load()
                .filter(named -> !named.isQuery())
                .map(NamedLoad::name)
                .stream())
        .map(name -> name.replaceFirst("(?<=.)@.*", ""))
        .distinct();
  }

  /** A policy that names its load and no job most likely belongs to the job of that name. */
  private Stream<ScalingTarget> nomadTargets() {
    Identity identity = target.replicas().identity();
    Stream<ScalingTarget> guessed =
        names()
            .filter(any -> identity.job().isEmpty() && identity.load().isPresent())
            .map(job ->
                ScalingTarget.of(
                    target.group(),
                    new Identity(job, identity.namespace(), job, Optional.empty(), List.of()),
                    ""));
    return Stream.concat(guessed, Stream.of(target.replicas()));
  }

  private String allocations(ScalingTarget selected) {
    String scrapes =
        new NomadSeries(selected)
            .ofTask(
                MetricNames.ALLOCS_CPU_ALLOCATED,
                tasks -> "count_over_time(%s[%ds])".formatted(tasks, span));
    String each = selected.task().isEmpty() ? "max by (alloc_id) (%s)".formatted(scrapes) : scrapes;
    return "sum(%1$s) / max(%1$s) unless %2$s > 1".formatted(each, NomadSeries.countJobs(scrapes));
  }

  private String workload(Map.Entry<String, String> kind, String name) {
    Selector gauge =
        new Selector(kind.getValue(), List.of(new LabelMatcher(kind.getKey(), "=", name)));

    String exported = Naming.EXPORTED + NomadSeries.NAMESPACE;
    Stream<Selector> series =
        PromQl.whereExported(gauge, NomadSeries.NAMESPACE, target.identity().namespace());
    String each =
        "max %s (%s)"
            .formatted(
                PromQl.by(List.of("cluster", NomadSeries.NAMESPACE, exported)),
                series
                    .map(one -> "avg_over_time(%s[%ds])".formatted(PromQl.selector(one), span))
                    .collect(Collectors.joining(" or ")));
    return "sum(%1$s) > 0 unless count(%1$s) > 1".formatted(each);
  }
}
