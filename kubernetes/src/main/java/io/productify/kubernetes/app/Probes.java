package io.productify.kubernetes.app;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.productify.client.Failure;
import io.productify.timeout.FixedTimeout;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/** The port of {@code /healthz} and {@code /metrics}. Neither names a resource. */
final class Probes {

  private Probes() {}

  static void listen(InetSocketAddress socket, Supplier<String> metrics) {
    // A client that stops sending must not keep the probes waiting.
    System.setProperty(
        "sun.net.httpserver.maxReqTime", Long.toString(FixedTimeout.ofSeconds(5).toSeconds()));
    try {
      HttpServer server = HttpServer.create(socket, 0);
      server.createContext("/healthz", exchange -> answer(exchange, "ok\n"));
      server.createContext("/metrics", exchange -> answer(exchange, metrics.get()));
      server.setExecutor(Executors.newFixedThreadPool(2));
      server.start();
    } catch (IOException e) {
      throw new Failure(socket + " cannot be opened: set --address or --port", e);
    }
  }

  private static void answer(HttpExchange exchange, String text) throws IOException {
    try (exchange) {
      byte[] body = text.getBytes(StandardCharsets.UTF_8);
      exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4");
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
    }
  }
}
