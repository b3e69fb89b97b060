package io.productify.optimizer.adapters.prometheus.signals;

import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.client.SampleSeries;
import io.productify.optimizer.adapters.prometheus.promql.NomadSeries;
import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.productify.optimizer.load.Allocation;
import io.productify.optimizer.load.MetricNames;
import io.productify.optimizer.load.ScalingTarget;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The sizes of a target's allocations, as Nomad exports them.
 *
 * @param cpuMhz of each allocation, ascending
 * @param memoryBytes of each allocation, ascending
 * @param jobs all jobs that have such allocations, as {@code namespace/job}; the sizes are those of
 *     one of them
 */
public record ReplicaSizes(List<Double> cpuMhz, List<Double> memoryBytes, List<String> jobs) {

  public static final List<String> METRICS =
      List.of(MetricNames.ALLOCS_CPU_ALLOCATED, MetricNames.ALLOCS_MEMORY_ALLOCATED);

  /** Allocations of one task differ if the largest exceeds the smallest by more than this share. */
  private static final double TOLERANCE = 0.01;

  private static final String ID = "alloc_id";
  private static final int MOST_NAMED_JOBS = 3;

  /** Returns the queries of both metrics, by their names. */
  public static Map<String, String> queries(ScalingTarget target) {
    Map<String, String> queries = new LinkedHashMap<>();
    METRICS.forEach(name -> queries.put(name, new NomadSeries(target).ofTask(name)));
    return queries;
  }

  /**
   * Reads the answer to {@link #queries}. Of several jobs it takes the one whose number of
   * allocations is nearest to the running replicas.
   */
  public static ReplicaSizes of(PrometheusAnswer answer, int replicas) {
    Map<String, List<SampleSeries>> byJob =
        answer.series().stream()
            .filter(one -> METRICS.contains(one.label(PromQl.SERIES)))
            .collect(Collectors.groupingBy(ReplicaSizes::jobOf, TreeMap::new, Collectors.toList()));
    List<SampleSeries> own =
        byJob.values().stream()
            .min(Comparator.comparingInt(job -> Math.abs(ids(job).size() - replicas)))
            .orElse(List.of());
    return new ReplicaSizes(
        sizes(own, MetricNames.ALLOCS_CPU_ALLOCATED),
        sizes(own, MetricNames.ALLOCS_MEMORY_ALLOCATED),
        List.copyOf(byJob.keySet()));
  }

  /** Returns {@code namespace/job} of a series. */
  private static String jobOf(SampleSeries series) {
    String exported = series.label(NomadSeries.EXPORTED_JOB);
    return series.label(NomadSeries.NAMESPACE)
        + "/"
        + (exported.isEmpty() ? series.label(NomadSeries.JOB) : exported);
  }

  private static Set<String> ids(List<SampleSeries> series) {
    return series.stream().map(one -> one.label(ID)).collect(Collectors.toSet());
  }

  /** Adds up the tasks of each allocation; a task that is scraped twice counts once. */
  private static List<Double> sizes(List<SampleSeries> series, String metric) {
    Map<Object, Map<String, Double>> tasks = new HashMap<>();
    for (SampleSeries one : series) {
      if (one.label(PromQl.SERIES).equals(metric)) {
        Object allocation = one.label(ID).isEmpty() ? one : one.label(ID);
        PrometheusAnswer.finite(List.of(one))
            .filter(size -> size >= 0)
            .forEach(size ->
                tasks
                    .computeIfAbsent(allocation, absent -> new HashMap<>())
                    .put(one.label(MetricNames.TASK_LABEL), size));
      }
    }
    return tasks.values().stream()
        .map(sizes -> sizes.values().stream().mapToDouble(Double::doubleValue).sum())
        .sorted()
        .toList();
  }

  /** Returns the median size; empty if one of the two metrics is missing. */
  public Optional<Allocation> median() {
    return cpuMhz.isEmpty() || memoryBytes.isEmpty()
        ? Optional.empty()
        : Optional.of(new Allocation(median(cpuMhz), median(memoryBytes)));
  }

  private static double median(List<Double> sizes) {
    return (sizes.get((sizes.size() - 1) / 2) + sizes.get(sizes.size() / 2)) / 2;
  }

  /** Tells whether the allocations are of different sizes. */
  public boolean differ() {
    return differ(cpuMhz) || differ(memoryBytes);
  }

  private static boolean differ(List<Double> sizes) {
    return !sizes.isEmpty() && sizes.getLast() > (1 + TOLERANCE) * sizes.get(0);
  }

  /** Returns why the size may be that of another job; empty if only one job has such series. */
  public Optional<String> doubt() {
    return jobs.size() < 2
        ? Optional.empty()
        : Optional.of(
            "Nomad's series are those of %d jobs (%s): set namespace and job in the policy"
                .formatted(
                    jobs.size(),
                    jobs.stream().limit(MOST_NAMED_JOBS).collect(Collectors.joining(", "))));
  }
}
