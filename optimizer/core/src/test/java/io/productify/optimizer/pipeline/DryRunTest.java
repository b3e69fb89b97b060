package io.productify.optimizer.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.pipeline.Decision.Mode;
import io.productify.optimizer.plan.engine.Hold;
import io.productify.optimizer.plan.engine.Proportional;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.DecisionStamp;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.time.VirtualScheduler;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;

/** A dry run is answered like any other request and leaves no trace. */
class DryRunTest {

  private static final Limits LIMITS = new Limits(1, 100);
  private static final PlanRequest REQUEST = Pipelines.request(3, LIMITS);

  private final RecordingListener told = new RecordingListener();
  private final Shadows shadows =
      new Shadows(List.of(new Shadows.Lane(new Hold(), Runnable::run)), told, () -> 0);

  @Test
  void isAnsweredLikeTheSameRequestThatIsFollowed() throws Exception {
    Decision followed = answer(Pipelines.source(Pipelines.window(900)), REQUEST);
    Decision tried = answer(Pipelines.source(Pipelines.window(900)), REQUEST.asDryRun());
    assertThat(tried.desired()).isEqualTo(followed.desired());
    assertThat(tried.reason()).isEqualTo(followed.reason());
  }

  @Test
  void isToldToNobodyAndPlannedByNoShadow() throws Exception {
    answer(Pipelines.source(Pipelines.window(900)), REQUEST.asDryRun());
    assertThat(told.answers).isEmpty();
    assertThat(told.shadows).isEmpty();
  }

  @Test
  void aRequestThatIsFollowedIsToldAndPlannedByTheShadow() throws Exception {
    answer(Pipelines.source(Pipelines.window(900)), REQUEST);
    assertThat(told.answers).hasSize(1);
    assertThat(told.shadows).hasSize(1);
  }

  @Test
  void itsFailureIsToldToNobody() {
    MetricsSource down =
        query ->
            CompletableFuture.failedStage(new MetricsUnavailableException("down", List.of("s")));
    assertThatThrownBy(() -> answer(down, REQUEST.asDryRun()))
        .isInstanceOf(ExecutionException.class)
        .hasCauseInstanceOf(MetricsUnavailableException.class);
    assertThat(told.failures).isEmpty();
  }

  @Test
  void sharesNoAnswerWithARequestThatIsFollowed() {
    assertThat(REQUEST.asDryRun().withoutSamples()).isNotEqualTo(REQUEST.withoutSamples());
  }

  private Decision answer(MetricsSource source, PlanRequest request) throws Exception {
    Pipelines.Deciders deciders =
        Pipelines.deciders(
            List.of(new Proportional()),
            new Proportional(),
            Pipelines.committer(Mode.SERVE, DecisionListener.all(List.of(told, shadows))));
    PlanningDispatcher dispatcher =
        new PlanningDispatcher(
            Pipelines.pipeline(source, deciders, Runnable::run),
            new PlanningDispatcher.Bounds(10, 60_000),
            new PlanningDispatcher.Clocks(
                () -> new DecisionStamp("id", Pipelines.NOW), new VirtualScheduler(Pipelines.NOW)),
            Runnable::run);
    return dispatcher.answer(request).toCompletableFuture().get();
  }
}
