package io.productify.optimizer.tools.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.productify.optimizer.adapters.prometheus.RealPrometheus;
import io.productify.optimizer.adapters.prometheus.RemoteWrite;
import io.productify.optimizer.adapters.prometheus.Store;
import io.productify.optimizer.tools.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;
import java.util.function.LongToDoubleFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The command {@code report} on a real store, with a fleet that has the usual traps. */
@Tag("real-prometheus")
@ParameterizedClass
@MethodSource(Store.TESTED)
class RealReportTest {
  private static final Instant NOW = Instant.parse("2026-01-05T12:00:00Z");
  private static final int HOUR = 3600;
  private static final int SCRAPE_SECONDS = 100;
  private static final int WEEK_HOURS = 168;
  private static final String MARKUP = "traefik:<script>alert(1)</script>\u001b@file";

  @TempDir private static Path directory;
  private static RealPrometheus prometheus;
  private static RemoteWrite series;
  private static Outcome all;

  @Parameter Store store;

  @BeforeParameterizedClassInvocation
  static void start(Store store) throws IOException, InterruptedException {
    prometheus = RealPrometheus.receiving(store, directory);
    series = new RemoteWrite(NOW);
    writeShop();
    String istio =
        "istio_requests_total{reporter=destination,destination_workload=%s,destination_workload_namespace=%s,response_code=200}";
    load(istio.formatted("cart", "prod"), 60, ago -> ago < 5 * HOUR || ago > 8 * HOUR);
    deployment("prod", "cart", 6);
    load(istio.formatted("cart", "staging"), 7.6);
    load(
        "istio_requests_total{reporter=source,destination_workload=cart,destination_workload_namespace=staging,response_flags=UF}",
        0.4);
    deployment("staging", "cart", 4);
    load(istio.formatted("young", "prod"), 10, ago -> ago < 48 * HOUR);
    gauge("kube_statefulset_status_replicas_ready{namespace=prod,statefulset=young}", ago -> 5);
    gauge(
        "kube_horizontalpodautoscaler_info{namespace=prod,horizontalpodautoscaler=young,scaletargetref_kind=StatefulSet,scaletargetref_name=young}",
        ago -> 1);
    gauge(
        "kube_horizontalpodautoscaler_spec_min_replicas{namespace=prod,horizontalpodautoscaler=young}",
        ago -> 5);
    gauge(
        "kube_horizontalpodautoscaler_spec_max_replicas{namespace=prod,horizontalpodautoscaler=young}",
        ago -> 9);
    for (int pod = 0; pod < 3; pod++) {
      load(
          "http_server_requests_seconds_count{application=billing,status=200,instance=%d}"
              .formatted(pod),
          7);
      gauge(
          "nomad_client_allocs_cpu_allocated{job=nomad,exported_job=api,namespace=default,task_group=web,task=server,alloc_id=%d}"
              .formatted(pod),
          ago -> 500);
      gauge(
          "container_last_seen{container_label_com_docker_swarm_service_name=stack_blog,container_label_com_docker_swarm_task_id=%d}"
              .formatted(pod),
          ago -> (double) (NOW.getEpochSecond() - ago));
    }
    for (String name :
        List.of("api@nomad", "blog@swarm", "cart@file", MARKUP.substring("traefik:".length()))) {
      load("traefik_router_requests_total{service='%s',code=200}".formatted(name), 30);
    }
    series.to(prometheus);
    all = report("all", "--core-price=0.04", "--memory-price=0.01");
  }

  /**
   * Ten pods with a rollout, under two copies of kube-state-metrics. The scrape of one renames its
   * labels.
   */
  private static void writeShop() {
    load("traefik_router_requests_total{service=prod-shop-80@kubernetes,code=200}", 149);
    load("traefik_router_requests_total{service=prod-shop-9090@kubernetes,code=200}", 50);
    load("traefik_router_requests_total{service=prod-shop-80@kubernetes,code=500}", 1);
    load("http_server_requests_seconds_count{application=shop,namespace=prod,status=200}", 205);
    for (String copy :
        List.of(
            "instance=a,namespace=prod,",
            "instance=b,namespace=monitoring,pod=exporter,exported_namespace=prod,")) {
      gauge(
          "kube_deployment_status_replicas_available{" + copy + "deployment=shop}",
          ago -> ago / HOUR == 10 ? 13 : 10);
      gauge("kube_deployment_spec_replicas{" + copy + "deployment=shop}", ago -> 10);
      today(
          "kube_horizontalpodautoscaler_info{"
              + copy
              + "horizontalpodautoscaler=h,scaletargetref_kind=Deployment,scaletargetref_name=shop}",
          1);
      today(
          "kube_horizontalpodautoscaler_spec_min_replicas{" + copy + "horizontalpodautoscaler=h}",
          4);
      Map.of("shop", 1, "shop-admin", 9)
          .forEach((owner, size) -> {
            String pod =
                copy + (copy.contains("exported") ? "exported_pod=" : "pod=") + owner + "-6d4b-x";
            today(
                "kube_pod_owner{%s,owner_kind=ReplicaSet,owner_name=%s-6d4b}".formatted(pod, owner),
                1);
            today("kube_pod_created{" + pod + "}", 1000);
            today("kube_pod_status_ready_time{" + pod + "}", 1000 + 45 * size);
            for (String container : List.of("app", "sidecar")) {
              today(
                  "kube_pod_container_resource_requests{%s,container=%s,resource=cpu}"
                      .formatted(pod, container),
                  0.25 * size);
              today(
                  "kube_pod_container_resource_requests{%s,container=%s,resource=memory}"
                      .formatted(pod, container),
                  1 << 30);
            }
          });
    }
  }

