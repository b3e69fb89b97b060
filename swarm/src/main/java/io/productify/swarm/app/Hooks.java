package io.productify.swarm.app;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.productify.client.Failure;
import io.productify.client.Json;
import io.productify.swarm.docker.Cluster;
import io.productify.swarm.docker.Service;
import io.productify.swarm.drain.Move;
import io.productify.swarm.pools.Machines;
import io.productify.swarm.watch.Row;
import io.productify.swarm.watch.WatchLoop;
import io.productify.timeout.FixedTimeout;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The daemon's HTTP routes. A hook answers 200 in any case, and says no unless everything is clear.
 */
final class Hooks {

  private static final int LONGEST_BODY_BYTES = 65_536;

  private final WatchLoop loop;
  private final Machines machines;
  private final Settings settings;
  private final String secret;

  /** Aodh repeats its request while the first one drains. */
  private final Semaphore oneScaleIn = new Semaphore(1);

  private volatile long cycledNanos = System.nanoTime();
  private volatile Duration cycle = Duration.ZERO;
  private volatile boolean dockerUp;
  private volatile long moves;
  private volatile List<String> warnings = Variables.warnings();

  /** Prepares the routes. With an empty secret all hooks refuse. */
  Hooks(WatchLoop loop, Machines machines, Settings settings, String secret) {
    this.loop = loop;
    this.machines = machines;
    this.settings = settings;
    this.secret = secret;
  }

  void cycled(Optional<Cluster> read, Duration time) {
    dockerUp = read.isPresent();
    read.ifPresent(cluster -> {
      moves = cluster.nodes().stream().flatMap(node -> Move.notedOn(node).stream()).count();
      warnings =
          Stream.concat(
                  Variables.warnings().stream(),
                  cluster.services().stream().flatMap(this::warningsOf))
              .toList();
    });
    cycle = time;
    cycledNanos = System.nanoTime();
  }

  /** The route needs no token, so it shows no value of a label. */
  private Stream<String> warningsOf(Service service) {
    return loop.ignoredLabels(service).keySet().stream()
        .map(label ->
            "%s: %s is ignored; swarmctl doctor says why".formatted(service.name(), label));
  }

  HttpServer listen(InetSocketAddress socket, Duration interval) {
    // Callers that send slowly or never can hold neither many threads nor much memory.
    System.setProperty(
        "sun.net.httpserver.maxReqTime", Long.toString(FixedTimeout.ofSeconds(5).toSeconds()));
    System.setProperty("jdk.httpserver.maxConnections", "64");
    try {
      HttpServer server = HttpServer.create(socket, 0);
      server.setExecutor(Executors.newCachedThreadPool());
      server.createContext("/", exchange -> route(exchange, interval));
      server.start();
      return server;
    } catch (IOException e) {
      throw new Failure(
          "port "
              + socket.getPort()
              + " cannot be opened on "
              + socket.getHostString()
              + "; check --address, and beside a running daemon use --dry-run",
          e);
    }
  }

  private void route(HttpExchange exchange, Duration interval) throws IOException {
    try (exchange) {
      Json body =
          Json.parse(
              new String(
                  exchange.getRequestBody().readNBytes(LONGEST_BODY_BYTES),
                  StandardCharsets.UTF_8));
      boolean cycles =
          System.nanoTime() - cycledNanos < interval.multipliedBy(3).plusMinutes(1).toNanos();
      switch (exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath()) {
        case "GET /healthz" ->
            send(
                exchange,
                cycles ? 200 : 503,
                Json.of(Map.of("cycles", cycles, "docker", dockerUp, "warnings", warnings)));
        case "GET /metrics" -> send(exchange, 200, metrics());
        case "GET /services" -> {
          boolean known = presents(exchange, settings.optimizer.token());
          send(
              exchange,
              known ? 200 : 401,
              known ? Row.json(loop.rows()) : Json.of(Map.of("error", "unauthorized")));
        }
        case "POST /scale-in-request" ->
            send(
                exchange,
                200,
                hook(exchange, () -> scaleIn(parameter(exchange, "pool").orElse("default"), body)));
        case "POST /hooks/pre-terminate" ->
            send(exchange, 200, hook(exchange, () -> drain(nodeName(body))));
        case "POST /hooks/post-start" ->
            send(exchange, 200, hook(exchange, () -> machines.reactivate(nodeName(body))));
        default -> send(exchange, 404, Json.of(Map.of("error", "not_found")));
      }
    }
  }

