package io.productify.optimizer.learn.headroom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.load.LatencyObjective;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class CheckpointTest {

  private static final double[] PROBABILITIES = {0.5, 0.9, 0.99, 1};
  private static final int DAY = 86_400;

  private static Checkpoint written(Consumer<Checkpoint> part) {
    Checkpoint state = new Checkpoint();
    part.accept(state);
    return state;
  }

  /** Returns the state as it is after a restart. */
  private static Checkpoint saved(Consumer<Checkpoint> part) {
    Checkpoint state = written(part);
    return Checkpoint.read(state.text());
  }

  @Test
  void numbersComeBackWithSevenDigitsAndWholeOnesExactly() {
    Checkpoint saved =
        saved(state -> {
          state.whole("never", Long.MIN_VALUE);
          state.whole("now", 1_728_000_059L);
          state.part("a").all("share", new float[] {1.1f, 0});
        });
    float[] floats = {7, 7};
    saved.part("a").all("share", floats);
    assertThat(floats).containsExactly(1.1f, 0);
    assertThat(saved.whole("now", 0)).isEqualTo(1_728_000_059L);
    assertThat(saved.whole("never", 0)).isEqualTo(Long.MIN_VALUE);
  }

  @Test
  void peaksComeBackAsTheyWere() {
    DailyPeaks peaks = new DailyPeaks();
    peaks.observe(0, 900.5);
    peaks.observe(DAY, 800);
    peaks.observe(2 * DAY, 1000);
    DailyPeaks restored = new DailyPeaks();
    restored.exchange(saved(peaks::exchange));
    assertThat(restored.highest()).isEqualTo(1000);
    restored.observe(2 * DAY, 1);
    assertThat(restored.recurring()).isEqualTo(800);

    HourPattern pattern = new HourPattern();
    pattern.observe(60, 60, 2.5);
    HourPattern restoredPattern = new HourPattern();
    restoredPattern.exchange(saved(pattern::exchange));
    assertThat(restoredPattern.ratio(0, 60)).isEqualTo(2.5);
  }

  @Test
  void errorsOfForecastsComeBackAsTheyWere() {
    ResidualHistogram residuals = new ResidualHistogram();
    residuals.start(new double[] {100, 121});
    for (int step = 0; step < 50; step++) {
      residuals.observe(step, 100 + step);
      residuals.remember(step + 1, new double[] {100});
    }
    ResidualHistogram restored = new ResidualHistogram();
    restored.exchange(saved(residuals::exchange));
    assertThat(residuals.quantiles(PROBABILITIES)[3]).isGreaterThan(0);
    assertThat(restored.quantiles(PROBABILITIES))
        .containsExactly(residuals.quantiles(PROBABILITIES));
  }

  @Test
  void aMissingOrDamagedLineCostsOnlyItsOwnValue() {
    Checkpoint saved = Checkpoint.read("unknown 1\nshort\nlong 1 2\nword x\nnan NaN\nwhole 3\n");
    for (String name : List.of("missing", "short", "long", "word", "nan")) {
      assertThat(saved.number(name, 7)).isEqualTo(7);
    }
    assertThat(saved.number("whole", 7)).isEqualTo(3);
    assertThat(saved.damaged()).containsExactly("short", "long", "word", "nan");
  }

  @Test
  void everyRuleHasANameOfItsOwn() {
    assertThat(HeadroomRule.ALL).extracting(HeadroomRule::key).doesNotHaveDuplicates();
  }

  @Test
  void aBudgetKeepsItsLostAndSlowRequests() {
    ErrorBudget budget = new ErrorBudget();
    budget.add(DAY, 1000, 10, 4);

    budget.addCounted(50, 4);

    ErrorBudget restored = new ErrorBudget();
    restored.exchange(saved(budget::exchange));

    SloStatus slo =
        restored.withCounted(
            restored.slo(90, 7, false), Optional.of(new LatencyObjective(0.2, 90)));
    assertThat(slo.served()).isEqualTo(99);
    assertThat(slo.measured().orElseThrow().lost()).isEqualTo(0.4);
    assertThat(slo.budgetLeft()).as("that of the latency").isCloseTo(0.5, within(1e-9));
  }
}
