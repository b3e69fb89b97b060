package io.productify.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.OptimizerService;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.PrometheusServer;
import io.productify.e2e.parts.SampleWriter;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import io.productify.e2e.process.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Two replicas of each application count 20 requests/s themselves. Three more applications are
 * behind a proxy.
 */
class InsideConsoleTest {

  private static final String INSIDE = "counted inside the replicas";
  private static final String BUSY = "threads 40 % busy";

  private static final String REQUEST =
      """
      {"check": {"name": "load", "source": "prometheus", "load": "micrometer:%s", "group": "web"},
       "current_replicas": 2, "min_replicas": 1, "max_replicas": 9,
       "overrides": {"service_level": 99.9}}
      """;

  @Test
  void aShareSaysWhereItIsCountedAndFullReplicasClaimNone() throws Exception {
    try (Scene scene = new Scene(Parts.fromSystemProperties(), "console-inside")) {
      PrometheusServer prometheus =
          PrometheusServer.start(scene, "prometheus", FreePorts.next(), Duration.ofSeconds(15));
      writeAnEarlierOutage(prometheus);
      write(prometheus, "roomy", 0.02, false);
      write(prometheus, "pooled", 0.2, true);
      write(prometheus, "crowded", 0.5, true);
      writeProxied(prometheus);
      OptimizerService optimizer =
          OptimizerService.start(
              scene, ConsoleStage.TOKEN, Map.of("OPTIMIZER_PROMETHEUS_URL", prometheus.address()));
      Browser browser = scene.own(Browser.start(scene.path("pictures")));

      show("roomy", INSIDE, optimizer, browser);
      assertThat(browser.text("main"))
          .contains("good, " + INSIDE, "sees_overload = true")
          .doesNotContain("look full");
      Await.until("a measured utilization", () -> plan("pooled", optimizer).contains(BUSY));
      show("pooled", BUSY, optimizer, browser);
      assertThat(browser.text("main"))
          .contains("of 10 in each replica")
          .doesNotContain("look full");
      show("crowded", "What one replica serves", optimizer, browser);
      assertThat(browser.text("main"))
          .contains("Not known", "The replicas look full")
          .doesNotContain("good, " + INSIDE);
      assertThat(browser.complaints()).isEmpty();

      aConfiguredCapacityIsNotShownAsServed(optimizer, browser);
      aMistypedLoadIsNoMissingSlo(optimizer, browser);
      aMissedWeekIsNoFullBudget(optimizer, browser);
      // No overview has read the week of this one.
      browser.open("about:blank", 1280, 900);
      assertThat(ask(optimizer, "traefik:unread", 2)).isEqualTo(200);
      prometheus.kill();
      aWeekThatCannotBeReadIsNoFullBudget(optimizer, browser);
    }
  }

  private static int ask(OptimizerService optimizer, String load, int running) throws IOException {
    String request =
        """
        {"check": {"name": "load", "source": "prometheus", "load": "%s", "group": "proxied"},
         "current_replicas": %d, "min_replicas": 1, "max_replicas": 9,
         "overrides": {"service_level": 99.9, "requests_per_second_per_replica": 200}}
        """;
    return Http.postJson(
            optimizer.address() + "/optimize", ConsoleStage.TOKEN, request.formatted(load, running))
        .statusCode();
  }

  private static void open(String place, OptimizerService optimizer, Browser browser) {
    browser.open(
        "%s/#/%s?token=%s".formatted(optimizer.address(), place, ConsoleStage.TOKEN), 1280, 1700);
    browser.awaitText("#status", "Live");
  }

  /**
   * The first estimate is the load of the one replica that the request counts, up to the configured
   * rate.
   */
  private static void aConfiguredCapacityIsNotShownAsServed(
      OptimizerService optimizer, Browser browser) throws IOException {
    assertThat(ask(optimizer, "traefik:shop", 1)).isEqualTo(200);
    assertThat(ask(optimizer, "traefik:blog", 2)).isEqualTo(200);
    for (String app : List.of("shop", "blog")) {
      open("proxied/" + app, optimizer, browser);
      assertThat(browser.text("#capacity")).contains("What one replica serves");
      assertThat(browser.text("main"))
          .doesNotContain("Learned", "(learned", "were served well", "has served");
    }
  }

  private static void aMistypedLoadIsNoMissingSlo(OptimizerService optimizer, Browser browser)
      throws IOException {
    assertThat(ask(optimizer, "nginx:nosuch", 2)).isEqualTo(503);

    open("proxied/nosuch", optimizer, browser);

    assertThat(browser.text("#answers")).contains("Check the load");
    assertThat(browser.text("main")).doesNotContain("service_level", "No SLO");
    browser.picture("mistyped-load");
  }

