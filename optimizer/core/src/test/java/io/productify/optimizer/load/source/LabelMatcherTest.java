package io.productify.optimizer.load.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LabelMatcherTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "env=prod,path!=/health",
        " env = prod , path != /health , ",
        "env=\"prod\",path!=\"/health\"",
        "{env='prod', \"path\"!='/health'}"
      })
  void readsAListAsPeopleWriteIt(String text) {
    assertThat(LabelMatcher.parseAll(text))
        .containsExactly(
            new LabelMatcher("env", "=", "prod"), new LabelMatcher("path", "!=", "/health"));
  }

  @Test
  void aRegularExpressionKeepsItsCommasBracesAndBackslashes() {
    assertThat(LabelMatcher.parseAll("a=~\"x{1,2}\\.y\",b!~/orders/{id},c=~\"\\\\d\""))
        .extracting(LabelMatcher::value)
        .containsExactly("x{1,2}\\.y", "/orders/{id}", "\\d");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "env",
        "env=",
        "env==prod",
        "=prod",
        "env=~",
        "env=\"prod",
        "env=prod,,",
        "a=~x{1,2}",
        "a=~(",
        "env=prod path=/",
        "env=prod;path=/",
        "__name__=up",
        "a=\"b\"} or up{c=\"d\""
      })
  void refusesWhatCouldBeMisread(String text) {
    assertThatIllegalArgumentException().isThrownBy(() -> LabelMatcher.parseAll(text));
  }

  @Test
  void anyValueIsReadBackAsItWasWritten() {
    Random random = new Random(33);
    String signs = "ab \"'\\,={}~!#/é";
    for (int i = 0; i < 1000; i++) {
      String value =
          random
              .ints(random.nextInt(6), 0, signs.length())
              .mapToObj(at -> signs.substring(at, at + 1))
              .collect(Collectors.joining());
      List<LabelMatcher> matchers =
          List.of(new LabelMatcher("a.b", "=", value), new LabelMatcher("c", "!=", value));
      assertThat(LabelMatcher.parseAll(LabelMatcher.text(matchers))).isEqualTo(matchers);
    }
  }
}
