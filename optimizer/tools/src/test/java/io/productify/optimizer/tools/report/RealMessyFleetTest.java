package io.productify.optimizer.tools.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.productify.optimizer.adapters.prometheus.RealPrometheus;
import io.productify.optimizer.adapters.prometheus.RemoteWrite;
import io.productify.optimizer.adapters.prometheus.Store;
import io.productify.optimizer.tools.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A fleet with state, singletons and hidden limits, whose true needs are known. A pod serves 100
 * requests a second with its core.
 */
@Tag("real-prometheus")
class RealMessyFleetTest {
  private static final Instant NOW = Instant.parse("2026-01-05T12:00:00Z");
  private static final int MINUTES = 74 * 60;
  private static final double GIB = 1 << 30;
  private static final double CAPACITY = 100;

  private final RemoteWrite series = new RemoteWrite(NOW);
  private final List<Service> services = new ArrayList<>();

  private enum Trait {
    /** Its pods count their own requests, and so none that waits or is refused. */
    INSIDE,
    EXPORTS_POOL,
    STEADY,
    /** A partner is slow and fails for an hour, at the last peak. */
    UNLUCKY
  }

  /**
   * The memory is in GiB of a limit of 1: each pod has its own, and all divide the shared one,
   * which has a part that follows the load. A request holds one of a pod's workers.
   */
  private record Service(
      String name,
      int pods,
      double peak,
      double seconds,
      double own,
      double shared,
      double sharedAtPeak,
      int workers,
      Set<Trait> traits) {
    Service(String name, int pods, double peak, double seconds) {
      this(name, pods, peak, seconds, 0.1, 0, 0, 2000, Set.of());
    }

    Service memory(double ofEach, double ofAll, double atPeak) {
      return new Service(name, pods, peak, seconds, ofEach, ofAll, atPeak, workers, traits);
    }

    Service with(int pool, Trait... all) {
      return new Service(name, pods, peak, seconds, own, shared, sharedAtPeak, pool, Set.of(all));
    }

    boolean is(Trait trait) {
      return traits.contains(trait);
    }

    double capacity() {
      return Math.min(CAPACITY, workers / seconds);
    }

    double load(int minute) {
      return peak
          * (is(Trait.STEADY) ? 1 : 0.6 + 0.4 * Math.sin(2 * Math.PI * minute / 1440))
          * (0.97 + 0.06 * noise(minute / 5));
    }

    double noise(int index) {
      return new SplittableRandom(31L * name.hashCode() + index).nextDouble();
    }

    double sharedAt(int minute) {
      return shared + sharedAtPeak * load(minute) / peak;
    }

    double use(int minute) {
      return load(minute) / pods / capacity();
    }

    double served(int minute) {
      return Math.min(load(minute), pods * capacity());
    }

    double counted(int minute) {
      return is(Trait.INSIDE) ? served(minute) : load(minute);
    }

    boolean partnerIsDown(int minute) {
      return is(Trait.UNLUCKY) && Math.abs(minute - (2 * 1440 + 360)) < 30;
    }

    double responseSeconds(int minute) {
      return seconds
          * (partnerIsDown(minute) ? 3 : 1)
          * (is(Trait.INSIDE) ? 1 : 1 + Math.pow(use(minute), 8));
    }

    /** Errors drift at any load, and a partner fails now and then. */
    double failed(int minute) {
      return (1 - served(minute) / counted(minute))
          + (partnerIsDown(minute) ? 0.2 : 0)
          + 2e-4 * noise(-minute / 7)
          + (noise(-minute / 3) > 0.995 ? 0.03 : 0);
    }

    double need(int minute) {
      return Math.ceil(
          DoubleStream.of(2, load(minute) / capacity(), sharedAt(minute) / (1 - own))
              .max()
              .orElseThrow());
    }

    /** The report compares the last day. */
    DoubleSummaryStatistics needs() {
      return IntStream.range(MINUTES - 1440, MINUTES).mapToDouble(this::need).summaryStatistics();
    }

    double trueSaving() {
      return 168 * (pods - needs().getAverage());
    }
  }

  private void gauge(String name, IntToDoubleFunction value) {
    for (int minute = 0; minute < MINUTES; minute++) {
      series.scraped(
          name, NOW.getEpochSecond() - 60L * (MINUTES - minute), value.applyAsDouble(minute));
    }
  }

  private void counter(String name, IntToDoubleFunction rate) {
    double[] sum = {0};
    gauge(
        name,
        minute -> {
          sum[0] += 60 * rate.applyAsDouble(minute);
          return sum[0];
        });
  }

  private void today(String name, double value) {
    series.scraped(name, NOW.getEpochSecond() - 30, value);
  }

