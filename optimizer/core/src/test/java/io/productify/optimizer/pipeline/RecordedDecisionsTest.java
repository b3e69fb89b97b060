package io.productify.optimizer.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.load.PluginSamples;
import io.productify.optimizer.pipeline.Decision.Direction;
import io.productify.optimizer.pipeline.Decision.Mode;
import io.productify.optimizer.plan.engine.Engine;
import io.productify.optimizer.plan.engine.EngineRegistry.EngineRoute;
import io.productify.optimizer.plan.engine.FakeEngine;
import io.productify.optimizer.plan.engine.Hold;
import io.productify.optimizer.plan.engine.exact.ExactEngine;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.DecisionStamp;
import io.productify.optimizer.plan.request.OverloadedException;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.request.PlanRequest.Check;
import io.productify.optimizer.plan.request.Stage;
import io.productify.optimizer.state.ApplicationRegistry;
import io.productify.optimizer.state.StateRecord;
import io.productify.optimizer.time.VirtualScheduler;
import io.productify.optimizer.view.decisions.DecisionRecorder;
import io.productify.optimizer.view.decisions.LogQueue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** What the decision log is told of each request. */
class RecordedDecisionsTest {

  private static final Limits ONE_TO_TWENTY = new Limits(1, 20);

  private final Queue queue = new Queue();
  private final List<Engine> engines = List.of(new ExactEngine(), new Hold());
  private final List<StateRecord> saved = new ArrayList<>();
  private final ApplicationRegistry states =
      new ApplicationRegistry(10, (record, since) -> saved.add(record));
  private final DecisionRecorder recorder = new DecisionRecorder(queue, states);

  private static final class Queue implements LogQueue {
    private final List<DecisionSummary> decisions = new ArrayList<>();
    private final List<ShadowPlan> shadows = new ArrayList<>();

    @Override
    public void add(DecisionSummary decision) {
      decisions.add(decision);
    }

    @Override
    public void add(ShadowPlan answer) {
      shadows.add(answer);
    }

    private DecisionSummary last() {
      return decisions.get(decisions.size() - 1);
    }
  }

  private PlanningDispatcher dispatcher(Mode mode, List<Engine> offered) {
    Committer committer = new Committer(mode, recorder, states);
    return Pipelines.dispatcher(Pipelines.deciders(offered, offered.get(0), committer));
  }

  private Decision answer(Mode mode, PlanRequest request) {
    return dispatcher(mode, engines).answer(request).toCompletableFuture().join();
  }

  /** 250 requests a second need three replicas, and two go in a step. */
  @Test
  void anAnswerIsARowWithEverythingItRestsOn() {
    Decision answer = answer(Mode.SERVE, Pipelines.request(9, ONE_TO_TWENTY));
    DecisionSummary row = queue.last();
    assertThat(row.stamp()).isEqualTo(new DecisionStamp("id", Pipelines.NOW));
    assertThat(row.target().app()).isEqualTo("shop");
    assertThat(row.check())
        .isEqualTo(new Check("check", "prometheus", new PluginSamples("", List.of())));
    assertThat(row.counts().current()).isEqualTo(9);
    assertThat(row.desired().get(0)).isEqualTo(7);
    assertThat(row.direction()).isEqualTo(Direction.DOWN);
    DecisionSummary.Answer served = row.answer().orElseThrow();
    assertThat(served.planned()).containsExactly(7, 5, 3, 3);
    assertThat(served.wholePlan()).startsWith(9, 7, 5, 3).hasSizeGreaterThan(40);
    assertThat(served.stepSeconds()).isEqualTo(15);
    assertThat(served.fallback()).isFalse();
    assertThat(row.reason()).isEqualTo(answer.reason());
    assertThat(row.error().map(ErrorCode::label)).isEmpty();
    assertThat(row.method().route())
        .isEqualTo(new EngineRoute("exact", EngineRoute.Origin.CONFIGURATION));
    assertThat(row.method().parametersHash()).matches("[0-9a-f]{16}");
    assertThat(row.method().stageMillis()).containsKeys(Stage.METRICS, Stage.SOLVE);
    DecisionSummary.Load load = row.load().orElseThrow();
    assertThat(load.observed()).isEqualTo(250);
    assertThat(load.expected()).isEqualTo(250);
    assertThat(load.capacity()).isPositive();
  }

  @Test
  void observeModeRecordsThePlanAndThatTheCurrentCountWasAnswered() {
    answer(Mode.OBSERVE, Pipelines.request(9, ONE_TO_TWENTY));
    DecisionSummary row = queue.last();
    assertThat(row.desired().get(0)).isEqualTo(9);
    assertThat(row.direction()).isEqualTo(Direction.DOWN);
    assertThat(row.answer().orElseThrow().planned()).containsExactly(7, 5, 3, 3);
    assertThat(row.method().mode()).isEqualTo(Mode.OBSERVE);
    assertThat(row.reason()).startsWith("observe mode: would have set 7; ");
  }

  @Test
  void noChangeIsARowToo() {
    answer(Mode.SERVE, Pipelines.request(3, ONE_TO_TWENTY));
    assertThat(queue.last().direction()).isEqualTo(Direction.NONE);
    assertThat(queue.last().desired().get(0)).isEqualTo(3);
  }

