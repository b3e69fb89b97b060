package io.productify.optimizer.load.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.load.source.FoundLoad;
import io.productify.optimizer.load.source.NamedLoad;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkloadLoadTest {

  private static final WorkloadLoad SHOP = new WorkloadLoad("prod", "deployment", "shop");
  private static final String POD = "prod/shop-7d9f8b6c5d-x2x4z";

  private static FoundLoad load(String name, String namespace, double rate, String... pods) {
    return new FoundLoad(
        NamedLoad.parse(name, ""),
        namespace,
        List.of(),
        rate,
        OptionalInt.empty(),
        false,
        Set.of(pods));
  }

  private static String chosen(String before, FoundLoad... loads) {
    return SHOP.among(List.of(loads), before).map(found -> found.load().text()).orElse("cpu");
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
  void aMeshComesBeforeThePodsAndTheseBeforeAProxy() {
    FoundLoad proxy = load("nginx:shop", "prod", 9);
    FoundLoad own = load("http:shop", "prod", 8, POD);

    assertThat(chosen("", proxy, own)).isEqualTo("http:shop");
    assertThat(chosen("", proxy, own, load("istio:shop", "prod", 7))).isEqualTo("istio:shop");
  }
}
