package io.productify.e2e.sources;

import com.sun.net.httpserver.HttpServer;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import io.productify.e2e.process.LocalServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/** A server that ends a request as its path says, and a client that asks it through a proxy. */
final class Backend {

  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private final HttpServer server = LocalServer.open();
  private final AtomicInteger toAbort = new AtomicInteger();

  Backend(Scene scene) {
    Map.of("/", 200, "/error", 500, "/refusal", 429)
        .forEach((path, status) ->
            server.createContext(
                path,
                exchange -> {
                  exchange.sendResponseHeaders(status, -1);
                  exchange.close();
                }));
    server.createContext("/timeout", unanswered -> {});
    server.createContext("/abort", unanswered -> toAbort.incrementAndGet());
    server.start();
    scene.own(() -> server.stop(0));
  }

  int port() {
    return server.getAddress().getPort();
  }

  /** Returns the status of a request. */
  static CompletableFuture<Integer> get(Proxy proxy, String path) {
    return HTTP.sendAsync(
            HttpRequest.newBuilder(URI.create(proxy.address() + path)).build(),
            HttpResponse.BodyHandlers.discarding())
        .thenApply(HttpResponse::statusCode);
  }

  /** Sends a request, and hangs up once it has reached the server. */
  void abort(Proxy proxy) throws IOException {
    int before = toAbort.get();
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), proxy.port())) {
      socket
          .getOutputStream()
          .write(
              ("GET /abort HTTP/1.1\r\nHost: 127.0.0.1:" + proxy.port() + "\r\n\r\n")
                  .getBytes(StandardCharsets.US_ASCII));
      Await.until("the request at the server", () -> toAbort.get() > before);
    }
  }
}
