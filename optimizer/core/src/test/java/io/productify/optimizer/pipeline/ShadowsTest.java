package io.productify.optimizer.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.load.Signal;
import io.productify.optimizer.load.SignalReading;
import io.productify.optimizer.pipeline.Decision.Mode;
import io.productify.optimizer.pipeline.nodes.NodeRule;
import io.productify.optimizer.pipeline.nodes.NodeShareEngine;
import io.productify.optimizer.plan.engine.Engine;
import io.productify.optimizer.plan.engine.Engine.Need;
import io.productify.optimizer.plan.engine.FakeEngine;
import io.productify.optimizer.plan.engine.Hold;
import io.productify.optimizer.plan.engine.Plan;
import io.productify.optimizer.plan.engine.PlanPrice;
import io.productify.optimizer.plan.engine.PlanProblem;
import io.productify.optimizer.plan.engine.PlanProblem.ClusterSignals;
import io.productify.optimizer.plan.engine.PlanProblem.NodeTarget;
import io.productify.optimizer.plan.engine.Proportional;
import io.productify.optimizer.plan.engine.Reactive;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.engine.reactive.ReactiveState;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.state.ApplicationRegistry;
import io.productify.optimizer.state.StateStore;
import io.productify.optimizer.testing.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Shadow engines through the dispatcher: what they do shows nowhere but at the listener. */
@Timeout(Await.LIMIT_SECONDS)
class ShadowsTest {

  private static final Limits ONE_TO_A_HUNDRED = new Limits(1, 100);
  private static final int QUEUE = 8;

