package io.productify.optimizer.learn.headroom;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.forecast.ForecastTask;
import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.headroom.HeadroomRule.Basis;
import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.load.TimeGrid;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.IntToDoubleFunction;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

/** One replica serves 10 requests a second; every rule sees the newest load only. */
class RuleScoresTest {

  private final RuleScores records = new RuleScores();

  private static HeadroomTask task(double newest, int startupSteps, double mostServed) {
    return new HeadroomTask(
        new LoadWindow(new TimeGrid(0, 60, 1), new double[] {newest}),
        ForecastTask.Past.NONE,
        new double[] {newest},
        new HeadroomTask.Pace(startupSteps, 1, 0),
        10,
        mostServed,
        new HeadroomTask.Replicas(1, 1),
        99,
        7,
        0,
        DataQuality.COMPLETE,
        Optional.empty(),
        OptionalDouble.empty());
  }

  private static ReferenceLoads seeing(double newest, int steps) {
    double[][] earlier = new double[Basis.values().length][];
    Arrays.fill(earlier, DoubleStream.generate(() -> newest).limit(steps).toArray());
    double[][] forecasts = new double[HeadroomRule.QUANTILES.length][steps];
    for (int step = 0; step < steps; step++) {
      for (double[] row : forecasts) {
        row[step] = newest;
      }
    }
    return new ReferenceLoads(earlier, forecasts, new double[steps], 400);
  }

  private void play(int steps, int startupSteps, double mostServed, IntToDoubleFunction load) {
    for (int step = 1; step < steps; step++) {
      double newest = load.applyAsDouble(step - 1);
      records.play(
          task(newest, startupSteps, mostServed),
          seeing(newest, startupSteps + 1),
          0,
          load.applyAsDouble(step));
    }
  }

  @Test
  void aSteadyLoadIsServedByTheCheapestRule() {
    play(1000, 1, 1000, step -> 200);
    HeadroomRule rule = records.choose(99.9, 0);
    assertThat(rule.factor()).isLessThanOrEqualTo(1);
  }

  /** Every tenth step needs twice as much: only twice the load of the step before is enough. */
  @Test
  void aLoadThatDoublesAtOnceNeedsTwiceItsReplicas() {
    play(1000, 1, 1000, step -> step % 10 == 0 ? 400 : 200);
    assertThat(records.choose(99.9, 0).factor()).isGreaterThanOrEqualTo(2);
    assertThat(records.choose(80, 0).factor()).isLessThan(2);
  }

  @Test
  void savedRecordsChooseTheSameRulesAlsoBesideARuleWithoutOne() {
    play(1000, 1, 1000, step -> step % 10 == 0 ? 400 : 200);
    Checkpoint written = new Checkpoint();
    records.exchange(written);
    RuleScores restored = new RuleScores();
    restored.exchange(Checkpoint.read(written.text().replaceFirst("hour_150 .*\n", "")));
    assertThat(restored.choose(99.9, 0)).isEqualTo(records.choose(99.9, 0));
    assertThat(restored.choose(80, 0)).isEqualTo(records.choose(80, 0));
  }

  @Test
  void loadThatNoAllowedCountCanServeCountsAgainstNoRule() {
    play(1000, 1, 200, step -> 400);
    assertThat(records.choose(99.9, 0).factor()).isLessThanOrEqualTo(1);
  }

  @Test
  void twoPoliciesWithOtherStartupDelaysLearnTogether() {
    for (int step = 0; step < 1000; step++) {
      records.play(task(200, 1 + step % 2, 1000), seeing(200, 3), 0, step % 10 == 9 ? 400 : 200);
    }
    assertThat(records.choose(99.9, 0).factor()).isGreaterThanOrEqualTo(2);
  }

  @Test
  void noRuleAsksForLessThanALoadThatIsThereAndIsForecastToStay() {
    assertThat(HeadroomRule.ALL).allMatch(rule -> seeing(200, 1).need(rule, 0) >= 200);
  }
}
