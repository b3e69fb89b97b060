package io.productify.optimizer.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.load.MetricsSource.MetricsReading;
import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.load.NotReadYetException;
import io.productify.optimizer.pipeline.Decision.Mode;
import io.productify.optimizer.plan.engine.Proportional;
import io.productify.optimizer.plan.engine.UnknownEngineException;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.DecisionStamp;
import io.productify.optimizer.plan.request.OverloadedException;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.time.VirtualScheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;

class PlanningDispatcherTest {

  private static final long LONG_ENOUGH_MILLIS = 60_000;
  private static final Limits LIMITS = new Limits(0, 20);

  /** A source that answers when the test says so. */
  private final List<CompletableFuture<MetricsReading>> reads = new ArrayList<>();

  private final MetricsSource source =
      query -> {
        CompletableFuture<MetricsReading> read = new CompletableFuture<>();
        reads.add(read);
        return read;
      };

  private final VirtualScheduler clock = new VirtualScheduler(Pipelines.NOW);
  private int decisions;

  @Test
  void equalRequestsThatOverlapShareOneAnswer() throws Exception {
    PlanningDispatcher dispatcher = dispatcher(10, LONG_ENOUGH_MILLIS);
    CompletionStage<Decision> first = dispatcher.answer(request(3));
    CompletionStage<Decision> second = dispatcher.answer(request(3));
    answerReads();
    assertThat(reads).hasSize(1);
    assertThat(id(second)).isEqualTo(id(first));
  }

  @Test
  void anApplicationThatIsNotReadYetKeepsItsCount() {
    CompletionStage<Decision> answer = dispatcher(10, LONG_ENOUGH_MILLIS).answer(request(5));
    reads.get(0).completeExceptionally(new NotReadYetException());

    assertThat(clock.await(answer).desired()).containsOnly(5);
    assertThat(clock.await(answer).reason())
        .startsWith("the load is not read yet")
        .endsWith("holding 5");
  }

  @Test
  void requestsThatDifferDoNotWaitForEachOther() throws Exception {
    PlanningDispatcher dispatcher = dispatcher(10, LONG_ENOUGH_MILLIS);
    dispatcher.answer(request(3));
    CompletionStage<Decision> other = dispatcher.answer(request(4));
    answer(reads.get(1));
    assertThat(other.toCompletableFuture().get().desired()[0]).isEqualTo(4 - 2);
  }

  @Test
  void aRequestAfterTheAnswerIsPlannedAfresh() throws Exception {
    PlanningDispatcher dispatcher = dispatcher(10, LONG_ENOUGH_MILLIS);
    CompletionStage<Decision> first = dispatcher.answer(request(3));
    answerReads();
    CompletionStage<Decision> second = dispatcher.answer(request(3));
    answerReads();
    assertThat(id(second)).isNotEqualTo(id(first));
  }

  @Test
  void theAnswerForACallerThatHungUpIsNotServedToALaterOne() throws Exception {
    PlanningDispatcher dispatcher = dispatcher(10, LONG_ENOUGH_MILLIS);
    dispatcher.answer(request(3)).toCompletableFuture().cancel(false);
    answerReads();

    CompletionStage<Decision> later = dispatcher.answer(request(3));
    answerReads();

    assertThat(reads).hasSize(2);
    assertThat(id(later)).isEqualTo("decision 1");
  }

  @Test
  void aCallerThatHangsUpLeavesTheAnswerToThoseWhoShareIt() throws Exception {
    PlanningDispatcher dispatcher = dispatcher(10, LONG_ENOUGH_MILLIS);
    CompletionStage<Decision> gone = dispatcher.answer(request(3));
    CompletionStage<Decision> waiting = dispatcher.answer(request(3));

    gone.toCompletableFuture().cancel(false);
    answerReads();

    assertThat(id(waiting)).isEqualTo("decision 0");
  }

  @Test
  void oneRequestMoreThanAllowedIsRefusedAndItsPlaceIsFreeAgainAfterwards() throws Exception {
    PlanningDispatcher dispatcher = dispatcher(2, LONG_ENOUGH_MILLIS);
    dispatcher.answer(request(1));
    CompletionStage<Decision> second = dispatcher.answer(request(2));
    assertThatThrownBy(() -> dispatcher.answer(request(3))).isInstanceOf(OverloadedException.class);
    answer(reads.get(1));
    second.toCompletableFuture().get();
    dispatcher.answer(request(3));
    assertThat(reads).hasSize(3);
  }

  @Test
  void aReadThatHangsIsAHoldThatNamesTheStageAndKeepsItsPlaceUntilItEnds() {
    VirtualScheduler time = new VirtualScheduler(Pipelines.NOW);
    PlanningDispatcher dispatcher =
        new PlanningDispatcher(
            Pipelines.pipeline(source),
            new PlanningDispatcher.Bounds(10, 20),
            new PlanningDispatcher.Clocks(() -> new DecisionStamp("id", Pipelines.NOW), time),
            Runnable::run);

    Decision answer = time.await(dispatcher.answer(request(5)));

    assertThat(answer.desired()).containsExactly(5, 5, 5, 5);
    assertThat(answer.fallback()).isTrue();
    assertThat(answer.reason()).isEqualTo("the metrics stage was late (limit 20 ms), holding 5");
    assertThat(dispatcher.underWay()).isOne();
    answerReads();
    assertThat(dispatcher.underWay()).isZero();
  }

