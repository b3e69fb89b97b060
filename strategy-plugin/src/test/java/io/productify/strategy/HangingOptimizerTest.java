package io.productify.strategy;

import static io.productify.strategy.testing.Checks.block;
import static io.productify.strategy.testing.Checks.check;
import static io.productify.strategy.testing.Checks.samples;
import static org.assertj.core.api.Assertions.assertThat;

import io.productify.client.OptimizerConnection;
import io.productify.client.RenewedHttpClient;
import io.productify.client.Tls;
import io.productify.control.Moment;
import io.productify.strategy.StrategySetup.Settings;
import io.productify.strategy.nomad.TaskGroups;
import io.productify.strategy.optimizer.HttpOptimizer;
import io.productify.strategy.optimizer.OptimizerLanes;
import io.productify.strategy.plan.Answer;
import io.productify.strategy.plan.Evaluation;
import io.productify.strategy.policy.AgentConfig;
import io.productify.strategy.telemetry.AgentLog;
import io.productify.strategy.telemetry.Meter;
import io.productify.strategy.testing.Contract;
import io.productify.strategy.testing.RawServer;
import io.productify.strategy.testing.RawServer.Manner;
import io.productify.strategy.testing.StubOptimizer;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whole evaluations with real connections to broken optimizers. */
@Timeout(Await.LIMIT_SECONDS)
class HangingOptimizerTest {

  private static final OptimizerConnection.Timeouts TIMEOUTS =
      HttpOptimizer.timeouts(Duration.ZERO);

