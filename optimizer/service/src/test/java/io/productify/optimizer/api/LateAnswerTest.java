package io.productify.optimizer.api;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.productify.optimizer.api.PlanAsk.Told;
import io.productify.optimizer.api.guard.RequestGuard;
import io.productify.optimizer.api.plan.Planner;
import io.productify.optimizer.pipeline.PlanningDispatcher;
import io.productify.optimizer.testing.Await;
import io.productify.optimizer.testing.PlayedTimers;
import io.productify.optimizer.time.Scheduler;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.QuarkusTestProfile;
import io.quarkus.test.junit.TestProfile;
import io.restassured.RestAssured;
import io.smallrye.mutiny.Uni;
import jakarta.annotation.Priority;
import jakarta.enterprise.inject.Alternative;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The time limits of the service, whose timers expire only on command. */
@Tag("slow")
@QuarkusTest
@TestProfile(LateAnswerTest.Impatient.class)
@WithTestResource(StubbedPrometheus.class)
class LateAnswerTest {

  public static final class Impatient implements QuarkusTestProfile {
    @Override
    public Map<String, String> getConfigOverrides() {
      return Map.of("optimizer.request-timeout-ms", "100", "quarkus.http.idle-timeout", "1H");
    }

    @Produces
    @Singleton
    @Alternative
    @Priority(1)
    PlayedTimers timers() {
      return new PlayedTimers();
    }
  }

  private static final StubbedPrometheus.Gate GATE = StubbedPrometheus.Gate.INSTANCE;

  @Inject Scheduler scheduler;
  @Inject PlanningDispatcher dispatcher;

  @BeforeEach
  void aPrometheusThatHangs() {
    StubbedPrometheus.serveLoad(2000);
    GATE.shut();
  }

  @AfterEach
  void letGo() {
    GATE.open();
    Await.until("the end of the read", () -> dispatcher.underWay() == 0);
  }

  private PlayedTimers timers() {
    return (PlayedTimers) scheduler;
  }

  private Told afterTheLimit(PlanAsk ask) {
    CompletableFuture<Told> told = CompletableFuture.supplyAsync(ask::told, LateAnswerTest::start);
    Await.until("the request is under way", () -> dispatcher.underWay() == 1);
    return timers().expireUntil(Duration.ofMillis(100), told);
  }

  private static void start(Runnable task) {
    new Thread(task).start();
  }

  @Test
  void aBodyThatFindsNoReaderInTimeIsRefused() {
    var read =
        new Planner(dispatcher::answer, dispatcher, scheduler)
            .inTime(Uni.createFrom().nothing())
            .subscribeAsCompletionStage();

    assertThatThrownBy(() -> timers().expireUntil(Duration.ofMillis(100), read))
        .hasRootCauseMessage("too many bodies wait to be read");
  }

  @ParameterizedTest
  @CsvSource({"right, ''", "wrong, HTTP/1.1 401"})
  void aBodyThatNeverEndsIsCutOff(String token, String answer) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), RestAssured.port)) {
      String begun =
          "POST /optimize HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer %s\r\nContent-Type: application/json\r\nContent-Length: 1000\r\n\r\n{";
      socket.getOutputStream().write(begun.formatted(token).getBytes(US_ASCII));
      BufferedReader in =
          new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
      CompletableFuture<String> untilClosed =
          CompletableFuture.supplyAsync(
              () -> in.lines().collect(Collectors.joining()), LateAnswerTest::start);

      Duration limit = answer.isEmpty() ? RequestGuard.ARRIVAL : RequestGuard.LINGER;
      assertThat(timers().expireUntil(limit, untilClosed).replaceFirst(" Unauthorized.*", ""))
          .isEqualTo(answer);
    }
  }

  @Test
  void aRequestWithoutABodyKeepsItsConnectionWhileItsAnswerIsMade()
      throws IOException, InterruptedException {
    GATE.shut(any -> true);
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), RestAssured.port)) {
      socket
          .getOutputStream()
          .write(
              "GET /loads HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer right\r\n\r\n"
                  .getBytes(US_ASCII));
      GATE.awaitHeld("traefik");

      timers().expire(RequestGuard.ARRIVAL);
      GATE.open();

      assertThat(socket.getInputStream().readNBytes(8)).asString(US_ASCII).isEqualTo("HTTP/1.1");
    }
  }

  @ParameterizedTest(name = "{0} run within {1} and {2}: {3}")
  @CsvSource({"3, 0, 20, 3", "0, 0, 20, 0", "0, 2, 20, 2", "30, 0, 20, 20", "7, 0, 0, 7"})
  void aReadThatHangsIsAHoldWithinTheLimits(int current, int min, int max, int held) {
    Told told = afterTheLimit(PlanAsk.running(current).within(min, max));
    assertThat(told.desired()).containsExactly(held, held, held, held);
    assertThat(told.fallback()).isTrue();
    assertThat(told.reason()).endsWith(" was late (limit 100 ms), holding " + held);
    assertThat(told.body().path("no_change").asBoolean())
        .as("a count that somebody raises meanwhile stays")
        .isEqualTo(held == current);
    assertThat(told.body().get("engine").asText()).isEqualTo("milp");
    assertThat(told.body().has("cost_breakdown")).isFalse();
    assertThat(told.limits()).containsExactly("none");
  }
}