  private static void aWeekThatCannotBeReadIsNoFullBudget(
      OptimizerService optimizer, Browser browser) {
    open("", optimizer, browser);
    browser.awaitText("tr:has(a[href*=unread])", "the last week cannot be read");
    open("proxied/unread", optimizer, browser);
    browser.awaitText("#answers", "The last week cannot be read");
    assertThat(browser.text("#budget")).contains("Not known").doesNotContain("left");
  }

  private static void aMissedWeekIsNoFullBudget(OptimizerService optimizer, Browser browser)
      throws IOException {
    assertThat(ask(optimizer, "traefik:failed", 2)).isEqualTo(200);

    open("proxied/failed", optimizer, browser);

    browser.awaitText("#answers", "Not in the last week");
    assertThat(browser.text("#budget")).contains("Used up", "In the last week");
    browser.picture("missed-week");

    open("", optimizer, browser);
    browser.awaitText("tr:has(a[href*=failed])", "good in the last week");
    assertThat(browser.text("main")).contains("1 error budget used up");
  }

  /** Prometheus takes samples of hours ago only before it has newer ones. */
  private static void writeAnEarlierOutage(PrometheusServer prometheus) throws Exception {
    SampleWriter writer = new SampleWriter(prometheus.address());
    long first = Instant.now().getEpochSecond() - 14_400;
    for (int code : List.of(200, 500)) {
      String labels = "service=failed,code=%d,protocol=http,job=traefik,instance=a".formatted(code);
      SampleWriter.Series series = writer.series("traefik_service_requests_total", labels);
      for (int second = 0; second < 15_600; second += 15) {
        series.add(
            first + second, 100.0 * (code == 200 ? second : Math.clamp(second - 3600, 0, 3600)));
      }
    }
    writer.write();
  }

  private static void writeProxied(PrometheusServer prometheus) throws Exception {
    SampleWriter writer = new SampleWriter(prometheus.address());
    long first = Instant.now().getEpochSecond() - 1200;
    for (String service : List.of("shop", "blog", "unread")) {
      String labels = "service=%s,code=200,protocol=http,job=traefik,instance=a".formatted(service);
      Map.of(
              "requests_total",
              320.0,
              "request_duration_seconds_count",
              320.0,
              "request_duration_seconds_sum",
              16.0)
          .forEach((name, perSecond) -> {
            SampleWriter.Series series = writer.series("traefik_service_" + name, labels);
            for (int second = 0; second < 2400; second += 15) {
              series.add(first + second, perSecond * second);
            }
          });
    }
    writer.write();
  }

  private static String plan(String app, OptimizerService optimizer) {
    try {
      return Http.postJson(
              optimizer.address() + "/optimize", ConsoleStage.TOKEN, REQUEST.formatted(app))
          .body();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void show(String app, String card, OptimizerService optimizer, Browser browser)
      throws Exception {
    String link = "a[href*='%s']".formatted(app);
    assertThat(plan(app, optimizer)).contains("\"counted_inside\":true");
    browser.open(optimizer.address() + "/#/?token=" + ConsoleStage.TOKEN, 1280, 1700);
    browser.awaitText("#list", app);
    browser.awaitText("#list", INSIDE);
    browser.value("document.querySelector(\"%s\").click()".formatted(link));
    browser.awaitText("#capacity", card);
    browser.picture(app);
  }

  private static void write(
      PrometheusServer prometheus, String app, double responseSeconds, boolean pool)
      throws Exception {
    SampleWriter writer = new SampleWriter(prometheus.address());
    long first = Instant.now().getEpochSecond() - 1200;
    for (String instance : List.of("a", "b")) {
      String labels = "application=%1$s,job=%1$s,instance=%2$s".formatted(app, instance);
      SampleWriter.Series count =
          writer.series("http_server_requests_seconds_count", labels + ",status=200");
      SampleWriter.Series sum =
          writer.series("http_server_requests_seconds_sum", labels + ",status=200");
      for (int second = 0; second < 2400; second += 15) {
        count.add(first + second, 20 * second);
        sum.add(first + second, 20 * second * responseSeconds);
      }
      if (pool) {
        SampleWriter.Series threads = writer.series("tomcat_threads_config_max_threads", labels);
        SampleWriter.Series busy = writer.series("tomcat_threads_busy_threads", labels);
        for (int second = 0; second < 2400; second += 15) {
          threads.add(first + second, 10);
          busy.add(first + second, 20 * responseSeconds);
        }
      }
    }
    writer.write();
  }
}
