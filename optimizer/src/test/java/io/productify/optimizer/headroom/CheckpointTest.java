package io.productify.optimizer.headroom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.metrics.LatencyObjective;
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
    return Checkpoint.read(state.text(), state.size()).orElseThrow();
  }

  @Test
  void numbersComeBackWithSevenDigitsAndWholeOnesExactly() {
    Checkpoint saved =
        saved(
            state -> {
              state.whole(Long.MIN_VALUE);
              state.whole(1_728_000_059L);
              state.all(new double[] {0.1, 0});
              state.all(new float[] {1.1f});
            });
    assertThat(saved.first()).isEqualTo(Long.MIN_VALUE);
    assertThat(saved.whole(0)).isEqualTo(Long.MIN_VALUE);
    assertThat(saved.whole(0)).isEqualTo(1_728_000_059L);
    double[] doubles = {7, 7};
    saved.all(doubles);
    assertThat(doubles).containsExactly(0.1, 0);
    float[] floats = {7};
    saved.all(floats);
    assertThat(floats).containsExactly(1.1f);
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
  void aStateOfAnotherVersionOrWithOtherRulesIsRefused() {
    Checkpoint state = written(part -> part.all(new double[] {1.5, 2}));
    int rules = HeadroomRule.ALL.size();
    assertThat(state.text()).isEqualTo("1 " + rules + " 1.5 2");
    assertThat(Checkpoint.read(state.text(), 2)).isPresent();
    assertThat(Checkpoint.read("2 " + rules + " 1.5 2", 2)).isEmpty();
    assertThat(Checkpoint.read("1 " + (rules + 1) + " 1.5 2", 2)).isEmpty();
  }

  @Test
  void aDamagedStateIsRefused() {
    String begin = "1 " + HeadroomRule.ALL.size() + " ";
    assertThat(Checkpoint.read("", 2)).isEmpty();
    assertThat(Checkpoint.read(begin + "1", 2)).isEmpty();
    assertThat(Checkpoint.read(begin + "1 2 3", 2)).isEmpty();
    assertThat(Checkpoint.read(begin + "1 x", 2)).isEmpty();
    assertThat(Checkpoint.read(begin + "1 NaN", 2)).isEmpty();
  }

  @Test
  void aBudgetKeepsItsLostAndSlowRequestsAndOneWithoutThemKeepsItsForm() {
    ErrorBudget budget = new ErrorBudget();
    budget.add(DAY, 1000, 10, 4);
    int estimated = written(budget::exchange).size();
    budget.addCounted(50, 4);

    ErrorBudget restored = new ErrorBudget();
    restored.exchange(saved(budget::exchange));

    assertThat(written(budget::exchange).size()).isEqualTo(estimated + ErrorBudget.COUNTED_NUMBERS);
    SloStatus slo =
        restored.withCounted(
            restored.slo(90, 7, false), Optional.of(new LatencyObjective(0.2, 90)));
    assertThat(slo.served()).isEqualTo(99);
    assertThat(slo.measured().orElseThrow().lost()).isEqualTo(0.4);
    assertThat(slo.budgetLeft()).as("that of the latency").isCloseTo(0.5, within(1e-9));
  }
}
