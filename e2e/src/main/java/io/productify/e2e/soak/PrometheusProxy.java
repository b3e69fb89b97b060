package io.productify.e2e.soak;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.FreePorts;
import io.productify.e2e.process.LocalServer;
import io.productify.e2e.process.Unchecked;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * HAProxy in front of Prometheus. It passes answers on, or sends queries to this class, which
 * damages the answers.
 */
final class PrometheusProxy implements AutoCloseable {
  /** The damage to the answers for the optimizer. */
  enum Answers {
    WHOLE,
    /** Each answer takes 3 s; the optimizer waits for 1 s. */
    SLOW,
    /** The connection closes after half of the answer. */
    CUT,
    /** Half of the load with a warning, as when one of two stores is down. */
    HALVED,
    GARBAGE
  }

  private static final String CONFIGURATION =
      """
      global
        stats socket ipv4@127.0.0.1:%1$d level admin
      defaults
        mode http
        retries 0
        timeout connect 2s
        timeout client 60s
        timeout server 60s
      frontend optimizer
        bind 127.0.0.1:%2$d
        default_backend answers
      backend answers
        server whole %4$s
        server spoilt 127.0.0.1:%5$d backup
      listen agent
        bind 127.0.0.1:%3$d
        server whole %4$s
      """;

  private static final long SLOW_MILLIS = 3000;
  private static final int BAD_GATEWAY = 502;
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final byte[] PAGE =
      "<html><body>502 Bad Gateway \u0000\u0007</body></html>".getBytes(StandardCharsets.UTF_8);

  private final int commands = FreePorts.next();
  private final int forOptimizer = FreePorts.next();
  private final int forAgent = FreePorts.next();
  private final String prometheus;
  private final HttpServer server;
  private final ExecutorService threads = Executors.newFixedThreadPool(2);
  private volatile Answers answers = Answers.WHOLE;

  PrometheusProxy(Scene scene, String prometheus) {
    this.prometheus = prometheus;
    server = LocalServer.open();
    server.createContext("/", this::forward);
    server.setExecutor(threads);
    server.start();
    String configuration =
        CONFIGURATION.formatted(
            commands,
            forOptimizer,
            forAgent,
            URI.create(prometheus).getAuthority(),
            server.getAddress().getPort());
    Path file = scene.write("haproxy.cfg", configuration);
    scene
        .start("haproxy", List.of("haproxy", "-db", "-f", file.toString()), Map.of())
        .awaitReady("answered", () -> Http.answers(address() + "/-/ready"));
  }

  /** Returns the address for the optimizer. */
  String address() {
    return "http://127.0.0.1:" + forOptimizer;
  }

  /** Returns the address for the agent, whose answers are never damaged. */
  String addressForAgent() {
    return "http://127.0.0.1:" + forAgent;
  }

  void answer(Answers changed) {
    answers = changed;
    command((changed == Answers.WHOLE ? "enable" : "disable") + " server answers/whole");
  }

  /** Returns the number of queries that the optimizer has sent. */
  long queries() {
    List<List<String>> table =
        command("show stat").lines().map(line -> List.of(line.split(",", -1))).toList();
    int requests = table.get(0).indexOf("req_tot");
    return table.stream()
        .filter(row -> row.get(0).equals("optimizer"))
        .mapToLong(row -> Long.parseLong(row.get(requests)))
        .sum();
  }

  private String command(String text) {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), commands)) {
      socket.getOutputStream().write((text + "\n").getBytes(StandardCharsets.US_ASCII));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
    } catch (IOException e) {
      throw new UncheckedIOException("HAProxy takes no commands", e);
    }
  }

  private void forward(HttpExchange exchange) throws IOException {
    byte[] body = exchange.getRequestBody().readAllBytes();
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(prometheus + exchange.getRequestURI()))
            .method(exchange.getRequestMethod(), BodyPublishers.ofByteArray(body));
    String type = exchange.getRequestHeaders().getFirst("Content-Type");
    if (type != null) {
      request.header("Content-Type", type);
    }
    String query =
        exchange.getRequestURI().getRawQuery() + new String(body, StandardCharsets.UTF_8);
    Answers now = answers;
    CompletableFuture<HttpResponse<byte[]>> asked =
        Http.CLIENT.sendAsync(request.build(), BodyHandlers.ofByteArray());
    if (now == Answers.SLOW) {
      asked =
          asked.thenApplyAsync(
              answer -> answer,
              CompletableFuture.delayedExecutor(SLOW_MILLIS, TimeUnit.MILLISECONDS));
    }
    var _ =
        asked
            .thenApply(answer -> spoilt(now, answer, query))
            .exceptionally(gone -> new Reply(BAD_GATEWAY, PAGE))
            .thenAccept(reply -> reply.send(exchange))
            .whenComplete((sent, failure) -> exchange.close());
  }

  private static Reply spoilt(Answers how, HttpResponse<byte[]> answer, String query) {
    int status = answer.statusCode();
    byte[] body = answer.body();
    return switch (how) {
      case HALVED -> new Reply(status, query.contains("pfy_") ? halved(body) : body);
      case GARBAGE -> new Reply(status, PAGE);
      case CUT -> new Reply(status, Arrays.copyOf(body, body.length / 2), body.length);
      case WHOLE, SLOW -> new Reply(status, body);
    };
  }

  /** An answer and the length that its head announces. */
  private record Reply(int status, byte[] body, int announced) {
    Reply(int status, byte[] body) {
      this(status, body, body.length);
    }

    void send(HttpExchange exchange) {
      try {
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(status, announced);
        exchange.getResponseBody().write(body);
      } catch (IOException e) {
        throw new UncheckedIOException("the optimizer has given up", e);
      }
    }
  }

  private static byte[] halved(byte[] body) {
    ObjectNode answer = (ObjectNode) Unchecked.io(() -> JSON.readTree(body));
    answer.putArray("warnings").add("store 10.0.0.2 did not respond: partial response");
    for (JsonNode series : answer.at("/data/result")) {
      for (JsonNode sample : series.path("values")) {
        double value = Double.parseDouble(sample.get(1).asText());
        ((ArrayNode) sample).set(1, String.format(Locale.ROOT, "%.4f", value / 2));
      }
    }
    return answer.toString().getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
