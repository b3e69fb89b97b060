package io.productify.optimizer.api;

import static com.github.tomakehurst.wiremock.client.WireMock.containing;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import com.github.tomakehurst.wiremock.core.WireMockConfiguration;
import com.github.tomakehurst.wiremock.extension.ResponseDefinitionTransformerV2;
import com.github.tomakehurst.wiremock.http.ResponseDefinition;
import com.github.tomakehurst.wiremock.stubbing.ServeEvent;
import io.productify.optimizer.testing.Await;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongToDoubleFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** A server that replaces Prometheus and has the same load for every application. */
public final class StubbedPrometheus implements QuarkusTestResourceLifecycleManager {

  static final WireMockServer SERVER =
      new WireMockServer(
          WireMockConfiguration.options()
              .dynamicPort()
              .bindAddress("127.0.0.1")
              .containerThreads(100)
              .extensions(Gate.INSTANCE));

  /** Blocks reads while it is closed. Each blocked read holds a thread. */
  static final class Gate implements ResponseDefinitionTransformerV2 {

    static final Gate INSTANCE = new Gate();

    private final BlockingQueue<String> held = new LinkedBlockingQueue<>();
    private CountDownLatch open = new CountDownLatch(0);

    private volatile Predicate<String> blocks = url -> false;

    /** Blocks the reads of recent request rates. */
    void shut() {
      shut(url -> url.contains("pfy_total_requests") && !url.contains("[300s]"));
    }

    synchronized void shut(Predicate<String> urls) {
      blocks = urls;
      held.clear();
      open = new CountDownLatch(1);
    }

    synchronized void open() {
      open.countDown();
    }

    /** Waits until a read of each application is blocked. One request may make several reads. */
    void awaitHeld(String... apps) throws InterruptedException {
      Set<String> missing = new HashSet<>(List.of(apps));
      while (!missing.isEmpty()) {
        String url = held.poll(Await.LIMIT_SECONDS, TimeUnit.SECONDS);
        assertThat(url).as("a blocked read of %s", missing).isNotNull();
        missing.removeIf(url::contains);
      }
    }

    private synchronized CountDownLatch latch() {
      return open;
    }

    @Override
    public ResponseDefinition transform(ServeEvent event) {
      String url = URLDecoder.decode(event.getRequest().getUrl(), StandardCharsets.UTF_8);
      CountDownLatch latch = latch();
      if (latch.getCount() > 0 && blocks.test(url)) {
        held.add(url);
        try {
          assertThat(latch.await(Await.LIMIT_SECONDS, TimeUnit.SECONDS))
              .as("opened again")
              .isTrue();
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
        }
      }
      return event.getResponseDefinition();
    }

    @Override
    public String getName() {
      return "gate";
    }
  }

  private static final String WINDOW = "/api/v1/query_range";
  private static final String INSTANT = "/api/v1/query";
  private static final Map<String, String> LOAD = new ConcurrentHashMap<>();
  private static final int STEP_SECONDS = 15;
  private static final int POINTS = 81;

  @Override
  public Map<String, String> start() {
    SERVER.start();
    return Map.of(
        "optimizer.token", "right",
        "optimizer.prometheus-url", "http://127.0.0.1:" + SERVER.port(),
        "optimizer.training-window-minutes", "30",
        "optimizer.full-refresh-seconds", "0");
  }

  @Override
  public void stop() {
    SERVER.stop();
  }

  /** A constant request rate, and replicas of 500 MHz and 256 MiB, which cost 1.125 each. */
  static void serveLoad(double requestsPerSecond) {
    serveLoad(i -> requestsPerSecond);
  }

  /** The same, with a rate for each of the last 81 steps of 15 s. */
  static void serveLoad(LongToDoubleFunction requestsPerSecond) {
    SERVER.resetAll();
    LOAD.clear();
    serve("pfy_total_requests", requestsPerSecond);
    serveAllocation(500, 256 * 1024 * 1024);
  }

  static void serveAllocation(double cpuMhz, double memoryBytes) {
    String cpu = sample("nomad_client_allocs_cpu_allocated", cpuMhz);
    String memory = sample("nomad_client_allocs_memory_allocated", memoryBytes);
    stub(INSTANT, "_allocated", okJson(answer("vector", cpu + "," + memory)));
  }

  /** An additional series of the application. */
  static void serve(String metric, LongToDoubleFunction value) {
    long newest = Math.floorDiv(StoppedClock.now().getEpochSecond(), STEP_SECONDS) * STEP_SECONDS;
    String values =
        LongStream.range(0, POINTS)
            .mapToObj(i ->
                "[%d,\"%s\"]"
                    .formatted(newest - (POINTS - 1 - i) * STEP_SECONDS, value.applyAsDouble(i)))
            .collect(Collectors.joining(","));
    LOAD.put(
        metric,
        "{\"metric\":{\"app\":\"any\",\"series\":\"%s\"},\"values\":[%s]}"
            .formatted(metric, values));
    stub(WINDOW, "", okJson(answer("matrix", String.join(",", LOAD.values()))));
  }

  private static void stub(String path, String query, ResponseDefinitionBuilder answer) {
    SERVER.stubFor(
        get(urlPathEqualTo(path)).withQueryParam("query", containing(query)).willReturn(answer));
  }

  static String answer(String type, String result) {
    return "{\"status\":\"success\",\"data\":{\"resultType\":\"%s\",\"result\":[%s]}}"
        .formatted(type, result);
  }

  static String sample(String metric, double value) {
    return "{\"metric\":{\"series\":\"%s\"},\"value\":[%d,\"%s\"]}"
        .formatted(metric, StoppedClock.now().getEpochSecond(), value);
  }
}
