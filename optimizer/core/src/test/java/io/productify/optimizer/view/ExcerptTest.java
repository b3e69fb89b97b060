package io.productify.optimizer.view;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExcerptTest {

  @ParameterizedTest
  @ValueSource(
      ints = {
        0, '\n', '\r', '\t', 0x1b, 0x7f, 0x85, 0x9b, 0x200b, 0x2028, 0x2029, 0x202e, 0x2066, 0xd800,
        0xe0041
      })
  void aCharacterThatCannotBeSeenIsAnEscape(int character) {
    String line = Excerpt.line("a" + Character.toString(character) + "b");
    assertThat(line).matches("a\\\\[nrtu0-9a-f\\\\]+b");
    assertThat(Excerpt.line(line)).isEqualTo(line);
  }

  @Test
  void textThatCanBeReadStaysAsItIs() {
    String text = "größe 50 % \\ \"x\" {0} 日本 \ud83d\ude00";
    assertThat(Excerpt.line(text)).isSameAs(text);
    assertThat(Excerpt.of(text)).isEqualTo(text);
  }

  @Test
  void anAnswerRepeatsAHundredCharactersAndNoHalfOnes() {
    assertThat(Excerpt.of("x".repeat(100))).isEqualTo("x".repeat(100));
    assertThat(Excerpt.of("x".repeat(101))).isEqualTo("x".repeat(100) + "...");
    assertThat(Excerpt.of("x".repeat(99) + "\ud83d\ude00")).isEqualTo("x".repeat(99) + "...");
  }
}
