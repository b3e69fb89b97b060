package io.productify.optimizer.view.baseline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

/**
 * Expected counts are worked out by hand from Nomad's documentation of {@code threshold}: a check
 * acts when enough samples are at or above its lower and below its upper bound.
 */
class ThresholdTest {

  private static Threshold threshold(int trigger) {
    return threshold("down=0.5:within_bounds_trigger=" + trigger);
  }

  private static Threshold threshold(String settings) {
    return new Threshold(NamedSettings.parse("threshold:" + settings));
  }

  @Test
  void addsAPercentageRoundedUpFromTheUpperBoundOn() {
    assertThat(threshold(1).decide(Snapshots.at(0, 10, 8))).as("10 * 1.25 = 12.5").hasValue(13);
    assertThat(threshold(1).decide(Snapshots.at(0, 10, 7.99))).isEmpty();
  }

  @Test
  void removesAPercentageRoundedUpBelowTheLowerBound() {
    assertThat(threshold(1).decide(Snapshots.at(0, 12, 5.9))).as("12 * 0.9 = 10.8").hasValue(11);
    assertThat(threshold(1).decide(Snapshots.at(0, 10, 5))).isEmpty();
  }

  @Test
  void waitsForAsManySamplesAsItsTrigger() {
    Threshold three = threshold(3);
    assertThat(three.decide(Snapshots.at(0, 10, 9))).isEmpty();
    assertThat(three.decide(Snapshots.at(60, 10, 9))).isEmpty();
    assertThat(three.decide(Snapshots.at(120, 10, Double.NaN))).as("no sample").isEmpty();
    assertThat(three.decide(Snapshots.at(180, 10, 9))).hasValue(13);
    assertThat(three.decide(Snapshots.at(240, 10, 6)))
        .as("one of the newest three is not")
        .isEmpty();
  }

  @Test
  void refusesSettingsThatCannotBe() {
    assertThatThrownBy(() -> threshold("down=0.8")).hasMessageContaining("down must be below up");
    assertThatThrownBy(() -> threshold("down_percentage=101"))
        .hasMessageContaining("down_percentage must be a number above 0 and at most 100");
    assertThatThrownBy(() -> threshold(0))
        .hasMessageContaining("within_bounds_trigger must be a whole number from 1");
  }
}
