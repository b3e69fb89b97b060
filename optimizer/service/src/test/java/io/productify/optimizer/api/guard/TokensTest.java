package io.productify.optimizer.api.guard;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.api.guard.RequestGuard.Tokens;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TokensTest {

  @ParameterizedTest
  @ValueSource(strings = {"", " ", "\t"})
  void anUnsetOrBlankTokenIsNeverOpen(String blank) {
    for (Tokens tokens :
        new Tokens[] {
          new Tokens(List::of, List::of), new Tokens(() -> List.of(blank, blank), List::of)
        }) {
      assertThat(tokens.any()).isFalse();
      assertThat(tokens.accept("")).isFalse();
      assertThat(tokens.accept(blank)).isFalse();
    }
  }

  @Test
  void theCurrentAndThePreviousTokenAreRightAndNothingNearThem() {
    Tokens tokens = new Tokens(() -> List.of("current", "previous"), List::of);
    assertThat(tokens.accept("current")).isTrue();
    assertThat(tokens.accept("previous")).isTrue();
    assertThat(tokens.accept("curren")).isFalse();
    assertThat(tokens.accept("currents")).isFalse();
    assertThat(tokens.accept("CURRENT")).isFalse();
  }

  @Test
  void aTokenIsComparedByItsBytes() {
    Tokens tokens = new Tokens(() -> List.of("schlüssel"), List::of);
    assertThat(tokens.accept("schlüssel")).isTrue();
    assertThat(tokens.accept("schlu\u0308ssel")).isFalse();
  }
}