  private final ExecutorService httpThreads = Executors.newFixedThreadPool(2);
  private final Set<CompletableFuture<Duration>> limits = ConcurrentHashMap.newKeySet();
  private final CompletableFuture<Duration> shortDeadline = new CompletableFuture<>();
  private final Settings settings = settings();
  private final PredictiveStrategy strategy =
      new PredictiveStrategy(
          () -> settings,
          () -> new Moment(0, Instant.EPOCH),
          new EvaluationLog(
              new AgentLog(
                  new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8),
                  () -> Instant.EPOCH),
              () -> Meter.NONE),
          time -> time.equals(Await.LIMIT) ? new CompletableFuture<>() : shortDeadline);

  private Settings settings() {
    RenewedHttpClient http =
        new RenewedHttpClient(Tls.DEFAULT, Await.LIMIT, httpThreads, warning -> {});
    return new Settings(
        AgentConfig.NONE,
        new HttpOptimizer(
            new OptimizerLanes(),
            deadline -> new OptimizerConnection(http, TIMEOUTS, this::timer),
            warning -> {}),
        TaskGroups.UNKNOWN);
  }

  /** A pause passes at once, and the limit of an attempt only when a test lets it. */
  private CompletableFuture<Duration> timer(Duration time) {
    CompletableFuture<Duration> timer = new CompletableFuture<>();
    if (time.equals(TIMEOUTS.pause())) {
      timer.complete(time);
    } else if (time.equals(TIMEOUTS.attempt())) {
      limits.add(timer);
    }
    return timer;
  }

  @AfterEach
  void endThreads() {
    httpThreads.shutdownNow();
  }

  private CompletableFuture<Answer> evaluate(String name, Map<String, String> block)
      throws Exception {
    return strategy.evaluate(new Evaluation(check(name), block, samples(42), 3));
  }

  @ParameterizedTest
  @CsvSource({"http,SILENT", "http,DRIPPING", "https,SILENT"})
  void theDeadlineOfARunHoldsWhateverTheOptimizerDoes(String scheme, Manner manner)
      throws Exception {
    try (RawServer server = new RawServer(manner)) {
      String url = scheme + "://127.0.0.1:" + server.port();

      CompletableFuture<Answer> asked = evaluate("load", block(url, "run_deadline", "100ms"));
      server.accepted().acquire();
      assertThat(asked).isNotDone();
      shortDeadline.complete(Duration.ZERO);
      Answer answer = asked.get();

      assertThat(answer.count()).isEqualTo(3);
      assertThat(answer.reason()).isEqualTo("optimizer timed out (run_deadline), holding 3");
    }
  }

  private static Map<String, String> patient(String scheme, RawServer server) {
    return block(
        scheme + "://127.0.0.1:" + server.port(), "run_deadline", Await.LIMIT_SECONDS + "s");
  }

  @ParameterizedTest
  @CsvSource({"http,SILENT", "http,DRIPPING", "https,SILENT"})
  void anAttemptThatHangsIsCutOffAndMadeOnceMore(String scheme, Manner manner) throws Exception {
    try (RawServer server = new RawServer(manner)) {
      CompletableFuture<Answer> answer = evaluate("load", patient(scheme, server));

      for (int attempt = 0; attempt < 2; attempt++) {
        server.accepted().acquire();
        server.dripping().acquire(manner == Manner.DRIPPING ? 1 : 0);
        List.copyOf(limits).forEach(limit -> limit.complete(TIMEOUTS.attempt()));
        server.ended().acquire();
      }

      assertThat(answer.get().reason()).isEqualTo("optimizer timed out, holding 3");
      assertThat(server.accepted().availablePermits()).isZero();
    }
  }

  @Test
  void anAnswerAfterTheDeadlineOfItsRunServesTheNextOne() throws Exception {
    try (StubOptimizer optimizer =
        StubOptimizer.waiting(200, "{\"desired\":[5],\"step_seconds\":3600}")) {
      shortDeadline.complete(Duration.ZERO);
      assertThat(evaluate("load", block(optimizer.url(), "run_deadline", "100ms")).get().count())
          .isEqualTo(3);
      optimizer.open();

      assertThat(
              evaluate("load", block(optimizer.url(), "run_deadline", Await.LIMIT_SECONDS + "s"))
                  .get()
                  .count())
          .isEqualTo(5);
      assertThat(optimizer.requests()).hasSize(1);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"http", "https"})
  void aConnectionThatIsClosedIsTriedOnceMore(String scheme) throws Exception {
    try (RawServer server = new RawServer(Manner.HANGING_UP)) {
      Answer answer =
          evaluate("load", patient(scheme, server)).get(Await.LIMIT_SECONDS, TimeUnit.SECONDS);

      assertThat(answer.reason())
          .isEqualTo("optimizer closed the connection without a response, holding 3");
      assertThat(server.accepted().availablePermits()).isEqualTo(2);
    }
  }

  @Test
  void aHandshakeThatIsRefusedIsNotTriedAgain() throws Exception {
    try (RawServer server = new RawServer(Manner.ALERTING)) {
      Answer answer =
          evaluate("load", patient("https", server)).get(Await.LIMIT_SECONDS, TimeUnit.SECONDS);

      assertThat(answer.meta())
          .containsEntry(
              "failure", "optimizer did not accept the client's TLS certificate or protocol");
      assertThat(server.accepted().availablePermits()).isEqualTo(1);
    }
  }

  @Test
  void manyChecksOfAHangingOptimizerDoNotHoldUpThoseOfAnother() throws Exception {
    try (RawServer hanging = new RawServer(Manner.SILENT);
        StubOptimizer working =
            StubOptimizer.answering(200, Contract.text("optimize-response.json"))) {
      Set<Thread> before = laneThreads();
      String dead = "http://127.0.0.1:" + hanging.port();
      List<CompletableFuture<Answer>> held = new ArrayList<>();
      for (int i = 0; i < 1_000; i++) {
        held.add(evaluate("dead-" + i, block(dead, "run_deadline", Await.LIMIT_SECONDS + "s")));
      }
      List<CompletableFuture<Answer>> planned = new ArrayList<>();
      for (int i = 0; i < 1_000; i++) {
        planned.add(
            evaluate(
                "live-" + i,
                block(
                    working.url(), "cache_size", "45", "run_deadline", Await.LIMIT_SECONDS + "s")));
      }

      for (CompletableFuture<Answer> answer : planned) {
        assertThat(answer.get(Await.LIMIT_SECONDS, TimeUnit.SECONDS).meta())
            .containsEntry("source", "fresh");
      }
      assertThat(held).anyMatch(answer -> !answer.isDone());
      Set<Thread> more = laneThreads();
      more.removeAll(before);
      assertThat(more).hasSizeLessThan(10);
    }
  }

  private static Set<Thread> laneThreads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().equals("optimizer-lane"))
        .collect(Collectors.toSet());
  }
}