  @Test
  void theTimeLimitBeginsWhenARequestArrives() {
    long twoMinutesAgo = clock.nanoTime() - 120_000_000_000L;

    Decision answer =
        clock.await(dispatcher(10, LONG_ENOUGH_MILLIS).answer(request(5), twoMinutesAgo));

    assertThat(clock.instant()).as("it waited no longer").isEqualTo(Pipelines.NOW);
    assertThat(answer.desired()).containsExactly(5, 5, 5, 5);
    assertThat(answer.fallback()).isTrue();
  }

  @Test
  void aRequestThatThePipelineFindsLateIsAHoldTooAndNoFailure() throws Exception {
    VirtualScheduler time = new VirtualScheduler(Pipelines.NOW);
    PlanningDispatcher dispatcher =
        new PlanningDispatcher(
            Pipelines.pipeline(query -> {
              time.spend(Duration.ofMinutes(1));
              return Pipelines.source(Pipelines.window(900)).read(query);
            }),
            new PlanningDispatcher.Bounds(10, 59_000),
            new PlanningDispatcher.Clocks(() -> new DecisionStamp("id", Pipelines.NOW), time),
            Runnable::run);
    Decision answer = dispatcher.answer(request(5)).toCompletableFuture().get();
    assertThat(answer.desired()).containsExactly(5, 5, 5, 5);
    assertThat(answer.fallback()).isTrue();
  }

  @Test
  void aPlanThatIsBeingCommittedWhenTheTimeIsUpIsTheOnlyAnswer() throws Exception {
    List<Decision> told = new ArrayList<>();
    DecisionListener slow =
        new DecisionListener() {
          @Override
          public void decided(Decision decision) {
            told.add(decision);
            clock.advanceTo(Pipelines.NOW.plusMillis(2 * LONG_ENOUGH_MILLIS));
          }
        };
    Pipelines.Deciders deciders =
        Pipelines.deciders(
            List.of(new Proportional()), new Proportional(), Pipelines.committer(Mode.SERVE, slow));
    CompletionStage<Decision> answer =
        new PlanningDispatcher(
                Pipelines.pipeline(source, deciders, Runnable::run),
                new PlanningDispatcher.Bounds(10, LONG_ENOUGH_MILLIS),
                new PlanningDispatcher.Clocks(() -> new DecisionStamp("id", Pipelines.NOW), clock),
                Runnable::run)
            .answer(request(3));

    answerReads();

    assertThat(told).containsExactly(answer.toCompletableFuture().get());
    assertThat(told.get(0).fallback()).isFalse();
  }

  @Test
  void aFailureReachesEveryoneWhoShares() {
    PlanningDispatcher dispatcher = dispatcher(10, LONG_ENOUGH_MILLIS);
    CompletionStage<Decision> first = dispatcher.answer(request(3));
    CompletionStage<Decision> second = dispatcher.answer(request(3));
    reads.get(0).completeExceptionally(new MetricsUnavailableException("down", List.of("s")));
    for (CompletionStage<Decision> stage : List.of(first, second)) {
      assertThatThrownBy(() -> stage.toCompletableFuture().get())
          .isInstanceOf(ExecutionException.class)
          .hasCauseInstanceOf(MetricsUnavailableException.class);
    }
    assertThat(dispatcher.underWay()).isZero();
  }

  @Test
  void aRequestWithoutAnAnswerIsToldOnceWithItsCauseHoweverManyShareIt() {
    RecordingListener told = new RecordingListener();
    Pipelines.Deciders deciders =
        Pipelines.deciders(
            List.of(new Proportional()), new Proportional(), Pipelines.committer(Mode.SERVE, told));
    PlanningDispatcher dispatcher =
        new PlanningDispatcher(
            Pipelines.pipeline(source, deciders, Runnable::run),
            new PlanningDispatcher.Bounds(10, LONG_ENOUGH_MILLIS),
            new PlanningDispatcher.Clocks(
                () -> new DecisionStamp("id", Pipelines.NOW), new VirtualScheduler(Pipelines.NOW)),
            Runnable::run);
    dispatcher.answer(request(3));
    dispatcher.answer(request(3));
    MetricsUnavailableException down = new MetricsUnavailableException("down", List.of("s"));
    reads.get(0).completeExceptionally(down);
    assertThat(told.failures)
        .singleElement()
        .satisfies(failure -> assertThat(failure.error()).hasValue(ErrorCode.METRICS_UNAVAILABLE));
    assertThat(told.answers).isEmpty();
  }

  @Test
  void anUnknownEngineIsRefusedAndTakesNoPlace() {
    PlanningDispatcher dispatcher = dispatcher(1, LONG_ENOUGH_MILLIS);
    PlanRequest.Options options = new PlanRequest.Options(60, Optional.of("oracle"), Map.of());
    assertThatThrownBy(() -> dispatcher.answer(Pipelines.request(3, LIMITS, options)))
        .isInstanceOf(UnknownEngineException.class);
    assertThat(dispatcher.underWay()).isZero();
  }

  private PlanningDispatcher dispatcher(int maxUnderWay, long timeLimitMillis) {
    return new PlanningDispatcher(
        Pipelines.pipeline(source),
        new PlanningDispatcher.Bounds(maxUnderWay, timeLimitMillis),
        new PlanningDispatcher.Clocks(
            () -> new DecisionStamp("decision " + decisions++, Pipelines.NOW), clock),
        Runnable::run);
  }

  private static PlanRequest request(int current) {
    return Pipelines.request(current, LIMITS);
  }

  private void answerReads() {
    for (CompletableFuture<MetricsReading> read : reads) {
      answer(read);
    }
  }

  private static void answer(CompletableFuture<MetricsReading> read) {
    read.complete(Pipelines.reading(Pipelines.window(100)));
  }

  private static String id(CompletionStage<Decision> answer) throws Exception {
    return answer.toCompletableFuture().get().stamp().decisionId();
  }
}
