package io.productify.bench.programs;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.productify.e2e.process.LocalServer;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Answers all queries of the optimizer at once, with a wave of requests and two allocations. So the
 * optimizer is measured, and not Prometheus.
 */
final class InstantPrometheus implements AutoCloseable {

  private static final String MATRIX = answer("matrix", "");
  private static final double WAVE_SECONDS = 7200;

  private final HttpServer server;
  private final ExecutorService threads = Executors.newFixedThreadPool(2);

  InstantPrometheus() {
    server = LocalServer.open();
    server.createContext(
        "/api/v1/query_range", exchange -> send(exchange, load(LocalServer.query(exchange))));
    server.createContext("/api/v1/query", exchange -> send(exchange, allocation()));
    server.setExecutor(threads);
    server.start();
  }

  String address() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  private static String load(Map<String, String> query) {
    if (!query.getOrDefault("query", "").contains("pfy_total_requests")) {
      return MATRIX;
    }
    long step = (long) Double.parseDouble(query.getOrDefault("step", "15"));
    long from = (long) Double.parseDouble(query.getOrDefault("start", "0"));
    long to = (long) Double.parseDouble(query.getOrDefault("end", "0"));
    StringBuilder values = new StringBuilder();
    for (long at = from; at <= to; at += step) {
      double rate = 2000 + 1500 * Math.sin(2 * Math.PI * at / WAVE_SECONDS) + at % 97;
      values.append(values.isEmpty() ? "" : ",").append("[%d,\"%.3f\"]".formatted(at, rate));
    }
    return answer(
        "matrix", "{\"metric\":{\"series\":\"pfy_total_requests\"},\"values\":[" + values + "]}");
  }

  private static String allocation() {
    return answer(
        "vector", sample("cpu_allocated", "500") + "," + sample("memory_allocated", "268435456"));
  }

  private static String sample(String metric, String value) {
    return "{\"metric\":{\"series\":\"nomad_client_allocs_%s\"},\"value\":[0,\"%s\"]}"
        .formatted(metric, value);
  }

  private static String answer(String type, String result) {
    return "{\"status\":\"success\",\"data\":{\"resultType\":\"%s\",\"result\":[%s]}}"
        .formatted(type, result);
  }

  private static void send(HttpExchange exchange, String body) throws IOException {
    LocalServer.answer(exchange, 200, LocalServer.JSON, body);
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
