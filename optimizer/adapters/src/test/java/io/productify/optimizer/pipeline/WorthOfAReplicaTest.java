package io.productify.optimizer.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.adapters.milp.UnaidedMilp;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.plan.engine.Engine;
import io.productify.optimizer.plan.engine.Plan;
import io.productify.optimizer.plan.engine.exact.ExactEngine;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.plan.request.PlanRequest;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A replica that costs more than the load it serves is needed all the same. It costs 1.125; what it
 * serves is worth as much at a capacity of 1.125 / 200 = 0.005625.
 */
class WorthOfAReplicaTest {

  private static final Limits UP_TO_20 = new Limits(1, 20);

  static Stream<Engine> engines() {
    return Stream.of(UnaidedMilp.engine(), new ExactEngine());
  }

  private static Decision plan(Engine engine, MetricsWindow load, Map<Parameter, Object> more) {
    Map<Parameter, Object> overrides = new HashMap<>(more);
    overrides.putIfAbsent(Parameter.CAPACITY_PER_REPLICA, 0.005);
    return Pipelines.plan(
        Pipelines.pipeline(Pipelines.source(load), List.of(engine), Runnable::run),
        Pipelines.request(12, UP_TO_20, new PlanRequest.Options(60, Optional.empty(), overrides)));
  }

  private static List<Plan.Note.Kind> notes(Decision answer) {
    return answer.plan().notes().stream().map(Plan.Note::kind).toList();
  }

  /** 12 requests a second are a demand of 0.06: 12 replicas. */
  @ParameterizedTest
  @MethodSource("engines")
  void aFullLoadIsServedByReplicasThatCostMoreThanItIsWorth(Engine engine) {
    Decision answer = plan(engine, Pipelines.window(12), Map.of());
    assertThat(answer.desired()).containsOnly(12);
    assertThat(notes(answer)).containsExactly(Plan.Note.Kind.PRICES_RAISED);
    assertThat(answer.reason()).contains("capacity_per_replica");
  }

  @ParameterizedTest
  @MethodSource("engines")
  void aBudgetIsSpentOnThem(Engine engine) {
    Decision answer =
        plan(engine, Pipelines.window(12), Map.of(Parameter.COST_BUDGET_PER_HOUR, 13 * 1.125));
    assertThat(answer.desired()).containsOnly(12);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({"0.00562, true", "0.00563, false"})
  void theExplanationHasThePricesInForce(double capacity, boolean raised) {
    Decision answer =
        plan(
            new ExactEngine(),
            Pipelines.window(12),
            Map.of(Parameter.CAPACITY_PER_REPLICA, capacity));
    assertThat(answer.parameters().inForce())
        .hasEntrySatisfying(
            Parameter.SLA_HARD,
            inForce -> assertThat((double) inForce.value() > 200).isEqualTo(raised));
    assertThat(notes(answer).contains(Plan.Note.Kind.PRICES_RAISED)).isEqualTo(raised);
  }

  /** Over five steps, waiting costs less than serving; a replica for requests would pay. */
  @Test
  void aQueueIsServedThoughThePlanIsShort() {
    MetricsWindow load = Pipelines.window(0);
    double[] waiting = new double[load.grid().length()];
    Arrays.fill(waiting, 100);
    Decision answer =
        plan(
            UnaidedMilp.engine(),
            load.with(Series.QUEUE_WAITING, waiting),
            Map.of(
                Parameter.CAPACITY_PER_REPLICA,
                0.01,
                Parameter.TWO_STREAM,
                true,
                Parameter.PLAN_LOOKAHEAD_SECONDS,
                0));
    assertThat(Arrays.stream(answer.desired()).min().orElseThrow()).isGreaterThan(12);
  }
}