  private final RecordingListener listener = new RecordingListener();
  private final CountDownLatch neverInTime = new CountDownLatch(1);
  private final ThreadPoolExecutor thread =
      new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new ArrayBlockingQueue<>(QUEUE));

  @AfterEach
  void end() {
    neverInTime.countDown();
    thread.shutdownNow();
  }

  private PlanningDispatcher dispatcher(Engine shadow, Executor executor) {
    Shadows shadows =
        new Shadows(List.of(new Shadows.Lane(shadow, executor)), listener, System::nanoTime);
    Engine served = new Proportional();
    return Pipelines.dispatcher(
        Pipelines.deciders(
            List.of(served, new Hold()),
            served,
            Pipelines.committer(Mode.SERVE, DecisionListener.all(List.of(listener, shadows)))));
  }

  private static Decision answer(PlanningDispatcher dispatcher, int current) {
    return answer(dispatcher, current, Optional.empty());
  }

  private static Decision answer(
      PlanningDispatcher dispatcher, int current, Optional<String> engine) {
    PlanRequest.Options options = new PlanRequest.Options(60, engine, Map.of());
    return dispatcher
        .answer(Pipelines.request(current, ONE_TO_A_HUNDRED, options))
        .toCompletableFuture()
        .join();
  }

  /** What the same service answers that has no shadow. */
  private static Decision unshadowed(int current) {
    Engine served = new Proportional();
    return answer(
        Pipelines.dispatcher(
            Pipelines.deciders(
                List.of(served), served, Pipelines.committer(Mode.SERVE, new RecordingListener()))),
        current);
  }

  private static void assertSame(Decision answer, Decision expected) {
    assertThat(answer.desired()).isEqualTo(expected.desired());
    assertThat(answer.reason()).isEqualTo(expected.reason());
    assertThat(answer.route()).isEqualTo(expected.route());
    assertThat(answer.plan().corrections()).isEmpty();
  }

  private static Plan plan(int... counts) {
    return new Plan(counts, Optional.empty(), Plan.Solution.NONE, List.of());
  }

  private static int[] constant(int steps, int count) {
    return IntStream.generate(() -> count).limit(steps).toArray();
  }

  @Test
  void aShadowsPlanIsToldBesideTheServedDecision() throws Exception {
    Engine shadow = FakeEngine.doing("shadow", problem -> plan(constant(problem.steps(), 4)));
    Decision answer = answer(dispatcher(shadow, thread), 3);
    ShadowPlan told = listener.shadows.take();
    assertThat(told.decisionId()).isEqualTo(answer.stamp().decisionId());
    assertThat(told.target().app()).isEqualTo("shop");
    assertThat(told.engine()).isEqualTo("shadow");
    assertThat(told.outcome()).isEqualTo(ShadowPlan.Outcome.PLANNED);
    assertThat(told.planned()).containsExactly(4, 4, 4, 4);
    assertThat(told.failure()).isEmpty();
    assertThat(told.millis()).isGreaterThanOrEqualTo(0);
    assertSame(answer, unshadowed(3));
  }

  private PlanningDispatcher dispatcher(Engine shadow, Shadows.SignalReader withSignals) {
    Shadows shadows =
        new Shadows(
            List.of(new Shadows.Lane(shadow, thread, withSignals)), listener, System::nanoTime);
    Engine served = new Proportional();
    return Pipelines.dispatcher(
        Pipelines.deciders(
            List.of(served),
            served,
            Pipelines.committer(Mode.SERVE, DecisionListener.all(List.of(listener, shadows)))));
  }

  private static ClusterSignals nodes(int count) {
    NodeRule.Share half = new NodeRule.Share(50, OptionalInt.empty(), OptionalInt.empty());
    return new ClusterSignals(
        Optional.empty(), Optional.of(new NodeTarget(half.desired(count), half.grounds(count))));
  }

  @Test
  void whatAShadowNeedsBesideTheLoadIsReadForItAloneAndAfterTheAnswer() throws Exception {
    CompletableFuture<ClusterSignals> read = new CompletableFuture<>();
    List<Set<Need>> needs = new CopyOnWriteArrayList<>();
    Shadows.SignalReader late =
        (request, wanted, now) -> {
          needs.add(wanted);
          return read;
        };
    Decision answer = answer(dispatcher(new NodeShareEngine(), late), 3);
    assertSame(answer, unshadowed(3));
    assertThat(listener.shadows).isEmpty();
    read.complete(nodes(13));
    ShadowPlan told = listener.shadows.take();
    assertThat(told.engine()).isEqualTo("node-share");
    assertThat(told.planned()).containsExactly(6, 6, 6, 6);
    assertThat(needs).containsExactly(Set.of(Need.NODES));
  }

  @Test
  void aShadowWhoseSensesFailHasFailedAndNobodyElse() throws Exception {
    Shadows.SignalReader broken =
        (request, wanted, now) -> {
          throw new IllegalStateException("broken");
        };
    assertSame(answer(dispatcher(new NodeShareEngine(), broken), 3), unshadowed(3));
    assertThat(listener.shadows.take().failure()).contains("nodes cannot be read");
  }

  @Test
  void moreThanSixtyFourReadsAtOnceAreDropped() throws Exception {
    Shadows.SignalReader never = (request, wanted, now) -> new CompletableFuture<>();
    PlanningDispatcher dispatcher = dispatcher(new NodeShareEngine(), never);
    for (int i = 0; i < 64; i++) {
      answer(dispatcher, 3);
      // Each is begun before the next: the queue of the lane is short.
      thread.submit(() -> {}).get();
    }
    assertThat(listener.shadows).isEmpty();
    answer(dispatcher, 3);
    assertThat(listener.shadows.take().outcome()).isEqualTo(ShadowPlan.Outcome.DROPPED);
  }

  @Test
  void aShadowThatGoesBySignalsRemembersApartFromTheOneThatAnswers() throws Exception {
    Map<Signal, SignalReading.Sample> hot =
        Map.of(Signal.MAX_CPU, new SignalReading.Sample(99, Pipelines.NOW.getEpochSecond()));
    ApplicationRegistry states = new ApplicationRegistry(10, StateStore.NONE);
    SignalCollector signals =
        Pipelines.signals(
            (target, now) -> CompletableFuture.completedStage(new SignalReading(hot)));
    PlanningDispatcher dispatcher =
        dispatcher(new Reactive(), signals.forShadow("reactive", states));
    for (int i = 0; i < 2; i++) {
      answer(dispatcher, 3);
      // Three more each time: nobody acted on the first plan, so that no cooldown has begun.
      assertThat(listener.shadows.take().planned()).containsExactly(6, 6, 6, 6);
    }
    PlanRequest request = Pipelines.request(3, ONE_TO_A_HUNDRED);
    assertThat(
            states
                .load(request.target(), Pipelines.NOW, Duration.ZERO, true)
                .toCompletableFuture()
                .join()
                .reactive())
        .isEqualTo(ReactiveState.NEW);
  }

  @Test
  void aShadowSeesTheProblemThatWasServed() throws Exception {
    Proportional same = new Proportional();
    Engine shadow = FakeEngine.doing("shadow", same::plan);
    Decision answer = answer(dispatcher(shadow, thread), 3);
    ShadowPlan result = listener.shadows.take();
    assertThat(result.planned()).isEqualTo(Arrays.stream(answer.desired()).boxed().toList());
  }

  @Test
  void aShadowsPlanPassesRampAndLimitsAsAServedOneDoes() throws Exception {
    Engine shadow = FakeEngine.doing("shadow", problem -> plan(constant(problem.steps(), 90)));
    answer(dispatcher(shadow, thread), 3);
    assertThat(listener.shadows.take().planned()).containsExactly(8, 13, 18, 23);
  }

  static Stream<Arguments> badEngines() {
    PlanPrice noPrice = new PlanPrice(Double.NaN, 0, 0, 0, 0, 0, 0, 0);
    return Stream.of(
        breaking("an exception", problem -> thrown(new IllegalStateException("inside"))),
        breaking("a real stack overflow", ShadowsTest::overflowing),
        breaking(
            "an error of the virtual machine", problem -> thrown(new OutOfMemoryError("told"))),
        breaking("an error of its own", problem -> thrown(new Error("its own"))),
        bad("null", problem -> null),
        breaking("a plan without counts", problem -> FakeEngine.planWithoutCounts()),
        bad("no count", problem -> plan()),
        bad("a negative count", problem -> plan(constant(problem.steps(), -1))),
        bad("a plan too short", problem -> plan(3, 3)),
        bad("a plan too long", problem -> plan(constant(problem.steps() + 1, 3))),
        bad(
            "a price that is none",
            problem ->
                new Plan(
                    constant(problem.steps(), 3),
                    Optional.of(noPrice),
                    Plan.Solution.NONE,
                    List.of())));
  }

  private static Arguments bad(String what, Function<PlanProblem, Plan> behaviour) {
    return Arguments.of(what, behaviour, 0);
  }

  private static Arguments breaking(String what, Function<PlanProblem, Plan> behaviour) {
    return Arguments.of(what, behaviour, 1);
  }

  private static Plan thrown(Throwable thrown) {
    if (thrown instanceof Error error) {
      throw error;
    }
    throw (RuntimeException) thrown;
  }

  @SuppressWarnings("InfiniteRecursion")
  private static Plan overflowing(PlanProblem problem) {
    return overflowing(problem);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("badEngines")
  void whateverABadShadowDoesTheAnswersAreTheSameAndItIsAskedAgain(
      String what, Function<PlanProblem, Plan> behaviour, int faultsEachTime) throws Exception {
    PlanningDispatcher dispatcher = dispatcher(FakeEngine.doing("bad", behaviour), thread);
    for (int current : new int[] {3, 4}) {
      assertSame(answer(dispatcher, current), unshadowed(current));
      ShadowPlan result = listener.shadows.take();
      assertThat(result.outcome()).isEqualTo(ShadowPlan.Outcome.FAILED);
      assertThat(result.failure()).startsWith("engine bad failed").doesNotContain("inside");
      assertThat(result.planned()).isEmpty();
    }
    assertThat(listener.faults)
        .hasSize(2 * faultsEachTime)
        .allSatisfy(fault -> assertThat(fault.engine()).isEqualTo("bad"));
  }

  @Test
  void aShadowThatWritesIntoItsProblemChangesNoExplanation() {
    List<PlanProblem> written = new ArrayList<>();
    Engine scribbling =
        FakeEngine.doing(
            "scribbling",
            problem -> {
              written.add(problem);
              Arrays.fill(problem.workload().demand(), -1);
              for (double[] step : problem.workload().coverage()) {
                Arrays.fill(step, -1);
              }
              return plan();
            });
    Decision answer = answer(dispatcher(scribbling, Runnable::run), 3);
    assertThat(written).hasSize(1);
    assertThat(answer.loadProblem().orElseThrow().workload().demand())
        .isEqualTo(unshadowed(3).loadProblem().orElseThrow().workload().demand());
  }

  @Test
  void whileAShadowHangsEveryRequestIsAnsweredAndWhatItCannotTakeIsDropped() {
    Engine hanging =
        FakeEngine.doing(
            "hanging",
            problem -> {
              awaitQuietly(neverInTime);
              return plan();
            });
    PlanningDispatcher dispatcher = dispatcher(hanging, thread);
    List<Decision> answers = new ArrayList<>();
    for (int current = 1; current <= 50; current++) {
      answers.add(answer(dispatcher, current));
    }
    assertThat(neverInTime.getCount()).as("it still hangs").isEqualTo(1);
    for (int i = 0; i < 50; i++) {
      assertSame(answers.get(i), unshadowed(i + 1));
    }
    // One is being planned and QUEUE are waiting.
    assertThat(listener.shadows)
        .hasSize(50 - 1 - QUEUE)
        .allSatisfy(shadow -> assertThat(shadow.outcome()).isEqualTo(ShadowPlan.Outcome.DROPPED));
    assertThat(dispatcher.underWay()).isZero();
  }

  private static void awaitQuietly(CountDownLatch latch) {
    boolean interrupted = false;
    while (latch.getCount() > 0) {
      try {
        latch.await();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  @Test
  void theEngineThatAnsweredIsNotItsOwnShadow() {
    Engine shadow = new Hold();
    PlanningDispatcher dispatcher = dispatcher(shadow, Runnable::run);
    answer(dispatcher, 3, Optional.of("proportional"));
    assertThat(listener.shadows).hasSize(1);
    PlanningDispatcher itself = dispatcher(new Proportional(), Runnable::run);
    answer(itself, 3);
    assertThat(listener.shadows).hasSize(1);
  }

  @Test
  void aRequestThatWasNotPlannedFromLoadHasNoShadow() {
    PlanningDispatcher dispatcher =
        dispatcher(FakeEngine.answering("shadow", plan(3)), Runnable::run);
    answer(dispatcher, 3, Optional.of("hold"));
    assertThat(listener.answers).hasSize(1);
    assertThat(listener.shadows).isEmpty();
  }

  @Test
  void theAnswerIsRecordedBeforeTheShadowIsAsked() {
    List<Integer> answersSeen = new ArrayList<>();
    Engine shadow =
        FakeEngine.doing(
            "shadow",
            problem -> {
              answersSeen.add(listener.answers.size());
              return plan();
            });
    answer(dispatcher(shadow, Runnable::run), 3);
    assertThat(answersSeen).containsExactly(1);
  }
}
