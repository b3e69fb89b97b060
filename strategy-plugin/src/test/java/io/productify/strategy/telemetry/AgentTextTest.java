package io.productify.strategy.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AgentTextTest {

  private static String forAgent(String text) {
    return AgentText.of(text, 1_000);
  }

  @Test
  void givesTheAgentOneShortLine() {
    assertThat(forAgent(" a\nb\r\n\tc\u2028d ")).isEqualTo("a b c d");
    assertThat(forAgent("a\u0085b\u009fc\ud83dd\u2029")).isEqualTo("a b c d");
    assertThat(forAgent("x".repeat(999) + "\ud83d\ude00")).isEqualTo("x".repeat(999) + "...");
    assertThat(forAgent("x".repeat(5_000))).hasSize(1_003);
  }

  @Test
  void givesTheAgentNoWordsThatRestartEveryPolicy() {
    assertThat(forAgent("dial: connection refused, unexpected EOF, Connection Refused"))
        .doesNotContain("EOF")
        .doesNotContainIgnoringCase("connection refused");
    assertThat(forAgent("connection\nrefused E\u0000OF E\u0085OF"))
        .doesNotContain("connection refused")
        .doesNotContain("EOF");
  }
}
