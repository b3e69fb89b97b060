package io.productify.e2e.process;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Opens HTTP servers on free ports of the loopback interface. They keep 10,000 idle connections;
 * the default of 200 closes connections of busy clients, and requests on them are lost.
 */
public final class LocalServer {
  public static final String JSON = "application/json";

  private static final int BACKLOG = 1024;

  static {
    System.setProperty("sun.net.httpserver.maxIdleConnections", "10000");
    System.setProperty("sun.net.httpserver.idleInterval", "3600");
    // Small answers otherwise wait 40 ms for an acknowledgement.
    System.setProperty("sun.net.httpserver.nodelay", "true");
  }

  private LocalServer() {}

  /** Opens a server; the caller starts it. */
  public static HttpServer open() {
    InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    return Unchecked.io(() -> HttpServer.create(anyPort, BACKLOG));
  }

  /** Starts a server whose {@code /metrics} is a text in Prometheus' format. */
  public static HttpServer exporting(Supplier<String> metrics) {
    HttpServer server = open();
    server.createContext(
        "/metrics", exchange -> answer(exchange, 200, "text/plain; version=0.0.4", metrics.get()));
    server.start();
    return server;
  }

  /** Sends the answer, and ends the exchange. */
  public static void answer(HttpExchange exchange, int status, String type, String body)
      throws IOException {
    try (exchange) {
      byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
      exchange.getResponseHeaders().set("Content-Type", type);
      exchange.sendResponseHeaders(status, bytes.length);
      exchange.getResponseBody().write(bytes);
    }
  }

  /** Returns the parameters in the URL of a request. */
  public static Map<String, String> query(HttpExchange exchange) {
    return Stream.ofNullable(exchange.getRequestURI().getRawQuery())
        .flatMap(query -> Stream.of(query.split("&", -1)))
        .map(parameter -> parameter.split("=", 2))
        .filter(pair -> pair.length == 2)
        .collect(
            Collectors.toMap(
                pair -> pair[0],
                pair -> URLDecoder.decode(pair[1], StandardCharsets.UTF_8),
                (_, last) -> last));
  }
}
