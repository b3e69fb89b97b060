package io.productify.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.OptimizerService;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An optimizer with a small heap, and peers that try to use it up. */
class OptimizerUnderFireTest {

  private static final String TOKEN = "secret";
  private static final String BEARER = "Authorization: Bearer " + TOKEN + "\r\n";
  private static final int MEGABYTE = 1024 * 1024;

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Socket> open = new ArrayList<>();
  private Scene scene;

  @BeforeEach
  void openScene() {
    scene = new Scene(Parts.fromSystemProperties(), "optimizer-under-fire");
  }

  @AfterEach
  void closeAll() throws IOException {
    threads.shutdownNow();
    for (Socket socket : open) {
      socket.close();
    }
    scene.close();
  }

  private OptimizerService optimizer(Map<String, String> settings) {
    return OptimizerService.start(scene, TOKEN, settings);
  }

  /** Sends all but the last byte of a body. */
  private void sendAllButTheLastByte(OptimizerService to, String headers, int bytes)
      throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), to.port());
    open.add(socket);
    String head =
        "POST /optimize HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\n%sContent-Length: %d\r\n\r\n";
    try {
      OutputStream out = socket.getOutputStream();
      out.write(head.formatted(headers, bytes).getBytes(StandardCharsets.US_ASCII));
      out.write(" ".repeat(bytes - 1).getBytes(StandardCharsets.US_ASCII));
    } catch (IOException refused) {
      // The connection ends with the answer that there is no room.
      assertThat(socket.isConnected()).isTrue();
    }
  }

  private static HttpResponse<String> plan(OptimizerService optimizer, String app) {
    try {
      return Http.postJson(
          optimizer.address() + "/optimize",
          TOKEN,
          """
          {"check": {"name": "load", "source": "prometheus", "group": "web",
           "metric_app_name": "%s", "task": "server"}, "engine": "exact",
           "current_replicas": 5, "min_replicas": 0, "max_replicas": 100}
          """
              .formatted(app));
    } catch (IOException e) {
      throw new AssertionError("no answer for " + app, e);
    }
  }

  private static void assertServes(OptimizerService optimizer) {
    Await.until("a plan", () -> plan(optimizer, "diurnal").body().contains("\"fallback\":false"));
    assertThat(optimizer.process().isAlive()).isTrue();
  }

  @Test
  void bodiesThatNeverEndTakeABoundedShareOfTheHeap() throws IOException {
    OptimizerService optimizer =
        optimizer(Map.of("OPTIMIZER_ONLY_TEST_DATA", "true", "OPTIMIZER_JAVA_OPTS", "-Xmx128m"));
    for (int i = 0; i < 450; i++) {
      sendAllButTheLastByte(optimizer, "", MEGABYTE);
    }
    assertServes(optimizer);
    for (int i = 0; i < 12; i++) {
      sendAllButTheLastByte(optimizer, BEARER, 9_900_000);
    }
    assertThat(Http.answers(optimizer.address() + "/health/live")).isTrue();
    for (Socket socket : open) {
      socket.close();
    }
    assertServes(optimizer);
  }

  @Test
  void answersOfPrometheusThatNeverEndAreUnavailableMetrics() throws Exception {
    try (ServerSocket prometheus = new ServerSocket(0, 500, InetAddress.getLoopbackAddress())) {
      threads.execute(() -> answerWithoutEnd(prometheus));
      OptimizerService optimizer = reading(prometheus, Duration.ofSeconds(3), "-Xmx128m");
      for (int round = 0; round < 3; round++) {
        for (HttpResponse<String> answer : planAtOnce(optimizer, 20)) {
          assertThat(answer.statusCode() == 503 || answer.body().contains("\"desired\":[5"))
              .as(answer.body())
              .isTrue();
        }
      }
      assertThat(Http.answers(optimizer.address() + "/health/live")).isTrue();
      assertThat(optimizer.process().isAlive()).isTrue();
    }
  }

  @Test
  void whatIsUnderWayIsAnsweredBeforeItEnds() throws Exception {
    OptimizerService optimizer;
    List<CompletableFuture<HttpResponse<String>>> underWay;
    try (ServerSocket silent = new ServerSocket(0, 500, InetAddress.getLoopbackAddress())) {
      optimizer = reading(silent, Await.LIMIT, "");
      underWay = begin(optimizer, 9);
      Await.until("nine requests under way", () -> nineAreUnderWay(optimizer));

      optimizer.process().signal("TERM");
      Await.until(
          "that it is not ready", () -> !Http.answers(optimizer.address() + "/health/ready"));
    }

    assertThat(underWay)
        .allSatisfy(answer -> assertThat(answer.join().body()).contains("metrics_unavailable"));
    assertThat(optimizer.process().awaitExit()).isPresent();
  }

  private OptimizerService reading(
      ServerSocket prometheus, Duration readLimit, String javaOptions) {
    return optimizer(
        Map.of(
            "OPTIMIZER_PROMETHEUS_URL",
            "http://127.0.0.1:" + prometheus.getLocalPort(),
            "QUARKUS_SHUTDOWN_TIMEOUT",
            Await.LIMIT.toString(),
            "OPTIMIZER_PROMETHEUS_TIMEOUT_MS",
            Long.toString(readLimit.toMillis()),
            "OPTIMIZER_JAVA_OPTS",
            javaOptions));
  }

  private static boolean nineAreUnderWay(OptimizerService optimizer) {
    try {
      return Http.get(optimizer.address() + "/metrics")
          .contains("pfy_optimizer_requests_under_way 9.0");
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private List<CompletableFuture<HttpResponse<String>>> begin(OptimizerService to, int requests) {
    return IntStream.range(0, requests)
        .mapToObj(i -> CompletableFuture.supplyAsync(() -> plan(to, "app-" + i), threads))
        .toList();
  }

  private List<HttpResponse<String>> planAtOnce(OptimizerService optimizer, int requests) {
    return begin(optimizer, requests).stream().map(CompletableFuture::join).toList();
  }

  private void answerWithoutEnd(ServerSocket prometheus) {
    try {
      while (true) {
        Socket connection = prometheus.accept();
        Thread sender = new Thread(() -> sendWithoutEnd(connection), "endless-answer");
        sender.setDaemon(true);
        sender.start();
      }
    } catch (IOException closed) {
      assertThat(prometheus.isClosed()).isTrue();
    }
  }

  private static void sendWithoutEnd(Socket connection) {
    byte[] part = " ".repeat(65_536).getBytes(StandardCharsets.US_ASCII);
    try (connection) {
      connection.getInputStream().read(new byte[4096]);
      OutputStream out = connection.getOutputStream();
      out.write("HTTP/1.1 200 OK\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      while (true) {
        out.write(part);
      }
    } catch (IOException closed) {
      assertThat(connection.isClosed()).isTrue();
    }
  }
}