  @Test
  void theNextRowKnowsWhatWasAskedForBeforeAndOnlyAChangeIsRemembered() {
    answer(Mode.SERVE, Pipelines.request(9, ONE_TO_TWENTY));
    assertThat(queue.last().askedBefore()).isEqualTo(OptionalInt.empty());
    answer(Mode.SERVE, Pipelines.request(9, ONE_TO_TWENTY));
    assertThat(queue.last().askedBefore()).hasValue(7);
    answer(Mode.SERVE, Pipelines.request(3, ONE_TO_TWENTY));
    assertThat(queue.last().askedBefore()).hasValue(7);
    assertThat(saved)
        .filteredOn(StateRecord.AskedCount.class::isInstance)
        .extracting(fact -> ((StateRecord.AskedCount) fact).count())
        .containsExactly(7, 3);
  }

  @Test
  void otherParametersHaveAnotherHashAndEqualOnesTheSame() {
    answer(Mode.SERVE, Pipelines.request(9, ONE_TO_TWENTY));
    String hash = queue.last().method().parametersHash();
    answer(Mode.SERVE, Pipelines.request(4, ONE_TO_TWENTY));
    assertThat(queue.last().method().parametersHash()).isEqualTo(hash);
    PlanRequest.Options faster =
        new PlanRequest.Options(60, Optional.empty(), Map.of(Parameter.MAX_SCALE_UP, 9));
    answer(Mode.SERVE, Pipelines.request(4, ONE_TO_TWENTY, faster));
    assertThat(queue.last().method().parametersHash()).isNotEqualTo(hash);
  }

  @Test
  void aRequestThatFoundNoMetricsIsARowThatScaledNothing() {
    PlanningPipeline pipeline =
        Pipelines.pipeline(
            query ->
                CompletableFuture.failedFuture(
                    new MetricsUnavailableException(
                        "connection refused", List.of("pfy_total_requests"))),
            Pipelines.deciders(engines, engines.get(0), Pipelines.committer(Mode.SERVE, recorder)),
            Runnable::run);
    PlanningDispatcher dispatcher = dispatching(pipeline, 100);
    PlanRequest request = Pipelines.request(9, ONE_TO_TWENTY);
    assertThat(catchThrowable(() -> dispatcher.answer(request).toCompletableFuture().join()))
        .hasCauseInstanceOf(MetricsUnavailableException.class);
    DecisionSummary row = queue.last();
    assertThat(row.desired()).isEmpty();
    assertThat(row.direction()).isEqualTo(Direction.NONE);
    assertThat(row.error().map(ErrorCode::label)).hasValue("metrics_unavailable");
    assertThat(row.reason())
        .isEqualTo("metrics unavailable: connection refused (pfy_total_requests)");
    assertThat(row.method().route().engine()).isEqualTo("exact");
  }

  private static PlanningDispatcher dispatching(PlanningPipeline pipeline, int underWay) {
    return new PlanningDispatcher(
        pipeline,
        new PlanningDispatcher.Bounds(underWay, 3_600_000),
        new PlanningDispatcher.Clocks(
            () -> new DecisionStamp("id", Pipelines.NOW), new VirtualScheduler(Pipelines.NOW)),
        Runnable::run);
  }

  @Test
  void aRequestThatWasTurnedAwayIsARow() {
    PlanningPipeline pipeline =
        Pipelines.pipeline(
            query -> new CompletableFuture<>(),
            Pipelines.deciders(engines, engines.get(0), Pipelines.committer(Mode.SERVE, recorder)),
            Runnable::run);
    PlanningDispatcher dispatcher = dispatching(pipeline, 1);
    CompletableFuture<Decision> first =
        dispatcher.answer(Pipelines.request(9, ONE_TO_TWENTY)).toCompletableFuture();
    assertThat(catchThrowable(() -> dispatcher.answer(Pipelines.request(8, ONE_TO_TWENTY))))
        .isInstanceOf(OverloadedException.class);
    assertThat(first).isNotDone();
    assertThat(queue.last().counts().current()).isEqualTo(8);
    assertThat(queue.last().error().map(ErrorCode::label)).hasValue("overloaded");
  }

  @Test
  void whatIsInsideAFaultIsNotInTheLog() {
    recorder.failed(
        MadeDecisions.failed(
            Pipelines.request(9, ONE_TO_TWENTY),
            Pipelines.NOW,
            new IllegalStateException("secret inside")));
    assertThat(queue.last().error().map(ErrorCode::label)).hasValue("internal error");
    assertThat(queue.last().reason()).doesNotContain("secret");
  }

  @Test
  void aPlanThatTheFallbackPolicyMadeSaysSoAndHasNoWholePlan() {
    Engine broken = FakeEngine.throwing("broken", new IllegalStateException("broken"));
    dispatcher(Mode.SERVE, List.of(broken, new Hold()))
        .answer(Pipelines.request(9, ONE_TO_TWENTY))
        .toCompletableFuture()
        .join();
    DecisionSummary.Answer served = queue.last().answer().orElseThrow();
    assertThat(served.fallback()).isTrue();
    assertThat(served.planned()).containsOnly(9);
    assertThat(served.wholePlan()).isEmpty();
  }

  @Test
  void theShadowsPlanIsARowOfItsOwn() {
    ShadowPlan plan =
        new ShadowPlan(
            "id",
            Pipelines.request(9, ONE_TO_TWENTY).target(),
            "exact",
            ShadowPlan.Outcome.DROPPED,
            List.of(),
            "too many plans are waiting",
            0);
    recorder.shadowed(plan);
    assertThat(queue.shadows).containsExactly(plan);
  }
}