  private void pods(String kind, Service service) {
    boolean deployment = kind.equals("ReplicaSet");
    String owner = service.name + (deployment ? "-6d4f8b7c9d" : "");
    gauge(
        (deployment
                ? "kube_deployment_status_replicas_available{namespace=prod,deployment=%s}"
                : "kube_statefulset_status_replicas_ready{namespace=prod,statefulset=%s}")
            .formatted(service.name),
        any -> service.pods);
    for (int i = 0; i < service.pods; i++) {
      String pod =
          "namespace=prod,pod=%s-%s"
              .formatted(owner, deployment ? "bbbb" + "bcdfghjklm".charAt(i) : i);
      today("kube_pod_owner{%s,owner_kind=%s,owner_name=%s}".formatted(pod, kind, owner), 1);
      today(
          "kube_pod_container_resource_requests{%s,container=app,resource=cpu}".formatted(pod), 1);
      today(
          "kube_pod_container_resource_requests{%s,container=app,resource=memory}".formatted(pod),
          GIB / 4);
      today(
          "kube_pod_container_resource_limits{%s,container=app,resource=memory}".formatted(pod),
          GIB);
      counter(
          "container_cpu_usage_seconds_total{%s,container=app}".formatted(pod),
          minute -> service.served(minute) / service.pods / CAPACITY);
      gauge(
          "container_memory_working_set_bytes{%s,container=app}".formatted(pod),
          minute -> GIB * (service.own + service.sharedAt(minute) / service.pods));
      if (service.is(Trait.INSIDE)) {
        spring(service, "%s,application=%s,instance=%d".formatted(pod, service.name, i));
      }
    }
  }

  private void spring(Service service, String labels) {
    Map.<Integer, IntToDoubleFunction>of(200, at -> 1 - service.failed(at), 500, service::failed)
        .forEach((status, share) -> {
          IntToDoubleFunction rate =
              minute -> service.served(minute) / service.pods * share.applyAsDouble(minute);
          String name = "http_server_requests_seconds_%s{%s,status=%d}";
          counter(name.formatted("count", labels, status), rate);
          counter(
              name.formatted("sum", labels, status),
              minute -> rate.applyAsDouble(minute) * service.responseSeconds(minute));
        });
    if (service.is(Trait.EXPORTS_POOL)) {
      gauge("tomcat_threads_config_max_threads{%s}".formatted(labels), any -> service.workers);
    }
  }

  private void deploy(Service service) {
    services.add(service);
    pods("ReplicaSet", service);
    if (service.is(Trait.INSIDE)) {
      return;
    }
    String labels = "service=prod-%s-80@kubernetes,instance=proxy".formatted(service.name);
    counter(
        "traefik_service_requests_total{%s,code=200}".formatted(labels),
        minute -> service.load(minute) * (1 - service.failed(minute)));
    counter(
        "traefik_service_requests_total{%s,code=503}".formatted(labels),
        minute -> service.load(minute) * service.failed(minute));
    counter(
        "traefik_service_request_duration_seconds_count{%s,code=200}".formatted(labels),
        service::load);
    counter(
        "traefik_service_request_duration_seconds_sum{%s,code=200}".formatted(labels),
        minute -> service.load(minute) * service.responseSeconds(minute));
  }

  private String hpa(String kind, String name, int max) {
    String hpa = "namespace=prod,horizontalpodautoscaler=" + name;
    today(
        "kube_horizontalpodautoscaler_info{%s,scaletargetref_kind=%s,scaletargetref_name=%s}"
            .formatted(hpa, kind, name),
        1);
    today("kube_horizontalpodautoscaler_spec_min_replicas{%s}".formatted(hpa), 2);
    today("kube_horizontalpodautoscaler_spec_max_replicas{%s}".formatted(hpa), max);
    return hpa;
  }

  private static Service idle(String name, int pods) {
    return new Service(name, pods, 30, 0.05);
  }