  private static void deployment(String namespace, String name, int replicas) {
    gauge(
        "kube_deployment_status_replicas_available{namespace=%s,deployment=%s}"
            .formatted(namespace, name),
        ago -> replicas);
  }

  /** A daily wave between a peak and a fifth of it. */
  private static void load(String name, double peak, LongPredicate scraped) {
    double radians = 2 * Math.PI / (24 * HOUR);
    gauge(
        name,
        ago ->
            scraped.test(ago)
                ? peak
                    * (0.6 * (double) (80 * HOUR - ago)
                        - 0.4 * Math.sin(radians * (double) ago) / radians)
                : Double.NaN);
  }

  private static void load(String name, double peak) {
    load(name, peak, ago -> true);
  }

  private static void today(String name, double value) {
    gauge(name, ago -> ago < HOUR ? value : Double.NaN);
  }

  private static void gauge(String name, LongToDoubleFunction bySecondsAgo) {
    for (long ago = 74 * HOUR + 5; ago > 0; ago -= SCRAPE_SECONDS) {
      if (!Double.isNaN(bySecondsAgo.applyAsDouble(ago))) {
        series.scraped(name, NOW.getEpochSecond() - ago, bySecondsAgo.applyAsDouble(ago));
      }
    }
  }

  @AfterParameterizedClassInvocation
  static void stop() {
    prometheus.close();
  }

  private static Outcome report(String folder, String... options) {
    return Outcome.of(
        Stream.concat(
                Stream.of(
                    "report",
                    "--prometheus",
                    prometheus.url(),
                    "--to=" + NOW,
                    "--queries-per-second=1000",
                    "--out=" + directory.resolve(folder)),
                Stream.of(options))
            .toList());
  }

  private static List<JsonNode> services(String folder) throws IOException {
    return new ObjectMapper()
        .readTree(directory.resolve(folder).resolve("fleet-report.json").toFile())
        .findParents("verdict");
  }

