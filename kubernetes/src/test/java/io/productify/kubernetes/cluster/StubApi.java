package io.productify.kubernetes.cluster;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.productify.client.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** An API server on loopback with fixed answers. Any other path is not found. */
final class StubApi implements AutoCloseable {

  final KubernetesClient client;

  /** The last patch of each object, by the last part of its path. */
  final Map<String, Json> patches = new ConcurrentHashMap<>();

  /** The method and the last part of the path of each request. */
  final List<String> requests = new CopyOnWriteArrayList<>();

  private final Map<String, Answer> answers = new ConcurrentHashMap<>();
  private final Set<String> conflicts = ConcurrentHashMap.newKeySet();
  private final HttpServer server;

  private record Answer(int code, String body) {}

  StubApi() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::serve);
    server.start();
    Config config = Config.empty();
    config.setMasterUrl("http://127.0.0.1:" + server.getAddress().getPort());
    config.setRequestRetryBackoffLimit(0);
    config.setRequestTimeout(300_000);
    client = new KubernetesClientBuilder().withConfig(config).build();
  }

  /** Sets the answer for the paths that end in a name. */
  void answer(String name, int code, String body) {
    answers.put(name, new Answer(code, body));
  }

  /** Lets the next patch of an object fail, as if another had written it meanwhile. */
  void conflictOnce(String name) {
    conflicts.add(name);
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      String name = exchange.getRequestURI().getPath().replaceFirst(".*/", "");
      requests.add(exchange.getRequestMethod() + " " + name);
      if (exchange.getRequestMethod().equals("PATCH") && !conflicts.contains(name)) {
        byte[] patch = exchange.getRequestBody().readAllBytes();
        patches.put(name, Json.parse(new String(patch, StandardCharsets.UTF_8)));
      }
      Answer answer =
          conflicts.remove(name)
              ? new Answer(409, "{}")
              : answers.getOrDefault(name, new Answer(404, "{}"));
      byte[] body = answer.body().getBytes(StandardCharsets.UTF_8);
      exchange.sendResponseHeaders(answer.code(), body.length);
      exchange.getResponseBody().write(body);
    }
  }

  @Override
  public void close() {
    client.close();
    server.stop(0);
  }
}
