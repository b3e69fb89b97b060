package io.productify.swarm.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.productify.client.Json;
import io.productify.swarm.Made;
import io.productify.swarm.ScriptedOptimizer;
import io.productify.swarm.docker.Service;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The process of a drain, and a manager on which the additional replica never starts. */
class SigtermTest {

  private static final List<Json> TASKS =
      List.of(Made.task(1, "a"), Made.task(2, "b").with("Status/State", "preparing"));

  @AutoClose private final ScriptedOptimizer optimizer = new ScriptedOptimizer();
  private final CompletableFuture<Boolean> raised = new CompletableFuture<>();
  private volatile Json service = Made.service(1);
  private volatile Json node = Made.node("a");

  @Test
  void aDrainIsUndoneBeforeItsProcessEnds(@TempDir Path directory) throws Exception {
    HttpServer manager =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    manager.createContext("/", this::serve);
    manager.start();
    Path log = directory.resolve("log");
    Process drain = drain(manager.getAddress().getPort(), log);
    try {
      CompletableFuture.anyOf(raised, drain.onExit()).get(5, TimeUnit.MINUTES);
      assertThat(raised).as(Files.readString(log)).isCompleted();

      drain.destroy();

      assertThat(drain.waitFor(5, TimeUnit.MINUTES)).isTrue();
      assertThat(count()).as("the count").isOne();
      assertThat(node.at("Spec")).isEqualTo(Made.node("a").at("Spec"));
    } finally {
      drain.destroyForcibly();
      manager.stop(0);
    }
  }

  private int count() {
    return Service.of(service).replicas();
  }

  private Process drain(int port, Path log) throws IOException {
    ProcessBuilder command =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            Main.class.getName(),
            "drain",
            "a");
    command.environment().keySet().retainAll(List.of("PRODUCTIFY_TEST_TIMEOUT_SECONDS"));
    command.environment().put("DOCKER_HOST", "tcp://127.0.0.1:" + port);
    command.environment().put("OPTIMIZER_URL", optimizer.url("").toString());
    command.environment().put("OPTIMIZER_TOKEN", "token");
    command.environment().put("OPTIMIZER_TIMEOUT", "5m");
    command.environment().put("SWARMCTL_DOCKER_TIMEOUT", "5m");
    return command.redirectErrorStream(true).redirectOutput(log.toFile()).start();
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      Json spec =
          Json.parse(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
      Object answer = answer(exchange.getRequestURI().getPath(), spec);
      byte[] bytes = answer.toString().getBytes(StandardCharsets.UTF_8);
      exchange.sendResponseHeaders(200, bytes.length);
      exchange.getResponseBody().write(bytes);
    }
  }

  private Object answer(String path, Json spec) {
    if (path.endsWith("/services/web/update")) {
      service = service.with("Spec", spec.tree());
      raised.complete(true);
    } else if (path.endsWith("/nodes/a/update")) {
      node = node.with("Spec", spec.tree());
    }
    return switch (path) {
      case "/v1.41/services" -> List.of(service);
      case "/v1.41/tasks" -> TASKS.subList(0, count());
      case "/v1.41/nodes" -> List.of(node, Made.node("b"));
      default -> "{\"ApiVersion\":\"1.41\"}";
    };
  }
}
