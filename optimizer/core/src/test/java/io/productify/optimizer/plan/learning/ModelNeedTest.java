package io.productify.optimizer.plan.learning;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.learn.headroom.Headroom;
import io.productify.optimizer.learn.headroom.SloStatus;
import io.productify.optimizer.learn.resource.FirstTokenTarget;
import io.productify.optimizer.learn.resource.ModelCapacity;
import io.productify.optimizer.learn.resource.Resource;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.plan.engine.Fleet;
import io.productify.optimizer.plan.engine.Ramp;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.SpareReplicas;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Loads are in replicas here, and a step is a minute. */
class ModelNeedTest {
  private static final int STEPS = 40;
  private static final TimeGrid GRID = new TimeGrid(0, 60, 1);

  private static Headroom headroom(IntToDoubleFunction load, double budgetLeft) {
    return new Headroom(
        IntStream.range(0, STEPS).mapToDouble(load).toArray(),
        new SloStatus(99, 30, 99.5, budgetLeft, false),
        Collections.nCopies(STEPS, "the newest load"),
        "",
        new double[0],
        0);
  }

  private Optional<ModelCapacity> model = Optional.empty();

  private int[] counts(Headroom headroom, Forecast forecast, double hitRate, int running) {
    ModelNeed need =
        new ModelNeed(
            new LoadWindow(GRID, new double[] {1}),
            1,
            model,
            hitRate,
            SpareReplicas.NONE,
            new MetricsWindow(GRID, Map.of()));
    Fleet fleet = new Fleet(running, 0, new Limits(1, 1000), new Ramp(1000, 1000));
    double[] room = need.room(headroom, forecast, fleet).requestsPerSecond();
    return IntStream.range(0, STEPS).map(step -> (int) Math.ceil(room[step])).toArray();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a need within the tolerance keeps the count, 40, 36, 0, 1, 40",
    "a scale-down ends in the middle of the tolerance, 40, 30, 0, 1, 32",
    "a small fleet grows by one, 10, 10.1, 0, 1, 11",
    "a large fleet grows by a tenth, 100, 100.1, 0, 1, 110",
    "and shrinks by no less, 100, 85, 0, 1, 100",
    "half a low error budget adds a tenth, 10, 9.9, 0, 0.25, 11",
    "and a spent one a fifth, 10, 9.9, 0, -3, 12",
    "a large rise gets no more than it needs, 100, 120, 0, 1, 120",
    "a prefix cache widens the tolerance, 40, 30, 0.7, 1, 40",
    "but adds no cold replicas to a scale-up, 10, 10.1, 0.7, 0.4, 11",
    "but only by half of its hit rate, 40, 24, 0.7, 1, 29",
    "a low error budget widens it further, 40, 24, 0.7, 0.4, 40",
    "but only to twice the need, 40, 16, 0.9, 0.4, 25",
    "and not without a cache, 40, 30, 0, 0.4, 33"
  })
  void aSteadyLoadChangesTheCountOnlyBeyondTheTolerance(
      String claim, int running, double load, double hitRate, double budgetLeft, int count) {
    Headroom headroom = headroom(step -> load, budgetLeft);

    assertThat(counts(headroom, headroom.forecast(), hitRate, running))
        .as(claim)
        .containsOnly(count);
  }

  /** Four first tokens in a hundred are late at an idle replica, and the SLO allows one. */
  @ParameterizedTest
  @CsvSource({"20, 20", "13, 20", "12, 15", "20.1, 25"})
  void withPromptsThatAreTooLongTwentyReplicasChangeOnlyInLargeSteps(double load, int count) {
    model =
        Optional.of(
            new ModelCapacity(
                Resource.of("GPU", 1, 0.5, 0.5),
                ModelCapacity.Limit.SLOTS,
                0.7,
                64,
                new ModelCapacity.Lateness(4, 0.04, 0.01),
                new FirstTokenTarget(0.7, 0)));
    Headroom headroom = headroom(step -> load, 0);

    assertThat(counts(headroom, headroom.forecast(), 0, 20)).containsOnly(count);
  }

  /** The mean load lags by two minutes, and a cache that always hits is filled in fifteen. */
  @ParameterizedTest
  @CsvSource({"0, 28, 10", "0.2, 25, 12", "0.8, 16, 17"})
  void aForecastRiseIsCoveredEarlyAndWithRoomToFillThePrefixCache(
      double hitRate, int firstStep, int whileCold) {
    Forecast rise = headroom(step -> step < 30 ? 2 : 10, 1).forecast();

    assertThat(counts(headroom(step -> 2, 1), rise, hitRate, 2))
        .isEqualTo(
            IntStream.range(0, STEPS)
                .map(step -> step < firstStep ? 2 : step < 30 ? whileCold : 10)
                .toArray());
  }
}
