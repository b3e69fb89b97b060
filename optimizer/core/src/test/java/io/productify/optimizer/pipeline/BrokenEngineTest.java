package io.productify.optimizer.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.pipeline.Decision.Mode;
import io.productify.optimizer.plan.engine.Engine;
import io.productify.optimizer.plan.engine.FakeEngine;
import io.productify.optimizer.plan.engine.Plan;
import io.productify.optimizer.plan.engine.PlanProblem;
import io.productify.optimizer.plan.engine.exact.ExactEngine;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.safety.SafePlan.EngineFault;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * An engine that is asked for an answer and breaks: through the dispatcher, with milp beside it.
 */
class BrokenEngineTest {

  private static final Limits ONE_TO_TWENTY = new Limits(1, 20);

  private final IllegalStateException bug = bug();
  private final Engine milp = FakeEngine.doing("milp", new ExactEngine()::plan);
  private final RecordingListener listener = new RecordingListener();

  private static IllegalStateException bug() {
    return new IllegalStateException("password=secret at Foo.java:12");
  }

  private Decision answer(Engine engine, int current) {
    return Pipelines.dispatcher(
            Pipelines.deciders(List.of(engine), milp, Pipelines.committer(Mode.SERVE, listener)))
        .answer(Pipelines.request(current, ONE_TO_TWENTY))
        .toCompletableFuture()
        .join();
  }

  private static Plan plan(int... counts) {
    return new Plan(counts, Optional.empty(), Plan.Solution.NONE, List.of());
  }

  static List<Arguments> badEngines() {
    return List.of(
        bad(
            "throws",
            problem -> {
              throw bug();
            }),
        bad("answers null", problem -> null),
        bad("answers without counts", problem -> FakeEngine.planWithoutCounts()),
        bad("answers nothing", problem -> plan()),
        bad("answers too little", problem -> plan(3)),
        bad("answers too much", problem -> plan(new int[problem.steps() + 1])),
        bad("answers what is no count", problem -> plan(new int[] {3, 3, -3, 3, 3})));
  }

  private static Arguments bad(String what, Function<PlanProblem, Plan> behaviour) {
    return Arguments.of(what, behaviour);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("badEngines")
  void milpAnswersForItAndTheReasonNamesIt(String what, Function<PlanProblem, Plan> behaviour) {
    Decision answer = answer(FakeEngine.doing("wild", behaviour), 3);
    assertThat(answer.desired()).isEqualTo(answer(milp, 3).desired());
    assertThat(answer.fallback()).isTrue();
    assertThat(answer.price()).as("milp's").isPresent();
    assertThat(answer.reason())
        .contains("; engine wild failed")
        .doesNotContain("secret")
        .doesNotContain("Exception");
  }

  @Test
  void theBugIsToldTheListenerOnce() {
    answer(FakeEngine.throwing("wild", bug), 3);
    assertThat(listener.faults).containsExactly(new EngineFault("wild", bug));
  }

  @Test
  void whenMilpBreaksItselfTheFallbackPolicyAnswers() {
    Engine broken = FakeEngine.throwing("milp", bug);
    Decision answer =
        Pipelines.dispatcher(
                Pipelines.deciders(
                    List.of(broken), broken, Pipelines.committer(Mode.SERVE, listener)))
            .answer(Pipelines.request(3, ONE_TO_TWENTY))
            .toCompletableFuture()
            .join();
    assertThat(answer.desired()).containsExactly(3, 3, 3, 3);
    assertThat(answer.fallback()).isTrue();
    assertThat(answer.reason()).endsWith("; engine milp failed; holding 3");
    assertThat(listener.faults).hasSize(1);
  }

  /** A rescue plan from a load that nobody read would be a plan for no load. */
  @Test
  void anEngineThatReadsNoLoadIsNotReplacedByAPlanForNoLoad() {
    Decision answer = answer(FakeEngine.throwing("share", bug).withoutLoad(), 7);
    assertThat(answer.desired()).containsExactly(7, 7, 7, 7);
    assertThat(answer.fallback()).isTrue();
    assertThat(answer.reason()).contains("engine share failed");
    assertThat(listener.faults).containsExactly(new EngineFault("share", bug));
  }
}
