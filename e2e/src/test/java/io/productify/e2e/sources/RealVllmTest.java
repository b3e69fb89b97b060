package io.productify.e2e.sources;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.OptimizerService;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.PrometheusServer;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import io.productify.e2e.process.ChildProcess;
import io.productify.e2e.process.FreePorts;
import io.productify.e2e.process.Unchecked;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** The optimizer plans for one real vLLM, which waits in place of each forward pass. */
@Tag("nomad")
@Tag("nightly")
class RealVllmTest {

  private static final String TOKEN = "vllm";
  private static final String PLAN =
      """
      {"check": {"name": "load", "source": "test", "load": "vllm:chat"},
       "current_replicas": 1, "min_replicas": 1, "max_replicas": 10}
      """;

  @AutoClose private final Scene scene;
  private final int port = FreePorts.next();
  private final PrometheusServer prometheus;
  private final OptimizerService optimizer;

  RealVllmTest(TestInfo test) {
    scene =
        new Scene(
            Parts.fromSystemProperties(), "vllm/" + test.getTestMethod().orElseThrow().getName());
    prometheus = PrometheusServer.start(scene, "prometheus", port, Duration.ofSeconds(5));
    optimizer =
        OptimizerService.reading(
            scene, TOKEN, prometheus, Map.of("OPTIMIZER_SCRAPE_INTERVAL_SECONDS", "5"));
  }

  /** It computes at most about 4,000 tokens a second, and gets 5,000. */
  @Test
  void aFullServerForEmbeddingsGetsAnotherReplica() {
    serve("--runner=pooling");
    send(Duration.ofMillis(200), "embeddings", "\"input\": %s", 1000);

    Await.until("a measured capacity", () -> plan().path("reason").asText().contains("% busy"));

    JsonNode plan = plan();
    assertThat(plan.at("/desired/0").asInt()).as("%s", plan).isBetween(2, 10);
  }

  @Test
  void enginesAreCountedAndTheirHangIsAnIncident() {
    ChildProcess server =
        serve(
            "--data-parallel-size=2", "--api-server-count=1", "--data-parallel-address=127.0.0.1");
    send(Duration.ofSeconds(1), "completions", "\"prompt\": %s, \"max_tokens\": 200", 100);
    Await.until("a measured capacity", () -> plan().path("reason").asText().contains("% busy"));
    ChildProcess doctor =
        scene.start(
            "doctor",
            List.of(
                scene.parts().optimizer().toString(),
                "doctor",
                "--prometheus=" + prometheus.address(),
                "vllm:chat"),
            Map.of());
    doctor.awaitExit();
    assertThat(doctor.log().tail(40)).contains("its concurrency_per_replica is 2 times");

    List<ProcessHandle> engines = server.children().toList();
    scene.own(() -> engines.forEach(ProcessHandle::destroyForcibly));
    for (ProcessHandle engine : engines) {
      scene.start("stop", List.of("kill", "-STOP", "" + engine.pid()), Map.of()).awaitSuccess();
    }

    Await.until(
        "the incident and a spent budget",
        () ->
            plan().at("/service_level/error_budget_left").asDouble(1) < 0
                && Http.json(optimizer.address() + "/applications/-/chat", TOKEN)
                    .toString()
                    .contains("computes no tokens"));
  }

  private JsonNode plan() {
    return Unchecked.io(() ->
        new ObjectMapper()
            .readTree(Http.postJson(optimizer.address() + "/optimize", TOKEN, PLAN).body()));
  }

  private ChildProcess serve(String... options) {
    Path folder = scene.parts().home().resolve("e2e/vllm");
    List<String> command =
        new ArrayList<>(
            List.of(
                scene.parts().installed("conda-vllm/bin/vllm").toString(),
                "serve",
                folder.resolve("model").toString(),
                "--served-model-name=chat",
                "--host=127.0.0.1",
                "--port=" + port,
                "--distributed-executor-backend=waiting.WaitingExecutor",
                "--enforce-eager",
                "--block-size=32",
                "--max-num-batched-tokens=8192",
                "--disable-uvicorn-access-log"));
    command.addAll(List.of(options));
    ChildProcess server =
        scene.start(
            "vllm",
            command,
            Map.of(
                "PYTHONPATH", folder.toString(),
                "PYTHONDONTWRITEBYTECODE", "1",
                "OMP_NUM_THREADS", "1",
                "VLLM_TARGET_DEVICE", "cpu",
                "VLLM_USE_V2_MODEL_RUNNER", "0",
                "VLLM_HOST_IP", "127.0.0.1",
                "VLLM_NO_USAGE_STATS", "1",
                "VLLM_RPC_BASE_PATH", "/tmp",
                "HF_HUB_OFFLINE", "1"));
    server.awaitReady("is healthy", () -> Http.answers("http://127.0.0.1:" + port + "/health"));
    return server;
  }

  /** Sends a request with random tokens at each interval, and waits for no answer. */
  private void send(Duration interval, String path, String fields, int tokens) {
    Random random = new Random(1);
    ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    scene.own(clock::shutdownNow);
    var _ =
        clock.scheduleAtFixedRate(
            () -> {
              String body = fields.formatted(random.ints(tokens, 0, 900).boxed().toList());
              var _ =
                  Http.CLIENT.sendAsync(
                      HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/v1/" + path))
                          .header("Content-Type", "application/json")
                          .POST(
                              HttpRequest.BodyPublishers.ofString(
                                  "{\"model\": \"chat\", " + body + "}"))
                          .build(),
                      HttpResponse.BodyHandlers.discarding());
            },
            0,
            interval.toMillis(),
            TimeUnit.MILLISECONDS);
  }
}
