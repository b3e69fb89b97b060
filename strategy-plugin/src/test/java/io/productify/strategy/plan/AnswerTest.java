package io.productify.strategy.plan;

import static io.productify.strategy.testing.Checks.check;
import static io.productify.strategy.testing.Checks.plan;
import static io.productify.strategy.testing.Checks.samples;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.productify.control.Follower;
import io.productify.control.Limits;
import io.productify.control.Moment;
import io.productify.control.Plan;
import io.productify.control.Platform;
import io.productify.control.Platform.OrderTiming;
import io.productify.control.Result;
import io.productify.control.Stabilizer.Side;
import io.productify.control.Stabilizer.Stabilization;
import io.productify.control.State;
import io.productify.control.Workload;
import io.productify.strategy.optimizer.OptimizeRequest.Replicas;
import io.productify.strategy.plan.Answer.Direction;
import io.productify.strategy.plan.Answer.Source;
import io.productify.strategy.testing.Contract;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class AnswerTest {

  private static final Limits WIDE = Limits.of(0, 0);
  private static final Instant START = Instant.parse("2026-01-01T12:00:00Z");

  private static Follower follower(Limits limits) {
    Side down = new Side(10, Duration.ofMinutes(5));
    return new Follower(
        Platform.nomad(OrderTiming.NOMAD, true), limits, new Stabilization(Side.OFF, down), "");
  }

  /** Returns the answer some seconds after a plan has come. */
  private static Answer answer(Limits limits, State before, Plan plan, int running, int seconds) {
    Moment now = Moment.of(START.plusSeconds(seconds));
    State state = before.keeping(plan, Moment.of(START));
    Result result = follower(limits).follow(state, Workload.running(running), "", now);
    return Answer.planned(result, state.step(now).orElseThrow(), Source.CACHED, running);
  }

  private static Answer answer(Limits limits, int planned, int running) {
    return answer(limits, State.NONE, plan(15, planned), running, 0);
  }

  private static Answer unplanned(Limits limits, int running, boolean demand) {
    Workload workload = Workload.running(running).with(Workload.Condition.HAS_DEMAND, demand);
    String failure = "optimizer unreachable";
    Result result = follower(limits).follow(State.NONE, workload, failure, Moment.of(START));
    return Answer.unplanned(result, failure, running);
  }

  @Test
  void beginsWithTheActionOfTheStepInForce() {
    Plan.Origin origin =
        new Plan.Origin("milp", "long", "", "", OptionalDouble.empty(), "Keeping 3 replicas: why");
    Plan plan = new Plan(List.of(3, 5), 15, false, false, Optional.empty(), origin);

    assertThat(answer(WIDE, State.NONE, plan, 3, 15).reason())
        .isEqualTo("Scaling 3 → 5: why | long; plan step 2 of 2 from milp");
  }

  @Test
  void saysWhichStepOfWhosePlanAndWhy() {
    Answer answer = answer(WIDE, State.NONE, plan(15, 3, 5, 7), 3, 15);

    assertThat(answer.reason()).isEqualTo("demand rises to 4.2; plan step 2 of 3 from milp");
    assertThat(answer.count()).isEqualTo(5);
    assertThat(answer.direction()).isEqualTo(Direction.UP);
    assertThat(answer.meta())
        .isEqualTo(
            Map.of(
                "source",
                "cached",
                "engine",
                "milp",
                "raw_count",
                5,
                "pending",
                2,
                "step",
                2,
                "steps",
                3,
                "drift_score",
                0.03,
                "regime",
                "diurnal",
                "decision_id",
                "01J-1"));
  }

  @Test
  void leavesOutOfTheMetaWhatIsNotKnown() {
    Plan bare = new Plan(List.of(4), 15, false, true, Optional.empty(), new Plan.Origin("", ""));

    Answer answer = answer(WIDE, State.NONE, bare, 4, 0);

    assertThat(answer.reason()).isEqualTo("plan step 1 of 1 (the optimizer's fallback)");
    assertThat(answer.meta())
        .containsOnlyKeys("source", "raw_count", "step", "steps", "optimizer_fallback");
  }

  @Test
  void namesTheLimitThatCorrectedTheCountAndKeepsTheRawOne() {
    Answer raised = answer(new Limits(4, 10), 2, 3);
    Answer lowered = answer(new Limits(0, 10), 12, 3);

    assertThat(raised.count()).isEqualTo(4);
    assertThat(raised.reason()).contains("; raised to min 4; plan step");
    assertThat(raised.meta()).containsEntry("corrected_by", "min").containsEntry("raw_count", 2);
    assertThat(lowered.count()).isEqualTo(10);
    assertThat(lowered.reason()).contains("; lowered to max 10; plan step");
    assertThat(lowered.meta()).containsEntry("corrected_by", "max").containsEntry("raw_count", 12);
  }

  @ParameterizedTest
  @CsvSource({"3,3,NONE", "3,4,UP", "3,2,DOWN", "0,0,NONE", "0,1,UP", "1,0,DOWN"})
  void hasTheDirectionFromTheCurrentCount(int current, int planned, Direction direction) {
    Answer answer = answer(WIDE, planned, current);

    assertThat(answer.direction()).isEqualTo(direction);
    assertThat(answer.count()).isEqualTo(planned);
  }

  @Test
  void saysWhyItHolds() {
    Answer answer = unplanned(WIDE, 3, true);

    assertThat(answer.reason()).isEqualTo("optimizer unreachable, holding 3");
    assertThat(answer.direction()).isEqualTo(Direction.NONE);
    assertThat(answer.meta())
        .isEqualTo(
            Map.of("source", "fallback", "raw_count", 3, "failure", "optimizer unreachable"));
  }

  @Test
  void saysWhatIsHeldUntilWhenAndWhatThen() {
    Limits limits = new Limits(1, 9);
    State steady = follower(limits).resume(10, true, Moment.of(START));

    assertThat(answer(limits, steady, plan(600, 7), 10, 60).meta())
        .containsEntry("raw_count", 7)
        .containsEntry("target", 7)
        .containsEntry("corrected_by", "scale_down_stabilization, max")
        .containsEntry("stabilization_ends", "2026-01-01T12:05:00Z");
    assertThat(answer(limits, steady, plan(600, 9), 10, 60).meta())
        .containsEntry("corrected_by", "scale_down_tolerance_percent, max")
        .doesNotContainKey("stabilization_ends");
  }

  @Test
  void leavesTheCurrentCountAloneWhenThereIsNothingToGoBy() {
    Answer answer = Answer.noChange(7, "no samples from the check's query");

    assertThat(answer.count()).isEqualTo(7);
    assertThat(answer.direction()).isEqualTo(Direction.NONE);
    assertThat(answer.reason()).isEqualTo("no samples from the check's query, no change from 7");
  }

  @Test
  void neverHasANegativeCount() {
    assertThatThrownBy(() -> Answer.noChange(-1, "x")).hasMessageContaining("was -1");
  }

  @Test
  void seesDemandInAnyFiniteSampleAboveZero() {
    assertThat(demandPresent(0, 0, 0.001)).isTrue();
    assertThat(demandPresent(0, -1, 0)).isFalse();
    assertThat(demandPresent(Double.NaN, Double.POSITIVE_INFINITY)).isFalse();
    assertThat(demandPresent(Double.NaN, 1e300)).isTrue();
    assertThat(demandPresent()).isFalse();
  }

  private static boolean demandPresent(double... values) {
    return new Evaluation(check("load"), Map.of(), samples(values), 0).demandPresent();
  }

  @Test
  void replicasAreNeverNegative() {
    assertThatThrownBy(() -> new Replicas(-1, 0)).hasMessageContaining("running -1");
    assertThatThrownBy(() -> new Replicas(0, -1)).hasMessageContaining("pending -1");
  }

  static Stream<Arguments> fallbackCases() {
    return StreamSupport.stream(
            Contract.json("fallback-cases.json").getAsJsonArray().spliterator(), false)
        .map(JsonElement::getAsJsonObject)
        .map(row -> Arguments.of(row.get("name").getAsString(), row));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("fallbackCases")
  void fallsBackAsTheOptimizerDoesButRemovesNothing(String name, JsonObject row) {
    int current = row.get("current").getAsInt();
    Limits limits = Limits.of(row.get("min").getAsInt(), row.get("max").getAsInt());

    Answer answer = unplanned(limits, current, row.get("demand_present").getAsBoolean());

    int count = Math.max(current, row.get("count").getAsInt());
    assertThat(answer.count()).isEqualTo(count);
    assertThat(answer.direction()).isEqualTo(Direction.between(current, count));
  }
}
