package io.productify.optimizer.serving;

import static io.productify.optimizer.serving.Judged.NOON;
import static io.productify.optimizer.serving.Judged.fitted;
import static io.productify.optimizer.serving.Judged.forecast;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.demand.InvalidCapacityException;
import io.productify.optimizer.engine.EngineRegistry.EngineRoute;
import io.productify.optimizer.engine.Limits;
import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.forecast.ForecastTask;
import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.forecast.Loads;
import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.metrics.DataQuality;
import io.productify.optimizer.metrics.MetricsUnavailableException;
import io.productify.optimizer.metrics.PluginSamples;
import io.productify.optimizer.metrics.ScalingTarget;
import io.productify.optimizer.planning.Decision;
import io.productify.optimizer.planning.DecisionSummary;
import io.productify.optimizer.planning.ErrorCode;
import io.productify.optimizer.planning.MadeDecisions;
import io.productify.optimizer.planning.MetricsCollector.CollectedLoad;
import io.productify.optimizer.planning.OverloadedException;
import io.productify.optimizer.planning.PlanRequest;
import io.productify.optimizer.planning.PlanRequest.Check;
import io.productify.optimizer.planning.Shadows.ShadowPlan;
import io.productify.optimizer.planning.TrackingForecaster.ForecastHealth;
import io.productify.optimizer.safety.SafePlan;
import io.productify.optimizer.safety.SafePlan.Correction;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServingStatesTest {

  private static final ScalingTarget SHOP = ScalingTarget.of("web", "shop", "server");
  private static final Instant AT = Instant.parse("2026-01-14T14:00:00Z");

  private final List<ScalingTarget> dropped = new ArrayList<>();

  private ServingStates book(double threshold) {
    return new ServingStates(2, threshold, dropped::add);
  }

  private static CollectedLoad.Load load(LoadWindow window) {
    return new CollectedLoad.Load(
        window.grid(),
        window.requestsPerSecond(),
        window.requestsPerSecond(),
        ForecastTask.Past.NONE);
  }

  private static ForecastHealth step(ServingStates book, int steps, Forecast forecast) {
    CollectedLoad.Load load = load(Judged.window(steps, 100));
    ForecastHealth health = book.observe(SHOP, load);
    book.bandQuantile(SHOP, 0.9);
    book.remember(SHOP, load, forecast);
    return health;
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

  @ParameterizedTest
  @ValueSource(doubles = {0.1, 0.25, 0.4})
  void theFitIsDroppedAtTheThresholdAndNotBelow(double threshold) {
    ServingStates book = book(threshold);
    double before = 0;
    int i = 0;
    while (dropped.isEmpty()) {
      assertThat(before).isLessThan(threshold);
      ForecastHealth health = step(book, i++, fitted(forecast(1, 104), NOON, 2));
      before = health.driftScore().orElse(0);
    }
    assertThat(before).isGreaterThanOrEqualTo(threshold);
    assertThat(dropped).containsExactly(SHOP);
    assertThat(shop(book).quality().lastDrop().orElseThrow().score()).isEqualTo(before);
  }

  /** Even bad models are dropped only after eight forecasts. */
  @Test
  void noMoreThanOneRefitForEightForecasts() {
    ServingStates book = book(0.5);
    for (int i = 0; i <= 100; i++) {
      step(book, i, fitted(forecast(1, 1000), NOON + dropped.size(), 2));
    }
    assertThat(dropped).hasSizeBetween(10, 12);
  }

  @Test
  void aThresholdOfOneIsNeverReached() {
    ServingStates book = book(1);
    for (int i = 0; i <= 100; i++) {
      step(book, i, fitted(forecast(1, 1e12), NOON, 1e-9));
    }
    assertThat(dropped).isEmpty();
    assertThat(shop(book).quality().driftScore().orElseThrow()).isGreaterThan(0.9);
  }

  @Test
  void theBandIsMovedForEachApplicationByItsOwnForecasts() {
    ServingStates book = book(0.5);
    for (int i = 0; i <= 40; i++) {
      step(book, i, forecast(1, 50, 60));
    }
    assertThat(book.bandQuantile(SHOP, 0.9)).isGreaterThan(0.95);
    assertThat(book.bandQuantile(ScalingTarget.of("api", "shop", ""), 0.9))
        .isCloseTo(0.9, within(1e-9));
    assertThat(shop(book).quality().bandWanted()).isEqualTo(0.9);
  }

  @Test
  void aDailyPatternOfTheHistoryIsARegime() {
    ServingStates book = book(0.5);
    LoadWindow window = Judged.window(0, 100);
    CollectedLoad.Load load =
        new CollectedLoad.Load(
            window.grid(),
            window.requestsPerSecond(),
            window.requestsPerSecond(),
            new ForecastTask.Past(Loads.history(14, Loads::dailyWave), LocalCalendar.UTC));
    assertThat(book.observe(SHOP, load).regime()).isEqualTo("diurnal");
    assertThat(shop(book).regime()).isEqualTo(Regime.DIURNAL);
    assertThat(book.observe(SHOP, load(window)).regime()).isEqualTo("steady");
  }

  @Test
  void whoWasNeverServedIsNotKnown() {
    ServingStates book = book(0.5);
    book.decided(answer(AT, 3));
    assertThat(book.state("web", "blog")).isEmpty();
    assertThat(book.state("", "shop")).isEmpty();
    book.shadowed(shadow("blog", 4));
    assertThat(book.states()).hasSize(1);
  }

  @Test
  void theLeastRecentlyServedLeaves() {
    ServingStates book = book(0.5);
    book.decided(answer(ScalingTarget.of("web", "b", ""), AT, 1));
    book.decided(answer(ScalingTarget.of("web", "a", ""), AT, 1));
    book.decided(answer(ScalingTarget.of("web", "b", ""), AT, 1));
    book.decided(answer(ScalingTarget.of("api", "c", ""), AT, 1));
    assertThat(book.states().stream().map(state -> state.target().app())).containsExactly("c", "b");
  }

  @Test
  void theNewestAnswerIsKeptAlsoWhenAnOlderOneComesLater() {
    ServingStates book = book(0.5);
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
    ServingStates book = book(0.5);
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
    ServingStates book = book(0.5);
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
    ServingStates book = book(0.5);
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
    ServingStates book = book(0.5);
    fail(book, AT, new IllegalStateException("x"));
    assertThat(shop(book).openFailure()).isPresent();
    book.decided(answer(AT, 3));
    assertThat(shop(book).openFailure()).isEmpty();
    fail(book, AT.plusSeconds(1), new IllegalStateException("x"));
    assertThat(shop(book).openFailure()).isPresent();
    book.decided(answer(AT.plusSeconds(2), 3));
    assertThat(shop(book).openFailure()).isEmpty();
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
    ServingStates book = book(0.5);
    book.decided(answer(AT, 3));
    book.shadowed(shadow("shop", 4, 5));
    assertThat(shop(book).shadows()).containsExactly(shadow("shop", 4, 5));
    book.shadowed(shadow("shop"));
    assertThat(shop(book).shadows()).containsExactly(shadow("shop"));
  }

  @ParameterizedTest
  @ValueSource(doubles = {0, -0.1, 1.1, Double.NaN})
  void aThresholdOutOfRangeIsRefused(double threshold) {
    assertThatThrownBy(() -> book(threshold))
        .hasMessage(
            "optimizer.drift-refit-threshold must be above 0 and at most 1, was " + threshold);
  }

  @Test
  void holdsAtLeastOneApplication() {
    assertThatThrownBy(() -> new ServingStates(0, 0.5, target -> {}))
        .hasMessage("optimizer.serving-capacity must be at least 1, was 0");
  }

  /** Each step is judged once, although several threads plan for one application. */
  @Test
  void manyThreadsJudgeEachStepOnce() throws Exception {
    ServingStates book = book(1);
    int threads = 4;
    int steps = 200;
    ExecutorService pool = Executors.newFixedThreadPool(threads);
    try {
      for (int i = 0; i <= steps; i++) {
        int now = i;
        CountDownLatch start = new CountDownLatch(1);
        List<Future<?>> running = new ArrayList<>();
        for (int t = 0; t < threads; t++) {
          running.add(
              pool.submit(
                  () -> {
                    start.await();
                    return step(book, now, fitted(forecast(5, 100), NOON, 1));
                  }));
        }
        start.countDown();
        for (Future<?> one : running) {
          one.get(10, TimeUnit.SECONDS);
        }
      }
    } finally {
      pool.shutdownNow();
    }
    assertThat(shop(book).quality().horizons().stream().map(ForecastQuality.AtHorizon::judged))
        .containsExactly((long) steps, steps - 3L, steps - 4L);
  }

  @Test
  void aLoadThatMayBeHigherThanMeasuredJudgesNoForecast() {
    ServingStates book = book(1);
    step(book, 1, Judged.forecast(40, 100));
    CollectedLoad.Load half = load(Judged.window(2, 50));
    CollectedLoad.Load doubtful =
        new CollectedLoad.Load(
            half.grid(),
            half.samples(),
            half.samples(),
            half.past(),
            DataQuality.of(DataQuality.Defect.PARTIAL, "half"));
    CollectedLoad.Load overloaded =
        new CollectedLoad.Load(
            half.grid(), half.samples(), half.samples(), half.past(), DataQuality.SATURATED);
    book.observe(SHOP, doubtful);
    book.observe(SHOP, overloaded);
    assertThat(shop(book).quality().horizons())
        .allSatisfy(horizon -> assertThat(horizon.judged()).isZero());
    step(book, 3, Judged.forecast(40, 100));
    assertThat(shop(book).quality().horizons().get(0).judged()).isPositive();
  }
}