  private void writeKubernetes() {
    deploy(new Service("fast", 8, 250, 0.002));
    deploy(new Service("sessions", 8, 200, 0.02).memory(0.1, 3.6, 1.2));
    deploy(new Service("shards", 6, 100, 0.02).memory(0.1, 3, 0));
    deploy(new Service("polls", 6, 260, 25));
    deploy(new Service("renders", 10, 400, 0.012));
    deploy(new Service("heap", 10, 200, 0.05).memory(0.7, 0, 0));
    deploy(new Service("uploads", 10, 150, 0.1).memory(0.15, 0, 3));
    deploy(new Service("pooled", 6, 100, 0.4).with(8));
    deploy(new Service("choked", 6, 70, 0.4).with(4));
    deploy(new Service("unlucky", 6, 100, 0.1).with(200, Trait.UNLUCKY));
    deploy(new Service("orders", 8, 160, 0.1).memory(0.6, 0, 0).with(200, Trait.INSIDE));
    deploy(new Service("tomcat", 8, 250, 0.05).with(200, Trait.INSIDE, Trait.EXPORTS_POOL));
    deploy(new Service("threads", 10, 80, 0.4).with(8, Trait.INSIDE, Trait.EXPORTS_POOL));
    deploy(new Service("brimming", 6, 70, 0.4).with(4, Trait.INSIDE));
    deploy(new Service("steady", 5, 50, 0.2).with(200, Trait.INSIDE, Trait.STEADY));
    deploy(new Service("capped", 4, 440, 0.05));
    hpa("Deployment", "capped", 4);
    deploy(new Service("pinned", 7, 150, 0.05).memory(0.22, 0, 0));
    today(
        "kube_horizontalpodautoscaler_spec_target_metric{%s,metric_name=memory,metric_target_type=utilization}"
            .formatted(hpa("Deployment", "pinned", 7)),
        80);
    pods("ReplicaSet", idle("scheduler", 1));
    pods("ReplicaSet", idle("cart-redis", 3));
    pods("StatefulSet", idle("ledger", 3));
    pods("StatefulSet", idle("asked", 3));
    pods("StatefulSet", idle("elastic", 3));
    hpa("StatefulSet", "elastic", 9);
    today(
        "kube_pod_owner{namespace=prod,pod=agent-bbbbb,owner_kind=DaemonSet,owner_name=agent}", 1);
    counter("http_requests_total{namespace=prod,pod=agent-bbbbb,app=logs,code=200}", any -> 5);
    today("kube_pod_owner{namespace=prod,pod=a,owner_kind=Job,owner_name=backup-29460240}", 1);
    today("kube_pod_owner{namespace=prod,pod=b,owner_kind=Job,owner_name=backup-29460300}", 1);
  }

  private void writeNomadAndSwarm() {
    String allocation =
        "nomad_client_allocs_cpu_allocated{job=nomad,namespace=default,exported_job=%1$s,task_group=main,task=main,alloc_id=%1$s%2$s,host=%3$s}";
    String task =
        "container_last_seen{container_label_com_docker_swarm_service_name=%1$s,container_label_com_docker_swarm_task_id=%1$s%2$s,name=%1$s.%2$s.x}";
    for (int node = 1; node <= 2; node++) {
      today(allocation.formatted("shipper", node, node), 500);
      today(allocation.formatted("store", node, 1), 500);
      today(allocation.formatted("mail/periodic-176761440" + node, node, node), 500);
      today(
          task.formatted("monitor", Integer.toString(node).repeat(25)),
          (double) NOW.getEpochSecond());
      today(task.formatted("shop_db", node), (double) NOW.getEpochSecond());
    }
  }

  @ParameterizedTest
  @MethodSource(Store.TESTED)
  void noAdviceWouldHarmAndNoSavingExceedsTheTrueOne(Store store, @TempDir Path directory)
      throws IOException, InterruptedException {
    writeKubernetes();
    writeNomadAndSwarm();
    try (RealPrometheus prometheus = RealPrometheus.receiving(store, directory)) {
      series.to(prometheus);
      Outcome report =
          Outcome.of(
              List.of(
                  "report",
                  "--prometheus",
                  prometheus.url(),
                  "--to=" + NOW,
                  "--from=2026-01-02T10:00",
                  "--include=statefulset/prod/asked",
                  "--queries-per-second=1000",
                  "--out=" + directory));

      ObjectNode rows = new ObjectMapper().createObjectNode();
      new ObjectMapper()
          .readTree(directory.resolve("fleet-report.json").toFile())
          .path("services")
          .forEach(row -> rows.set(row.path("name").asText().replace("prod/", ""), row));

      services.forEach(service -> isHarmless(service, rows.path(service.name)));
      standApart(rows);
      findsMostOfTheTrueSaving(rows);
      namesWhatLimitsAReplica(rows);
      assertThat(rows.at("/asked/planned/saved_hours_per_week").asDouble()).isPositive();
      assertThat(rows.at("/elastic/planned/configuration").asText()).contains("maxReplicas: 9");
      assertThat(rows.at("/fast/planned/likely_replicas/most").asInt()).isLessThan(6);
      assertThat(rows.at("/capped/planned/configuration").asText())
          .startsWith("# This policy raises the maximum from the HPA's 4 to 8.");
      assertThat(report.out())
          .contains(
              "prod/capped: its HPA was at its maximum of 4",
              "prod/orders: the line load.maxCpuUtilization: 70 would save about",
              "is full below that CPU (about 10 requests at once)",
              "prod/orders: counted inside the replicas.",
              "prod/brimming: check: its busy workers rest at one level",
              "prod/pinned: the memory target of its HPA holds it at 7");
      assertThat(Files.readString(directory.resolve("fleet-report.html")))
          .contains(
              "<p>It had too few replicas for",
              "at its peaks: its CPU had room when requests failed");
      assertThat(report.out().lines().filter(line -> line.contains("prod/choked ")))
          .singleElement()
          .asString()
          .contains("other bottleneck")
          .doesNotContain("needed")
          .doesNotContainPattern("-\\d");
    }
  }

