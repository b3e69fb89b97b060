package io.productify.swarm;

import com.sun.net.httpserver.HttpServer;
import io.productify.client.Json;
import io.productify.client.Log;
import io.productify.client.OptimizerClient;
import io.productify.client.OptimizerConnection;
import io.productify.swarm.optimizer.Optimizer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** A server that keeps each request, and gives the answers that a test sets by their path. */
public final class ScriptedOptimizer implements AutoCloseable {

  public final Map<String, String> answers = new ConcurrentHashMap<>();
  public final Map<String, Integer> statuses = new ConcurrentHashMap<>();
  public final List<String> lines = new CopyOnWriteArrayList<>();
  public final Log log = new Log(lines::add);

  private final List<Map.Entry<String, Json>> requests = new CopyOnWriteArrayList<>();
  private final HttpServer server;

  public ScriptedOptimizer() {
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            String path = exchange.getRequestURI().getPath();
            requests.add(
                Map.entry(
                    path,
                    Json.parse(
                        new String(
                            exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8))));
            byte[] answer =
                Json.parse(answers.getOrDefault(path, "{}"))
                    .toString()
                    .getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Connection", "close");
            exchange.sendResponseHeaders(statuses.getOrDefault(path, 200), answer.length);
            exchange.getResponseBody().write(answer);
          }
        });
    server.start();
  }

  public URI url(String path) {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + path);
  }

  public Optimizer client() {
    HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    OptimizerConnection connection =
        new OptimizerConnection(() -> http, OptimizerConnection.Timeouts.of(Duration.ofMinutes(5)));
    return new Optimizer(
        OptimizerClient.at(url(""), () -> "token", connection, Runnable::run), log);
  }

  /** Returns the bodies that were sent to a path. */
  public List<Json> sent(String path) {
    return requests.stream()
        .filter(one -> one.getKey().equals(path))
        .map(Map.Entry::getValue)
        .toList();
  }

  /** Returns the reasons of the events for the decision log. */
  public List<String> events() {
    return sent("/events").stream().map(event -> event.text("reason")).toList();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
