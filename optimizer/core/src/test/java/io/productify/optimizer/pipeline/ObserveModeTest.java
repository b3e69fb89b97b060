package io.productify.optimizer.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.pipeline.Decision.Mode;
import io.productify.optimizer.plan.engine.Engine;
import io.productify.optimizer.plan.engine.FakeEngine;
import io.productify.optimizer.plan.engine.Hold;
import io.productify.optimizer.plan.engine.exact.ExactEngine;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.DecisionStamp;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.request.Stage;
import io.productify.optimizer.time.VirtualScheduler;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ObserveModeTest {

  private static final Limits ONE_TO_TWENTY = new Limits(1, 20);

  private final RecordingListener listener = new RecordingListener();

  private Decision answer(Mode mode, Engine engine, PlanRequest request) {
    Committer committer = Pipelines.committer(mode, listener);
    return Pipelines.dispatcher(Pipelines.deciders(List.of(engine, new Hold()), engine, committer))
        .answer(request)
        .toCompletableFuture()
        .join();
  }

  /** 250 requests a second need three replicas, and two go in a step. */
  @Test
  void answersTheCurrentCountAtEveryStepAndSaysWhatItWouldHaveBeen() {
    Engine exact = new ExactEngine();
    PlanRequest request = Pipelines.request(9, ONE_TO_TWENTY);
    Decision served = answer(Mode.SERVE, exact, request);
    Decision observed = answer(Mode.OBSERVE, exact, request);
    assertThat(served.desired()).containsExactly(7, 5, 3, 3);
    assertThat(observed.desired()).containsExactly(9, 9, 9, 9);
    assertThat(observed.reason())
        .isEqualTo(
            "observe mode: would have set 7; "
                + served.reason()
                + "; further steps would lead to 3");
    assertThat(observed.price()).isEqualTo(served.price());
    assertThat(observed.fallback()).isFalse();
    assertThat(observed.noChange()).as("nobody's change is undone").isTrue();
    assertThat(served.noChange()).isFalse();
    assertThat(observed.route()).isEqualTo(served.route());
  }

  @Test
  void theExplanationKeepsWhatWasPlannedAndInServeModeThatIsTheAnswer() {
    Engine exact = new ExactEngine();
    PlanRequest request = Pipelines.request(9, ONE_TO_TWENTY);
    Decision served = answer(Mode.SERVE, exact, request);
    Decision observed = answer(Mode.OBSERVE, exact, request);
    assertThat(observed.plan().desired()).containsExactly(7, 5, 3, 3);
    assertThat(observed.plan().wholePlan()).isEqualTo(served.plan().wholePlan());
    assertThat(served.plan().desired()).isEqualTo(served.desired());
  }

  @Test
  void whatIsRecordedIsWhatWasAnswered() {
    Decision observed =
        answer(Mode.OBSERVE, new ExactEngine(), Pipelines.request(9, ONE_TO_TWENTY));
    assertThat(listener.answers).containsExactly(observed);
  }

  /** A count outside the limits is not observe mode's to mend. */
  @Test
  void theCurrentCountIsNotBroughtWithinTheLimits() {
    assertThat(
            answer(Mode.OBSERVE, new ExactEngine(), Pipelines.request(30, ONE_TO_TWENTY)).desired())
        .containsExactly(30, 30, 30, 30);
  }

  @Test
  void theFallbackPolicysAnswerIsObservedTooAndIsNoFallbackOutside() {
    PlanRequest fromNothing = Pipelines.request(0, ONE_TO_TWENTY);
    Decision observed = answer(Mode.OBSERVE, FakeEngine.failing("milp"), fromNothing);
    assertThat(observed.desired()).containsExactly(0, 0, 0, 0);
    assertThat(observed.fallback()).isFalse();
    assertThat(observed.reason())
        .startsWith("observe mode: would have set 1; ")
        .endsWith("out of time; holding 1; further steps would lead to 3");
    assertThat(observed.plan().fallback()).as("inside it is").isTrue();
  }

  @Test
  void aLateAnswerIsObservedToo() {
    Committer committer = Pipelines.committer(Mode.OBSERVE, listener);
    Engine hold = new Hold();
    VirtualScheduler time = new VirtualScheduler(Pipelines.NOW);
    Engine needy = FakeEngine.failing("milp");
    PlanningDispatcher dispatcher =
        new PlanningDispatcher(
            Pipelines.pipeline(
                query -> new CompletableFuture<>(),
                Pipelines.deciders(List.of(needy), hold, committer),
                Runnable::run),
            new PlanningDispatcher.Bounds(10, 20),
            new PlanningDispatcher.Clocks(() -> new DecisionStamp("id", Pipelines.NOW), time),
            Runnable::run);
    Decision late = time.await(dispatcher.answer(Pipelines.request(30, ONE_TO_TWENTY)));
    assertThat(late.desired()).containsExactly(30, 30, 30, 30);
    assertThat(late.fallback()).isFalse();
    assertThat(late.reason())
        .isEqualTo(
            "observe mode: would have set 20; "
                + "the metrics stage was late (limit 20 ms), holding 20");
    assertThat(listener.times)
        .as("a stage that never ends is timed all the same")
        .singleElement()
        .satisfies(times -> assertThat(times.get(Stage.METRICS)).isPositive());
  }

  @Test
  void anEngineThatReadsNoLoadIsObservedToo() {
    PlanRequest.Options byHold = new PlanRequest.Options(60, Optional.of("hold"), Map.of());
    Decision observed =
        answer(Mode.OBSERVE, new ExactEngine(), Pipelines.request(30, ONE_TO_TWENTY, byHold));
    assertThat(observed.desired()).containsExactly(30, 30, 30, 30);
    assertThat(observed.reason())
        .startsWith("observe mode: would have set 20; scaling is on hold at 30");
  }
}
