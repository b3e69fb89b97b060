package io.productify.kubernetes.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.client.Json;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatusTest {

  private static final Instant NOW = Instant.parse("2030-01-01T10:00:00Z");

  private static Status status(double load, double served, String reason) {
    Json answer =
        Json.parse(
            "{requests_per_second: %s, service_level: {served: %s, error_budget_left: 0.5, measured: true}}"
                .formatted(load, served));
    return new Status(
        1,
        OptionalInt.of(3),
        OptionalInt.of(3),
        new Status.Why("", reason),
        Figures.of(answer),
        Optional.of(Status.Scaling.at(3, "settled at 3")),
        List.of(new Status.Condition(Status.READY, true, "Planned", "")));
  }

  @ParameterizedTest
  @CsvSource({
    "109, 99.95, load is 109.0 and more than forecast, true",
    "111, 99.95, load is 111.0, false",
    "100, 99.9509, load is 100, true",
    "100, 99.9499, load is 100, false",
    "100, 99.95, load is 100; 2 of 3 replicas are measured, false"
  })
  void noiseInTheLoadIsNoChange(double load, double served, String reason, boolean agrees) {
    Json written =
        Json.parse(status(100, 99.95, "load is 100").body(Json.parse(""), NOW).toString());
    assertThat(status(load, served, reason).agreesWith(written, true)).isEqualTo(agrees);
  }

  @Test
  void aConditionKeepsTheTimeAtWhichItBegan() {
    Json first = status(1, 100, "").body(Json.parse(""), NOW);
    Json later = status(9, 99, "").body(first, NOW.plusSeconds(60));
    assertThat(later.at("conditions")).isEqualTo(first.at("conditions"));
  }

  @Test
  void anUnknownFigureIsLeftOutAndNotZero() {
    Status unknown =
        new Status(
            1,
            OptionalInt.empty(),
            OptionalInt.empty(),
            Status.Why.NONE,
            Figures.of(Json.parse("{}")),
            Optional.empty(),
            List.of());
    assertThat(unknown.body(Json.parse(""), NOW).fields())
        .containsOnlyKeys("observedGeneration", "conditions", "lastHeartbeatTime");
  }

  @Test
  void aShareOfTheReplicasOwnCountersIsMarked() {
    Json answer =
        Json.parse("{service_level: {served: 100, measured: true, counted_inside: true}}");
    Status inside =
        new Status(
            1,
            OptionalInt.of(3),
            OptionalInt.of(3),
            new Status.Why("", ""),
            Figures.of(answer),
            Optional.empty(),
            List.of());

    assertThat(inside.body(Json.parse(""), NOW).is("countedInside")).isTrue();
    assertThat(status(1, 100, "").body(Json.parse(""), NOW).has("countedInside")).isFalse();
  }

  @Test
  void aMeasuredLoadWithoutAShareYetIsWrittenOnlyOnce() {
    Status status =
        new Status(
            1,
            OptionalInt.of(3),
            OptionalInt.of(3),
            Status.Why.NONE,
            Figures.of(Json.parse("{requests_per_second: 0, service_level: {measured: true}}")),
            Optional.empty(),
            List.of());

    assertThat(status.agreesWith(status.body(Json.parse(""), NOW), true)).isTrue();
  }
}