  private static JsonNode service(String name) throws IOException {
    return services("all").stream()
        .filter(each -> each.get("name").asText().equals(name))
        .findAny()
        .orElseThrow();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          prod/shop       | 10 | 20 | deployment/prod/shop, by its namespace and name, without -80
          prod/cart       | 6  | 10 | deployment/prod/cart, by its name
          staging/cart    | 4  | 2  | deployment/staging/cart, by its name
          default/api/web | 3  | 10 | nomad/default/api/web, by its name
          stack_blog      | 3  | 10 | swarm/stack_blog, by its name in the stack
          """)
  void eachReplicaCountsOnceAndProvesItsShareOfThePeak(
      String name, int replicas, double proven, String match) throws IOException {
    assertThat(all.code()).as("%s", all).isZero();
    assertThat(all.out()).contains(match);
    JsonNode service = service(name);
    assertThat(service.at("/past/replica_hours_per_week").asDouble())
        .isCloseTo(replicas * WEEK_HOURS, within(0.01));
    assertThat(service.at("/past/proven_rate").asDouble()).isBetween(0.98 * proven, proven);
    assertThat(service.at("/past/capacity_reached").asBoolean(true)).isFalse();
    // The mean load is 60 % of the peak.
    assertThat(service.at("/planned/saved_hours_per_week").asDouble())
        .isStrictlyBetween(0.0, 0.4 * replicas * WEEK_HOURS);
  }

  @Test
  void theLargestComesFirstWithItsMinimumStartupTimeAndPrice() throws IOException {
    JsonNode shop = services("all").get(0);

    assertThat(shop.at("/other_loads/0").asText()).isEqualTo("prod/micrometer:shop");
    assertThat(shop.at("/past/good_percent").asDouble()).isCloseTo(99.5, within(0.001));
    assertThat(shop.at("/past/lost_percent").asDouble()).isCloseTo(0, within(0.001));
    assertThat(shop.at("/past/startup_seconds/value").asInt()).isEqualTo(45);
    assertThat(shop.at("/planned/chart/planned"))
        .isNotEmpty()
        .allMatch(count -> count.asDouble() >= 4);
    assertThat(shop.at("/planned/saved_money_per_month").asDouble())
        .isCloseTo(
            shop.at("/planned/saved_hours_per_week").asDouble()
                / WEEK_HOURS
                * 730
                * (0.5 * 0.04 + 2 * 0.01),
            within(0.01));
  }

  @Test
  void eachPlatformGetsItsOwnConfiguration() throws IOException {
    assertThat(service("prod/shop").at("/planned/configuration").asText())
        .contains(
            "kind: Deployment, name: \"shop\"",
            "namespace: \"prod\"",
            "minReplicas: 4",
            "mode: observe");
    assertThat(service("default/api/web").at("/planned/configuration").asText())
        .containsIgnoringWhitespaces("min = 2", "max = 6", "job = \"api\"", "group = \"web\"");
    assertThat(service("stack_blog").at("/planned/configuration").asText())
        .contains("swarmctl.min_replicas: \"2\"", "swarmctl.load: \"traefik:blog@swarm\"");
  }

  @Test
  void aGapIsLeftOut() throws IOException {
    assertThat(24 * service("prod/cart").at("/past/days").asDouble()).isBetween(20.5, 21.0);
  }

  @Test
  void aYoungServiceHasItsPastAndNoSaving() throws IOException {
    assertThat(service("prod/young").at("/past/replica_hours_per_week").asInt())
        .isEqualTo(5 * WEEK_HOURS);
    assertThat(service("prod/young").get("planned").isNull()).isTrue();
    assertThat(all.out()).contains("it has 2.0 days of history, and a replay needs 3");
  }

  @Test
  void theOptionsThatItNamesMendTheLoadsWithoutAMatch() throws IOException {
    assertThat(all.out())
        .contains(
            "--match 'traefik:cart@file=deployment/prod/cart'",
            "@file=WORKLOAD'",
            "--match 'micrometer:billing=own'",
            "would be saved by 5 services");

    report(
        "mended",
        "--name=@file,billing",
        "--match=micrometer:billing=own",
        "--match",
        "traefik:cart@file=deployment/prod/cart",
        "--match",
        MARKUP + "=7");

    assertThat(services("mended"))
        .extracting(
            each -> each.get("load").asText(),
            each -> each.at("/past/replica_hours_per_week").asInt())
        .containsExactlyInAnyOrder(
            tuple("traefik:cart@file", 6 * WEEK_HOURS),
            tuple(MARKUP, 7 * WEEK_HOURS),
            tuple("micrometer:billing", 3 * WEEK_HOURS));
    assertThat(services("mended")).allMatch(each -> each.get("cause").asText().isEmpty());
    assertThat(directory.resolve("mended/fleet-report.html"))
        .content()
        .contains("&lt;script&gt;")
        .doesNotContain("<script", "\u001b");
  }

  @Test
  void namesStayText() {
    assertThat(all.out() + all.err()).doesNotContain("\u001b@");
    assertThat(directory.resolve("all/fleet-report.html"))
        .content()
        .contains("&lt;script&gt;")
        .doesNotContain("<script", "\u001b");
  }

  @Test
  void aNamespaceNarrowsIt() throws IOException {
    report("staging", "--namespace=staging", "--name=istio");
    assertThat(services("staging"))
        .extracting(each -> each.get("name").asText())
        .containsExactly("staging/cart");
    assertThat(report("none", "--namespace=test").err()).contains("leave none of the 17 loads");
  }

  @Test
  void requestsThatOnlyTheirCallersCountHaveFailed() throws IOException {
    assertThat(service("staging/cart").at("/past/good_percent").asDouble())
        .isCloseTo(95, within(0.001));
  }

  @Test
  void aShareThatTheReplicasCountIsCalledSoInTextPageAndJson() throws IOException {
    JsonNode billing = service("billing");

    assertThat(billing.get("matched").asText()).isEqualTo("by the load's own series");
    assertThat(billing.at("/past/proven_rate").asDouble())
        .as("below the peak of 7")
        .isBetween(5.0, 6.9);
    assertThat(billing.at("/counted_inside/advice").asText())
        .contains("a proxy", "sees_overload", "every request at once");
    assertThat(service("prod/shop").get("counted_inside").isNull()).isTrue();
    assertThat(all.out())
        .contains(
            "* This share is counted inside the replicas", "billing: counted inside the replicas")
        .containsPattern("billing .*\\* 100.000 % +-\n");
    assertThat(directory.resolve("all/fleet-report.html"))
        .content()
        .containsOnlyOnce("%, counted inside the replicas")
        .containsOnlyOnce("sees_overload");
  }
}
