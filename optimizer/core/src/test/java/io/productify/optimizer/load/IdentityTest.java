package io.productify.optimizer.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.NamedLoad;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class IdentityTest {

  private static Identity of(String namespace, String job, String load, String matchers) {
    return new Identity(
        "shop",
        namespace,
        job,
        load.isEmpty() ? Optional.empty() : Optional.of(NamedLoad.parse(load, "up")),
        LabelMatcher.parseAll(matchers));
  }

  @Test
  void anApplicationWithOnlyANameKeepsItAsItsKey() {
    assertThat(ScalingTarget.of("web", of("", "", "", ""), ""))
        .isEqualTo(new ScalingTarget("web", "shop", "shop"));
  }

  @Test
  void everyPartMakesAnotherApplicationWhoseKeyFitsIntoARoute() {
    List<String> keys =
        Stream.of(
                of("", "", "", ""),
                of("a", "", "", ""),
                of("", "a", "", ""),
                of("a/b", "", "", ""),
                of("a b", "", "", ""),
                of("", "", "http:shop", ""),
                of("", "", "grpc:shop", ""),
                of("", "", "query", ""),
                of("", "", "", "env=~a"),
                of("", "", "", "env=\"~a\""))
            .map(Identity::key)
            .toList();
    assertThat(keys).doesNotHaveDuplicates().allMatch(key -> key.matches("[A-Za-z0-9_.:@~-]+"));
  }

  @Test
  void theOrderOfMatchersDoesNotMatter() {
    assertThat(of("", "", "", "a=1,b=2").key()).isEqualTo(of("", "", "", "b=2, a=\"1\"").key());
  }

  /**
   * The digest begins the MD5 of the parts, one in each line, in UTF-16 with the high byte first.
   */
  @Test
  void theKeyOfStoredStateStaysAsItIs() {
    assertThat(of("prod", "front", "traefik:shop@nomad", "env=prod").key())
        .isEqualTo("shop.front.prod~869b884a");
  }
}
