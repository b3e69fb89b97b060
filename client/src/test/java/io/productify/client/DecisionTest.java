package io.productify.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DecisionTest {

  private static Json contract(String name) throws IOException {
    return Json.parse(Files.readString(Path.of("../docs/contract", name + ".json")));
  }

  @Test
  void anOutcomeIsThatOfTheContract() throws IOException {
    Json example = contract("outcome");
    assertThat(Json.of(new OptimizerClient.Outcome(3, 5, 4, example.text("error"))))
        .isEqualTo(example);
  }

  @ParameterizedTest
  @CsvSource({
    "optimize-response, true",
    "optimize-response-hold, false",
    "optimize-response-no-change, false"
  })
  void onlyAPlanLowersTheCount(String name, boolean lowers) throws IOException {
    assertThat(Decision.of(contract(name), 99, false).count() < 99).isEqualTo(lowers);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "<html>",
        "{\"desired\":[]}",
        "{\"desired\":[null]}",
        "{\"desired\":[0]}",
        "{\"desired\":[-1]}",
        "{\"desired\":[1.5]}",
        "{\"desired\":[1000000]}"
      })
  void anOddAnswerIsNoCount(String answer) {
    assertThatThrownBy(() -> Decision.of(Json.parse(answer), 3, false)).isInstanceOf(Failure.class);
  }
}
