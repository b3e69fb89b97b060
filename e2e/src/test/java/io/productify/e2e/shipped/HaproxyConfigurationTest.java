package io.productify.e2e.shipped;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.e2e.parts.Haproxy;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.ChildProcess;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The shipped load balancer's configuration, by HAProxy's own check. */
class HaproxyConfigurationTest {

  private final Parts parts = Parts.fromSystemProperties();

  private String check(int exitCode, Map<String, String> environment) {
    try (Scene scene = new Scene(parts, "haproxy-check")) {
      ChildProcess check =
          scene.start(
              "haproxy",
              List.of("haproxy", "-c", "-f", Haproxy.configuration(parts).toString()),
              environment);
      assertThat(check.awaitExit()).as(check.log().tail(30)).hasValue(exitCode);
      return check.log().tail(30);
    }
  }

  @Test
  void isTakenWithoutAWarningAndNotWithoutTheAddressesOfTheOptimizers() {
    assertThat(
            check(
                0,
                Map.of(
                    "OPTIMIZER_1", "10.0.0.1:8080",
                    "OPTIMIZER_2", "10.0.0.2:8080",
                    "OPTIMIZER_3", "10.0.0.3:8080")))
        .doesNotContain("WARNING");
    assertThat(check(1, Map.of("OPTIMIZER_1", "10.0.0.1:8080"))).contains("server");
  }
}
