package io.productify.optimizer.view.serving;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.load.PluginSamples;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.pipeline.Decision;
import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.pipeline.ErrorCode;
import io.productify.optimizer.pipeline.MadeDecisions;
import io.productify.optimizer.pipeline.ShadowPlan;
import io.productify.optimizer.plan.demand.InvalidCapacityException;
import io.productify.optimizer.plan.engine.EngineRegistry.EngineRoute;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.OverloadedException;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.request.PlanRequest.Check;
import io.productify.optimizer.plan.safety.SafePlan;
import io.productify.optimizer.plan.safety.SafePlan.Correction;
import io.productify.optimizer.state.ApplicationRegistry;
import io.productify.optimizer.state.StateStore;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ServingStatesTest {

  private static final ScalingTarget SHOP = ScalingTarget.of("web", "shop", "server");
  private static final Instant AT = Instant.parse("2026-01-14T14:00:00Z");

  private static ServingStates book() {
    return new ServingStates(2, new ApplicationRegistry(2, StateStore.NONE));
  }

  private static PlanRequest request(ScalingTarget target) {
    return new PlanRequest(
        target,
        new Check("check", "prometheus", new PluginSamples("", List.of())),
        new PlanRequest.Counts(1, 0, new Limits(1, 10)),
        new PlanRequest.Options(60, Optional.empty(), Map.of()));
  }

  private static Decision answer(Instant at, int... desired) {
    return answer(SHOP, at, desired);
  }

  private static Decision answer(ScalingTarget target, Instant at, int... desired) {
    return MadeDecisions.of(request(target), at, MadeDecisions.plan(desired));
  }

  private static ServingState shop(ServingStates book) {
    return book.state("web", "shop").orElseThrow();
  }

  @Test
  void whoWasNeverServedIsNotKnown() {
    ServingStates book = book();
    book.decided(answer(AT, 3));
    assertThat(book.state("web", "blog")).isEmpty();
    assertThat(book.state("", "shop")).isEmpty();
    book.shadowed(shadow("blog", 4));
    assertThat(book.states()).hasSize(1);
  }

  @Test
  void anApplicationIsNeverSeenBeforeItsFirstRequest() {
    ServingStates book = book();
    CompletableFuture<Void> requests =
        CompletableFuture.runAsync(() -> {
          for (int app = 0; app < 2000; app++) {
            book.decided(answer(ScalingTarget.of("web", "app" + app, ""), AT, 1));
          }
        });

    do {
      assertThat(book.states()).allMatch(state -> state.answer().isPresent());
    } while (!requests.isDone());
    assertThat(requests).isCompleted();
  }

  @Test
  void theLeastRecentlyServedLeaves() {
    ServingStates book = book();
    book.decided(answer(ScalingTarget.of("web", "b", ""), AT, 1));
    book.decided(answer(ScalingTarget.of("web", "a", ""), AT, 1));
    book.decided(answer(ScalingTarget.of("web", "b", ""), AT, 1));
    book.decided(answer(ScalingTarget.of("api", "c", ""), AT, 1));
    assertThat(book.states().stream().map(state -> state.target().app())).containsExactly("c", "b");
  }

  @Test
  void theNewestAnswerIsKeptAlsoWhenAnOlderOneComesLater() {
    ServingStates book = book();
    book.decided(answer(AT, 3, 4));
    book.decided(answer(AT.minusSeconds(5), 7));
    DecisionSummary last = shop(book).answer().orElseThrow();
    assertThat(last.desired()).containsExactly(3, 4);
    assertThat(last.method().route().origin()).isEqualTo(EngineRoute.Origin.CANARY);
    book.decided(answer(AT, 5));
    assertThat(shop(book).answer().orElseThrow().desired()).containsExactly(5);
  }

  @Test
  void theCountNowFollowsThePlanUntilItIsOver() {
    ServingStates book = book();
    book.decided(answer(AT, 3, 4));
    DecisionSummary last = shop(book).answer().orElseThrow();
    assertThat(last.countAt(AT)).hasValue(3);
    assertThat(last.countAt(AT.plusMillis(14_999))).hasValue(3);
    assertThat(last.countAt(AT.plusSeconds(15))).hasValue(4);
    assertThat(last.countAt(AT.plusMillis(29_999))).hasValue(4);
    assertThat(last.countAt(AT.plusSeconds(30))).isEmpty();
    assertThat(last.validUntil()).isEqualTo(AT.plusSeconds(30));
    assertThat(last.countAt(AT.minusSeconds(60))).as("the clock was set back").hasValue(3);
  }

  @Test
  void keepsCorrectionsAndNotTheCallersArrays() {
    ServingStates book = book();
    int[] desired = {3};
    Correction correction = new Correction(Correction.Kind.UNUSABLE, "engine hold failed");
    SafePlan replaced =
        new SafePlan(desired, desired, Optional.empty(), true, List.of(correction), List.of());
    book.decided(MadeDecisions.of(request(SHOP), AT, replaced));
    desired[0] = 9;
    DecisionSummary last = shop(book).answer().orElseThrow();
    assertThat(last.desired()).containsExactly(3);
    assertThat(last.answer().orElseThrow().corrections()).containsExactly("engine hold failed");
    assertThat(last.fallback()).isTrue();
  }

  private static void fail(ServingStates book, Instant at, Throwable cause) {
    book.failed(MadeDecisions.failed(request(SHOP), at, cause));
  }

  private static DecisionSummary failure(ServingStates book) {
    return shop(book).failure().orElseThrow();
  }

  @Test
  void aFailureIsToldInTheWordsOfTheCallerAndKeptBesideTheAnswer() {
    ServingStates book = book();
    fail(book, AT, new MetricsUnavailableException("http://x", List.of("pfy_a", "pfy_b")));
    assertThat(failure(book).stamp().now()).isEqualTo(AT);
    assertThat(failure(book).error()).hasValue(ErrorCode.METRICS_UNAVAILABLE);
    assertThat(failure(book).reason()).contains("pfy_a", "pfy_b");
    assertThat(shop(book).answer()).isEmpty();
    book.decided(answer(AT, 3));
    assertThat(failure(book).error()).hasValue(ErrorCode.METRICS_UNAVAILABLE);
    fail(book, AT, new InvalidCapacityException("capacity was -1"));
    assertThat(failure(book).error()).hasValue(ErrorCode.INVALID_CAPACITY);
    fail(book, AT, new OverloadedException("full"));
    assertThat(failure(book).error()).hasValue(ErrorCode.OVERLOADED);
    fail(book, AT, new IllegalStateException("secret"));
    assertThat(failure(book).reason()).doesNotContain("secret");
  }

  @Test
  void aFailureIsOpenUntilAnAnswerComes() {
    ServingStates book = book();
    fail(book, AT, new IllegalStateException("x"));
    assertThat(shop(book).openFailure()).isPresent();
    book.decided(answer(AT, 3));
    assertThat(shop(book).openFailure()).isEmpty();
    fail(book, AT.plusSeconds(1), new IllegalStateException("x"));
    assertThat(shop(book).openFailure()).isPresent();
    book.decided(answer(AT.plusSeconds(2), 3));
    assertThat(shop(book).openFailure()).isEmpty();
  }

  @Test
  void anApplicationThatNeverHadAPlanLeavesAQuarterOfAnHourAfterItsLastRequest() {
    ServingStates book = book();
    book.failed(
        MadeDecisions.failed(request(SHOP), AT, new IllegalStateException())
            .refused(Decision.Mode.SERVE));
    assertThat(shop(book).condition(AT)).hasValue(Condition.REFUSED);

    ScalingTarget corrected = ScalingTarget.of("web", "corrected", "");
    book.decided(answer(corrected, AT.plusSeconds(900), 1));
    assertThat(book.states()).hasSize(2);
    book.decided(answer(corrected, AT.plusSeconds(901), 1));
    assertThat(book.states()).extracting(ServingState::target).containsExactly(corrected);
  }

  private static ShadowPlan shadow(String app, Integer... planned) {
    boolean failed = planned.length == 0;
    return new ShadowPlan(
        "id 3",
        ScalingTarget.of("web", app, ""),
        "proportional",
        failed ? ShadowPlan.Outcome.FAILED : ShadowPlan.Outcome.PLANNED,
        List.of(planned),
        failed ? "it broke" : "",
        1);
  }

  @Test
  void theLastPlanOfEachShadowIsKept() {
    ServingStates book = book();
    book.decided(answer(AT, 3));
    book.shadowed(shadow("shop", 4, 5));
    assertThat(shop(book).shadows()).containsExactly(shadow("shop", 4, 5));
    book.shadowed(shadow("shop"));
    assertThat(shop(book).shadows()).containsExactly(shadow("shop"));
  }
}