  /**
   * Runs the action of a hook, which returns the reason for a yes, or fails with the reason for a
   * no.
   */
  private Json hook(HttpExchange exchange, Supplier<String> action) {
    String path = exchange.getRequestURI().getPath();
    try {
      if (!presents(exchange, secret)) {
        throw new Failure("the secret is missing or wrong: see --hook-secret-file");
      }
      String reason = action.get();
      machines.log().info(path + ": " + reason);
      return Json.of(Map.of("approved", true, "status", "approve", "reason", reason));
    } catch (RuntimeException e) {
      machines.log().warn(path, "refused: " + Failure.explain(e));
      return Json.of(Map.of("approved", false, "status", "reject", "reason", Failure.explain(e)));
    }
  }

  private String scaleIn(String pool, Json alarm) {
    if (!alarm.text("current").equals("alarm")) {
      throw new Failure("the body must be that of Aodh, with \"current\": \"alarm\"");
    }
    if (!oneScaleIn.tryAcquire()) {
      throw new Failure("another scale-in is under way");
    }
    try {
      List<String> growing = loop.rows().stream().filter(Row::grows).map(Row::service).toList();
      return machines.scaleIn(pool, loop.measured(), growing, Instant.now())
          + " is drained, and Heat is told to remove it";
    } finally {
      oneScaleIn.release();
    }
  }

  private static String nodeName(Json body) {
    String name = body.text("node_name");
    if (name.isEmpty()) {
      throw new Failure("the body must be {\"node_name\": \"NAME\"}");
    }
    return name;
  }

  private String drain(String name) {
    machines.release(name, loop.measured(), Instant.now());
    return name + " is drained";
  }

  /** Aodh sends no header of its own, so the secret may be in the URL. */
  private static boolean presents(HttpExchange exchange, String expected) {
    String given =
        parameter(exchange, "secret")
            .orElseGet(() ->
                Objects.requireNonNullElse(
                        exchange.getRequestHeaders().getFirst("Authorization"), "")
                    .replaceFirst("^Bearer ", ""));
    return !expected.isEmpty()
        && MessageDigest.isEqual(
            expected.getBytes(StandardCharsets.UTF_8), given.getBytes(StandardCharsets.UTF_8));
  }

  private static Optional<String> parameter(HttpExchange exchange, String name) {
    return Stream.ofNullable(exchange.getRequestURI().getRawQuery())
        .flatMap(query -> Arrays.stream(query.split("&", -1)))
        .filter(pair -> pair.startsWith(name + "="))
        .map(pair -> URLDecoder.decode(pair.substring(name.length() + 1), StandardCharsets.UTF_8))
        .findFirst();
  }

  private String metrics() {
    return gauge("docker_up", "whether the last cycle could read Docker", dockerUp ? 1 : 0)
        + gauge("cycle_seconds", "duration of the last cycle", cycle.toMillis() / 1000.0)
        + gauge("moves", "drains and rebalances whose counts are not restored yet", moves)
        + perService("running_replicas", "replicas that serve", Row::running)
        + perService("wanted_replicas", "count after the last decision", Row::count)
        + perService(
            "held", "whether the service got no decision", row -> row.decision().isEmpty() ? 1 : 0)
        + perService(
            "machines_wanted",
            "whether the service needs another machine",
            row -> row.machinesFor().isPresent() ? 1 : 0);
  }

  private static String head(String name, String help) {
    return "# HELP swarmctl_" + name + " " + help + "\n# TYPE swarmctl_" + name + " gauge\n";
  }

  private static String gauge(String name, String help, Number value) {
    return head(name, help) + "swarmctl_%s %s\n".formatted(name, value);
  }

  private String perService(String name, String help, ToIntFunction<Row> value) {
    return loop.rows().stream()
        .map(row ->
            "swarmctl_%s{service=\"%s\"} %s\n"
                .formatted(name, row.service(), value.applyAsInt(row)))
        .collect(Collectors.joining("", head(name, help), ""));
  }

  private static void send(HttpExchange exchange, int status, Object body) throws IOException {
    byte[] bytes = body.toString().getBytes(StandardCharsets.UTF_8);
    exchange
        .getResponseHeaders()
        .set(
            "Content-Type",
            body instanceof Json ? "application/json" : "text/plain; version=0.0.4");
    exchange.sendResponseHeaders(status, bytes.length);
    exchange.getResponseBody().write(bytes);
  }
}
