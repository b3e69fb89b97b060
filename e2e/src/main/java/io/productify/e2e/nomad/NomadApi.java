package io.productify.e2e.nomad;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.productify.control.Durations;
import io.productify.e2e.process.LocalServer;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The part of Nomad's HTTP API that an autoscaler uses, served from a {@link Cluster}: scale status
 * and scale call of a job, nodes, and blocking queries. Other paths answer 404, so a test fails
 * when the agent needs a new one. It has no deployments and no policies inside jobs; the package
 * {@code stand} runs these on a real Nomad.
 */
public final class NomadApi implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Pattern JOB_SCALE = Pattern.compile("/v1/job/([^/]+)/scale");

  /** Nomad's default wait of a blocking query. */
  private static final Duration DEFAULT_WAIT = Duration.ofMinutes(5);

  private final Cluster cluster;
  private final HttpServer server;
  private final ExecutorService threads = Executors.newCachedThreadPool();

  private NomadApi(Cluster cluster, HttpServer server) {
    this.cluster = cluster;
    this.server = server;
  }

  /** Serves the cluster on a free port of the loopback interface. */
  public static NomadApi serve(Cluster cluster) {
    HttpServer server = LocalServer.open();
    NomadApi api = new NomadApi(cluster, server);
    server.createContext("/", api::handle);
    server.setExecutor(api.threads);
    server.start();
    return api;
  }

  public String address() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      boolean read = exchange.getRequestMethod().equals("GET");
      String subject = subject(exchange.getRequestURI().getPath());
      if (read) {
        block(subject, LocalServer.query(exchange));
      }
      // Taken before the state is read: a change in between is then told again, never missed.
      long index = cluster.index(subject);
      exchange.getResponseHeaders().set("X-Nomad-Index", Long.toString(index));
      exchange.getResponseHeaders().set("X-Nomad-KnownLeader", "true");
      exchange.getResponseHeaders().set("X-Nomad-LastContact", "0");
      try {
        JsonNode answer = read ? read(exchange) : write(exchange);
        LocalServer.answer(exchange, 200, LocalServer.JSON, answer.toString());
      } catch (RefusedException e) {
        LocalServer.answer(exchange, e.status(), "text/plain", String.valueOf(e.getMessage()));
      }
    }
  }

  /** Returns the subject whose changes end a blocking query. */
  private static String subject(String path) {
    Matcher job = JOB_SCALE.matcher(path);
    if (job.matches()) {
      return job.group(1);
    }
    return path.startsWith("/v1/scaling/") ? Cluster.POLICIES : Cluster.NODES;
  }

  private JsonNode write(HttpExchange exchange) throws IOException {
    Matcher job = JOB_SCALE.matcher(exchange.getRequestURI().getPath());
    if (job.matches()) {
      return cluster.scale(ScaleRequest.of(job.group(1), JSON.readTree(exchange.getRequestBody())));
    }
    throw notServed(exchange);
  }

  private JsonNode read(HttpExchange exchange) {
    String path = exchange.getRequestURI().getPath();
    Matcher job = JOB_SCALE.matcher(path);
    if (job.matches()) {
      return cluster.scaleStatus(job.group(1));
    }
    if (path.equals("/v1/scaling/policies")) {
      return JSON.createArrayNode();
    }
    if (path.equals("/v1/nodes")) {
      return JSON.createArrayNode().addAll(cluster.nodes());
    }
    throw notServed(exchange);
  }

  private static RefusedException notServed(HttpExchange exchange) {
    return new RefusedException(
        404,
        "not served here: "
            + exchange.getRequestMethod()
            + " "
            + exchange.getRequestURI().getPath());
  }

  private void block(String subject, Map<String, String> query) {
    String index = query.getOrDefault("index", "0");
    if (!index.equals("0")) {
      Duration wait = Durations.parse(query.getOrDefault("wait", "")).orElse(DEFAULT_WAIT);
      cluster.awaitIndexAbove(subject, Long.parseLong(index), wait);
    }
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
