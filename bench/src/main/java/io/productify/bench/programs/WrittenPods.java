package io.productify.bench.programs;

import io.productify.e2e.parts.SampleWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * A Deployment of ten pods with the series of cAdvisor and kube-state-metrics, for the last five
 * hours. Its count stays.
 */
final class WrittenPods implements WrittenWorkload {

  private static final int PODS = 10;
  private static final int PAST_SECONDS = 5 * 3600;
  private static final int NAMESPACES = 10;
  private static final String LETTERS = "bcdfghjklm";

  private final String name;
  private final String namespace;
  private final Random random;
  private final double[] used = new double[PODS];
  private final List<List<SampleWriter.Series>> counters = new ArrayList<>();
  private final List<SampleWriter.Series> ones = new ArrayList<>();
  private long scrapedEpochSecond;

  WrittenPods(int number, SampleWriter writer, long epochSecond) {
    this.name = "service-" + number;
    this.namespace = "team-" + number % NAMESPACES;
    this.random = new Random(number);
    for (int i = 0; i < PODS; i++) {
      String pod =
          "namespace=%s,pod=%s-6d4f8b7c9d-x7k2%s".formatted(namespace, name, LETTERS.charAt(i));
      String ofKubelet =
          pod + ",job=kubelet,metrics_path=/metrics/cadvisor,cpu=total,node=node-" + i;
      counters.add(
          Stream.of("", ",container=server,image=service:1")
              .map(
                  container ->
                      writer.series("container_cpu_usage_seconds_total", ofKubelet + container))
              .toList());
      String state = pod + ",job=kube-state-metrics,";
      ones.add(writer.series("kube_pod_status_ready", state + "condition=true"));
      Stream.of("requests", "limits")
          .map(
              size ->
                  writer.series(
                      "kube_pod_container_resource_" + size,
                      state + "container=server,resource=cpu,unit=core"))
          .forEach(ones::add);
    }
    scrapedEpochSecond = epochSecond - PAST_SECONDS;
    scrapeUntil(epochSecond);
  }

  @Override
  public void scrapeUntil(long epochSecond) {
    while (scrapedEpochSecond + WrittenService.STEP_SECONDS <= epochSecond) {
      scrapedEpochSecond += WrittenService.STEP_SECONDS;
      for (int i = 0; i < PODS; i++) {
        used[i] += WrittenService.STEP_SECONDS * random.nextDouble(0.4, 0.6);
        double seconds = used[i];
        counters.get(i).forEach(series -> series.add(scrapedEpochSecond, seconds));
      }
      ones.forEach(series -> series.add(scrapedEpochSecond, 1));
    }
  }

  @Override
  public boolean order(int count) {
    return false;
  }

  @Override
  public String plainQuery() {
    return "sum(rate(container_cpu_usage_seconds_total{namespace=\"%s\",pod=~\"%s-[^-]+-[^-]+\",container!=\"\"}[1m]))"
        .formatted(namespace, name);
  }

  @Override
  public String request() {
    return """
        {"check": {"name": "controller", "source": "kubernetes", "load": "cpu", "app": "%1$s",
                   "namespace": "%2$s", "group": "%2$s", "job": "deployment"},
         "current_replicas": %3$d, "min_replicas": 2, "max_replicas": 100, "allocation": {"cpus": 1},
         "plan_interval_seconds": 15, "overrides": {"max_cpu_utilization": 80}}
        """
        .formatted(name, namespace, PODS);
  }
}
