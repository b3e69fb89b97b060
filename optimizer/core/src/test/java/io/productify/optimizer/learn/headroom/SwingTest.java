package io.productify.optimizer.learn.headroom;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.load.TimeGrid;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SwingTest {
  private static double swing(IntToDoubleFunction byMinute) {
    return Swing.of(
        new LoadWindow(
            new TimeGrid(0, 60, 120), IntStream.range(0, 120).mapToDouble(byMinute).toArray()));
  }

  @Test
  void aLoadThatGoesBackAndForthSwings() {
    assertThat(swing(minute -> 100 + 15 * Math.sin(minute / 3.0))).isBetween(0.1, 0.3);
  }

  @Test
  void aTrendAStepABurstOrAGapDoesNot() {
    assertThat(
            List.of(
                swing(minute -> 100 + minute),
                swing(minute -> minute < 60 ? 100 : 30),
                swing(minute -> minute == 60 ? 1e6 : 100),
                swing(minute -> minute < 60 ? Double.NaN : 0)))
        .allMatch(share -> share < 0.01);
  }
}