  private static void isHarmless(Service service, JsonNode row) {
    DoubleSummaryStatistics need = service.needs();
    assertThat(row.at("/planned/saved_hours_per_week").asDouble())
        .as(service.name)
        .isLessThanOrEqualTo(service.trueSaving());
    assertThat(row.at("/planned/replicas/fewest").asDouble())
        .as(service.name)
        .isGreaterThanOrEqualTo(need.getMin());
    assertThat(row.at("/planned/replicas/most").asDouble())
        .as(service.name)
        .isGreaterThanOrEqualTo(need.getMax());
    if (service.shared > 0 && service.sharedAtPeak == 0) {
      // No series tells divided data of a constant size from a heap.
      assertThat(row.at("/notes/doubts/0").asText()).contains("as a likely saving supposes");
    } else if (row.path("planned").hasNonNull("likely_saved_hours_per_week")) {
      assertThat(row.at("/planned/likely_replicas/most").asDouble())
          .as(service.name)
          .isGreaterThanOrEqualTo(need.getMax());
      assertThat(likelySaving(row)).as(service.name).isLessThanOrEqualTo(service.trueSaving());
    }
    assertThat(row.at("/past/proven_rate").asDouble())
        .as(service.name)
        .isLessThan(1.03 * service.peak / service.pods);
    if (!service.is(Trait.UNLUCKY)) {
      assertThat(row.at("/past/lost_percent").asDouble() > 0)
          .as(service.name)
          .isEqualTo(need.getMax() > service.pods && !service.is(Trait.INSIDE));
    }
    if (need.getMax() <= service.pods) {
      assertThat(row.path("verdict").asText()).as(service.name).isIn("SAVES", "NO_SAVING");
    }
  }

  private static double likelySaving(JsonNode row) {
    return row.at("/planned/likely_saved_hours_per_week")
        .asDouble(row.at("/planned/saved_hours_per_week").asDouble());
  }

  private void findsMostOfTheTrueSaving(JsonNode rows) {
    assertThat(
            services.stream()
                .mapToDouble(
                    each -> Math.min(each.trueSaving(), likelySaving(rows.path(each.name))))
                .sum())
        .isGreaterThan(0.7 * services.stream().mapToDouble(Service::trueSaving).sum());
    assertThat(rows.at("/heap/planned/likely_replicas/fewest").asInt()).isEqualTo(2);
    assertThat(rows.at("/heap/planned/configuration").asText())
        .as("7 GiB within 90 % of the limits")
        .contains("minReplicas: 8");
  }

  private static void namesWhatLimitsAReplica(JsonNode rows) {
    assertThat(Stream.of("orders", "tomcat", "steady"))
        .map(name -> rows.path(name).at("/planned/estimate/setting").asText())
        .containsOnly("load.maxCpuUtilization: 70");
    assertThat(rows.at("/threads/planned/estimate/setting").asText())
        .isEqualTo("load.parameters.concurrency_per_replica: 8");
    assertThat(rows.at("/renders/planned/estimate/rate").asDouble())
        .isCloseTo(0.7 * CAPACITY, within(1.0));
    assertThat(rows.at("/renders/planned/estimate/setting").asText())
        .isEqualTo("load.maxCpuUtilization: 70");
    assertThat(Stream.of("pooled", "brimming", "capped"))
        .map(name -> rows.path(name).at("/notes/advice").asText("none"))
        .containsOnly("");
    assertThat(rows.at("/pooled/planned/likely_withheld").asText()).contains("slower");
    assertThat(rows.at("/brimming/planned/likely_withheld").asText()).contains("full pool");
  }

  private static void standApart(JsonNode rows) {
    Map.of(
            "scheduler",
            "always runs once",
            "cart-redis",
            "name of a database",
            "ledger",
            "StatefulSet without an autoscaler",
            "agent",
            "DaemonSet",
            "backup",
            "is a job",
            "default/shipper/main",
            "on each node",
            "default/store/main",
            "no counted requests",
            "default/mail/main",
            "is a job",
            "monitor",
            "on each node",
            "shop_db",
            "name of a database")
        .forEach((name, why) -> {
          assertThat(rows.path(name).path("cause").asText()).as(name).contains(why);
          assertThat(rows.path(name).hasNonNull("planned")).as(name).isFalse();
        });
  }
}
