package io.productify.e2e.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.client.Json;
import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.OptimizerService;
import io.productify.e2e.process.Await;
import io.productify.e2e.process.ChildProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * {@code swarmctl watch} in a test: its cycles, its hooks, and its decisions in the optimizer's
 * log.
 */
final class Daemon {

  static final String SECRET = "a-secret-for-the-hooks";

  final OptimizerService optimizer;
  volatile ChildProcess process;

  private final Swarm swarm;
  private final String options;

  Daemon(Swarm swarm, OptimizerService optimizer, Map<String, Object> pools, String options) {
    this.swarm = swarm;
    this.optimizer = optimizer;
    this.options =
        "--pools-file %s --hook-secret-file %s %s"
            .formatted(
                swarm.scene.write("pools.json", Json.of(pools).toString()),
                swarm.scene.write("secret", SECRET),
                options);
    process = swarm.watch(optimizer, this.options);
  }

  void restart() {
    restartWith("");
  }

  void restartWith(String furtherOptions) {
    process.kill();
    process = swarm.watch(optimizer, (options + " " + furtherOptions).strip());
  }

  /** Waits for a row of a service in a later cycle, and returns all its rows until then. */
  List<Json> until(String service, Predicate<Json> wanted) {
    List<Json> rows = new ArrayList<>();
    Await.until(
        "a row of " + service,
        () -> {
          ChildProcess current = process;
          current
              .log()
              .await(current.log().mark(), Duration.ofSeconds(10), line -> line.startsWith("["))
              .stream()
              .flatMap(line -> Json.parse("{\"rows\":" + line + "}").list("rows").stream())
              .filter(row -> row.text("service").equals(service))
              .forEach(rows::add);
          return !rows.isEmpty() && wanted.test(rows.get(rows.size() - 1));
        });
    return rows;
  }

  void awaitWhy(String service, CharSequence part) {
    until(service, row -> row.text("why").contains(part));
  }

  /** Returns the rows of a service in the next cycles. */
  List<Json> cycles(String service, int count) {
    AtomicInteger left = new AtomicInteger(count);
    return until(service, row -> left.decrementAndGet() <= 0);
  }

  /** Waits until the optimizer has twice answered for a service with this count. */
  void settle(String service, int count) {
    swarm.awaitRunning(service, count);
    AtomicInteger left = new AtomicInteger(2);
    until(
        service,
        row ->
            row.number("running") == count
                && row.text("why").contains("reactive")
                && left.decrementAndGet() <= 0);
  }

  /** Returns a decision of a service from the optimizer's log. */
  Json awaitDecision(String service, Predicate<Json> wanted) {
    until(service, row -> decisions(service).anyMatch(wanted));
    return decisions(service).filter(wanted).findFirst().orElseThrow();
  }

  Stream<Json> decisions(String service) {
    try {
      return Json.parse(Http.get(optimizer.address() + "/decisions?group=" + service, Swarm.TOKEN))
          .list("decisions")
          .stream();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Calls a hook as Aodh does, with the secret in the URL. */
  Json hook(String path, Map<String, String> body) {
    try {
      URI url =
          URI.create(swarm.daemon() + path + (path.contains("?") ? "&" : "?") + "secret=" + SECRET);
      var answer = io.productify.client.Http.post(url, Json.of(body).toString(), Await.LIMIT);
      assertThat(answer.status()).isEqualTo(200);
      return answer.body();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Runs another command of swarmctl, and returns its output. */
  String run(int exitCode, String arguments) {
    ChildProcess command = swarm.start(optimizer, arguments);
    assertThat(command.awaitExit()).as(command.log().tail(30)).hasValue(exitCode);
    return command.log().tail(100);
  }
}
