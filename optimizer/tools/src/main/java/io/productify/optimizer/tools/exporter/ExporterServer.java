package io.productify.optimizer.tools.exporter;

import static io.productify.optimizer.tools.Tool.require;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.productify.optimizer.load.Allocation;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.tools.output.Json;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/** HTTP server of the demo: {@code /metrics} for Prometheus, {@code /load} to change the load. */
public final class ExporterServer implements Closeable {

  private static final int THREADS = 4;
  private static final String HELP =
      "Demo exporter: GET /metrics; POST /load?app=NAME&requests_per_second=120 holds a value,"
          + " POST /load?app=NAME&shape=diurnal releases it, GET /load?app=NAME shows the state.\n";

  private final Map<ScalingTarget, DemoApp> apps;
  private final Allocation size;
  private final long startNanos = System.nanoTime();

  private final ExecutorService threads = Executors.newFixedThreadPool(THREADS);
  private final HttpServer server;

  /**
   * Starts the server, which runs until it is closed.
   *
   * @throws IOException if the address is not available
   */
  ExporterServer(InetSocketAddress address, Map<ScalingTarget, DemoApp> apps, Allocation size)
      throws IOException {
    this.apps = new LinkedHashMap<>(apps);
    this.size = size;
    this.server = HttpServer.create(address, 0);
    server.createContext("/", this::help);
    server.createContext("/metrics", this::metrics);
    server.createContext("/load", this::load);
    server.setExecutor(threads);
    server.start();
  }

  int port() {
    return server.getAddress().getPort();
  }

  private double now() {
    return (System.nanoTime() - startNanos) * 1e-9;
  }

  private void help(HttpExchange exchange) throws IOException {
    boolean known = exchange.getRequestURI().getPath().equals("/");
    answer(exchange, known ? 200 : 404, "text/plain; charset=utf-8", HELP);
  }

  private void metrics(HttpExchange exchange) throws IOException {
    answer(exchange, 200, Exposition.CONTENT_TYPE, new Exposition(apps, now()).write(size));
  }

  private void load(HttpExchange exchange) throws IOException {
    String method = exchange.getRequestMethod();
    if (!method.equals("POST") && !method.equals("GET")) {
      answer(exchange, 405, "text/plain; charset=utf-8", "use POST or GET\n");
      return;
    }
    try {
      Map<String, String> parameters = parameters(exchange.getRequestURI().getRawQuery());
      DemoApp app = app(parameters);
      if (method.equals("POST")) {
        app.change(parameters, now());
      }
      String state = Json.line(app.state(now())) + "\n";
      answer(exchange, 200, "application/json", state);
    } catch (IllegalArgumentException e) {
      answer(exchange, 400, "text/plain; charset=utf-8", e.getMessage() + "\n");
    }
  }

  /** Removes the parameter {@code app} and returns that application; the first if it is absent. */
  private DemoApp app(Map<String, String> parameters) {
    String name = parameters.remove("app");
    List<String> known = apps.values().stream().map(DemoApp::name).toList();
    require(name == null || known.contains(name), "unknown app " + name + "; known are " + known);
    return List.copyOf(apps.values()).get(name == null ? 0 : known.indexOf(name));
  }

  private static Map<String, String> parameters(@Nullable String query) {
    Map<String, String> parameters = new LinkedHashMap<>();
    if (query == null || query.isEmpty()) {
      return parameters;
    }
    for (String pair : query.split("&", -1)) {
      int equals = pair.indexOf('=');
      require(equals >= 1, "parameters must be written name=value, found " + pair);
      String name = decoded(pair.substring(0, equals));
      require(
          parameters.put(name, decoded(pair.substring(equals + 1))) == null,
          name + " must be given once");
    }
    return parameters;
  }

  /** The server itself refuses an address with a broken escape. */
  private static String decoded(String text) {
    return URLDecoder.decode(text, StandardCharsets.UTF_8).replaceAll("\\p{Cntrl}", " ");
  }

  private static void answer(HttpExchange exchange, int status, String type, String body)
      throws IOException {
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    try (exchange) {
      exchange.getRequestBody().readAllBytes();
      exchange.getResponseHeaders().set("Content-Type", type);
      boolean head = exchange.getRequestMethod().equals("HEAD");
      exchange.sendResponseHeaders(status, head ? -1 : bytes.length);
      if (!head) {
        exchange.getResponseBody().write(bytes);
      }
    }
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdown();
  }
}
