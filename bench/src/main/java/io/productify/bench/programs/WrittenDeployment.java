package io.productify.bench.programs;

import io.productify.e2e.parts.SampleWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Collectors;

/**
 * A Deployment with the series that kube-prometheus-stack has of it. Each pod has a sidecar, and
 * counts eight routes in two statuses with Micrometer. A deploy replaces all pods once a day; the
 * count stays.
 */
record WrittenDeployment(int number, int pods) {

  static final int SCRAPE_SECONDS = 30;

  private static final int DAY_SECONDS = 86_400;
  private static final int ROUTES = 8;
  private static final int NAMESPACES = 4;
  private static final double RATE_OF_A_POD = 20;
  private static final double RESPONSE_SECONDS = 0.05;
  private static final String LETTERS = "bcdfghjklm";

  private String name() {
    return "service-" + number;
  }

  private String namespace() {
    return "team-" + number % NAMESPACES;
  }

  /** Writes its samples at some times. */
  void write(SampleWriter writer, long[] times) throws IOException, InterruptedException {
    SampleWriter.Series count =
        writer.series(
            "kube_deployment_status_replicas_available",
            "job=kube-state-metrics,namespace=%s,deployment=%s".formatted(namespace(), name()));
    Arrays.stream(times).forEach(at -> count.add(at, pods));
    Map<Long, List<Long>> releases =
        Arrays.stream(times)
            .boxed()
            .collect(
                Collectors.groupingBy(
                    at -> (at + 3600L * number) / DAY_SECONDS, TreeMap::new, Collectors.toList()));
    for (Map.Entry<Long, List<Long>> release : releases.entrySet()) {
      for (int i = 0; i < pods; i++) {
        String digits = String.format(Locale.ROOT, "%010d-%05d", release.getKey(), i);
        String suffix =
            digits
                .chars()
                .mapToObj(
                    digit -> Character.toString(digit == '-' ? '-' : LETTERS.charAt(digit - '0')))
                .collect(Collectors.joining());
        writePod(
            new Pod(
                writer,
                name() + "-" + suffix,
                namespace(),
                release.getValue(),
                requests(release.getValue(), i)));
        writer.write();
      }
    }
  }

  /** Returns the requests of a pod up to each time: a daily wave, with noise. */
  private double[] requests(List<Long> times, int pod) {
    SplittableRandom random = new SplittableRandom(1000L * number + pod);
    double[] counted = new double[times.size()];
    for (int i = 1; i < counted.length; i++) {
      double wave =
          1
              + 0.4
                  * Math.sin(
                      2 * Math.PI * (double) (times.get(i) % DAY_SECONDS) / DAY_SECONDS + number);
      counted[i] =
          counted[i - 1]
              + RATE_OF_A_POD
                  * wave
                  * random.nextDouble(0.9, 1.1)
                  * (double) (times.get(i) - times.get(i - 1));
    }
    return counted;
  }

  private record Pod(
      SampleWriter writer, String name, String namespace, List<Long> times, double[] requests) {
    void add(String metric, String labels, DoubleUnaryOperator byRequests) {
      SampleWriter.Series series =
          writer.series(metric, "namespace=%s,pod=%s,%s".formatted(namespace, name, labels));
      for (int i = 0; i < requests.length; i++) {
        series.add(times.get(i), byRequests.applyAsDouble(requests[i]));
      }
      series.add(times.get(requests.length - 1) + SCRAPE_SECONDS, SampleWriter.STALE);
    }
  }

  private void writePod(Pod pod) {
    UUID uid = UUID.nameUUIDFromBytes(pod.name.getBytes(StandardCharsets.UTF_8));
    String state =
        "job=kube-state-metrics,instance=state:8080,endpoint=http,service=state,uid=" + uid;
    String kubelet =
        "job=kubelet,service=kubelet,endpoint=https-metrics,metrics_path=/metrics/cadvisor,node=node-%1$d,instance=node-%1$d:10250,id=/kubepods/burstable/pod%2$s"
            .formatted(Math.floorMod(uid.hashCode(), 30), uid);
    pod.add(
        "container_cpu_usage_seconds_total", kubelet + ",cpu=total", requests -> 0.022 * requests);
    for (String condition : List.of("true", "false", "unknown")) {
      pod.add(
          "kube_pod_status_ready",
          state + ",condition=" + condition,
          any -> condition.equals("true") ? 1 : 0);
    }
    Map.of("server", 1.0, "proxy", 0.1)
        .forEach((container, cores) -> {
          String run =
              "%1$s/%2$s%3$s,container=%2$s,image=%2$s:1,name=%2$s%3$s"
                  .formatted(kubelet, container, uid);
          String own = state + ",container=" + container;
          pod.add(
              "container_cpu_usage_seconds_total",
              run + ",cpu=total",
              requests -> 0.02 * cores * requests);
          pod.add("container_memory_working_set_bytes", run, any -> 3e8 * cores);
          pod.add("kube_pod_container_status_restarts_total", own, any -> 0);
          for (String size : List.of("requests", "limits")) {
            pod.add(
                "kube_pod_container_resource_" + size,
                own + ",resource=cpu,unit=core",
                any -> cores);
            pod.add(
                "kube_pod_container_resource_" + size,
                own + ",resource=memory,unit=byte",
                any -> 1e9 * cores);
          }
        });
    for (int route = 0; route < ROUTES; route++) {
      String labels =
          "job=%1$s,service=%1$s,application=%1$s,container=server,instance=%2$s:8080,method=GET,exception=none,uri=/route/%3$d,"
              .formatted(name(), uid, route);
      Map.of(
              "status=200,outcome=SUCCESS",
              0.9999 / ROUTES,
              "status=500,outcome=SERVER_ERROR",
              0.0001 / ROUTES)
          .forEach((status, share) -> {
            pod.add(
                "http_server_requests_seconds_count",
                labels + status,
                requests -> Math.floor(share * requests));
            pod.add(
                "http_server_requests_seconds_sum",
                labels + status,
                requests -> RESPONSE_SECONDS * Math.floor(share * requests));
          });
    }
  }

  /** Returns the query that a reactive autoscaler would send. */
  String plainQuery(boolean cpu) {
    return cpu
        ? "sum(rate(container_cpu_usage_seconds_total{namespace=\"%s\",pod=~\"%s-[^-]+-[^-]+\",container!=\"\"}[2m]))"
            .formatted(namespace(), name())
        : "sum(rate(http_server_requests_seconds_count{namespace=\"%s\",application=\"%s\"}[2m]))"
            .formatted(namespace(), name());
  }

  /** Returns the body of its request for a plan. */
  String request(boolean cpu) {
    return """
    {"check": {"name": "controller", "source": "kubernetes", "load": "%4$s", "app": "%1$s", "namespace": "%2$s",
     "group": "%2$s", "job": "deployment"}, "current_replicas": %3$d, "min_replicas": %3$d, "max_replicas": %3$d,
     "allocation": {"cpus": 1.1}, "plan_interval_seconds": 15, "overrides": {"service_level": 99.9}}
    """
        .formatted(name(), namespace(), pods, cpu ? "cpu" : "micrometer:" + name());
  }
}
