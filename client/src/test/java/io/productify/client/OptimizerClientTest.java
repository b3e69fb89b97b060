package io.productify.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.productify.control.Plan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OptimizerClientTest {

  private static final Json REQUEST =
      Json.parse("{check:{group:prod,app:'shop ü'},min_replicas:1}");

  private final List<String> calls = new ArrayList<>();

  private static Json contract(String name) throws IOException {
    return Json.parse(Files.readString(Path.of("../docs/contract", name + ".json")));
  }

  private OptimizerClient answering(Json answer) {
    return new OptimizerClient((path, application, body) -> {
      calls.add(path + " " + application);
      return answer;
    });
  }

  private Plan plan(Json answer) {
    return answering(answer).plan(REQUEST, Duration.ofSeconds(45), false).plan();
  }

  @Test
  void anOutcomeIsThatOfTheContract() throws IOException {
    Json example = contract("outcome");
    assertThat(Json.of(new OptimizerClient.Outcome(3, 5, 4, example.text("error"))))
        .isEqualTo(example);
  }

  @Test
  void theFirstCountOfTheContractLastsForTheIntervalAndHasItsFloors() throws IOException {
    Plan plan = plan(contract("optimize-response"));

    assertThat(plan.desired()).containsExactly(3);
    assertThat(plan.stepSeconds()).isEqualTo(45);
    assertThat(plan.floors().orElseThrow().at(Instant.parse("2026-01-01T12:45:00Z"))).isEqualTo(9);
    assertThat(plan(contract("optimize-response-hold")).isBlind()).isTrue();
    assertThat(plan(contract("optimize-response-no-change")).noChange()).isTrue();
  }

  @Test
  void planOutcomeAndEventOfAnApplicationGoToOneOptimizer() {
    OptimizerClient client = answering(Json.parse("{desired:[3],step_seconds:15,decision_id:d}"));

    client.report(
        client.plan(REQUEST, Duration.ofSeconds(15), false),
        new OptimizerClient.Outcome(1, 3, 3, ""));
    client.record(Map.of("name", "hold", "metric_app_name", "shop@swarm"), 3, "why");

    assertThat(calls)
        .containsExactly(
            "/optimize?dry_run=false prod/shop__",
            "/decisions/d/outcome prod/shop__",
            "/events -/shop@swarm");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "null", "0", "-1", "1.5", "'3'", "1000000"})
  void anOddCountIsNoPlan(String count) {
    assertThatThrownBy(() -> plan(Json.parse("{step_seconds:15,desired:[" + count + "]}")))
        .isInstanceOf(CallFailure.class)
        .hasMessageStartingWith("optimizer's response has ");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "7",
        "{start:soon,step_seconds:60,counts:[1]}",
        "{start:'2026-01-01T12:00:00Z',step_seconds:0,counts:[1]}",
        "{start:'2026-01-01T12:00:00Z',step_seconds:60,counts:[1,-1]}",
        "{start:'2026-01-01T12:00:00Z',step_seconds:60,counts:[1000000]}"
      })
  void oddFloorsRaiseNothingAndLeaveThePlan(String floors) {
    Plan plan = plan(Json.parse("{step_seconds:15,desired:[3],floors:" + floors + "}"));

    assertThat(plan.desired()).containsExactly(3);
    assertThat(plan.floors()).isEmpty();
  }
}
