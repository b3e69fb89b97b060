package io.productify.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.OptimizerService;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.PrometheusServer;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.parts.SizedHistory;
import io.productify.e2e.process.FreePorts;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The pods of a shop have had less CPU for two days, and still have too much memory. */
@Tag("real-chromium")
class SizeConsoleTest {

  private static final String REQUEST =
      """
      {"check": {"name": "load", "source": "kubernetes", "load": "traefik:shop", "app": "shop",
                 "namespace": "default", "job": "deployment", "group": "default"},
       "current_replicas": 4, "min_replicas": 2, "max_replicas": 9, "overrides": {"service_level": 99.9}}
      """;

  @Test
  void thePageHasTheAdviceAndJudgesTheNewestResize() throws Exception {
    try (Scene scene = new Scene(Parts.fromSystemProperties(), "console-size")) {
      PrometheusServer prometheus =
          PrometheusServer.start(scene, "prometheus", FreePorts.next(), Duration.ofSeconds(60));
      new SizedHistory(
              "shop",
              40,
              new SizedHistory.Use(0.02, 0.01, 400 << 20),
              ago -> new SizedHistory.Size(ago > 2 * 86_400 ? 2 : 0.53, 4L << 30),
              Map.of())
          .write(prometheus, Instant.now());
      OptimizerService optimizer =
          OptimizerService.start(
              scene, ConsoleStage.TOKEN, Map.of("OPTIMIZER_PROMETHEUS_URL", prometheus.address()));
      assertThat(
              Http.postJson(optimizer.address() + "/optimize", ConsoleStage.TOKEN, REQUEST)
                  .statusCode())
          .isEqualTo(200);
      Browser browser = scene.own(Browser.start(scene.path("pictures")));

      browser.open(optimizer.address() + "/#/default/shop?token=" + ConsoleStage.TOKEN, 1280, 2200);
      browser.awaitText("#size", "The patch");
      browser.find("#size summary").click();

      assertThat(browser.text("#size"))
          .contains("460 MiB instead of 4,096", "patch deployment/shop", "memory: 460Mi")
          // Four pods of 0.53 cores and 4 GiB, and before that of 2 cores.
          .contains(
              "a cost of 93.15 USD a month with 100.000 % good", "before, it had a cost of 222 USD")
          .containsPattern(
              "prediction for this load is a cost of \\d\\d\\.\\d\\d USD a month with 99.900 % good");
      assertThat(browser.complaints()).isEmpty();
      browser.picture("size");
    }
  }
}
