package io.productify.optimizer.plan.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.productify.optimizer.load.PluginSamples;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.Command.Direction;
import io.productify.optimizer.plan.request.Command.Kind;
import io.productify.optimizer.plan.request.Command.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandsTest {
  private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");
  private static final ScalingTarget SHOP = ScalingTarget.of("web", "shop", "server");

  /** Reads the kind, the scope, the direction and perhaps the hours. */
  private static Command command(String text) {
    String[] words = text.strip().split(" ", -1);
    Scope scope =
        switch (words[1]) {
          case "all" -> Scope.ALL;
          case "web", "batch" -> new Scope(Optional.of(words[1]), Optional.empty());
          default -> new Scope(Optional.of("web"), Optional.of(words[1]));
        };
    return new Command(
        Command.labelled(Kind.class, words[0]).orElseThrow(),
        scope,
        Command.labelled(Direction.class, words[2]).orElseThrow(),
        NOON,
        words.length > 3 ? NOON.plus(Duration.ofHours(Long.parseLong(words[3]))) : Instant.MAX,
        "");
  }

  private static Commands given(String texts) {
    Commands all = Commands.NONE;
    for (String text : texts.split(";", -1)) {
      all = all.with(command(text));
    }
    return all;
  }

  private static PlanRequest request(Map<Parameter, Object> overrides) {
    return new PlanRequest(
        SHOP,
        new PlanRequest.Check("", "", new PluginSamples("", List.of())),
        new PlanRequest.Counts(3, 0, Limits.NONE),
        new PlanRequest.Options(10, Optional.empty(), overrides));
  }

  private static String effect(Commands commands, Map<Parameter, Object> own, Instant now) {
    PlanRequest request = commands.applyTo(request(own), now);
    return new PlanningParameters(Map.of(), request.options().overrides())
        .pause()
        .text(now)
        .orElse(request.reported().observed() ? "observed" : "free");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          pause shop down                                    | 1 | scale-down is paused
          pause web up 2                                     | 1 | scale-up is paused until 2026-01-01 14:00 UTC
          pause all both                                     | 1 | scaling is paused
          pause blog both; pause batch both                  | 2 | free
          pause shop down 1                                  | 0 | free
          pause shop down 9; pause shop down 2               | 1 | scale-down is paused until 2026-01-01 14:00 UTC
          pause all down 9; pause shop down 2                | 2 | scale-down is paused until 2026-01-01 21:00 UTC
          pause shop both; resume shop up                    | 1 | scale-down is paused
          pause shop both; pause web up; resume all both     | 0 | free
          pause all both; resume shop both                   | 2 | free
          pause all both; resume web up                      | 2 | scale-down is paused
          pause all both; resume blog both                   | 2 | scaling is paused
          pause all down; resume shop both; pause all down   | 1 | scale-down is paused
          pause all down; resume shop both; pause shop down  | 3 | scale-down is paused
          pause all down; resume shop both; pause shop down 1 | 2 | free
          pause all down 1; resume shop both                 | 0 | free
          observe shop both; resume all both                 | 1 | observed
          observe shop both 1                                | 0 | free
          observe shop both; observe-off shop both           | 0 | free
          observe shop both; forget shop both                | 2 | observed
          """)
  void anHourLater(String commands, int inForce, String effect) {
    Instant later = NOON.plus(Duration.ofHours(1));

    assertThat(effect(given(commands), Map.of(), later)).isEqualTo(effect);
    assertThat(given(commands).at(later).all()).hasSize(inForce);
  }

  @Test
  void aGroupIncludesTheApplicationsThatNomadRunsInIt() {
    ScalingTarget blog = ScalingTarget.of("", "blog", "server");
    Scope placed =
        Scope.of(blog.at(new ScalingTarget.Placement("1", "default", "blog", "web", "")));
    Commands paused = given("pause web down");
    Commands exempted =
        paused.with(new Command(Kind.RESUME, placed, Direction.BOTH, NOON, Instant.MAX, ""));

    assertThat(paused.about(placed).all()).hasSize(1);
    assertThat(given("pause batch down").about(placed).all()).isEmpty();
    assertThat(exempted.about(Scope.of(blog)).all())
        .extracting(Command::kind)
        .containsExactly(Kind.RESUME);
  }

  @Test
  void aPolicyIsNeitherExemptFromACommandNorResumedByOne() {
    Map<Parameter, Object> paused = Map.of(Parameter.PAUSE_SCALE_UP, true);

    assertThat(effect(given("pause all up"), Map.of(Parameter.PAUSE_SCALE_UP, false), NOON))
        .isEqualTo("scale-up is paused");
    assertThat(effect(given("pause shop up 1"), paused, NOON)).isEqualTo("scale-up is paused");
    assertThat(effect(given("resume shop up"), paused, NOON)).isEqualTo("scale-up is paused");
  }

  @Test
  void noPauseIsDroppedForRoomButTheOldestForgottenApplicationIs() {
    Commands paused = thousand("pause");

    assertThatIllegalArgumentException()
        .isThrownBy(() -> paused.with(command("pause shop both")))
        .withMessageContaining("1000 commands");
    assertThat(paused.with(command("resume all both")).all()).isEmpty();
    assertThat(thousand("forget").with(command("forget shop both")).all())
        .hasSize(Commands.MOST)
        .contains(command("forget shop both"))
        .doesNotContain(command("forget app0 both"));
  }

  private static Commands thousand(String kind) {
    return new Commands(
        IntStream.range(0, Commands.MOST)
            .mapToObj(n -> command(kind + " app" + n + " both"))
            .toList());
  }
}
