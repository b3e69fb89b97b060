package io.productify.optimizer.tools.report.survey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.productify.optimizer.load.fleet.Workload;
import io.productify.optimizer.load.source.FoundLoad;
import io.productify.optimizer.load.source.NamedLoad;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkloadMatcherTest {
  private static final List<Workload> WORKLOADS =
      List.of(
          new Workload(Workload.Kind.DEPLOYMENT, "", "prod", "shop", ""),
          new Workload(Workload.Kind.DEPLOYMENT, "", "test", "shop", ""),
          new Workload(Workload.Kind.DEPLOYMENT, "", "prod", "shop-web", ""),
          new Workload(Workload.Kind.NOMAD, "", "default", "shop", "front"),
          new Workload(Workload.Kind.SWARM, "", "", "site_blog", ""),
          new Workload(Workload.Kind.STATEFULSET, "east", "prod", "chat", ""),
          new Workload(Workload.Kind.STATEFULSET, "west", "prod", "chat", ""));

  private static Match match(String load, String namespace, Map<String, String> typed) {
    return new WorkloadMatcher(WORKLOADS, typed, Map.of())
        .match(
            List.of(
                new FoundLoad(
                    NamedLoad.parse(load, ""),
                    namespace,
                    List.of(),
                    1,
                    OptionalInt.empty(),
                    false)))
        .get(0);
  }

  @ParameterizedTest
  @CsvSource({
    "istio:shop, test, deployment/test/shop",
    "istio:shop, other, ''",
    "istio:shop-2, prod, ''",
    "traefik:shop-web-80@kubernetes, '', ''",
    "otel:shop, '', ''",
    "otel:prod/shop, '', deployment/prod/shop",
    "nginx:shop-svc, prod, deployment/prod/shop",
    "kong:prod.shop.8080, '', deployment/prod/shop",
    "traefik:prod-shop-web-80@kubernetes, '', deployment/prod/shop-web",
    "traefik:prod-shop-0123456789abcdef0123@kubernetescrd, '', deployment/prod/shop",
    "traefik:httproute-edge-all-gw-edge-main-ep-web-0-0123456789abcdef0123-svc-prod-shop-0@kubernetesgateway, '', deployment/prod/shop",
    "traefik:prod_shop_0_lb@kubernetescrd, '', deployment/prod/shop",
    "traefik:prod-shop-admin-80@kubernetes, '', ''",
    "traefik:shop@nomad, '', nomad/default/shop/front",
    "envoy:shop-front, '', nomad/default/shop/front",
    "traefik:site-blog@swarm, '', swarm/site_blog",
    "traefik:blog@nomad, '', ''"
  })
  void aLoadGetsAWorkloadOnlyIfOneFits(String load, String namespace, String expected) {
    assertThat(match(load, namespace, Map.of()).workload().map(Workload::id).orElse(""))
        .isEqualTo(expected);
  }

  @Test
  void aWorkloadInTwoClustersAsksForOne() {
    assertThat(match("istio:chat", "prod", Map.of()).ambiguity())
        .contains("OPTIMIZER_LABEL_MATCHERS=cluster=east");
  }

  @Test
  void aMisspelledOptionIsNotIgnored() {
    assertThatThrownBy(() -> match("otel:shop", "", Map.of("otel:shops", "3")))
        .hasMessageContaining("did you mean otel:shop?");
    assertThatThrownBy(() -> match("otel:shop", "", Map.of("otel:shop", "deployments/prod/shop")))
        .hasMessageContaining("did you mean deployment/prod/shop?");
  }
}
