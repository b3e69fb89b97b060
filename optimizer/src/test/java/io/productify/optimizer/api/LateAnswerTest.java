package io.productify.optimizer.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.Await;
import io.productify.optimizer.api.PlanAsk.Told;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.QuarkusTestProfile;
import io.quarkus.test.junit.TestProfile;
import io.restassured.response.ValidatableResponse;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The time limit of the service is shorter than the time that Prometheus takes. */
@QuarkusTest
@TestProfile(LateAnswerTest.Impatient.class)
@WithTestResource(StubbedPrometheus.class)
class LateAnswerTest {

  public static final class Impatient implements QuarkusTestProfile {
    @Override
    public Map<String, String> getConfigOverrides() {
      return Map.of(
          "optimizer.request-timeout-ms", "100",
          "optimizer.prometheus-timeout-ms", "60000");
    }
  }

  private static final StubbedPrometheus.Gate GATE = StubbedPrometheus.Gate.INSTANCE;

  @BeforeEach
  void aPrometheusThatHangs() {
    StubbedPrometheus.serveLoad(2000);
    GATE.shut();
  }

  @AfterEach
  void letGo() {
    GATE.open();
  }

  /** The limit also holds for the reading of the body, and such a refusal asks for a retry. */
  private static Told onceItsBodyIsRead(PlanAsk ask) {
    Deque<ValidatableResponse> answers = new ArrayDeque<>();
    Await.until(
        "a body that is read in time",
        () -> {
          answers.add(ask.post());
          return !answers.getLast().extract().asString().contains("\"overloaded\"");
        });
    return Told.of(answers.getLast().statusCode(200).extract().asString());
  }

  @ParameterizedTest(name = "{0} run within {1} and {2}: {3}")
  @CsvSource({"3, 0, 20, 3", "0, 0, 20, 0", "0, 2, 20, 2", "30, 0, 20, 20", "7, 0, 0, 7"})
  void aReadThatHangsIsAHoldWithinTheLimits(int current, int min, int max, int held) {
    Told told = onceItsBodyIsRead(PlanAsk.running(current).within(min, max));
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
