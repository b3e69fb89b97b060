package io.productify.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.OptimizerService;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.PrometheusServer;
import io.productify.e2e.parts.SampleWriter;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.FreePorts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Two pods of one core each use 0.6 of it. */
class CpuConsoleTest {

  private static final String REQUEST =
      """
      {"check": {"name": "controller", "source": "kubernetes", "load": "cpu", "app": "shop",
                 "namespace": "default", "group": "default", "job": "deployment"},
       "current_replicas": 2, "min_replicas": 1, "max_replicas": 9, "allocation": {"cpus": 1},
       "overrides": {"max_cpu_utilization": 80}}
      """;

  @Test
  void thePageOfALoadOfCpuHasCoresAndPercent() throws Exception {
    try (Scene scene = new Scene(Parts.fromSystemProperties(), "console-cpu")) {
      PrometheusServer prometheus =
          PrometheusServer.start(scene, "prometheus", FreePorts.next(), Duration.ofSeconds(15));
      SampleWriter writer = new SampleWriter(prometheus.address());
      long now = Instant.now().getEpochSecond();
      for (String pod : List.of("bbbbb", "ccccc")) {
        SampleWriter.Series used =
            writer.series(
                "container_cpu_usage_seconds_total",
                "namespace=default,container=server,pod=shop-6d4f8b7c9d-" + pod);
        for (int second = 0; second < 2400; second += 15) {
          used.add(now - 1200 + second, 0.6 * second);
        }
      }
      writer.write();
      OptimizerService optimizer =
          OptimizerService.start(
              scene, ConsoleStage.TOKEN, Map.of("OPTIMIZER_PROMETHEUS_URL", prometheus.address()));
      Browser browser = scene.own(Browser.start(scene.path("pictures")));

      assertThat(
              Http.postJson(optimizer.address() + "/optimize", ConsoleStage.TOKEN, REQUEST).body())
          .contains("\"ceiling_basis\":\"typed\"")
          .doesNotContain("\"requests_per_second\"");
      browser.open(optimizer.address() + "/#/?token=" + ConsoleStage.TOKEN, 1280, 1700);
      browser.await("its link", () -> !browser.all("a[href*='shop']").isEmpty());
      browser.value("document.querySelector(\"a[href*='shop']\").click()");
      browser.awaitText("#capacity", "The CPU");
      browser.awaitText("#week", "Load in cores");
      browser.picture("cpu");

      assertThat(browser.text("#capacity").replace('\u00a0', ' '))
          .contains("1.2 cores", "60 %", "80 %");
      assertThat(browser.text("main"))
          .contains("of the work below the ceiling", "Too early to say")
          .doesNotContain("requests/s");
      assertThat(browser.complaints()).isEmpty();
    }
  }
}
