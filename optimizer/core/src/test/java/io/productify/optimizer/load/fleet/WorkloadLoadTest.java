package io.productify.optimizer.load.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.load.source.FoundLoad;
import io.productify.optimizer.load.source.NamedLoad;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkloadLoadTest {

  private static final WorkloadLoad SHOP = new WorkloadLoad("prod", "deployment", "shop");
  private static final Links LINKS =
      new Links(
          List.of(new Links.Service("web", List.of("80", "main"))),
          List.of(
              new Links.Route("HTTPRoute", "prod", "front", List.of(0, 1), true),
              new Links.Route("HTTPRoute", "edge", "all.org", List.of(2), false),
              new Links.Route("Ingress", "prod", "old", List.of(0), true),
              new Links.Route("IngressRoute", "prod", "own", List.of(0), true)),
          false);
  private static final String POD = "prod/shop-7d9f8b6c5d-x2x4z";

  private static FoundLoad load(String name, String namespace, double rate, String... pods) {
    return new FoundLoad(
        NamedLoad.parse(name, ""),
        namespace,
        List.of(),
        rate,
        OptionalInt.empty(),
        false,
        Set.of(pods),
        new FoundLoad.Counter(!name.matches("(http|micrometer):.*"), 0));
  }

  private static String chosen(String before, FoundLoad... loads) {
    return chosen(SHOP, Links.NONE, before, loads);
  }

  private static String chosen(
      WorkloadLoad workload, Links links, String before, FoundLoad... loads) {
    return new WorkloadLoads()
        .choose(workload, links, List.of(loads), before, Instant.EPOCH)
        .load()
        .map(found -> found.load().text())
        .orElse("cpu");
  }

  @ParameterizedTest
  @CsvSource({
    "istio:shop, prod, true",
    "istio:shop, staging, false",
    "nginx:shop, prod, true",
    "nginx:shop-web, prod, false",
    "haproxy:shop, '', false",
    "traefik:prod-shop-80@kubernetes, '', true",
    "traefik:prod-shop-admin-80@kubernetes, '', false"
  })
  void aProxyMustNameTheWorkloadAndItsNamespace(String name, String namespace, boolean belongs) {
    assertThat(chosen("", load(name, namespace, 5))).isEqualTo(belongs ? name : "cpu");
  }

  @Test
  void aLoadThatPodsCountBelongsToTheirWorkloadWhateverItsName() {
    String other = "prod/shop-admin-7d9f8b6c5d-x2x4z";

    assertThat(chosen("", load("micrometer:store", "prod", 5, POD))).isEqualTo("micrometer:store");
    assertThat(chosen("", load("micrometer:shop", "prod", 5, other))).isEqualTo("cpu");
    assertThat(chosen("", load("http:all", "prod", 5, POD, other))).isEqualTo("cpu");
  }

  @Test
  void healthChecksAreNoLoadButAQuietNightKeepsTheChoice() {
    FoundLoad quiet = load("http:shop", "prod", 0.3, POD);

    assertThat(chosen("", quiet)).isEqualTo("cpu");
    assertThat(chosen("http:shop", quiet)).isEqualTo("http:shop");
  }

  @Test
  void aModelWinsOverEveryOtherLoadOfItsPodsHoweverQuietItIs() {
    FoundLoad model =
        load("vllm:chat", "prod", 0.2, POD).with(new FoundLoad.Counter(false, 1, Set.of(), true));
    FoundLoad proxy = load("istio:shop", "prod", 5);
    FoundLoad http = load("http:shop", "prod", 0.4, POD);

    assertThat(chosen("", http, model)).isEqualTo("vllm:chat");
    for (String before : List.of("", "cpu", "istio:shop", "http:shop", "vllm:chat")) {
      assertThat(chosen(before, proxy, http, model)).as("after %s", before).isEqualTo("vllm:chat");
    }
  }

  @Test
  void aMeshComesBeforeAProxyAndThatBeforeThePods() {
    FoundLoad proxy = load("nginx:shop", "prod", 9);
    FoundLoad own = load("http:shop", "prod", 8, POD);

    assertThat(chosen("", proxy, own)).isEqualTo("nginx:shop");
    assertThat(chosen("", proxy, own, load("istio:shop", "prod", 7))).isEqualTo("istio:shop");
  }

  @ParameterizedTest
  @CsvSource({
    "'', 100, 105, nginx:shop",
    "'', 100, 130, http:shop",
    "'', 100, 60, nginx:shop",
    "'', 0.2, 0.6, nginx:shop",
    "'', 0, 0.3, cpu",
    "'', 0, 5, http:shop",
    "'', NaN, 5, http:shop",
    "'', 5, NaN, nginx:shop",
    "'', NaN, NaN, cpu",
    "http:shop, 100, 105, nginx:shop",
    "http:shop, 100, 130, http:shop",
    "http:shop, 0.2, 0.6, http:shop",
    "http:shop, 0, 0, http:shop",
    "nginx:shop, 100, 130, nginx:shop",
    "nginx:shop, 0, 0.3, nginx:shop",
    "nginx:shop, NaN, 100, nginx:shop",
    "nginx:shop, 100, 250, http:shop"
  })
  void aProxyWithAllTheTrafficWinsAndOnlyAClearDifferenceChangesAChoice(
      String before, double atProxy, double inside, String expected) {
    FoundLoad[] loads = {
      load("nginx:shop", "prod", atProxy), load("http:shop", "prod", inside, POD)
    };

    assertThat(chosen(before, loads)).isEqualTo(expected);
    assertThat(chosen(expected, loads)).as("the next time").isEqualTo(expected);
  }

  @Test
  void aNightlyJobThatPassesNoProxyChangesTheLoadOnce() {
    WorkloadLoads loads = new WorkloadLoads();
    String chosen = "nginx:shop";
    int lastJob = 3 * 24;
    for (int hour = 0; hour < 14 * 24; hour++) {
      double inside = hour % 24 == 0 && hour <= lastJob ? 300 : 100;
      List<FoundLoad> found =
          List.of(load("nginx:shop", "prod", 100), load("http:shop", "prod", inside, POD));
      chosen =
          loads
              .choose(SHOP, Links.NONE, found, chosen, Instant.EPOCH.plus(Duration.ofHours(hour)))
              .load()
              .orElseThrow()
              .load()
              .text();

      assertThat(chosen)
          .as("hour %d", hour)
          .isEqualTo(hour <= lastJob + 8 * 24 ? "http:shop" : "nginx:shop");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "traefik:store@nomad, '', true",
    "traefik:prod-shop-80@kubernetes, '', true",
    "traefik:httproute-prod-shop-gw-edge-main-ep-web-0-0123456789abcdef0123-wrr@kubernetesgateway, '', true",
    "traefik:httproute-edge-all-gw-edge-main-ep-web-0-0123456789abcdef0123-svc-prod-shop-0@kubernetesgateway, '', true",
    "traefik:httproute-prod-shop-gw-edge-main-ep-web-1-0123456789abcdef0123-svc-prod-api-0@kubernetesgateway, '', false",
    "traefik:prod_shop_0_lb@kubernetescrd, '', true",
    "traefik:edge_all_0_wrr_1_prod_shop_main@kubernetescrd, '', true",
    "nginx:shop-svc, prod, true",
    "nginx:shop, staging, false",
    "nginx:shop-admin, prod, false",
    "nginx:shop-web, prod, false"
  })
  void withoutAWorkloadAProxyIsFoundByTheNameOfTheLoadOrOfItsPods(
      String name, String namespace, boolean found) {
    FoundLoad inside = load("micrometer:store", "prod", 5, POD);
    FoundLoad proxy = load(name, namespace, 5);
    ServiceLoads all = new ServiceLoads(List.of(inside, proxy, load("http:shop-web", "prod", 5)));

    assertThat(all.around(inside).best()).contains(found ? proxy : inside);
  }

  @ParameterizedTest
  @CsvSource({
    "nginx:web, prod, true",
    "nginx:web, staging, false",
    "traefik:prod-web-main@kubernetes, '', true",
    "traefik:prod-web-admin-80@kubernetes, '', false",
    "traefik:prod-web-http-80@kubernetesgateway, '', true",
    "traefik:prod-old-web-80@kubernetesingressnginx, '', true",
    "traefik:prod-own-HASH@kubernetescrd, '', true",
    "traefik:httproute-edge-all-org-gw-edge-main-ep-web-2-HASH-wrr@kubernetesgateway, '', true",
    "traefik:httproute-edge-all-org-gw-edge-main-ep-web-1-HASH-wrr@kubernetesgateway, '', false",
    "traefik:httproute-edge-all-org-gw-edge-main-ep-web-1-HASH-svc-prod-web-0@kubernetesgateway, '', true",
    "traefik:grpcroute-prod-rpc-gw-edge-main-ep-web-0-HASH-svc-prod-web-1@kubernetesgateway, '', true",
    "traefik:httproute-prod-front-gw-edge-main-ep-web-0-HASH-svc-prod-web-2-0@kubernetesgateway, '', false",
    "traefik:httproute-prod-front-gw-edge-main-ep-web-0-HASH-svc-staging-web-0@kubernetesgateway, '', false",
    "traefik:prod_own_0_lb@kubernetescrd, '', true",
    "traefik:prod_own_0_wrr@kubernetescrd, '', true",
    "traefik:prod_own_1_lb@kubernetescrd, '', false",
    "traefik:prod_own-2_0_lb@kubernetescrd, '', false",
    "traefik:edge_split.org_0_wrr_1_prod_web_80@kubernetescrd, '', true",
    "traefik:edge_split.org_0_wrr_0_prod_api_80@kubernetescrd, '', false",
    "envoy-gateway:prod/front, '', true",
    "envoy-gateway:edge/all.org, '', false",
    "envoy:httproute/edge/all.org/rule/2, '', true",
    "kong:prod.web.80, '', true",
    "kong:httproute.prod.front.0, '', true",
    "kong:httproute.edge.svc.prod.web.80.1, '', true",
    "kong:httproute.edge.svc.prod.web.80.1_prod.api.80.1, '', false"
  })
  void linksLeadToAProxyWhateverTheWorkloadsName(String text, String namespace, boolean belongs) {
    String name = text.replace("HASH", "0123456789abcdef0123");

    assertThat(chosen(SHOP, LINKS, "", load(name, namespace, 5))).isEqualTo(belongs ? name : "cpu");
  }

  @ParameterizedTest
  @CsvSource({
    "httproute-prod-shop-gw-a-b-ep-web-0-HASH-wrr@kubernetesgateway, httproute-prod-shop-gw-a-b-ep-web-0-HASH-svc-prod-shop-0@kubernetesgateway",
    "prod_shop_0_wrr@kubernetescrd, prod_shop_0_wrr_0_prod_shop_80@kubernetescrd"
  })
  void aRouterOfTraefikAndItsBackendDoNotAddUp(String router, String backend) {
    List<FoundLoad> proxies =
        Stream.of(router, backend)
            .map(name -> load("traefik:" + name.replace("HASH", "0123456789abcdef0123"), "", 5))
            .toList();
    FoundLoad inside = load("micrometer:store", "prod", 5, POD);
    ServiceLoads all = new ServiceLoads(List.of(inside, proxies.get(1), proxies.get(0)));

    assertThat(all.around(inside).best()).contains(proxies.get(0));
  }

  @Test
  void routesAddUpAndAnIdleOneKeepsTheirName() {
    FoundLoad first = load("kong:httproute.prod.front.0", "", 5);
    String both = "kong:httproute.prod.front.0,httproute.prod.front.1";

    assertThat(chosen(SHOP, LINKS, "", load("kong:httproute.prod.front.1", "", 9), first))
        .isEqualTo(both);
    assertThat(chosen(SHOP, LINKS, both, first)).isEqualTo(both);
  }

  @Test
  void twoCountersOfTheSameRequestsDoNot() {
    assertThat(
            chosen(
                SHOP,
                LINKS,
                "",
                load("envoy:httproute/prod/front/rule/0", "", 5.1),
                load("envoy-gateway:prod/front", "", 5)))
        .isEqualTo("envoy-gateway:prod/front");
  }

  @Test
  void theNameIsTheLastResortAndNoneIfItsServiceHasOtherPods() {
    FoundLoad named = load("nginx:shop", "prod", 50);

    assertThat(chosen(SHOP, LINKS, "", named, load("nginx:web", "prod", 5))).isEqualTo("nginx:web");
    assertThat(chosen(SHOP, LINKS, "", named)).isEqualTo("nginx:shop");
    assertThat(chosen(SHOP, new Links(List.of(), List.of(), true), "", named)).isEqualTo("cpu");
  }

  @Test
  void thePrimaryOfFlaggerGetsTheLoadOfItsNameButNotThatOfTheCanarysPods() {
    WorkloadLoad primary = new WorkloadLoad("prod", "deployment", "shop-primary", "shop");
    FoundLoad ofBoth = load("http:shop", "prod", 5, POD, POD.replace("shop", "shop-primary"));

    assertThat(
            Stream.of(
                    load("nginx:shop", "prod", 5),
                    ofBoth,
                    load("istio:shop", "prod", 5),
                    load("http:shop", "prod", 5, POD))
                .map(one -> chosen(primary, Links.NONE, "", one)))
        .containsExactly("nginx:shop", "http:shop", "cpu", "cpu");
  }

  @Test
  void cpuComesWithTheRouteThatHasNoCounter() {
    assertThat(new WorkloadLoads().choose(SHOP, LINKS, List.of(), "", Instant.EPOCH).reason())
        .endsWith("no counter for HTTPRoute front: let it scrape that proxy");
  }
}
