package io.productify.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.control.Limits;
import io.productify.e2e.nomad.GroupId;
import io.productify.e2e.nomad.ScaleCall;
import io.productify.e2e.parts.AutoscalerAgent;
import io.productify.e2e.parts.EvaluationLine;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** An answer with status 200 that is no plan, as from another server at the address. */
class UnusableAnswerTest {
  private static final String NO_COUNTS = "{\"desired\": [], \"step_seconds\": 1}";
  private static final String NOT_A_COUNT =
      "optimizer's response has a desired count that is not a whole number from 0 to 100000";

  private static final String NOT_JSON = "optimizer's response is not a JSON object";

  /** Answers and their mistakes. Two neighbours never have the same mistake. */
  private static Map<String, String> shapes() {
    Map<String, String> words = new LinkedHashMap<>();
    words.put("{\"desired\": [-1], \"step_seconds\": 1}", NOT_A_COUNT);
    words.put("desired: [0]", NOT_JSON);
    words.put("{\"desired\": [0.5], \"step_seconds\": 1}", NOT_A_COUNT);
    words.put("<!DOCTYPE html><html><title>Log in</title><form></form></html>", NOT_JSON);
    words.put(
        "{\"desired\": [0], \"step_seconds\": 1}" + " ".repeat(1024 * 1024),
        "optimizer's response is over 1 MB");
    words.put("{\"desired\": [0], \"step_sec", NOT_JSON);
    words.put(
        "{\"desired\": [0], \"step_seconds\": 0}",
        "optimizer's response has no positive whole step_seconds");
    words.put("{\"desired\": [100001], \"step_seconds\": 1}", NOT_A_COUNT);
    words.put(NO_COUNTS, "optimizer's response has no desired counts");
    return words;
  }

  @Test
  void isNamedInPlainWordsAndLowersNoCount() {
    try (Stage stage = Stage.shared("unusable-answer")) {
      OptimizerDouble optimizer = stage.scene.own(new OptimizerDouble());
      optimizer.answer(NO_COUNTS);
      GroupId reports = stage.group("reports", new Limits(0, 10), 0);
      AutoscalerAgent agent = stage.agent(optimizer.askedBy(stage.policyFromZero(reports)));
      // The first answer of a new plugin may be a time-out.
      agent.awaitEvaluation(reports, 0, line -> line.reason().contains("no desired counts"));
      stage.exporter.pending(reports, 1);
      ScaleCall started = stage.awaitCount(reports, count -> count == 1);
      assertThat(started.message())
          .contains("optimizer's response has no desired counts, starting 1 for the demand seen");
      assertThat(started.meta().path("failure").asText())
          .isEqualTo("optimizer's response has no desired counts");
      agent.awaitEvaluation(reports, 0, line -> line.from() == 1);

      // Without demand, only the missing plan keeps the one replica.
      stage.exporter.pending(reports, 0);
      shapes()
          .forEach((answer, words) -> {
            optimizer.answer(answer);
            EvaluationLine held =
                agent.awaitEvaluation(
                    reports,
                    agent.log().mark(),
                    line -> line.reason().startsWith(words + ", holding 1"));
            assertThat(held.to()).isEqualTo(1);
            assertThat(held.meta()).contains("source:fallback");
          });
      assertThat(stage.cluster.calls(reports)).containsExactly(started);

      optimizer.plan(4);
      stage.awaitCount(reports, count -> count == 4);
    }
  }
}
